//! `rmq schema`: prints the JSON Schema of the values, for editors.

use super::Subcommand;
use crate::cli::io;
use crate::values;

pub(super) const COMMAND: Subcommand = Subcommand {
    name: "schema",
    about: "Print the JSON Schema of the values, for editors",
    examples: "\
Examples:
  {program} schema > rmq.schema.json
  {program} init values.yaml --schema rmq.schema.json    add a comment that points editors to the schema",
    run: |_, _| io::write_stdout(&values::schema(io::language())),
    ..Subcommand::EMPTY
};
