#![no_main]

use fuzz_checks::sockets;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| sockets::check(bytes));
