#![no_main]

use fuzz_checks::markdown;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| markdown::check(bytes));
