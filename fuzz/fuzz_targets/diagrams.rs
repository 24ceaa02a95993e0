#![no_main]

use fuzz_checks::diagrams;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| diagrams::check(bytes));
