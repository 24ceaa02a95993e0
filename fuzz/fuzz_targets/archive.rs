#![no_main]

use fuzz_checks::archive;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| archive::check(bytes));
