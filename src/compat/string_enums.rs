//! The former names of `as_str` and `NAMES` on the released enums.

macro_rules! forward {
    ($($(#[$condition:meta])? $name:ty,)+) => {
        $($(#[$condition])?
        #[doc(hidden)]
        impl $name {
            pub const WORDS: &'static [&'static str] = Self::NAMES;

            pub fn word(self) -> &'static str {
                self.as_str()
            }
        })+
    };
}

forward! {
    crate::analysis::discovery::EvidenceKind,
    crate::analysis::plan::Severity,
    crate::analysis::survival::CutOff,
    crate::analysis::survival::Messages,
    crate::analysis::survival::Reason,
    crate::analysis::survival::Sending,
    crate::clients::coredns::Strategy,
    crate::clients::hosts::Os,
    crate::cluster::Advertised,
    crate::cluster::Listener,
    crate::cluster::reach::Position,
    crate::diagnostic::Severity,
    crate::i18n::Language,
    crate::k8s::schema::Fragment,
    #[cfg(feature = "cli")]
    crate::output::MessageFormat,
    crate::output::diagram::Width,
    crate::output::images::CopyTool,
    crate::post_render::Effect,
    crate::render::install_notes::Phase,
    crate::values::Acknowledge,
    crate::values::Advertise,
    crate::values::AntiAffinity,
    crate::values::DnsStrategy,
    crate::values::Encryption,
    crate::values::Exposure,
    crate::values::IssuerKind,
    crate::values::MessageType,
    crate::values::Mode,
    crate::values::OnConfigChange,
    crate::values::Permission,
    crate::values::PersistenceType,
    crate::values::Placement,
    crate::values::PullPolicy,
    crate::values::ServiceType,
    crate::values::TopicAccess,
    crate::values::TrafficPolicy,
    crate::yaml::edit::CannotEdit,
}
