//! An SMTP server that misbehaves at the step that a test names.

use std::sync::{Arc, Mutex};

use data_encoding::BASE64;
use mail::Mailer;
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncWrite, AsyncWriteExt, BufReader};
use tokio::net::TcpListener;
use tokio_rustls::TlsAcceptor;

use crate::common::mail::{ReceivedEmail, decode_quoted_printable};
use crate::operating::support::wait_until;

/// The steps that are no commands.
pub const GREETING: &str = "GREETING";
pub const TEXT: &str = "TEXT";

/// In place of an answer: it keeps the connection, and says nothing.
pub const SILENCE: &str = "";

#[derive(Clone)]
pub enum Encryption {
    Off,
    AtOnce(TlsAcceptor),
    OnRequest(TlsAcceptor),
}

#[derive(Default)]
struct State {
    /// A step, and the answer to it.
    fault: Option<(&'static str, &'static str)>,
    commands: Vec<String>,
    /// Also those that were not accepted.
    texts: Vec<ReceivedEmail>,
    silences: usize,
    /// The XOAUTH2 strings that it accepts, if it offers OAuth.
    tokens: Option<Vec<String>>,
}

#[derive(Clone)]
pub struct MailServer {
    pub port: u16,
    state: Arc<Mutex<State>>,
}

trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send> Stream for T {}

impl MailServer {
    pub async fn start(encryption: Encryption) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let server = Self { port: listener.local_addr().unwrap().port(), state: Arc::default() };
        let serving = server.clone();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                tokio::spawn(serving.clone().serve(Box::new(stream), encryption.clone()));
            }
        });
        server
    }

    pub fn url(&self) -> String {
        format!("smtp://quorum:s3cret@127.0.0.1:{}", self.port)
    }

    pub fn mailer(&self) -> Mailer {
        Mailer::new(&self.url(), "Quorum <quorum@example.org>".parse().unwrap()).unwrap()
    }

    pub fn answer(&self, step: &'static str, answer: &'static str) {
        self.state.lock().unwrap().fault = Some((step, answer));
    }

    /// Offers OAuth, and accepts only these XOAUTH2 strings.
    pub fn accept_only_tokens(&self, tokens: Vec<String>) {
        self.state.lock().unwrap().tokens = Some(tokens);
    }

    /// Sessions that are silent stay so.
    pub fn recover(&self) {
        self.state.lock().unwrap().fault = None;
    }

    pub fn commands(&self) -> Vec<String> {
        self.state.lock().unwrap().commands.clone()
    }

    pub fn texts(&self) -> Vec<ReceivedEmail> {
        self.state.lock().unwrap().texts.clone()
    }

    /// Waits for the text with this index.
    pub async fn text(&self, index: usize) -> ReceivedEmail {
        wait_until("an e-mail arrives", async || self.texts().len() > index).await;
        self.texts().remove(index)
    }

    pub async fn wait_for_silences(&self, count: usize) {
        wait_until("the mail server is silent", async || self.state.lock().unwrap().silences >= count).await;
    }

    async fn serve(self, stream: Box<dyn Stream>, mut encryption: Encryption) -> std::io::Result<()> {
        let stream: Box<dyn Stream> = if let Encryption::AtOnce(tls) = &encryption { Box::new(tls.accept(stream).await?) } else { stream };
        let (mut stream, mut to) = (BufReader::new(stream), String::new());
        self.reply(&mut stream, GREETING, "220 ready").await?;
        while let Some(line) = read_line(&mut stream).await? {
            self.state.lock().unwrap().commands.push(line.clone());
            let command = line.split(' ').next().unwrap();
            let tokens = self.state.lock().unwrap().tokens.clone();
            let has_token = tokens.iter().flatten().any(|token| line == format!("AUTH XOAUTH2 {}", BASE64.encode(token.as_bytes())));
            let usual = match command {
                "EHLO" if matches!(encryption, Encryption::OnRequest(_)) => "250-mx\r\n250-STARTTLS\r\n250 AUTH PLAIN",
                "EHLO" if tokens.is_some() => "250-mx\r\n250 AUTH LOGIN XOAUTH2",
                "EHLO" => "250-mx\r\n250 AUTH PLAIN",
                "STARTTLS" => "220 go on",
                "AUTH" if tokens.is_some() && !has_token => {
                    "535 5.7.3 Authentication unsuccessful [SN2PR00CA0018.namprd00.prod.outlook.com]"
                }
                "AUTH" => "235 welcome",
                "DATA" => "354 go on",
                "QUIT" => "221 bye",
                _ => "250 ok",
            };
            if !self.reply(&mut stream, command, usual).await? {
                continue;
            }
            match (command, encryption.clone()) {
                ("RCPT", _) => to = line.split(['<', '>']).nth(1).unwrap().into(),
                ("STARTTLS", Encryption::OnRequest(tls)) => {
                    stream = BufReader::new(Box::new(tls.accept(stream.into_inner()).await?));
                    encryption = Encryption::Off;
                }
                ("DATA", _) => {
                    let mut text = String::new();
                    while let Some(line) = read_line(&mut stream).await?.filter(|line| line != ".") {
                        text.extend([&line, "\r\n"]);
                    }
                    self.state.lock().unwrap().texts.push(ReceivedEmail { to: to.clone(), text: decode_quoted_printable(&text) });
                    self.reply(&mut stream, TEXT, "250 queued").await?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// Returns whether it gave the usual answer.
    async fn reply(&self, stream: &mut impl Stream, step: &str, usual: &str) -> std::io::Result<bool> {
        let fault = self.state.lock().unwrap().fault.filter(|(at, _)| *at == step).map(|(_, answer)| answer);
        if fault == Some(SILENCE) {
            self.state.lock().unwrap().silences += 1;
            std::future::pending::<()>().await;
        }
        stream.write_all(format!("{}\r\n", fault.unwrap_or(usual)).as_bytes()).await?;
        stream.flush().await?;
        Ok(fault.is_none())
    }
}

async fn read_line(stream: &mut BufReader<Box<dyn Stream>>) -> std::io::Result<Option<String>> {
    let mut line = String::new();
    Ok((stream.read_line(&mut line).await? > 0).then(|| line.trim_end_matches(['\r', '\n']).into()))
}

/// Returns the values of a header.
pub fn header(mail: &ReceivedEmail, name: &str) -> Vec<String> {
    let head = mail.text.split("\r\n\r\n").next().unwrap().replace("\r\n ", " ");
    head.lines().filter_map(|line| Some(line.strip_prefix(name)?.strip_prefix(':')?.trim().to_owned())).collect()
}
