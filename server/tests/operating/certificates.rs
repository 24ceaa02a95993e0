//! A company's own certificate authority, and a certificate that it issued for this machine.

use std::path::PathBuf;
use std::sync::Arc;

use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair};
use rustls::pki_types::PrivatePkcs8KeyDer;
use tempfile::TempDir;
use tokio_rustls::TlsAcceptor;

pub struct Certificates {
    /// The authority in PEM. `SSL_CERT_FILE` makes it a process's system store.
    pub authority: PathBuf,
    /// The certificate, by default for `localhost` and `127.0.0.1`, and its key, in PEM.
    pub certificate: PathBuf,
    pub key: PathBuf,
    /// Answers TLS with that certificate.
    pub acceptor: TlsAcceptor,
    _folder: TempDir,
}

impl Certificates {
    pub fn new() -> Self {
        Self::issued_for(&["localhost", "127.0.0.1"])
    }

    pub fn issued_for(hosts: &[&str]) -> Self {
        let mut own = CertificateParams::default();
        own.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        own.distinguished_name.push(DnType::CommonName, "Acme's authority");
        let issuer = CertifiedIssuer::self_signed(own, KeyPair::generate().unwrap()).unwrap();
        let key = KeyPair::generate().unwrap();
        let leaf =
            CertificateParams::new(hosts.iter().map(|&host| host.into()).collect::<Vec<_>>()).unwrap().signed_by(&key, &issuer).unwrap();

        let folder = TempDir::new().unwrap();
        let write = |name: &str, pem: String| {
            std::fs::write(folder.path().join(name), pem).unwrap();
            folder.path().join(name)
        };
        let config = platform::tls::server()
            .with_no_client_auth()
            .with_single_cert(vec![leaf.der().clone()], PrivatePkcs8KeyDer::from(key.serialize_der()).into());
        Self {
            authority: write("authority.pem", issuer.pem()),
            certificate: write("certificate.pem", leaf.pem()),
            key: write("key.pem", key.serialize_pem()),
            acceptor: TlsAcceptor::from(Arc::new(config.unwrap())),
            _folder: folder,
        }
    }
}
