#![no_main]

use fuzz_checks::presence;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| presence::check(bytes));
