//! Runs CPU-heavy work, such as rendering, off the async threads and with a bound on how much runs at once.
//!
//! Long texts have a lane of their own, so that the short ones of most requests never wait behind them. The analysis of a short text moves
//! there when it proves costly.

use std::cell::Cell;
use std::future::poll_fn;
use std::num::NonZero;
use std::pin::pin;
use std::sync::LazyLock;
use std::thread::available_parallelism;
use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};
use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::task::{block_in_place, spawn_blocking};

use super::{Error, Result};
use crate::people::account_limits::CONCURRENT_REQUESTS;

/// The slowest texts of this many bytes take tens of milliseconds, and most take less than one.
pub const MAX_SHORT_BYTES: usize = 50_000;
/// The processor time after which an analysis leaves the short lane.
const MAX_SHORT_TIME: Duration = Duration::from_millis(5);

/// More than one account can fill.
static SHORT_LANE: LazyLock<Semaphore> = LazyLock::new(|| Semaphore::new(cores().max(2 * CONCURRENT_REQUESTS)));
/// Leaves half of the cores to everything else.
static LONG_LANE: LazyLock<Semaphore> = LazyLock::new(|| Semaphore::new(cores().div_ceil(2)));
/// The same bound for storing long texts, which is the database's work.
static LONG_WRITES: LazyLock<Semaphore> = LazyLock::new(|| Semaphore::new(cores().div_ceil(2)));

tokio::task_local! {
    static HAS_LONG_TEXT: Cell<bool>;
}

thread_local! {
    static PLACE: Cell<Option<Place>> = const { Cell::new(None) };
}

/// The place of a thread's work in a lane.
struct Place {
    _permit: SemaphorePermit<'static>,
    /// In the short lane, the thread's processor time at which it must move.
    until: Option<Duration>,
}

/// Gives up the thread's place when dropped, even if the work panics.
struct Leave;

impl Drop for Leave {
    fn drop(&mut self) {
        PLACE.take();
    }
}

fn cores() -> usize {
    available_parallelism().map_or(2, NonZero::get)
}

fn processor_time() -> Duration {
    clock_gettime(ClockId::ThreadCPUTime).try_into().unwrap_or_default()
}

/// Runs CPU work over a text of `length` bytes.
pub async fn run_cpu<T: Send + 'static>(length: usize, work: impl FnOnce() -> T + Send + 'static) -> Result<T> {
    architecture::on_progress(move_if_costly);
    let is_long = length > MAX_SHORT_BYTES;
    // Jobs and commands have no such flag.
    let _ = HAS_LONG_TEXT.try_with(|flag| flag.set(flag.get() || is_long));
    let lane = if is_long { &LONG_LANE } else { &SHORT_LANE };
    let permit = lane.acquire().await.map_err(|closed| Error::internal(&closed))?;
    // The work holds the permit, because it goes on if the request is cancelled.
    let done = spawn_blocking(move || {
        PLACE.set(Some(Place { _permit: permit, until: (!is_long).then(|| processor_time() + MAX_SHORT_TIME) }));
        let _leave = Leave;
        work()
    });
    done.await.map_err(|panicked| Error::internal(&panicked))
}

/// Makes work that has used up its time in the short lane wait for a place in the long one.
fn move_if_costly() {
    let mut place = PLACE.take();
    if place.as_ref().and_then(|place| place.until).is_some_and(|until| processor_time() > until) {
        drop(place);
        place = futures::executor::block_on(LONG_LANE.acquire()).ok().map(|permit| Place { _permit: permit, until: None });
    }
    PLACE.set(place);
}

/// Returns whether this thread's work has a place in the long lane, for tests.
pub fn is_in_long_lane() -> bool {
    let place = PLACE.take();
    let is_long = place.as_ref().is_some_and(|place| place.until.is_none());
    PLACE.set(place);
    is_long
}

/// Returns how many places in the long lane are free, for tests.
pub fn free_long_places() -> usize {
    LONG_LANE.available_permits()
}

/// Waits for the turn to store a text of `length` bytes. The caller must hold no database lock, as others wait for it with their turn.
pub(crate) async fn turn_to_store(length: usize) -> Option<SemaphorePermit<'static>> {
    if length > MAX_SHORT_BYTES { LONG_WRITES.acquire().await.ok() } else { None }
}

/// Runs a request whose body has `length` bytes. Once it has a long text, the rest leaves the async threads too, as decoding and
/// encoding such a text takes long.
pub async fn run_request<T>(length: usize, request: impl Future<Output = T>) -> T {
    let mut request = pin!(request);
    let steps = poll_fn(|context| {
        if HAS_LONG_TEXT.with(Cell::get) && Handle::current().runtime_flavor() == RuntimeFlavor::MultiThread {
            block_in_place(|| request.as_mut().poll(context))
        } else {
            request.as_mut().poll(context)
        }
    });
    HAS_LONG_TEXT.scope(Cell::new(length > MAX_SHORT_BYTES), steps).await
}
