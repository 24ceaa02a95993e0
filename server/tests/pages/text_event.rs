//! Tests of the events that the editor and the reader send to the page.

use model::bridge::events::TextEvent;

#[test]
fn every_editor_event_deserialises() {
    let id = "018f2b6e-0000-7000-8000-000000000001";
    for json in [
        r#"{"status":{"status":"not-on-server","pending":3,"kept":2}}"#.to_owned(),
        r#"{"status":{"status":"refused","pending":3,"kept":null,"reason":"signed-out"}}"#.to_owned(),
        r#"{"selection":{"selection":null}}"#.to_owned(),
        r#"{"selection":{"selection":{"from":1,"to":4,"quote":"abc","start":"AA==","end":"AQ==","top":12}}}"#.to_owned(),
        format!(r#"{{"layout":{{"tops":{{"{id}":10}}}}}}"#),
        format!(r#"{{"thread":{{"thread":"{id}"}}}}"#),
        r#"{"first-edit":{}}"#.to_owned(),
        r#"{"compose":{"suggest":true}}"#.to_owned(),
        r#"{"paused":{}}"#.to_owned(),
        r#"{"scrolled":{"offset":12}}"#.to_owned(),
        r#"{"changes":{"changes":[{"number":2,"heading":"Goals","key":"a1","words":"Added “a”.","blocks":{"old":[],"new":[[2,5]]}}]}}"#
            .to_owned(),
        r#"{"seen":{"keys":["a1"]}}"#.to_owned(),
        r#"{"heading":{"anchor":"goals"}}"#.to_owned(),
    ] {
        assert!(serde_json::from_str::<TextEvent>(&json).is_ok(), "{json}");
    }
}
