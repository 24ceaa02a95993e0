//! Why a connection's request got no answer, in words for a team's admin. They hold no path, no resolved address and nothing that the
//! other side said, because those can be secrets.

use super::connector::NO_CERTIFICATES;
use super::filter::Target;
use crate::authorities::{is_about_a_certificate, is_from_an_unknown_authority};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Failure {
    Private,
    Metadata,
    PlainHttp,
    ThisMachine,
    NotFound,
    ConnectionRefused,
    Unreachable,
    Silent,
    NoAuthorities,
    UnknownAuthority,
    BadCertificate,
    NoTls,
    ProxyUnreachable,
    ProxyPassword,
    ProxyRefused,
    Broken,
}

impl Failure {
    /// Reads the message, because the client hides the types of its errors.
    pub fn of(cause: &str) -> Self {
        match cause {
            text if text.contains(NO_CERTIFICATES) => Self::NoAuthorities,
            text if text.contains("tunnel error: proxy authorization required") => Self::ProxyPassword,
            text if text.contains("tunnel error: unsuccessful") => Self::ProxyRefused,
            text if text.contains("tunnel error") => Self::ProxyUnreachable,
            text if is_from_an_unknown_authority(text) => Self::UnknownAuthority,
            text if is_about_a_certificate(text) => Self::BadCertificate,
            text if text.contains("received corrupt message") => Self::NoTls,
            _ => Self::Broken,
        }
    }

    pub fn explain(self, Target { host, port, .. }: &Target) -> String {
        let allow = format!("add {host}:{port} to QUORUM_OUTGOING_ALLOW");
        match self {
            Self::Private => format!("{host} is not a public address. To reach it, ask this server's operator to {allow}."),
            Self::Metadata => format!("{host} is a cloud's metadata service, which Quorum never calls."),
            Self::PlainHttp => format!("Use https. For plain http, ask this server's operator to {allow}."),
            Self::ThisMachine => format!("{host} is the machine that Quorum runs on. To reach it, ask the operator to {allow}."),
            Self::NotFound => format!("The host {host} was not found. Check its name."),
            Self::ConnectionRefused => format!("{host} refused the connection on port {port}. Check that it is running."),
            Self::Unreachable => format!("{host} cannot be reached from this server."),
            Self::Silent => format!("{host} did not answer within 15 seconds."),
            Self::NoAuthorities => "This server cannot read its certificate authorities. Tell its operator.".into(),
            Self::UnknownAuthority => {
                format!("This server does not trust the authority that issued the certificate of {host}. Its operator can add it.")
            }
            Self::BadCertificate => format!("The certificate of {host} is not valid. It may have expired, or be for another name."),
            Self::NoTls => format!("{host} does not speak https on port {port}."),
            Self::ProxyUnreachable => "This server's proxy cannot be reached. Ask the operator to check QUORUM_OUTGOING_PROXY.".into(),
            Self::ProxyPassword => "This server's proxy wants another password. Ask the operator to check QUORUM_OUTGOING_PROXY.".into(),
            Self::ProxyRefused => format!("This server's proxy did not connect to {host}. Check the name, or ask the operator."),
            Self::Broken => format!("{host} closed the connection, or its response was not HTTP."),
        }
    }
}
