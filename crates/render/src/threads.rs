//! Runs two pieces of work at once, because a person is waiting for both.

/// Runs `here` on this thread and `beside` on another.
pub fn side_by_side<A, B: Send>(here: impl FnOnce() -> A, beside: impl FnOnce() -> B + Send) -> (A, B) {
    std::thread::scope(|scope| {
        let other = scope.spawn(beside);
        // Whatever panics that thread would have panicked this thread too.
        (here(), other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
    })
}
