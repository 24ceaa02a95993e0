#![no_main]

use libfuzzer_sys::fuzz_target;

#[path = "../checks/sockets.rs"]
mod sockets;

fuzz_target!(|bytes: &[u8]| sockets::check(bytes));
