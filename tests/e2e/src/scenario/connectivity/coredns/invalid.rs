//! Negative controls: invalid Corefiles must cause visible failures.

use anyhow::{Result, ensure};

use super::Fixture;
use super::server::Server;

/// Negative controls: CoreDNS must exit at startup with a second `hosts` block or with a `//` comment. Without
/// `fallthrough`, it must stop resolving unrelated names.
pub fn check_invalid_corefiles(fixture: &Fixture) -> Result<()> {
    let stock = fixture.read_stock_corefile("kubespray")?;
    let hosts = fixture.rmq_output(&["hosts"], "")?;
    let duplicate_hosts = stock.replacen("    errors {\n", &format!("{hosts}    errors {{\n"), 1);
    ensure!(duplicate_hosts != stock, "the second hosts block has no place");
    let slash_comment = format!("// names of the cluster\n{stock}");
    let cases = [
        ("twice", &duplicate_hosts, "this plugin can only be used once"),
        ("slashes", &slash_comment, "Unknown directive"),
    ];
    for (name, text, reason) in cases {
        let printed = Server::expect_startup_failure(fixture.testbed, name, &[("Corefile", text)])?;
        ensure!(printed.contains(reason), "{name}: CoreDNS says\n{printed}");
    }
    check_fallthrough_required(fixture)
}

/// Checks that unrelated names stop resolving if `fallthrough` is removed from the block that `rmq` adds.
fn check_fallthrough_required(fixture: &Fixture) -> Result<()> {
    let merged = fixture.rmq_output(&["merge", "-"], &fixture.read_stock_corefile("kubeadm")?)?;
    let no_fallthrough = merged.replacen("        fallthrough\n", "", 1);
    ensure!(no_fallthrough != merged, "the snippet has no line `fallthrough`:\n{merged}");
    let server =
        Server::start(fixture.testbed, "closed", &[("Corefile", &no_fallthrough)], Some(fixture.upstream.address()))?;
    let status = server.query("www.upstream.example", "A")?.status;
    ensure!(status == "SERVFAIL", "without `fallthrough` another name is answered with {status}");
    Ok(())
}
