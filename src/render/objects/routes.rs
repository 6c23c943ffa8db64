//! The Ingresses and Gateway API routes of the proxies and RocketMQ Dashboard.

use minijinja::context;

use super::metadata::{Metadata, StringMap};
use super::{ObjectRenderer, object};
use crate::cluster::publication::{Publication, Route};
use crate::cluster::{Cluster, Role};
use crate::diagnostic::Diagnostics;
use crate::render::Component;
use crate::render::subtree::{mapping, sequence, subtree, text_or_null};
use crate::yaml;

/// The Service that routes lead to. The routes have its name.
pub(super) struct Backend {
    pub(super) role: Role,
    pub(super) service: String,
    pub(super) port: u16,
    /// The annotations that an Ingress needs for this component. The user's annotations override them.
    pub(super) ingress_annotations: StringMap,
}

pub(super) fn render(
    cluster: &Cluster,
    backend: &Backend,
    publications: &[Publication<'_>],
    renderer: &mut ObjectRenderer,
) -> Result<(), Diagnostics> {
    let is_grpc = backend.role == Role::Proxy;
    for publication in publications {
        let host = publication.host.value;
        let mut meta = Metadata::new(cluster, Component::Part(backend.role), backend.service.clone());
        let (template, route) = match publication.route {
            Route::Ingress { class_name, tls_secret } => {
                meta.annotations.extend(backend.ingress_annotations.clone());
                let tls = mapping([("hosts", sequence([host.into()])), ("secretName", text_or_null(tls_secret))]);
                let tls = if publication.uses_tls() { sequence([tls]) } else { yaml::Value::Null };
                let template = if is_grpc { "proxy-ingress.yaml.j2" } else { "console-ingress.yaml.j2" };
                (template, context! { class => subtree(text_or_null(class_name)), tls => subtree(tls) })
            }
            Route::Gateway(gateway) if gateway.create_route => {
                let route = context! {
                    gateway => &gateway.name,
                    gateway_namespace => subtree(gateway.namespace.as_str()),
                    section_name => subtree(gateway.section_name.as_str()),
                };
                (if is_grpc { "proxy-route.yaml.j2" } else { "console-route.yaml.j2" }, route)
            }
            Route::Gateway(_) => continue,
        };
        meta.annotations.extend(publication.annotations.clone());
        renderer.emit(object(template, meta, context! { host, port => backend.port, ..route }))?;
    }
    Ok(())
}
