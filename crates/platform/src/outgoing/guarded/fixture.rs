//! A network that only records, and a server on loopback that takes one connection.

use std::net::{IpAddr, SocketAddr};
use std::sync::{Arc, Mutex};

use http::{Request, Response};
use rustls::RootCertStore;
use rustls::pki_types::PrivatePkcs8KeyDer;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;

use super::{Failure, Guarded, Network, System};

pub const OK: &[u8] = b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nok";

/// Answers every look-up alike. Whatever is dialled, it connects to the test's own server or to nothing.
#[derive(Default)]
pub struct Recorder {
    answer: Vec<IpAddr>,
    server: Option<SocketAddr>,
    calls: Mutex<Vec<String>>,
}

impl Recorder {
    pub fn answering(addresses: &str) -> Self {
        Self { answer: addresses.split_whitespace().map(|address| address.parse().unwrap()).collect(), ..Self::default() }
    }

    pub fn leading_to(self, server: &TcpListener) -> Self {
        Self { server: server.local_addr().ok(), ..self }
    }

    /// Returns the names that were looked up and the addresses that were dialled.
    pub fn calls(&self) -> String {
        self.calls.lock().unwrap().join(" ")
    }

    /// The path and the query stand for secrets, which no error may repeat.
    pub async fn post(&self, client: &Guarded, origin: &str) -> Result<Response<Vec<u8>>, String> {
        let request = Request::post(format!("{origin}/hunter2?key=hunter2")).body(Vec::new()).unwrap();
        Box::pin(client.send_over(self, request)).await.inspect_err(|error| assert!(!error.contains("hunter2"), "{error}"))
    }
}

impl Network for Recorder {
    fn resolve(&self, name: &str) -> impl Future<Output = Vec<IpAddr>> + Send {
        self.calls.lock().unwrap().push(name.into());
        std::future::ready(self.answer.clone())
    }

    async fn connect(&self, addresses: Vec<SocketAddr>) -> Result<TcpStream, Failure> {
        self.calls.lock().unwrap().extend(addresses.iter().map(ToString::to_string));
        System.connect(vec![self.server.ok_or(Failure::Unreachable)?]).await
    }
}

/// Returns a client, and the TLS of a server `chat.test` that it trusts. The proxy must be one of the test's own.
pub fn client(allow: &str, proxy: Option<&TcpListener>) -> (Guarded, TlsAcceptor) {
    let issued = rcgen::generate_simple_self_signed(["chat.test".to_owned()]).unwrap();
    let mut roots = RootCertStore::empty();
    roots.add(issued.cert.der().clone()).unwrap();
    let tls = Some(Arc::new(crate::tls::client().with_root_certificates(roots).with_no_client_auth()));
    let key = PrivatePkcs8KeyDer::from(issued.signing_key.serialize_der());
    let server = crate::tls::server().with_no_client_auth().with_single_cert(vec![issued.cert.der().clone()], key.into()).unwrap();
    let proxy = proxy.map(|proxy| format!("ada:hunter2@{}", proxy.local_addr().unwrap()).parse().unwrap());
    let client = Guarded::new(allow.split_whitespace().map(|entry| entry.parse().unwrap()).collect(), proxy);
    (Guarded { tls, ..client }, TlsAcceptor::from(Arc::new(server)))
}

pub async fn listen() -> TcpListener {
    TcpListener::bind("127.0.0.1:0").await.unwrap()
}

pub async fn accept(server: &TcpListener) -> TcpStream {
    server.accept().await.unwrap().0
}

/// Reads the head of a request, or what comes before the connection closes, and answers. Returns it in lower case.
pub async fn answer(stream: &mut (impl AsyncRead + AsyncWrite + Unpin), answer: &[u8]) -> String {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n")
        && let Ok(byte) = stream.read_u8().await
    {
        head.push(byte.to_ascii_lowercase().into());
    }
    let _ = stream.write_all(answer).await;
    let _ = stream.flush().await;
    head
}
