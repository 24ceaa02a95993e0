#![no_main]

use libfuzzer_sys::fuzz_target;

#[path = "../checks/observed.rs"]
mod observed;

fuzz_target!(|bytes: &[u8]| observed::check(bytes));
