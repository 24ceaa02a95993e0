//! A Yjs client with its own document and a socket that speaks y-protocols and Quorum's extra messages.

use std::collections::HashMap;
use std::time::Duration;

use bytes::Bytes;
use futures::{SinkExt, StreamExt};
use rooms::varint::{Reader, put, put_bytes};
use rooms::wire;
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::{MaybeTlsStream, WebSocketStream, connect_async};
use yrs::updates::decoder::Decode;
use yrs::updates::encoder::Encode;
use yrs::{ClientID, Doc, GetString, OffsetKind, Options, ReadTxn, StateVector, Text, TextRef, Transact, Update};

/// Long enough for a machine under load. Only a failing test reaches it.
const TIMEOUT: Duration = Duration::from_mins(1);

/// A client with its own Yjs document.
pub struct Client {
    socket: WebSocketStream<MaybeTlsStream<TcpStream>>,
    pub doc: Doc,
    /// The shared text.
    pub text: TextRef,
    /// The number of update frames sent.
    pub sent: u64,
    /// The number of update frames acknowledged.
    pub acked: u64,
    /// The modes received in message 101, in order.
    pub modes: Vec<u64>,
    /// The refusal reasons received in message 102, in order.
    pub refused: Vec<String>,
    /// The "permission denied" messages received, in order.
    pub denied: Vec<String>,
    /// Sync step 1s received.
    pub step1_received: u32,
    /// Sync step 2s received.
    pub step2_received: u32,
    /// Update frames received.
    pub updates: u32,
    /// Presence: client → (clock, state).
    pub presence: HashMap<u64, (u32, serde_json::Value)>,
    /// The counts of message 103: how many are present, and how many follow.
    pub audience: Option<(u64, u64)>,
    /// The reports of moved text received in message 104, in order.
    pub moves: Vec<Vec<u8>>,
    /// The close code.
    pub closed: Option<u16>,
    /// Whether it answers sync step 1.
    pub answers_step1: bool,
}

/// Creates an empty document that counts UTF-16 units, as Yjs does.
pub fn document() -> Doc {
    Doc::with_options(Options {
        offset_kind: OffsetKind::Utf16,
        ..Options::with_client_id(ClientID::new(u64::from(rand::random::<u32>())))
    })
}

impl Client {
    /// Connects with a document and requests what it lacks.
    pub async fn connect(request: impl IntoClientRequest + Unpin, doc: Doc) -> Self {
        let (socket, _) = connect_async(request).await.unwrap();
        let text = doc.get_or_insert_text("content");
        let mut client = Self {
            socket,
            doc,
            text,
            sent: 0,
            acked: 0,
            modes: vec![],
            refused: vec![],
            denied: vec![],
            step1_received: 0,
            step2_received: 0,
            updates: 0,
            presence: HashMap::new(),
            audience: None,
            moves: vec![],
            closed: None,
            answers_step1: true,
        };
        let have = client.doc.transact().state_vector().encode_v1();
        client.send_raw(wire::step1(&have)).await;
        client
    }

    /// Sends a binary frame unchanged.
    pub async fn send_raw(&mut self, frame: impl Into<Bytes>) {
        // A closed socket is detected on the next read.
        let _ = self.socket.send(Message::Binary(frame.into())).await;
    }

    /// Sends a text frame.
    pub async fn send_text(&mut self, text: &str) {
        let _ = self.socket.send(Message::Text(text.into())).await;
    }

    /// Sends an update frame without applying it to the local document.
    pub async fn send_update(&mut self, update: &[u8]) {
        self.sent += 1;
        self.send_raw(wire::update(update)).await;
    }

    pub async fn insert(&mut self, at: u32, text: &str) {
        let update = {
            let mut edit = self.doc.transact_mut();
            self.text.insert(&mut edit, at, text);
            edit.encode_update_v1()
        };
        self.send_update(&update).await;
    }

    pub async fn delete(&mut self, at: u32, length: u32) {
        let update = {
            let mut edit = self.doc.transact_mut();
            self.text.remove_range(&mut edit, at, length);
            edit.encode_update_v1()
        };
        self.send_update(&update).await;
    }

    /// Sends a presence state.
    pub async fn send_presence(&mut self, client: u64, clock: u32, state: &str) {
        let mut out = Vec::new();
        for number in [1, client, u64::from(clock)] {
            put(&mut out, number);
        }
        put_bytes(&mut out, state.as_bytes());
        self.send_raw(wire::awareness(&out)).await;
    }

