//! The tables that are derived from the list of rules at compile time.
//!
//! **Invariant:** no code reads `rules::ALL` at run time. A binary then links only the tables that it uses, so the web
//! UI's initial WebAssembly module contains the model checks but not the manifest checks.

use super::manifests::Check;
use super::model::{ModelCheck, ModelRule};
use super::rules::{self, Suppression};
use super::run_order::RUN_ORDER;
use crate::diagnostic::Code;

/// The rules that have a model check, in the order of their codes.
pub const MODEL_RULES: &[&ModelRule] = &MODEL_RULE_TABLE.each_ref();

/// The codes of the rules that apply only to manifests and config files.
pub const CODES: &[Code] = &manifest_only_codes();

/// Every manifest check, in the order in which they run.
pub(super) const MANIFEST_CHECKS: &[Check] = &manifest_checks();

/// All suppressions, each with the number of the rule whose finding triggers it.
pub(super) const SUPPRESSIONS: &[(u16, Suppression)] = &collect_suppressions();

/// The array that `MODEL_RULES` refers to.
const MODEL_RULE_TABLE: [ModelRule; TABLE_LENGTHS.model_rules] = model_rules();
const TABLE_LENGTHS: TableLengths = table_lengths();

/// A placeholder that initializes the rule tables. Every element is overwritten afterwards.
const PLACEHOLDER_CODE: Code = Code { number: 0, name: "" };

/// The number of entries in each table that is derived from `rules::ALL`.
struct TableLengths {
    model_rules: usize,
    manifest_checks: usize,
    suppressions: usize,
}

/// Emulates a `for` loop over a slice, because a `const fn` cannot contain `for`.
macro_rules! const_for {
    ($item:ident in $slice:expr => $body:block) => {
        let mut rest = $slice;
        while let [$item, tail @ ..] = rest {
            rest = tail;
            $body
        }
    };
}

const fn table_lengths() -> TableLengths {
    let mut lengths = TableLengths { model_rules: 0, manifest_checks: 0, suppressions: 0 };
    const_for!(rule in rules::ALL => {
        lengths.model_rules += rule.model_check.is_some() as usize;
        lengths.manifest_checks += rule.manifest_checks.len();
        lengths.suppressions += rule.suppresses.len();
    });
    lengths
}

/// Builds the table of the rules that have a model check. The array starts with placeholders, which are overwritten.
const fn model_rules() -> [ModelRule; TABLE_LENGTHS.model_rules] {
    let (mut table, mut length) = ([ModelRule { code: PLACEHOLDER_CODE, rule: ModelCheck::Model(|_, _| ()) }; _], 0);
    const_for!(rule in rules::ALL => {
        if let Some(check) = rule.model_check {
            table[length] = ModelRule { code: rule.code, rule: check };
            length += 1;
        }
    });
    table
}

/// Builds the table of the codes of the rules that have no model check.
const fn manifest_only_codes() -> [Code; rules::ALL.len() - TABLE_LENGTHS.model_rules] {
    let (mut table, mut length) = ([PLACEHOLDER_CODE; _], 0);
    const_for!(rule in rules::ALL => {
        if rule.model_check.is_none() {
            table[length] = rule.code;
            length += 1;
        }
    });
    table
}

/// Builds the table of all manifest checks: first those in `RUN_ORDER`, then the remaining checks of each rule.
const fn manifest_checks() -> [Check; TABLE_LENGTHS.manifest_checks] {
    let (mut table, mut length) = ([Check::Global(|_, _| ()); _], 0);
    // For each three-digit rule number, how many of its checks are already in the table.
    let mut added_by_rule = [0; 1000];
    const_for!(number in RUN_ORDER => {
        const_for!(rule in rules::ALL => {
            if rule.code.number == *number {
                let index = &mut added_by_rule[*number as usize];
                assert!(*index < rule.manifest_checks.len(), "`RUN_ORDER` names a rule more often than it has checks");
                table[length] = rule.manifest_checks[*index];
                length += 1;
                *index += 1;
            }
        });
    });
    const_for!(rule in rules::ALL => {
        let (_, remaining_checks) = rule.manifest_checks.split_at(added_by_rule[rule.code.number as usize]);
        const_for!(check in remaining_checks => {
            table[length] = *check;
            length += 1;
        });
    });
    table
}

/// Builds the table of all suppressions, each with the number of the rule that declares it.
const fn collect_suppressions() -> [(u16, Suppression); TABLE_LENGTHS.suppressions] {
    let (mut table, mut length) = ([(0, Suppression::InFile(PLACEHOLDER_CODE)); _], 0);
    const_for!(rule in rules::ALL => {
        const_for!(suppression in rule.suppresses => {
            table[length] = (rule.code.number, *suppression);
            length += 1;
        });
    });
    table
}
