//! Tests of how a page reads the server's refusals.

use app::backend::{PROXY_LIMIT, decode_error};
use model::error::AppError;

#[test]
fn only_a_refusal_that_is_not_ours_is_blamed_on_a_proxy() {
    let (ours, proxys) = (AppError::TooLarge("Too Large for us.".into()), AppError::TooLarge(PROXY_LIMIT.into()));
    assert_eq!(decode_error(&serde_json::to_vec(&ours).unwrap(), 413), ours);
    assert_eq!(decode_error(b"<title>413 Request Entity Too Large</title>", 413), proxys);
    assert_eq!(decode_error(b"", 413), proxys);
    assert!(matches!(decode_error(b"<title>502 Bad Gateway</title>", 502), AppError::Connection(_)));
}
