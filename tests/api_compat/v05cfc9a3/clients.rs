//! The released API of `clients`, `coredns`, `install`, `map`.

use std::net::Ipv4Addr;

use rmq::clients::addresses::{Address, AtNode};
use rmq::clients::code::File;
use rmq::clients::hosts::{Form, Os};
use rmq::clients::{addresses, code, hosts};
use rmq::cluster::model::Model;
use rmq::cluster::reach::{Access, Position};
use rmq::cluster::survival::Outcome;
use rmq::cluster::{Cluster, Role, model};
use rmq::coredns::corefile::{Corefile, Directive, Import, ImportPlace, Key, ServerBlock, Token, Zone};
use rmq::coredns::distribution::{Distribution, Printed};
use rmq::coredns::merge::{Job, Live, Places};
use rmq::coredns::{Record, Snippet, Strategy, corefile, distribution, merge, plugins, remarks};
use rmq::diagnostic::{Diagnostic, Diagnostics, Report, Sentence};
use rmq::install::{Machine, Phase, Step, Typed, Way};
use rmq::map::{Look, Picture, Width};
use rmq::source::{SourceId, Sources, Span};
use rmq::{coredns, install, map, settings};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::Common;

structs! {
    Address {
        component: &'static str, name: String, inside: String, outside: Option<String>, node: Option<AtNode>,
        source: &'static str, purpose: &'static str, test: String,
    }
    AtNode { name: String, address: String, port: u32, is_node: bool }
    File { name: &'static str, text: String }
    Record {
        role: Role, name: String, address: Option<Ipv4Addr>, node: String, port: u32, service: String,
        service_port: u32,
    }
    Snippet { lines: Vec<String>, entries: Vec<String> }
    Corefile { blocks: Vec<ServerBlock>, imports: Vec<Import> }
    Directive { name: String, tokens: Vec<Token> }
    corefile::Fault { span: Span, message: Sentence, help: Sentence, is_of_variable: bool }
    Import { pattern: String, span: Span, place: ImportPlace }
    Key { token: Token, zone: Zone, port: String, transport: &'static str }
    ServerBlock { keys: Vec<Key>, open: Option<Token>, close: Option<Token>, directives: Vec<Directive> }
    Token { text: String, line: usize, span: Span, has_variable: bool, is_imported: bool }
    Printed { text: String, beside: String }
    Machine { node: Option<String>, text: String }
    Step { phase: Phase, about: String, about_zh: String, text: String, machines: Vec<Machine> }
    Typed { render: String, apply: String }
    Way { word: &'static str, title: &'static str, steps: Vec<Step> }
    Look { width: Width, language: settings::Language, is_alone: bool }
}

open_structs! {
    code::Language { word: &'static str }
    Distribution { word: &'static str, title: &'static str }
    Live<'static> { corefile: String, places: Places }
    Picture { name: String }
}

enums! {
    Form { Lines, Block }
    Os { Linux, Macos, Windows }
    Strategy { Hosts, Zone, Rewrite }
    ImportPlace { Top, Block { 0: usize }, Directive { 0: usize } }
    Zone { Domain { 0: String }, Reverse { 0: String } }
    Job { Put { 0: Strategy }, AskCoreDns, Remove }
    Phase { Before, Apply, Try }
    Width { Wide, Narrow }
}

constants! {
    code::ALL: &[&code::Language];
    Os::ALL: &'static [Os];
    Os::WORDS: &'static [&'static str];
    coredns::PORT: u16;
    Strategy::ALL: &'static [Strategy];
    Strategy::WORDS: &'static [&'static str];
    distribution::ALL: [&Distribution; 10];
    plugins::OPTIONS: [&str; 10];
    plugins::PLUGINS: &str;
    plugins::VERSION: &str;
    remarks::AFTERWARDS: &str;
    Phase::ALL: &'static [Phase];
    Phase::WORDS: &'static [&'static str];
    Width::ALL: &'static [Width];
    Width::WORDS: &'static [&'static str];
}

