#![no_main]

use libfuzzer_sys::fuzz_target;

#[path = "../checks/sequence.rs"]
mod sequence;

fuzz_target!(|bytes: &[u8]| sequence::check(bytes));
