#![no_main]

use libfuzzer_sys::fuzz_target;

#[path = "../checks/merge.rs"]
mod merge;

fuzz_target!(|bytes: &[u8]| merge::check(bytes));
