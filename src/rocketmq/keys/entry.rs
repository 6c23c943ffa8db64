//! Parses and searches `data/*.txt`, which list the config keys of each RocketMQ config class.

use std::cmp::Ordering;
use std::fmt;

use super::super::Version;

/// A RocketMQ class that reads keys from a config file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ConfigClass {
    /// The keys that `BrokerStartup` reads itself, and the defaults that it overrides.
    BrokerStartup,
    /// The defaults that `NamesrvStartup` overrides.
    NamesrvStartup,
    /// The defaults that `ControllerStartup` overrides.
    ControllerStartup,
    /// The keys of `common/.../BrokerConfig.java`, including those inherited from `BrokerIdentity`.
    BrokerConfig,
    /// The keys of `remoting/.../NettyServerConfig.java`.
    NettyServerConfig,
    /// The keys of `remoting/.../NettyClientConfig.java`.
    NettyClientConfig,
    /// The keys of `store/.../MessageStoreConfig.java`.
    MessageStoreConfig,
    /// The keys of `auth/.../AuthConfig.java`.
    AuthConfig,
    /// The keys of the `tieredstore` module. A broker reads them only if `messageStorePlugIn` is set.
    TieredStoreConfig,
    /// The keys of `common/.../NamesrvConfig.java`.
    NamesrvConfig,
    /// The keys of `common/.../ControllerConfig.java`.
    ControllerConfig,
    /// The keys of `common/.../JraftConfig.java`.
    JraftConfig,
    /// The keys of `proxy/.../ProxyConfig.java`.
    ProxyConfig,
}

impl ConfigClass {
    /// Returns the embedded list of this class's config keys, one per line, sorted bytewise by key.
    /// Each line has four tab-separated columns: key, type, version range and default.
    pub(super) fn key_data_text(self) -> &'static str {
        match self {
            Self::BrokerStartup => {
                "listenPort\tint\t..\t=10911\n\
                 rmqAddressServerDomain\tstring\t..\tcomputed\n\
                 rmqAddressServerSubGroup\tstring\t..\tcomputed\n"
            }
            Self::NamesrvStartup => "listenPort\tint\t..\t=9876\n",
            Self::ControllerStartup => "listenPort\tint\t5.0.0..\t=19876\n",
            Self::BrokerConfig => include_str!("data/BrokerConfig.txt"),
            Self::NettyServerConfig => include_str!("data/NettyServerConfig.txt"),
            Self::NettyClientConfig => include_str!("data/NettyClientConfig.txt"),
            Self::MessageStoreConfig => include_str!("data/MessageStoreConfig.txt"),
            Self::AuthConfig => include_str!("data/AuthConfig.txt"),
            Self::TieredStoreConfig => include_str!("data/TieredStoreConfig.txt"),
            Self::NamesrvConfig => include_str!("data/NamesrvConfig.txt"),
            Self::ControllerConfig => include_str!("data/ControllerConfig.txt"),
            Self::JraftConfig => include_str!("data/JraftConfig.txt"),
            Self::ProxyConfig => include_str!("data/ProxyConfig.txt"),
        }
    }

    /// Returns the data lines for a key. There are several if its type or default changed between versions.
    pub(super) fn lines_for_key(self, name: &str) -> impl Iterator<Item = KeyDataLine> {
        let text = self.key_data_text();
        let rest = text.get(lower_bound(text, name)..).unwrap_or_default();
        KeyDataLine::parse_all(rest).take_while(move |line| line.name == name)
    }
}

/// The type of a config key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyType {
    /// `true` or `false`.
    Bool,
    /// A Java `int`.
    Int,
    /// A Java `long`.
    Long,
    /// A Java `double`.
    Double,
    /// A Java `String`.
    String,
    /// One of a fixed set of values.
    Enum(Choices),
}

/// The values of an enum key, in the jar's order, followed by any numeric aliases that RocketMQ accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Choices(&'static str);

impl Choices {
    /// Returns every accepted value, in order.
    pub(crate) fn iter(self) -> impl Iterator<Item = &'static str> {
        self.0.split('|')
    }

    /// Returns the value names, without their numeric aliases.
    pub(crate) fn names(self) -> impl Iterator<Item = &'static str> {
        self.iter().filter(|choice| choice.parse::<u8>().is_err())
    }
}

