#![no_main]

use fuzz_checks::observed;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| observed::check(bytes));
