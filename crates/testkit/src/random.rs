//! Settings for randomised tests: a normal run tries the same few cases every time, and `make prove` many others.

/// Reads a number from the environment.
#[expect(clippy::disallowed_methods, reason = "a test has no settings but these")]
pub fn setting(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |value| value.parse().unwrap_or_else(|_| panic!("{name} is a number")))
}

/// Returns the number of cases to run and the first seed.
pub fn cases(name: &str, default: u64) -> (u64, u64) {
    let (cases, seed) = (setting(name, default), setting("QUORUM_SEED", 1));
    print_replay_command(name, cases, seed);
    (cases, seed)
}

/// Prints the command that reproduces the run.
pub fn print_replay_command(name: &str, cases: u64, seed: u64) {
    // A test's thread is named after the test.
    let thread = std::thread::current();
    println!("to play it again: {name}={cases} QUORUM_SEED={seed} make test ONLY={}", thread.name().unwrap_or_default());
}