/// The default value of a config key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DefaultValue {
    /// A fixed default that does not depend on the host.
    Value(&'static str),
    /// Derived from the host: CPU count, home directory, addresses or environment.
    Computed,
    /// Java's `null`.
    Null,
}

/// A key of a config file in one version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key {
    /// The case-sensitive name.
    pub name: &'static str,
    /// The Java type of the key's value.
    pub(crate) kind: KeyType,
    /// The value when no file sets it.
    pub(crate) default: DefaultValue,
    /// The RocketMQ config class that reads the key. If several classes read it, this is the class that sets the
    /// default.
    pub(crate) class: ConfigClass,
}

impl Key {
    /// Returns true for string and enum keys. RocketMQ 5.2.0 and later trim the values of these keys.
    pub(crate) fn is_string_or_enum(&self) -> bool {
        matches!(self.kind, KeyType::String | KeyType::Enum(_))
    }
}

/// An inclusive range of the RocketMQ versions whose config keys are known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct VersionRange {
    /// The first version, or `None` if the range starts at the oldest known version.
    pub(crate) first: Option<Version>,
    /// The last version, or `None` if the range extends to the newest known version.
    pub(crate) last: Option<Version>,
}

impl VersionRange {
    /// Returns true if the version is in the range.
    pub(crate) fn contains(self, version: Version) -> bool {
        self.first.is_none_or(|first| first <= version) && self.last.is_none_or(|last| version <= last)
    }

    /// Parses `FIRST..LAST`, where either end may be empty, or a single version.
    fn parse(text: &str) -> Self {
        let (first, last) = text.split_once("..").unwrap_or((text, text));
        Self { first: Version::parse(first), last: Version::parse(last) }
    }
}

impl fmt::Display for VersionRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.first, self.last) {
            (None, None) => write!(f, "in all versions"),
            (Some(first), None) => write!(f, "since {first}"),
            (None, Some(last)) => write!(f, "up to {last}"),
            (Some(first), Some(last)) => write!(f, "from {first} to {last}"),
        }
    }
}

/// One line of a `data/*.txt` file: a config key with its type and default in a range of versions.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeyDataLine {
    pub(super) name: &'static str,
    pub(super) versions: VersionRange,
    kind: &'static str,
    default: &'static str,
}

impl KeyDataLine {
    /// Parses all lines of a data file, in order.
    pub(super) fn parse_all(text: &'static str) -> impl Iterator<Item = Self> {
        text.lines().filter_map(Self::parse)
    }

    fn parse(line: &'static str) -> Option<Self> {
        let mut fields = line.splitn(4, '\t');
        let name = fields.next()?;
        let kind = fields.next()?;
        let versions = VersionRange::parse(fields.next()?);
        let default = fields.next()?;
        Some(Self { name, versions, kind, default })
    }

    /// Returns the key that this line describes.
    pub(super) fn to_key(self, class: ConfigClass) -> Key {
        Key { name: self.name, kind: parse_type(self.kind), default: parse_default(self.default), class }
    }
}

fn parse_type(field: &'static str) -> KeyType {
    match field {
        "bool" => KeyType::Bool,
        "int" => KeyType::Int,
        "long" => KeyType::Long,
        "double" => KeyType::Double,
        _ => field.strip_prefix("enum ").map_or(KeyType::String, |choices| KeyType::Enum(Choices(choices))),
    }
}

/// Parses the default column of a data file: `=TEXT` for a fixed value, `computed`, or `null`.
fn parse_default(field: &'static str) -> DefaultValue {
    match field.strip_prefix('=') {
        Some(text) => DefaultValue::Value(text),
        None if field == "computed" => DefaultValue::Computed,
        None => DefaultValue::Null,
    }
}

/// Binary-searches for the offset of the first line whose key is not less than `name`.
fn lower_bound(text: &str, name: &str) -> usize {
    let (mut low, mut high) = (0, text.len());
    while low < high {
        let middle = low.midpoint(high);
        let start = text.get(..middle).and_then(|before| before.rfind('\n')).map_or(0, |newline| newline + 1);
        let line = text.get(start..).and_then(|rest| rest.split('\n').next()).unwrap_or_default();
        let key = line.split('\t').next().unwrap_or_default();
        match key.cmp(name) {
            Ordering::Less => low = start + line.len() + 1,
            Ordering::Equal | Ordering::Greater => high = start,
        }
    }
    low
}
