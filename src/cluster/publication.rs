//! The host names under which an Ingress or a Gateway publishes the proxies or RocketMQ Dashboard.

use super::{Cluster, Console, Fact};
use crate::rocketmq::ports;
use crate::values::{Gateway, ProxyIngress, StringMap};

/// One host name, and what routes it to a Service.
pub(crate) struct Publication<'a> {
    pub(crate) host: Fact<&'a str>,
    /// The port that clients connect to.
    pub(crate) port: u16,
    pub(crate) annotations: &'a StringMap,
    pub(crate) route: Route<'a>,
}

#[derive(Clone, Copy)]
pub(crate) enum Route<'a> {
    Ingress { class_name: &'a str, tls_secret: &'a str },
    Gateway(&'a Gateway),
}

impl<'a> Publication<'a> {
    fn at_gateway(gateway: &'a Fact<Gateway>) -> Self {
        let host = gateway.with(gateway.host.as_str());
        Self { host, port: gateway.port, annotations: &gateway.annotations, route: Route::Gateway(gateway) }
    }

    pub(crate) fn uses_tls(&self) -> bool {
        self.port == ports::HTTPS
    }

    pub(crate) fn url(&self) -> String {
        match self.port {
            ports::HTTPS => format!("https://{}", self.host.value),
            80 => format!("http://{}", self.host.value),
            port => format!("http://{}:{port}", self.host.value),
        }
    }
}

impl Console {
    /// Returns the Ingress and then the Gateway, as far as the values have them.
    pub(crate) fn publications(&self) -> Vec<Publication<'_>> {
        let ingress = self.ingress.as_ref().map(|ingress| Publication {
            host: ingress.with(ingress.host.as_str()),
            port: ingress.port(),
            annotations: &ingress.annotations,
            route: Route::Ingress { class_name: &ingress.class_name, tls_secret: &ingress.tls_secret },
        });
        ingress.into_iter().chain(self.gateway.as_ref().map(Publication::at_gateway)).collect()
    }
}

impl Cluster {
    /// Returns the proxies' Ingress and then their Gateway, as far as the values have them.
    pub(crate) fn proxy_publications(&self) -> Vec<Publication<'_>> {
        let ingress = self.proxy_ingress().map(|ingress| Publication {
            host: ingress.with(ingress.host.as_str()),
            port: ports::HTTPS,
            annotations: &ingress.annotations,
            route: Route::Ingress { class_name: &ingress.class_name, tls_secret: &ingress.tls_secret },
        });
        ingress.into_iter().chain(self.proxy_gateway().map(Publication::at_gateway)).collect()
    }

    pub(crate) fn proxy_ingress(&self) -> Option<&Fact<ProxyIngress>> {
        self.proxies.as_ref()?.ingress.as_ref()
    }

    pub(crate) fn proxy_gateway(&self) -> Option<&Fact<Gateway>> {
        self.proxies.as_ref()?.gateway.as_ref()
    }
}
