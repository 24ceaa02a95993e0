//! Which blocks run from right to left.

use render::comment;

use crate::markdown::html;

/// Returns the direction in force for each line of words.
fn directions(html: &str) -> Vec<&'static str> {
    let (mut open, mut found, mut is_new_block) = (vec!["ltr"], Vec::new(), false);
    for (tag, text) in html.split('<').filter_map(|piece| piece.split_once('>')) {
        let name = tag.trim_start_matches('/').split(' ').next().unwrap();
        if ["p", "h1", "ul", "ol", "li", "blockquote", "div"].contains(&name) {
            is_new_block = true;
            if tag.starts_with('/') {
                open.pop();
            } else {
                let own = ["rtl", "ltr"].into_iter().find(|dir| tag.contains(&format!(" dir=\"{dir}\"")));
                open.push(own.unwrap_or(open[open.len() - 1]));
            }
        }
        if !text.trim().is_empty() && std::mem::take(&mut is_new_block) {
            found.push(open[open.len() - 1]);
        }
    }
    found
}

/// `app/editor/test/editor/preview/directions.test.ts` reads the same list.
#[test]
fn a_block_follows_its_attribute_its_mark_its_list_or_most_of_its_letters() {
    let cases: Vec<(String, String)> = serde_json::from_str(include_str!("../../../../app/editor/test/directions.json")).unwrap();
    for (text, expected) in cases {
        for shown in [html(&text), comment(&text)] {
            assert_eq!(directions(&shown).join(" "), expected, "{shown}");
        }
    }
}

#[test]
fn a_table_follows_its_header() {
    assert!(html("| שם |\n|-|\n| Kubernetes |").contains("<table dir=\"rtl\">"));
    assert!(html("| Name |\n|-|\n| שלום עולם |").contains("<table>"));
}

#[test]
fn a_url_among_right_to_left_words_keeps_its_order() {
    assert!(html("ראו https://a.example/b/").contains(" dir=\"ltr\">https://a.example/b/</a>"));
    assert!(!html("See https://a.example/b/").contains("dir="));
}
