//! TLS that trusts only the authorities in `sslrootcert`. sqlx always adds the system's store to them, and takes no other verifier.

use std::fmt;
use std::path::PathBuf;
use std::sync::Arc;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, Error, RootCertStore, SignatureScheme};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

/// The message `SSLRequest`: its length, and the code 1234, 5679.
const SSL_REQUEST: [u8; 8] = [0, 0, 0, 8, 0x04, 0xd2, 0x16, 0x2f];

/// Certificates or a key. sqlx also takes the text itself in place of a file's name.
pub enum Pem {
    File(PathBuf),
    Text(String),
}

impl From<String> for Pem {
    fn from(value: String) -> Self {
        if value.trim_start().starts_with("-----BEGIN") { Self::Text(value) } else { Self::File(value.into()) }
    }
}

impl fmt::Display for Pem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::File(path) => write!(formatter, "The file {}", path.display()),
            Self::Text(_) => formatter.write_str("A text in PEM"),
        }
    }
}

impl Pem {
    pub fn exists(&self) -> bool {
        !matches!(self, Self::File(path) if !path.exists())
    }

    pub fn read(&self) -> Result<Vec<u8>, String> {
        match self {
            Self::File(path) => std::fs::read(path).map_err(|error| format!("{self} cannot be read: {error}")),
            Self::Text(text) => Ok(text.clone().into_bytes()),
        }
    }

    fn certificates(&self) -> Result<Vec<CertificateDer<'static>>, String> {
        let all: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&self.read()?).collect();
        all.ok().filter(|all| !all.is_empty()).ok_or_else(|| format!("{self} holds no certificate that can be read"))
    }
}

pub struct Tls {
    pub authorities: Pem,
    pub checks_name: bool,
    /// Our own, for a server that asks for one.
    pub certificate: Option<Pem>,
    pub key: Option<Pem>,
}

impl Tls {
    /// Reads the files. Each connection does so anew, so that they can be renewed without a restart.
    pub fn load(&self) -> Result<ClientConfig, String> {
        let (provider, listed, mut roots) = (platform::tls::provider(), self.authorities.certificates()?, RootCertStore::empty());
        roots.add_parsable_certificates(listed.iter().cloned());
        let verifier = Verifier { roots, listed, checks_name: self.checks_name, algorithms: provider.signature_verification_algorithms };
        let config = platform::tls::client().dangerous().with_custom_certificate_verifier(Arc::new(verifier));
        match (&self.certificate, &self.key) {
            (None, None) => Ok(config.with_no_client_auth()),
            (Some(certificate), Some(key)) => {
                let key = PrivateKeyDer::from_pem_slice(&key.read()?).map_err(|_| format!("{key} holds no key that can be read"))?;
                config.with_client_auth_cert(certificate.certificates()?, key).map_err(|error| format!("The key cannot be used: {error}"))
            }
            _ => Err("A client certificate and its key must be named together".into()),
        }
    }

    /// Asks PostgreSQL for TLS, and checks its certificate.
    pub async fn start(&self, mut server: TcpStream, host: &str) -> sqlx::Result<TlsStream<TcpStream>> {
        let config = self.load().map_err(|why| sqlx::Error::Tls(why.into()))?;
        let name = ServerName::try_from(host.to_owned()).map_err(|error| sqlx::Error::Tls(error.into()))?;
        server.write_all(&SSL_REQUEST).await?;
        // Exactly one byte, because whatever follows it is not encrypted and may be anybody's.
        if server.read_u8().await? != b'S' {
            return Err(sqlx::Error::Tls("server does not support TLS".into()));
        }
        Ok(TlsConnector::from(Arc::new(config)).connect(name, server).await?)
    }
}

#[derive(Debug)]
struct Verifier {
    roots: RootCertStore,
    /// The same, as they stand in the file.
    listed: Vec<CertificateDer<'static>>,
    checks_name: bool,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        _ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        let parsed = ParsedCertificate::try_from(certificate)?;
        match verify_server_cert_signed_by_trust_anchor(&parsed, &self.roots, intermediates, now, self.algorithms.all) {
            // libpq accepts a self-signed certificate that is in the file. rustls checks its dates, then objects that it is an authority.
            Err(Error::InvalidCertificate(CertificateError::Other(_))) if self.listed.iter().any(|one| **one == **certificate) => {}
            result => result?,
        }
        if self.checks_name {
            verify_server_name(&parsed, name)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls12_signature(message, certificate, signature, &self.algorithms)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, Error> {
        verify_tls13_signature(message, certificate, signature, &self.algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}
