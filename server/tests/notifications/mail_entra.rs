//! A token endpoint and a mail server that answer as Microsoft Entra and Exchange Online do.
//!
//! See Microsoft's "OAuth 2.0 client credentials flow" and "Authenticate an IMAP, POP or SMTP connection using OAuth".

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use axum::routing::post;
use axum::{Form, Json, Router};
use http::StatusCode;
use mail::{Mailer, OAuthClient};
use platform::clock::Clock;
use serde_json::{Value, json};
use tokio::net::TcpListener;

use crate::notifications::mail_server::{Encryption, MailServer};

pub const CLIENT_ID: &str = "535fb089-9ff3-47b6-9bfb-4f1264799865";
/// It needs escaping in a form, and looks like a flag.
pub const SECRET: &str = "-hunter2~a+b/c&d=";
pub const MAILBOX: &str = "quorum@example.org";
const SCOPE: &str = "https://outlook.office365.com/.default";

#[derive(Default)]
struct State {
    issued: usize,
    /// Tokens are issued without the permission, but the mail server refuses them.
    lacks_consent: bool,
    fault: Option<(StatusCode, Json<Value>)>,
}

#[derive(Clone)]
pub struct Microsoft {
    pub token_url: String,
    pub mail: MailServer,
    state: Arc<Mutex<State>>,
}

impl Microsoft {
    pub async fn start(encryption: Encryption) -> Self {
        let (listener, mail) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), MailServer::start(encryption).await);
        mail.accept_only_tokens(Vec::new());
        let token_url = format!("http://{}/acme/oauth2/v2.0/token", listener.local_addr().unwrap());
        let microsoft = Self { token_url, mail, state: Arc::default() };
        let serving = microsoft.clone();
        let handler = move |Form(form): Form<HashMap<String, String>>| std::future::ready(serving.answer(&form));
        tokio::spawn(axum::serve(listener, Router::new().route("/acme/oauth2/v2.0/token", post(handler))).into_future());
        microsoft
    }

    pub fn mailer(&self, clock: Clock) -> Mailer {
        let client =
            OAuthClient { token_url: self.token_url.parse().unwrap(), id: CLIENT_ID.into(), secret: SECRET.into(), scope: SCOPE.into() };
        Mailer::new(&format!("smtp://127.0.0.1:{}", self.mail.port), MAILBOX.parse().unwrap()).unwrap().with_oauth(client, clock).unwrap()
    }

    pub fn issued(&self) -> usize {
        self.state.lock().unwrap().issued
    }

    pub fn set_consent(&self, is_given: bool) {
        self.state.lock().unwrap().lacks_consent = !is_given;
    }

    pub fn set_fault(&self, fault: Option<(StatusCode, Json<Value>)>) {
        self.state.lock().unwrap().fault = fault;
    }

    fn answer(&self, form: &HashMap<String, String>) -> (StatusCode, Json<Value>) {
        let mut state = self.state.lock().unwrap();
        assert_eq!(form["grant_type"], "client_credentials");
        if let Some(fault) = state.fault.clone() {
            return fault;
        } else if form["client_id"] != CLIENT_ID {
            let text = format!("Application with identifier '{}' was not found in the directory 'Acme'.", form["client_id"]);
            return refusal(400, "unauthorized_client", 700_016, &text);
        } else if form["client_secret"] != SECRET {
            return refusal(401, "invalid_client", 7_000_215, "Invalid client secret provided.");
        } else if form["scope"] != SCOPE {
            return refusal(400, "invalid_scope", 70_011, "The provided value for the input parameter 'scope' is not valid.");
        }
        state.issued += 1;
        let token = format!("hunter2.{}.{}", state.issued, "x".repeat(1500));
        if !state.lacks_consent {
            self.mail.accept_only_tokens(vec![format!("user={MAILBOX}\x01auth=Bearer {token}\x01\x01")]);
        }
        (StatusCode::OK, Json(json!({ "token_type": "Bearer", "expires_in": 3599, "access_token": token })))
    }
}

pub fn refusal(status: u16, error: &str, code: u32, text: &str) -> (StatusCode, Json<Value>) {
    let description = format!("AADSTS{code}: {text}\r\nTrace ID: 255d1aef-8c98-452f-ac51-23d051240864\r\nTimestamp: 2016-01-09 02:02:12Z");
    (StatusCode::from_u16(status).unwrap(), Json(json!({ "error": error, "error_description": description, "error_codes": [code] })))
}
