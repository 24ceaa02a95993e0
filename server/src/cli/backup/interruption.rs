//! Turns Ctrl-C and SIGTERM into an error, so that a command can clean up.

use std::time::Duration;

use tokio::signal::unix::{Signal, SignalKind, signal};

use crate::cli::CliError;

pub struct Interruption {
    interrupt: Signal,
    terminate: Signal,
    has_come: bool,
}

impl Interruption {
    /// From now on the signals end only work that is guarded.
    pub fn listen() -> Result<Self, CliError> {
        let listen = |kind| signal(kind).map_err(|error| CliError::System(format!("Cannot listen for signals: {error}.")));
        Ok(Self { interrupt: listen(SignalKind::interrupt())?, terminate: listen(SignalKind::terminate())?, has_come: false })
    }

    /// Returns whether a signal has ended guarded work.
    pub fn has_come(&self) -> bool {
        self.has_come
    }

    /// Waits for this long, unless a signal comes or has come.
    pub async fn pause(&mut self, length: Duration) {
        if !self.has_come {
            // `has_come` tells of the signal.
            let _ = self.guard(tokio::time::sleep(length)).await;
        }
    }

    /// Runs the work until it ends or a signal comes.
    pub fn guard<T>(&mut self, work: impl Future<Output = T>) -> impl Future<Output = Result<T, CliError>> {
        let work = Box::pin(work);
        async move {
            tokio::select! {
                result = work => return Ok(result),
                _ = self.interrupt.recv() => {}
                _ = self.terminate.recv() => {}
            }
            self.has_come = true;
            Err(CliError::System("The command was interrupted.".into()))
        }
    }
}
