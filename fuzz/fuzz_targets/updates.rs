#![no_main]

use fuzz_checks::updates;
use libfuzzer_sys::fuzz_target;

fuzz_target!(init: quietly(), |bytes: &[u8]| updates::check(bytes));

/// Prints only the panics of the check itself. yrs panics often, and rooms survive that.
fn quietly() {
    std::panic::set_hook(Box::new(|panic| {
        if panic.location().is_some_and(|place| place.file().ends_with("checks/updates.rs")) {
            eprintln!("{panic}");
        }
    }));
}
