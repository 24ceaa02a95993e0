#![no_main]

use libfuzzer_sys::fuzz_target;

// The file stands alone, and the whole server takes minutes to compile.
#[expect(dead_code, reason = "the server uses the rest")]
#[path = "../../server/src/web/sync/incoming.rs"]
mod incoming;
#[path = "../checks/sockets.rs"]
mod sockets;

fuzz_target!(|bytes: &[u8]| sockets::check(bytes));
