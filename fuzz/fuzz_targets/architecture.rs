#![no_main]

use fuzz_checks::architecture;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| architecture::check(bytes));
