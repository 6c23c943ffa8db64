//! `rmq coredns`: generates the CoreDNS configuration that resolves the advertised broker names.

mod custom;
mod merge;
mod snippets;

use clap::Arg;

use super::{Subcommand, flags};
use crate::clients::coredns::Strategy;

pub(super) const COMMAND_GROUP: Subcommand = Subcommand {
    name: "coredns",
    about: "Print the CoreDNS configuration that resolves the broker hostnames",
    examples: "\
Examples:
  {program} coredns hosts -f values.yaml                    a hosts block for your existing server block
  {program} coredns zone -f values.yaml                     a separate server block
  {program} coredns rewrite -f values.yaml                  map hostnames to Services, with no IPs to maintain
  {program} coredns custom --distribution k3s -f values.yaml    the coredns-custom ConfigMap for k3s
  {program} coredns merge -f values.yaml Corefile --diff    preview the changes to your Corefile",
    subcommands: &[
        &snippets::HOSTS_COMMAND,
        &snippets::ZONE_COMMAND,
        &snippets::REWRITE_COMMAND,
        &custom::COMMAND,
        &merge::COMMAND,
    ],
    ..Subcommand::EMPTY
};

fn strategy_flag(help: &'static str) -> Arg {
    flags::choice("strategy", "STRATEGY", Strategy::NAMES, help)
}
