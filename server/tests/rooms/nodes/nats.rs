//! A real NATS server for a test, and an unreliable relay.

use std::process::{Child, Command, Stdio};
use std::time::Duration;

use futures::StreamExt;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use tokio::net::TcpStream;
use tokio::task::JoinHandle;

use crate::common::daemon::find_daemon;

/// A NATS server that is killed when dropped.
pub struct Nats {
    child: Child,
    pub address: String,
}

impl Nats {
    pub async fn start() -> Self {
        let port = crate::common::port::free_port();
        let mut command = Command::new(find_daemon("nats-server"));
        command.args(["--addr", "127.0.0.1", "--port", &port.to_string()]).stdout(Stdio::null()).stderr(Stdio::null());
        let child = command.spawn().expect("nats-server starts");
        while TcpStream::connect(("127.0.0.1", port)).await.is_err() {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        Self { child, address: format!("nats://127.0.0.1:{port}") }
    }
}

impl Drop for Nats {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Forwards one node's messages to another, dropping a fifth, duplicating some and delaying some.
pub struct Relay(JoinHandle<()>);

impl Relay {
    /// Relays from `<from>.out.…` to `<to>.in.…`.
    pub async fn start(address: &str, from: &str, to: &str, seed: u64) -> Self {
        let client = async_nats::connect(address).await.unwrap();
        let mut messages = client.subscribe(format!("{from}.out.>")).await.unwrap();
        client.flush().await.unwrap();
        let (start, to) = (format!("{from}.out"), format!("{to}.in"));
        Self(tokio::spawn(async move {
            let mut rng = StdRng::seed_from_u64(seed);
            let mut late = Vec::new();
            while let Some(message) = messages.next().await {
                let subject = message.subject.replacen(&start, &to, 1);
                let copies = match rng.random_range(0..10) {
                    0 | 1 => 0,
                    2 => 2,
                    _ => 1,
                };
                late.extend(std::iter::repeat_n((subject, message.payload), copies));
                // Sometimes holds messages until the next arrives, then sends them in random order.
                if rng.random_bool(0.7) {
                    while !late.is_empty() {
                        let (subject, payload) = late.swap_remove(rng.random_range(0..late.len()));
                        client.publish(subject, payload).await.unwrap();
                    }
                }
            }
        }))
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        self.0.abort();
    }
}
