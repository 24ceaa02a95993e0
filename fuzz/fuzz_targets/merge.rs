#![no_main]

use fuzz_checks::merge;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| merge::check(bytes));
