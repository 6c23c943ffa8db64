//! Negative controls: invalid Corefiles must cause visible failures.

use anyhow::{Result, ensure};

use super::Fixture;
use super::server::Server;

pub fn check(fixture: &Fixture) -> Result<()> {
    let stock = fixture.stock("kubespray")?;
    let hosts = fixture.rmq_output(&["hosts"], "")?;
    let twice = stock.replacen("    errors {\n", &format!("{hosts}    errors {{\n"), 1);
    ensure!(twice != stock, "the second hosts block has no place");
    let comment = format!("// names of the cluster\n{stock}");
    for (name, text, reason) in
        [("twice", &twice, "this plugin can only be used once"), ("slashes", &comment, "Unknown directive")]
    {
        let printed = Server::startup_error(fixture.testbed, name, &[("Corefile", text)])?;
        ensure!(printed.contains(reason), "{name}: CoreDNS says\n{printed}");
    }
    without_fallthrough(fixture)
}

/// Checks that unrelated names stop resolving if `fallthrough` is removed from the block that `rmq` adds.
fn without_fallthrough(fixture: &Fixture) -> Result<()> {
    let merged = fixture.rmq_output(&["merge", "-"], &fixture.stock("kubeadm")?)?;
    let closed = merged.replacen("        fallthrough\n", "", 1);
    ensure!(closed != merged, "the snippet has no line `fallthrough`:\n{merged}");
    let server = Server::start(fixture.testbed, "closed", &[("Corefile", &closed)], Some(fixture.upstream.address()))?;
    let status = server.query("www.upstream.example", "A")?.status;
    ensure!(status == "SERVFAIL", "without `fallthrough` another name is answered with {status}");
    Ok(())
}
