//! What a request for events receives while it waits.

use std::time::Duration;

use futures::{FutureExt, TryStreamExt};
use server::web::rest::feed::spaces_then;

#[tokio::test(start_paused = true)]
async fn the_longest_wait_is_not_silent() {
    let answer = tokio::time::sleep(Duration::from_mins(1)).map(|()| 7).boxed();
    let pieces: Vec<_> = spaces_then(answer).try_collect().await.expect("JSON");
    assert_eq!(pieces, [b" ", b" ", b"7"]);
}
