//! Password rules (ASVS 5.0, 6.2), and hashing off the async threads.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread::available_parallelism;

use sign_in::passwords::{DUMMY_HASH, count_guesses, hash, verify};
use tokio::sync::Semaphore;

use crate::blocking::run_cpu;
use crate::{Error, Result};

/// The shortest password that someone can choose on a page.
pub const MIN_ON_PAGES: usize = 12;
pub const MIN_ON_COMMAND_LINE: usize = 8;
/// What zxcvbn calls safely unguessable for a slow hash, and what it gives eight random characters.
const MIN_GUESSES: u64 = 100_000_000;

/// Hashes and checks passwords. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Passwords {
    /// One concurrent hash per core: more would only use more memory and starve other work.
    permits: Arc<Semaphore>,
    computed: Arc<AtomicU64>,
}

impl Default for Passwords {
    fn default() -> Self {
        let cores = available_parallelism().map_or(2, std::num::NonZero::get);
        Self { permits: Arc::new(Semaphore::new(cores)), computed: Arc::default() }
    }
}

impl Passwords {
    /// Hashes a password that has passed [`check`].
    pub async fn hash(&self, password: &str) -> Result<String> {
        let password = password.to_owned();
        self.run(move || hash(&password)).await?.map_err(|error| Error::internal(&error))
    }

    /// Returns whether a password matches the `stored` hash. Without a hash, it takes as long and returns false.
    pub async fn verify(&self, password: &str, stored: Option<&str>) -> Result<bool> {
        let (password, has_hash) = (password.to_owned(), stored.is_some());
        let stored = stored.unwrap_or(DUMMY_HASH).to_owned();
        Ok(self.run(move || verify(&password, &stored)).await? && has_hash)
    }

    /// Returns how many hashes were computed so far, so that tests can compare costs without a clock.
    pub fn computed(&self) -> u64 {
        self.computed.load(Ordering::Relaxed)
    }

    /// Runs one hash on the blocking pool when a core is free.
    async fn run<T: Send + 'static>(&self, work: impl FnOnce() -> T + Send + 'static) -> Result<T> {
        let permit = self.permits.clone().acquire_owned().await.map_err(|error| Error::internal(&error))?;
        self.computed.fetch_add(1, Ordering::Relaxed);
        let done = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            work()
        });
        done.await.map_err(|error| Error::internal(&error))
    }
}

/// Refuses a password that is too short, too long or too common. It is not trimmed, and needs no particular mix of characters.
pub async fn check(password: &str, min_length: usize, email: &str, name: &str) -> Result<()> {
    let refuse = |message: &str| Err(Error::invalid("password", message));
    match password.chars().count() {
        length if length < min_length => {
            return refuse(&format!("Use at least {min_length} characters. A few unrelated words are easy to remember."));
        }
        129.. => return refuse("Use at most 128 characters."),
        _ => {}
    }
    let (password, personal) = (password.to_owned(), format!("quorum {email} {name}").to_lowercase());
    let guesses = run_cpu(0, move || count_guesses(&password, &personal));
    if guesses.await? < MIN_GUESSES {
        return refuse("This password is too easy to guess. Try a few unrelated words.");
    }
    Ok(())
}
