//! The supported languages. Each has an Apache RocketMQ client library and the files of a sample program.

use super::FileSource::{Static, Template};
use super::{CertificateTrust, Language, Protocol};
use crate::embedded::embed;

/// All languages, in the order in which `--help` lists them.
pub const ALL: &[&Language] = &[
    &Language {
        word: "java",
        files: &[
            Static("pom.xml", embed!("templates/clients/java/pom.xml")),
            Template("Client.java", embed!("templates/clients/java/Client.java.j2")),
        ],
        protocol: Protocol::Remoting,
        run_command: "mvn -q compile exec:java",
        certificate_trust: CertificateTrust::CaFile,
    },
    &Language {
        word: "spring",
        files: &[
            Static("pom.xml", embed!("templates/clients/spring/pom.xml")),
            Template("application.yml", embed!("templates/clients/spring/application.yml.j2")),
            Template("Application.java", embed!("templates/clients/spring/Application.java.j2")),
        ],
        protocol: Protocol::Remoting,
        run_command: "mvn -q compile spring-boot:run",
        certificate_trust: CertificateTrust::CaFile,
    },
    &Language {
        word: "go",
        files: &[
            Static("go.mod", embed!("templates/clients/go/go.mod")),
            Static("go.sum", embed!("templates/clients/go/go.sum")),
            Template("main.go", embed!("templates/clients/go/main.go.j2")),
        ],
        protocol: Protocol::LegacyRemoting,
        run_command: "go run .",
        certificate_trust: CertificateTrust::NoTls,
    },
    &Language {
        word: "java-grpc",
        files: &[
            Static("pom.xml", embed!("templates/clients/java-grpc/pom.xml")),
            Template("Client.java", embed!("templates/clients/java-grpc/Client.java.j2")),
        ],
        protocol: Protocol::Grpc,
        run_command: "mvn -q compile exec:java",
        certificate_trust: CertificateTrust::AnyCertificate,
    },
    &Language {
        word: "go-grpc",
        files: &[
            Static("go.mod", embed!("templates/clients/go-grpc/go.mod")),
            Static("go.sum", embed!("templates/clients/go-grpc/go.sum")),
            Template("main.go", embed!("templates/clients/go-grpc/main.go.j2")),
        ],
        protocol: Protocol::Grpc,
        run_command: "go run .",
        certificate_trust: CertificateTrust::AnyCertificate,
    },
    &Language {
        word: "python",
        files: &[
            Static("requirements.txt", embed!("templates/clients/python/requirements.txt")),
            Template("client.py", embed!("templates/clients/python/client.py.j2")),
        ],
        protocol: Protocol::Grpc,
        run_command: "python3 -m venv .venv && .venv/bin/pip install -r requirements.txt && .venv/bin/python client.py",
        certificate_trust: CertificateTrust::GrpcRoots,
    },
    &Language {
        word: "node",
        files: &[
            Static("package.json", embed!("templates/clients/node/package.json")),
            Static("package-lock.json", embed!("templates/clients/node/package-lock.json")),
            Template("client.js", embed!("templates/clients/node/client.js.j2")),
        ],
        protocol: Protocol::Grpc,
        run_command: "npm ci && node client.js",
        certificate_trust: CertificateTrust::GrpcRoots,
    },
];
