use crate::rmq;

const BASE_ARGS: [&str; 5] = ["addresses", "-f", "examples/three-nodes.yaml", "-n", "mq"];

fn run_addresses(args: &[&str]) -> String {
    rmq(BASE_ARGS.iter().chain(args)).run().success()
}

/// Returns the cells of each row below a title.
fn table_rows<'a>(table: &'a str, title: &str) -> Vec<Vec<&'a str>> {
    let (_, below) = table.split_once(title).unwrap_or_else(|| panic!("no {title} in {table}"));
    // Skip the rest of the title line and the header row.
    let lines = below.lines().skip(2).take_while(|line| !line.is_empty());
    lines.map(|line| line.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect()).collect()
}

#[test]
fn address_table_lists_every_port_once() {
    let table = run_addresses(&[]);
    assert!(table.starts_with("In-cluster addresses (all names end in .mq.svc.cluster.local):\n"), "{table}");
    let inside = table_rows(&table, "In-cluster addresses");
    // Three name servers; three ports for each of three brokers; console and metrics.
    assert_eq!(inside.len(), 3 + 9 + 2, "{table}");
    assert!(inside.iter().all(|row| row.len() == 4), "{table}");
    // Each broker has the replication port 40911, which must not be exposed.
    assert_eq!(inside.iter().filter(|row| row[1].ends_with(":40911")).count(), 3, "{table}");
    let outside = table_rows(&table, "External addresses");
    // Three name servers, three brokers and the console.
    assert_eq!(outside.len(), 3 + 3 + 1, "{table}");
    assert!(outside.iter().all(|row| row.len() == 5 && !row[2].ends_with(":40911")), "{table}");
    assert!(table.lines().all(|line| line.len() <= 120), "{table}");
}

#[test]
fn connection_tests_cover_only_the_addresses_of_external_clients() {
    let table = run_addresses(&[]);
    // The expected `nc` targets are the three name servers, the three brokers and RocketMQ Dashboard, in this order.
    let tests: Vec<&str> = table.lines().filter_map(|line| line.strip_prefix("  nc -vz -w 3 ")).collect();
    assert_eq!(
        tests,
        [
            "192.168.1.176 29870",
            "192.168.1.177 29871",
            "192.168.1.178 29872",
            "192.168.1.176 30011",
            "192.168.1.177 30015",
            "192.168.1.178 30019",
            "192.168.1.176 28080",
        ]
    );
    assert!(rmq(["addresses"]).run().success().ends_with("\nExternal clients cannot connect.\n"));
}

#[test]
fn csv_and_json_list_the_same_addresses() {
    let csv = run_addresses(&["-o", "csv"]);
    let json: serde_json::Value = serde_json::from_str(&run_addresses(&["-o", "json"])).unwrap();
    let addresses = json["addresses"].as_array().unwrap();
    assert_eq!(csv.lines().count(), addresses.len() + 1);
    for (line, address) in csv.lines().skip(1).zip(addresses) {
        // `inside` is the in-cluster address, and `test` is the command that tests the connection.
        let first_columns =
            [&address["component"], &address["name"], &address["inside"]].map(|field| field.as_str().unwrap());
        assert!(line.starts_with(&first_columns.join(",")), "{line}");
        assert!(line.ends_with(address["test"].as_str().unwrap()), "{line}");
    }
    assert!(csv.contains(",\"clients, brokers, Dashboard\","), "{csv}");
}

/// Brokers that advertise node addresses connect to each other through them. The VIP port, two below the main port, is
/// then opened on the nodes too.
#[test]
fn firewalld_opens_the_ports_in_use_on_each_node() {
    let ports = |text: &str| -> Vec<String> {
        let port = |line: &str| {
            let (_, port_and_protocol) = line.split_once("--add-port=")?;
            port_and_protocol.split_once('/').map(|(number, _)| number.to_owned())
        };
        text.lines().filter_map(port).collect()
    };
    let by_name = run_addresses(&["-o", "firewalld"]);
    // Each node lists its name server port, then its broker port. The first node also has the Dashboard port, 28080.
    assert_eq!(ports(&by_name), ["29870", "30011", "28080", "29871", "30015", "29872", "30019"]);
    let by_address = rmq(["addresses", "-f", "examples/by-address.yaml", "-o", "firewalld"]).run().success();
    // Each node lists its name server port, its broker port and the broker's VIP port.
    let with_vip = ["30001", "30011", "30009", "30002", "30015", "30013", "30003", "30019", "30017"];
    assert_eq!(ports(&by_address), with_vip);
    let nodes: Vec<&str> = by_address.lines().filter(|line| line.starts_with("# on ")).collect();
    assert_eq!(nodes, ["# on node1 (192.168.1.176)", "# on node2 (192.168.1.177)", "# on node3 (192.168.1.178)"]);
    assert!(rmq(["addresses", "-o", "firewalld"]).run().success().starts_with("# no node ports"));
}

#[test]
fn from_flag_prints_the_requirements_for_that_client_location() {
    let outside = run_addresses(&["--from", "outside"]);
    assert!(outside.starts_with("External clients: works once the names resolve\n"), "{outside}");
    assert!(outside.contains("\n  192.168.1.176:29870;192.168.1.177:29871;192.168.1.178:29872\n"), "{outside}");
    assert!(outside.contains("  rocketmq-broker-2 -> 192.168.1.178, via the client's hosts file"), "{outside}");
    let unreachable = rmq(["addresses", "--from", "outside"]).run().success();
    assert!(
        unreachable.starts_with("External clients: cannot connect\n")
            && unreachable.contains("external.type: nodePort"),
        "{unreachable}"
    );
}

#[test]
fn from_flag_rejects_csv_output_and_unknown_locations() {
    rmq(BASE_ARGS.iter().chain(&["--from", "outside", "-o", "csv"])).run().failure();
    rmq(BASE_ARGS.iter().chain(&["--from", "moon"])).run().failure();
}

/// The name servers share one load balancer. It is not a node, so it gets no firewalld commands.
#[test]
fn load_balancers_are_not_treated_as_nodes() {
    let example = ["addresses", "-f", "examples/load-balancers.yaml"];
    let run = |extra_args: &[&str]| rmq(example.iter().chain(extra_args)).run().success();
    // The address appears in the client setting and in the list of connections to allow.
    assert_eq!(run(&["--from", "outside"]).matches("192.168.1.241:9876").count(), 2);
    assert_eq!(run(&[]).matches("192.168.1.241 9876").count(), 1);
    assert!(run(&["-o", "firewalld"]).starts_with("# no node ports to open"));
    let unknown = rmq(["addresses", "--set", "external.type=loadBalancer", "--from", "outside"]).run().success();
    assert!(unknown.starts_with("External clients: cannot connect\n"), "{unknown}");
}

/// With the host network, replication traffic goes from node to node, so the firewall must allow the HA port.
#[test]
fn firewalld_opens_the_replication_port_on_the_host_network() {
    let lines = rmq(["addresses", "-f", "examples/host-network.yaml", "-o", "firewalld"]).run().success();
    // The replication port is opened once on each of the three nodes.
    assert_eq!(lines.matches("--add-port=10912/tcp").count(), 3, "{lines}");
}
