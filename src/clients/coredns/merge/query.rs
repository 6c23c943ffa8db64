//! Follows an address query through a server block, in the order in which CoreDNS runs its plugins.
//!
//! `cargo xtask e2e coredns-directives` compares the results with those of the real CoreDNS.

use std::collections::BTreeMap;

use regex_lite::{Regex, RegexBuilder};

use super::lowercase_fqdn;
use crate::clients::coredns::Record;
use crate::clients::coredns::corefile::{Directive, ServerBlock, Zone};

/// Further or larger regular expressions count as unknown.
const MAX_PATTERNS: usize = 1000;
const MAX_COMPILED_BYTES: usize = 1 << 15;

/// The directive at which a query goes wrong.
pub(super) struct Obstacle<'a> {
    pub(super) directive: &'a Directive,
    /// False if the result depends on the client, on a variable, or on an expression that is not evaluated.
    pub(super) is_certain: bool,
}

/// A directive, split into its arguments and the lines between its braces.
struct Plugin<'a> {
    directive: &'a Directive,
    arguments: Vec<&'a str>,
    lines: Vec<Vec<&'a str>>,
}

impl<'a> Plugin<'a> {
    fn new(directive: &'a Directive) -> Self {
        let mut lines: Vec<Vec<&str>> = vec![Vec::new()];
        let mut options = directive.options().peekable();
        for token in directive.tokens.iter().skip(1).filter(|token| !matches!(token.text.as_str(), "{" | "}")) {
            if options.next_if(|option| std::ptr::eq(*option, token)).is_some() {
                lines.push(Vec::new());
            }
            if let Some(line) = lines.last_mut() {
                line.push(&token.text);
            }
        }
        Self { directive, arguments: lines.remove(0), lines }
    }

    /// Returns the arguments of all lines with this option; `None` if there is no such line.
    fn option(&self, name: &str) -> Option<Vec<&'a str>> {
        let found: Vec<_> = self.lines.iter().filter(|line| line.first() == Some(&name)).collect();
        (!found.is_empty()).then(|| found.into_iter().flat_map(|line| line.iter().skip(1).copied()).collect())
    }

    fn serves(&self, first_zone: usize, name: &str) -> bool {
        is_in_zones(self.arguments.get(first_zone..).unwrap_or_default(), name)
    }

    fn falls_through(&self, name: &str) -> bool {
        self.option("fallthrough").is_some_and(|zones| is_in_zones(&zones, name))
    }

    /// Fails if the plugin takes the query, or if that is unknown (`None`).
    fn stop_if(&self, takes_query: Option<bool>) -> Result<(), Obstacle<'a>> {
        match takes_query {
            Some(false) => Ok(()),
            _ => Err(Obstacle { directive: self.directive, is_certain: takes_query.is_some() }),
        }
    }
}

/// An empty list stands for all zones of the server block.
fn is_in_zones(zones: &[&str], name: &str) -> bool {
    zones.is_empty() || zones.iter().any(|zone| Zone::Domain(lowercase_fqdn(zone)).contains(name))
}

fn is_any_of(word: &str, choices: &[&str]) -> bool {
    choices.iter().any(|choice| choice.eq_ignore_ascii_case(word))
}

pub(super) struct Resolver<'a> {
    plugins: Vec<Plugin<'a>>,
    patterns: BTreeMap<&'a str, Regex>,
    namespace: &'a str,
}

impl<'a> Resolver<'a> {
    pub(super) fn new(block: &'a ServerBlock, namespace: &'a str) -> Self {
        let plugins: Vec<Plugin<'a>> = block.directives.iter().map(Plugin::new).collect();
        let mut texts = Vec::new();
        for plugin in &plugins {
            texts.extend(plugin.option("match").unwrap_or_default());
            let words = plugin.arguments.iter().chain(plugin.lines.iter().flatten());
            texts.extend(words.skip_while(|word| !word.eq_ignore_ascii_case("regex")).nth(1));
        }
        let mut patterns = BTreeMap::new();
        for text in texts.into_iter().take(MAX_PATTERNS) {
            patterns
                .extend(RegexBuilder::new(text).size_limit(MAX_COMPILED_BYTES).build().ok().map(|regex| (text, regex)));
        }
        Self { plugins, patterns, namespace }
    }

    fn all(&self, name: &'static str) -> impl Iterator<Item = &Plugin<'a>> {
        self.plugins.iter().filter(move |plugin| plugin.directive.name == name)
    }

    pub(super) fn serves_cluster_domain(&self, domain: &str) -> bool {
        self.all("kubernetes").any(|kubernetes| kubernetes.serves(0, &lowercase_fqdn(&format!("svc.{domain}"))))
    }

    /// Succeeds if the query reaches the record's `hosts` entry, or is rewritten to its Service and answered.
    pub(super) fn resolve(&self, record: &Record) -> Result<(), Obstacle<'a>> {
        let (asked, service) = (lowercase_fqdn(&record.name), lowercase_fqdn(&record.service));
        for plugin in &self.plugins {
            let has_variable = plugin.directive.tokens.iter().any(|token| token.has_variable);
            plugin.stop_if(match plugin.directive.name.as_str() {
                "view" => None,
                "rewrite" | "acl" | "template" if has_variable => None,
                "local" => Some(is_in_zones(&["localhost"], &asked)),
                "tsig" => {
                    let types = plugin.option("require").unwrap_or_default();
                    Some(plugin.serves(0, &asked) && types.iter().any(|kind| is_any_of(kind, &["all", "A"])))
                }
                _ => Some(false),
            })?;
        }
        let name = self.rewrite(&asked, &service)?;
        self.check_acl(name)?;
        for template in self.all("template") {
            template.stop_if(self.is_taken_by_template(template, name))?;
        }
        if name == service {
            self.check_service(name)?;
        }
        Ok(())
    }

