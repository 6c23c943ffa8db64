//! User-defined patches.

use crate::values::schema::{Field, Kind, format};

/// The fields of one item of `patches`: the target objects, and a patch in up to three formats.
pub(super) const PATCH_FIELDS: &[Field] = &[
    Field::new(
        "target",
        Kind::Section(&[PATCH_TARGET_FIELDS]),
        "Selects the objects to patch. An object must match all fields that are set.",
        "要改动的对象：符合此处全部条件的对象。",
    ),
    Field::new(
        "strategic",
        Kind::Tree,
        "A strategic merge patch, as in `kubectl patch`: lists merge by key, `null` removes a field, and `$patch: \
         delete` removes a list item.",
        "strategic merge 补丁，与 `kubectl patch` 相同：列表按键合并，`null` 去掉字段，`$patch: delete` 去掉列表项。",
    ),
    Field::new(
        "merge",
        Kind::Tree,
        "A JSON merge patch (RFC 7396), applied after `strategic`. Lists are replaced, not merged.",
        "JSON merge 补丁（RFC 7396），在 `strategic` 之后应用：列表整体替换。",
    ),
    Field::new(
        "json",
        Kind::Rows(&[JSON_OPERATION_FIELDS]),
        "A JSON patch (RFC 6902), applied after `strategic` and `merge`.",
        "JSON 补丁（RFC 6902），最后应用。",
    ),
];

const PATCH_TARGET_FIELDS: &[Field] = &[
    Field::new(
        "kind",
        Kind::optional_text(&format::KIND),
        "The object kind, such as `StatefulSet`.",
        "对象类型，例如 `StatefulSet`。",
    ),
    Field::new(
        "name",
        Kind::optional_text(&format::NAME),
        "The full object name, including the cluster name prefix.",
        "对象名称，以集群名开头。",
    ),
    Field::new(
        "component",
        Kind::optional_text(&format::NAME),
        "The component, as in `--only`: for example `namesrv`, `broker` or `broker-g1`.",
        "组件，写法同 `--only`：`namesrv`、`broker`、`broker-g1` 等。",
    ),
];

const JSON_OPERATION_FIELDS: &[Field] = &[
    Field::new(
        "op",
        Kind::required_text(&format::PATCH_OPERATION),
        "The JSON patch operation: `add`, `remove`, `replace`, `move`, `copy` or `test`.",
        "操作：`add`、`remove`、`replace`、`move`、`copy` 或 `test`。",
    ),
    Field::new(
        "path",
        Kind::required_text(&format::POINTER),
        "The target field as a JSON pointer, such as `/spec/template/spec/containers/0/args/-`.",
        "位置（JSON pointer）：`/spec/template/spec/containers/0/args/-`。",
    ),
    Field::new(
        "from",
        Kind::optional_text(&format::POINTER),
        "The source field for `move` and `copy`, as a JSON pointer.",
        "`move` 和 `copy` 的来源位置。",
    ),
    Field::new(
        "value",
        Kind::Any,
        "The value for `add`, `replace` and `test`. `rmq` masks it in diagnostics.",
        "`add`、`replace` 和 `test` 的值。`rmq` 会在诊断信息中隐藏它。",
    )
    .hidden(),
];
