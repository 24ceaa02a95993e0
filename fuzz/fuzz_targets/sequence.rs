#![no_main]

use fuzz_checks::sequence;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| sequence::check(bytes));
