//! Tells on standard error how far long work has come.

use std::io::{IsTerminal, Write, stderr};
use std::time::{Duration, Instant};

/// A terminal shows one line that changes. A log gets a new line now and then.
const TERMINAL_PAUSE: Duration = Duration::from_millis(100);
const LOG_PAUSE: Duration = Duration::from_secs(5);

pub struct Progress {
    work: &'static str,
    done: usize,
    total: Option<usize>,
    shown: Instant,
}

impl Progress {
    pub fn new(work: &'static str, total: Option<usize>) -> Self {
        Self { work, done: 0, total, shown: Instant::now() }
    }

    pub fn advance(&mut self) {
        self.done += 1;
        let (pause, end) = if stderr().is_terminal() { (TERMINAL_PAUSE, '\r') } else { (LOG_PAUSE, '\n') };
        if self.shown.elapsed() >= pause {
            let total = self.total.map_or_default(|total| format!(" of {total}"));
            let _ = write!(stderr(), "{} {}{total}…{end}", self.work, self.done);
            self.shown = Instant::now();
        }
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if stderr().is_terminal() {
            let _ = write!(stderr(), "{:40}\r", "");
        }
    }
}
