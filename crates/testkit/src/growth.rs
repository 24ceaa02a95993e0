//! Distinguishes linear from quadratic running time, however fast or busy the machine is.

use std::time::Duration;

use rustix::time::{ClockId, clock_gettime};

/// Runs the work at a sixteenth of the size and at full size. Linear work then takes 16 times as long, quadratic work 256 times.
pub fn assert_linear<T>(what: &str, size: usize, work: impl Fn(usize) -> T) -> T {
    let start = processor_time();
    work(size / 16);
    let between = processor_time();
    let result = work(size);
    let (small, large) = (between.saturating_sub(start), processor_time().saturating_sub(between));
    // Below a few milliseconds the measurement is mostly noise.
    assert!(large < small.max(Duration::from_millis(5)) * 100, "{what:?} took {large:?}, a sixteenth of it {small:?}");
    result
}

fn processor_time() -> Duration {
    clock_gettime(ClockId::ThreadCPUTime).try_into().expect("a time that has passed")
}
