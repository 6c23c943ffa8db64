//! Reads the ACL users of a release from its Secrets.

use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, Engine as _};
use serde_json::Value;

use crate::manifest;
use crate::release::Release;
use crate::rocketmq::remoting::Signer;

/// An ACL user's name and password.
pub type Credentials = [&'static str; 2];

/// A client with an empty user name signs no request.
pub const ANONYMOUS: Credentials = ["", ""];

impl Release {
    /// Returns the generated user `app`, or [`ANONYMOUS`] if the cluster has none.
    pub fn application_credentials(&self) -> Result<Credentials> {
        Ok(self.credentials_in(&format!("{}-user-app", self.name))?.unwrap_or(ANONYMOUS))
    }

    /// Returns the user name and password in a Secret, or `None` if it does not exist.
    pub fn credentials_in(&self, secret: &str) -> Result<Option<Credentials>> {
        // A run starts only a few hundred clients, and leaking keeps `Credentials` a `Copy` type.
        Ok(self.read_user(secret)?.map(|user| user.map(|text| &*text.leak())))
    }

    /// Returns the signer for the administrator, or `None` if the brokers have no administrator.
    pub fn administrator(&self) -> Result<Option<Signer>> {
        let Some(secret) = self.administrator_secret() else { return Ok(None) };
        Ok(self.read_user(secret)?.map(|[name, password]| Signer { name, password }))
    }

    /// Returns the only Secret from which the brokers mount a user name.
    fn administrator_secret(&self) -> Option<&str> {
        let brokers = self.objects.iter().find(|object| manifest::is_broker_group(object))?;
        let sources = items(&brokers["spec"]["template"]["spec"]["volumes"])
            .flat_map(|volume| items(&volume["projected"]["sources"]));
        let mut secrets = sources.map(|source| &source["secret"]);
        secrets.find(|secret| items(&secret["items"]).any(|item| item["key"] == "username"))?["name"].as_str()
    }

    fn read_user(&self, secret: &str) -> Result<Option<[String; 2]>> {
        let path = format!("/api/v1/namespaces/{}/secrets/{secret}", self.namespace);
        let Some(object) = self.testbed.client().find(&path)? else { return Ok(None) };
        let decode = |key: &str| -> Result<String> {
            let encoded = object["data"][key].as_str().with_context(|| format!("Secret {secret} has no {key}"))?;
            Ok(String::from_utf8(BASE64_STANDARD.decode(encoded)?)?)
        };
        Ok(Some([decode("username")?, decode("password")?]))
    }
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}
