//! A relay in front of PostgreSQL that can vanish like a host: it drops everything and closes nothing.

use std::sync::{Arc, Mutex};

use sqlx::postgres::PgConnectOptions;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

#[derive(Default)]
struct State {
    /// Only connections of the current generation are carried.
    generation: u32,
    is_away: bool,
    last_words: Option<Vec<u8>>,
}

pub struct Relay {
    /// `127.0.0.1:port`.
    pub address: String,
    state: Arc<Mutex<State>>,
}

impl Relay {
    pub async fn start(database: &PgConnectOptions) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let relay = Self { address: listener.local_addr().unwrap().to_string(), state: Arc::default() };
        let (state, target) = (relay.state.clone(), (database.get_host().to_owned(), database.get_port()));
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                tokio::spawn(carry(client, target.clone(), state.clone()));
            }
        });
        relay
    }

    /// Vanishes right after passing on a statement that contains these bytes, so that it runs but is never answered.
    pub fn vanish_after(&self, bytes: &[u8]) {
        self.state.lock().unwrap().last_words = Some(bytes.to_vec());
    }

    pub fn vanish(&self) {
        self.state.lock().unwrap().is_away = true;
    }

    pub fn is_away(&self) -> bool {
        self.state.lock().unwrap().is_away
    }

    /// Carries new connections again. The old ones stay dead.
    pub fn come_back(&self) {
        let mut state = self.state.lock().unwrap();
        *state = State { generation: state.generation + 1, ..State::default() };
    }
}

async fn carry(mut client: TcpStream, target: (String, u16), state: Arc<Mutex<State>>) {
    let generation = state.lock().unwrap().generation;
    let passes = |bytes: &[u8]| {
        let mut state = state.lock().unwrap();
        let passes = state.generation == generation && !state.is_away;
        state.is_away |= passes && state.last_words.as_ref().is_some_and(|last| bytes.windows(last.len()).any(|part| part == last));
        passes
    };
    if passes(&[]) {
        let mut server = TcpStream::connect(target).await.unwrap();
        client.set_nodelay(true).unwrap();
        server.set_nodelay(true).unwrap();
        let ((from_client, to_client), (from_server, to_server)) = (client.split(), server.split());
        tokio::select! {
            () = copy(from_client, to_server, &passes) => {}
            () = copy(from_server, to_client, &passes) => {}
        }
    }
    if !passes(&[]) {
        // A host that has vanished closes nothing.
        std::future::pending::<()>().await;
    }
}

async fn copy(mut from: impl AsyncRead + Unpin, mut to: impl AsyncWrite + Unpin, passes: &impl Fn(&[u8]) -> bool) {
    let mut buffer = vec![0; 1 << 16];
    while let Ok(length @ 1..) = from.read(&mut buffer).await {
        if passes(&buffer[..length]) && to.write_all(&buffer[..length]).await.is_err() {
            return;
        }
    }
}
