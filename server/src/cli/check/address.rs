//! The line about the public URL: goes the way that a browser goes, through any proxy.

use futures::StreamExt;
use http::header::{CONNECTION, ORIGIN, SEC_WEBSOCKET_KEY, SEC_WEBSOCKET_VERSION, UPGRADE};
use http::{Request, Response, StatusCode};
use hyper::body::Incoming;
use hyper_util::rt::TokioIo;
use platform::authorities::is_about_a_certificate;
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::handshake::client::generate_key;
use tokio_tungstenite::tungstenite::protocol::Role;

use super::Verdict;
use crate::cli::probe;
use crate::config::AddressConfig;
use crate::web::health::{NOT_READY, READY, SOCKET_PATH};

pub const ADVICE: &str = "Check that the server is running, and that QUORUM_PUBLIC_URL leads to QUORUM_LISTEN.";

/// Checks the public URL. `database` is the fingerprint of our database, if it answered.
pub async fn check(settings: &AddressConfig, database: Option<&str>) -> Result<Verdict, String> {
    let url = settings.public_url().map_err(|error| error.0)?.to_string();
    check_readiness(&url).await?;
    let request = Request::get(format!("{url}{SOCKET_PATH}"))
        .header(ORIGIN, &url)
        .header(CONNECTION, "Upgrade")
        .header(UPGRADE, "websocket")
        .header(SEC_WEBSOCKET_VERSION, "13")
        .header(SEC_WEBSOCKET_KEY, generate_key());
    let lost = |how: &str| {
        format!(
            "Pages load from {url}, but a websocket {how}, so nobody can edit. The proxy at QUORUM_PUBLIC_URL must use HTTP/1.1 and pass on \
             the headers Upgrade and Connection."
        )
    };
    let response = probe::send(request).await.map_err(|reason| lost(&format!("fails ({reason})")))?;
    match response.status() {
        StatusCode::SWITCHING_PROTOCOLS => {}
        StatusCode::FORBIDDEN => {
            return Err(format!(
                "{url} refuses websockets from its own pages. Restart the server with this QUORUM_PUBLIC_URL, and let any proxy pass on \
                 websockets and the header Origin."
            ));
        }
        status => return Err(lost(&format!("gets the response {status}"))),
    }
    let theirs = first_message(response).await.ok_or_else(|| lost("is cut off"))?;
    if database.is_some_and(|ours| ours != theirs) {
        return Err(format!("{url} leads to a Quorum with another database. Check QUORUM_PUBLIC_URL and DATABASE_URL."));
    }
    Ok(Verdict::Ok(format!("{url} is ready, and websockets get through.")))
}

async fn check_readiness(url: &str) -> Result<(), String> {
    let (status, text) = probe::readiness(url).await.map_err(|reason| {
        if is_about_a_certificate(&reason) {
            format!(
                "The certificate of {url} is not accepted ({reason}). Give the proxy a valid one for the host in QUORUM_PUBLIC_URL, or add \
                 your own certificate authority to the system's certificates."
            )
        } else {
            format!("{url} cannot be reached ({reason}). {ADVICE}")
        }
    })?;
    match status {
        StatusCode::OK if text == READY => Ok(()),
        StatusCode::SERVICE_UNAVAILABLE if NOT_READY.contains(&text.as_str()) => {
            Err(format!("The Quorum at {url} is not ready: {text}. See its log, and check the DATABASE_URL that it was started with."))
        }
        StatusCode::BAD_GATEWAY | StatusCode::SERVICE_UNAVAILABLE | StatusCode::GATEWAY_TIMEOUT => {
            Err(format!("A proxy responds at {url}, but does not reach Quorum ({status}). {ADVICE}"))
        }
        _ => Err(format!("A server other than Quorum responds at {url}/readyz ({status}). {ADVICE}")),
    }
}

async fn first_message(response: Response<Incoming>) -> Option<String> {
    let connection = TokioIo::new(hyper::upgrade::on(response).await.ok()?);
    let message = WebSocketStream::from_raw_socket(connection, Role::Client, None).await.next().await?.ok()?;
    message.is_text().then(|| message.to_string())
}