    /// Returns the name after all `rewrite` rules.
    fn rewrite<'n>(&self, mut name: &'n str, service: &'n str) -> Result<&'n str, Obstacle<'a>> {
        for plugin in self.all("rewrite") {
            let mut words: Vec<&str> = plugin.arguments.iter().chain(plugin.lines.iter().flatten()).copied().collect();
            let has_mode = words.first().is_some_and(|word| is_any_of(word, &["stop", "continue"]));
            let continues = has_mode && words.remove(0).eq_ignore_ascii_case("continue");
            let Some((field, rest)) = words.split_first() else { continue };
            let field = field.to_ascii_lowercase();
            let is_match = match field.as_str() {
                "name" | "ttl" | "rcode" => self.matches_name(rest, name),
                "type" | "class" => Some(rest.first().is_some_and(|from| is_any_of(from, &["A", "IN"]))),
                // Whether another rule ends the rewriting can depend on the client. Assume that later rules apply.
                _ => Some(false),
            };
            if is_match == Some(false) {
                continue;
            }
            match (field.as_str(), rest) {
                ("name", [_, to] | ["exact", _, to, ..]) if lowercase_fqdn(to) == service => name = service,
                ("rcode", [.., from, _]) if !is_any_of(from, &["NOERROR", "0"]) => {}
                ("ttl", _) => {}
                _ => plugin.stop_if(is_match)?,
            }
            if !continues && is_match.is_some() {
                // Only `hosts` can answer for a name that was not rewritten.
                let has_entry = self
                    .all("hosts")
                    .flat_map(|hosts| hosts.lines.iter().flatten())
                    .any(|word| lowercase_fqdn(word) == name);
                plugin.stop_if(Some(name != service && !has_entry))?;
                break;
            }
        }
        Ok(name)
    }

    /// `words` are `[MATCH_TYPE] PATTERN …`. CoreDNS appends a dot to every pattern but a regular expression.
    fn matches_name(&self, words: &[&str], name: &str) -> Option<bool> {
        let [first, pattern, ..] = words else { return None };
        Some(match first.to_ascii_lowercase().as_str() {
            "regex" => self.patterns.get(pattern)?.is_match(name),
            "prefix" => name.starts_with(&lowercase_fqdn(pattern)),
            "suffix" => name.ends_with(&lowercase_fqdn(pattern)),
            "substring" => name.contains(&lowercase_fqdn(pattern)),
            "exact" => name == lowercase_fqdn(pattern),
            _ => name == lowercase_fqdn(first),
        })
    }

    /// The first policy for the query's type and source decides. The clients' addresses are unknown.
    fn check_acl(&self, name: &str) -> Result<(), Obstacle<'a>> {
        let mut is_partly_allowed = false;
        for plugin in self.all("acl").filter(|plugin| plugin.serves(0, name)) {
            for policy in &plugin.lines {
                if !policy_covers(policy, "type", &["*", "A"]) {
                    continue;
                }
                let is_for_all = policy_covers(policy, "net", &["*", "0.0.0.0/0"]);
                if !policy.first().is_some_and(|action| action.eq_ignore_ascii_case("allow")) {
                    return plugin.stop_if((is_for_all && !is_partly_allowed).then_some(true));
                }
                if is_for_all {
                    return Ok(());
                }
                is_partly_allowed = true;
            }
        }
        Ok(())
    }

    /// A template whose zone matches answers SERVFAIL if its patterns do not, unless it falls through.
    fn is_taken_by_template(&self, template: &Plugin<'a>, name: &str) -> Option<bool> {
        let [class, kind, ..] = template.arguments.as_slice() else { return None };
        if !is_any_of(class, &["IN", "ANY"]) || !is_any_of(kind, &["A", "ANY"]) || !template.serves(2, name) {
            return Some(false);
        }
        if !template.falls_through(name) {
            return Some(true);
        }
        let patterns = template.option("match").unwrap_or_default();
        let mut is_match = patterns.is_empty();
        for pattern in patterns {
            is_match |= self.patterns.get(pattern)?.is_match(name);
        }
        if is_match && template.option("expr").is_some() { None } else { Some(is_match) }
    }

    fn check_service(&self, name: &str) -> Result<(), Obstacle<'a>> {
        for hosts in self.all("hosts") {
            hosts.stop_if(Some(hosts.serves(1, name) && !hosts.falls_through(name)))?;
        }
        for kubernetes in self.all("kubernetes") {
            let is_hidden = kubernetes.option("namespaces").is_some_and(|names| !names.contains(&self.namespace));
            let has_variable = kubernetes.directive.tokens.iter().any(|token| token.has_variable);
            if is_hidden || !kubernetes.serves(0, name) {
                return kubernetes.stop_if((!has_variable).then_some(true));
            }
            if kubernetes.option("labels").or_else(|| kubernetes.option("namespace_labels")).is_some() {
                return kubernetes.stop_if(None);
            }
        }
        Ok(())
    }
}

/// Returns true if an `acl` policy has no such section, or lists one of `values` in it.
fn policy_covers(policy: &[&str], section: &str, values: &[&str]) -> bool {
    let mut words = policy.iter().skip_while(|word| !word.eq_ignore_ascii_case(section));
    words.next().is_none()
        || words.take_while(|word| !is_any_of(word, &["type", "net"])).any(|word| is_any_of(word, values))
}