functions! {
    addresses::addresses(access: &Access) -> Vec<Address>;
    code::files(cluster: &Access, language: &code::Language, position: Position) -> Result<Vec<File>, Diagnostics>;
    code::language(word: &str) -> Option<&'static code::Language>;
    code::topic_command(cluster: &Access, topic: &str) -> Option<String>;
    Os::word(this: Os) -> &'static str;
    Os::parse(word: &str) -> Option<Os>;
    Os::path(this: Os) -> &'static str;
    hosts::lines(cluster: &Access, os: Os, form: Form) -> Result<String, Diagnostics>;
    hosts::put(cluster: &Access, sources: &Sources, file: SourceId) -> Result<String, Diagnostics>;
    hosts::take_out(cluster: &Access, sources: &Sources, file: SourceId) -> Report<String>;
    Strategy::word(this: Strategy) -> &'static str;
    Strategy::parse(word: &str) -> Option<Strategy>;
    Strategy::of(cluster: &Access) -> Option<Strategy>;
    Strategy::of_values(cluster: &Access) -> Strategy;
    coredns::addressed(cluster: &Access) -> Result<Vec<(Ipv4Addr, Record)>, Diagnostics>;
    coredns::printed(
        cluster: &Access, strategy: Strategy, port: u16, language: settings::Language,
    ) -> Result<String, Diagnostics>;
    coredns::records(cluster: &Access) -> Result<Vec<Record>, Diagnostics>;
    coredns::snippet(cluster: &Access, strategy: Strategy, port: u16) -> Result<Snippet, Diagnostics>;
    Corefile::parse(text: &str) -> Result<Corefile, corefile::Fault>;
    Directive::is_plugin(this: &Directive) -> bool;
    Directive::options(this: &Directive) -> impl Iterator<Item = &Token>;
    ['s] ServerBlock::directives_of(this: &'s ServerBlock, name: &str) -> impl Iterator<Item = &'s Directive>;
    Zone::holds(this: &Zone, name: &str) -> bool;
    Distribution::words() -> impl Iterator<Item = &'static str>;
    Distribution::parse(word: &str) -> Option<&'static Distribution>;
    Distribution::custom(
        this: &Distribution, cluster: &Access, asked: Option<Strategy>, has_node_local: bool,
        language: settings::Language,
    ) -> Report<Printed>;
    ['x] Live::is_quoted(this: &Live<'x>) -> bool;
    ['x] Live::with(this: &Live<'x>, corefile: &str) -> Result<String, Diagnostics>;
    ['x] Live::managed(this: &Live<'x>) -> Option<Diagnostic>;
    Places::whole(source: SourceId) -> Places;
    Places::string(source: SourceId, stream: &str, written: Span, corefile: &str) -> Places;
    merge::live(source: SourceId, given: &str) -> Result<Live<'_>, Diagnostics>;
    merge::merge(cluster: &Access, text: &str, places: &Places, job: Job, port: Option<u16>) -> Report<String>;
    plugins::is_plugin(word: &str) -> bool;
    plugins::option(plugin: &str, word: &str) -> Option<Diagnostic>;
    plugins::plugin(word: &str) -> Option<Diagnostic>;
    remarks::node_local(cluster: &Access, command: &str) -> Diagnostic;
    remarks::remarks(cluster: &Access, strategy: Strategy) -> Diagnostics;
    remarks::with_node_local(cluster: &Access, strategy: Strategy) -> Diagnostics;
    Phase::word(this: Phase) -> &'static str;
    Phase::parse(word: &str) -> Option<Phase>;
    Typed::piped(render: impl Into<String>) -> Typed;
    install::next_steps(cluster: &Cluster, typed: &Typed, language: settings::Language) -> String;
    install::ways(cluster: &Cluster) -> Vec<Way>;
    Picture::of_config(text: &str, found: &Diagnostics) -> Option<Picture>;
    Picture::of_examples(this: Picture) -> Picture;
    Picture::without(this: Picture, gone: &[String], model: &Model, outcome: Option<&Outcome>) -> Picture;
    Picture::of_manifests(model: &Model, access: Option<&Access>, faults: &[model::Fault]) -> Picture;
    Picture::of(cluster: &Cluster, found: &Diagnostics) -> Picture;
    Picture::label(this: &Picture, name: &str, language: settings::Language) -> Option<String>;
    Width::word(this: Width) -> &'static str;
    Width::parse(word: &str) -> Option<Width>;
    map::svg(picture: &Picture, look: Look) -> String;
}

traits! {
    code::Language, Distribution: Common;
    Live<'static>, Places, Typed: Common, Clone;
    Picture: Common, Clone, Default;
    Corefile, ServerBlock: Common, Clone, Default, Eq;
    File, Record, Snippet, Directive, corefile::Fault, Import, Key, Token, Zone, Printed: Common, Clone, Eq;
    Address, AtNode, Machine, Step, Way: Common, Clone, Eq, Serialize;
    Look: Common, Copy;
    Os, Strategy, Phase, Width: Common, Copy, DeserializeOwned, Ord, Serialize;
    Form, ImportPlace, Job: Common, Copy, Eq;
}