    pub fn text(&self) -> String {
        self.text.get_string(&self.doc.transact())
    }

    /// Reads messages until the condition holds.
    pub async fn until(&mut self, condition: impl Fn(&Self) -> bool) {
        let reading = async {
            while !condition(self) {
                assert_eq!(self.closed, None, "closed while waiting");
                self.next().await;
            }
        };
        if tokio::time::timeout(TIMEOUT, reading).await.is_err() {
            let Self { sent, acked, step1_received: asked, step2_received: synced, refused, modes, .. } = &*self;
            let (waits, text) = (self.doc.transact().has_missing_updates(), self.text());
            panic!(
                "waited too long: sent {sent}, acknowledged {acked}, asked {asked}, synced {synced}, refused {refused:?}, modes {modes:?}, waits for \
                 missing structs: {waits}, text {text:?}"
            );
        }
    }

    /// Reads messages until the server closes.
    pub async fn until_closed(&mut self) -> u16 {
        let reading = async {
            while self.closed.is_none() {
                self.next().await;
            }
        };
        tokio::time::timeout(TIMEOUT, reading).await.expect("waited too long");
        self.closed.unwrap()
    }

    /// Waits until everything it sent is acknowledged.
    pub async fn wait_saved(&mut self) {
        self.until(|client| client.acked == client.sent).await;
    }

    /// Waits until the server has handled everything sent, committed or not. Relies on presence being echoed in order.
    pub async fn wait_handled(&mut self) {
        let me = self.doc.client_id().get();
        let clock = self.presence.get(&me).map_or(1, |(clock, _)| clock + 1);
        self.send_presence(me, clock, "{}").await;
        self.until(|client| client.presence.get(&me).is_some_and(|(seen, _)| *seen >= clock)).await;
    }

    /// Reads one message.
    pub async fn next(&mut self) {
        match self.socket.next().await {
            Some(Ok(Message::Binary(frame))) => self.handle_frame(&frame).await,
            Some(Ok(Message::Close(frame))) => self.closed = Some(frame.map_or(1005, |frame| frame.code.into())),
            Some(Ok(_)) => {}
            Some(Err(_)) | None => self.closed = Some(self.closed.unwrap_or(1006)),
        }
    }

    async fn handle_frame(&mut self, frame: &[u8]) {
        match wire::parse(frame).unwrap() {
            wire::Message::Step1(state_vector) => {
                self.step1_received += 1;
                let lacks = self.doc.transact().encode_state_as_update_v1(&StateVector::decode_v1(state_vector).unwrap());
                if self.answers_step1 {
                    self.sent += 1;
                    self.send_raw(wire::step2(&lacks)).await;
                }
            }
            wire::Message::Step2(update) => {
                self.apply(update);
                self.step2_received += 1;
            }
            wire::Message::Update(update) => {
                self.apply(update);
                self.updates += 1;
            }
            wire::Message::Awareness(states) => self.apply_presence(states),
            wire::Message::QueryAwareness => {}
            wire::Message::Move(report) => self.moves.push(report.to_vec()),
            wire::Message::Unknown => {
                let mut reader = Reader::new(frame);
                match reader.number().unwrap() {
                    2 if reader.number().unwrap() == 0 => self.denied.push(reader.text().unwrap().into()),
                    100 => self.acked = reader.number().unwrap(),
                    101 => self.modes.push(reader.number().unwrap()),
                    102 => self.refused.push(reader.text().unwrap().into()),
                    103 => self.audience = Some((reader.number().unwrap(), reader.number().unwrap())),
                    other => panic!("an unknown message {other}"),
                }
            }
        }
    }

    fn apply(&mut self, update: &[u8]) {
        self.doc.transact_mut().apply_update(Update::decode_v1(update).unwrap()).unwrap();
    }

    fn apply_presence(&mut self, states: &[u8]) {
        let mut reader = Reader::new(states);
        for _ in 0..reader.number().unwrap() {
            let (client, clock, state) = (reader.number().unwrap(), reader.number_u32().unwrap(), reader.text().unwrap());
            self.presence.insert(client, (clock, serde_json::from_str(state).unwrap()));
        }
    }
}
