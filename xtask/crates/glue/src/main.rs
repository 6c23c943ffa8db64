//! `glue MODULE DIR node|page`: generates JavaScript bindings for a module; `page` adds TypeScript declarations.
//!
//! This is separate from `xtask`, because wasm-bindgen takes longer to compile than all tasks together.

use anyhow::{Context, Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [module, dir, target] = args.as_slice() else { bail!("usage: glue MODULE DIR node|page") };
    let mut bindgen = Bindgen::new();
    let bindgen = bindgen.input_path(module).typescript(target == "page");
    let bindgen = if target == "page" { bindgen.web(true)? } else { bindgen.nodejs(true)? };
    bindgen.generate(dir).with_context(|| format!("cannot generate bindings for {module}"))
}
