//! What a reviewer could overlook is named for programs and flagged for people, and the text stays as it is.

use api::proposals::ReadProposal;
use model::revision::ComparisonSide;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;

use crate::common::{TestResponse, mcp};
use crate::rest::fixture::World;
use crate::rest::laptop::Laptop;

/// The tag characters spell "merge".
const TEXT: &str = "# Ledger\n\nPay \u{202e}001 now.\n\nFine.\u{e006d}\u{e0065}\u{e0072}\u{e0067}\u{e0065}\n\nmi&shy;nus\n";
const ORDINARY: &str = "# Ledger\n\nمی\u{200c}خواهم 👩\u{200d}💻 `&shy;`\n";

#[testkit::test(slow)]
async fn rest_mcp_and_the_command_line_name_invisible_characters(db: PgPool) {
    let world = World::new(db).await;
    let made = world.ada.post("/teams/payments/designs", json!({ "title": "Led\u{200b}ger", "markdown": TEXT })).await.json::<Value>();
    let (id, ordinary) = (made["proposal"]["id"].as_str().unwrap(), world.create_design(ORDINARY).await.1);
    let invisible = async |path: String| world.reader.get(&path).await.json::<Value>()["invisible"].clone();
    let expected = [
        json!({ "line": null, "characters": "U+200B zero width space", "count": 1, "decoded": null }),
        json!({ "line": 3, "characters": "U+202E right-to-left override", "count": 1, "decoded": null }),
        json!({ "line": 5, "characters": "U+E006D tag character and 4 more", "count": 5, "decoded": "merge" }),
        json!({ "line": 7, "characters": "U+00AD soft hyphen", "count": 1, "decoded": null }),
    ];
    for path in ["", "/comparison?from=accepted&to=live"] {
        assert_eq!(invisible(format!("/proposals/{id}{path}")).await, json!(expected), "{path}");
        assert_eq!(invisible(format!("/proposals/{ordinary}{path}")).await, json!([]), "{path}");
    }
    assert_eq!(world.text(id).await, TEXT);

    let read = async |name: &str| {
        let call = json!({ "name": "read", "arguments": { "name": name } });
        mcp::request(&world.server, &world.reader.token, "tools/call", call).await["result"]["content"].clone()
    };
    let content = read("D-1").await;
    let notice = content[1]["text"].as_str().unwrap();
    assert!(notice.contains("Line 3: U+202E right-to-left override") && notice.contains("which spell \"merge\""), "{notice}");
    let answer = content[0]["text"].as_str().unwrap();
    assert!(answer.starts_with("D-1 “Led[U+200B]ger”") && answer.ends_with(TEXT), "{answer}");
    assert_eq!(read("D-2").await.as_array().map(Vec::len), Some(1));

    let laptop = Laptop::new(&world).await;
    let shown = laptop.run(0, &["show", "D-1"]).await;
    assert!(shown.starts_with(TEXT) && shown.contains("Line 3: U+202E right-to-left override"), "{shown}");
    assert_eq!(laptop.run_apart(&["show", "D-2"]).await.0, ORDINARY);
    assert!(laptop.run(0, &["list"]).await.contains("Led[U+200B]ger"));

    world.approve_and_merge(id).await;
    assert_eq!(invisible("/teams/payments/designs/1".into()).await, json!(expected));
    assert_eq!(invisible("/teams/payments/designs/2".into()).await, json!([]));
    assert_eq!(read("D-1").await[1]["text"], notice);
}

#[testkit::test]
async fn lists_and_outlines_spell_out_an_override(db: PgPool) {
    let world = World::new(db).await;
    let (_, id) = world.create_design("# Pay \u{202e}001\n\n## Keep \u{202e}03\n\nDays.\n\n## Risks\n\nNone.\n\n## Plan\n\nSoon.\n").await;
    let page = async |path: &str| world.ada.person.browser.get(path).await.text;
    assert!(page("/").await.contains(">Pay [U+202E]001"));
    world.review(&id, world.send(&id).await, "approve").await.assert_ok();
    world.ada.post(&format!("/proposals/{id}/merge"), json!({ "revision": 1, "summary": "Wait \u{202e}03 days." })).await.assert_ok();
    for (path, word) in [("/teams/payments", "Pay"), ("/decisions", "Pay"), ("/decisions", "Wait"), ("/teams/payments/designs/1", "Keep")] {
        assert!(page(path).await.contains(&format!(">{word} [U+202E]0")), "{path}");
    }
}

#[testkit::test]
async fn a_warning_tells_nothing_of_another_designs_restricted_picture(db: PgPool) {
    let world = World::new(db).await;
    let svg = "<svg xmlns='http://www.w3.org/2000/svg'><set/></svg>";
    let added: Value = TestResponse::send(world.ada.request(Method::POST, "/teams/payments/pictures").body(svg)).await.json();
    let markdown = format!("# Ledger\n\n![]({})\n", added["address"].as_str().unwrap());
    for (restricted, reason) in [(true, "changes with time"), (false, "could not be checked")] {
        let design = json!({ "markdown": markdown, "restricted": restricted });
        let made: Value = world.ada.post("/teams/payments/designs", design).await.json();
        let read = ReadProposal { proposal: made["proposal"]["id"].as_str().unwrap().parse().unwrap(), side: ComparisonSide::Live };
        let html = world.server.service.call(&world.ada.person.caller(), read).await.unwrap().html;
        assert!(html.contains(&format!("A picture above {reason}")), "{reason}");
    }
}

#[testkit::test]
async fn a_picture_that_changes_with_time_or_theme_is_flagged_under_review(db: PgPool) {
    let world = World::new(db).await;
    let svg = |inside: &str| format!("<svg xmlns='http://www.w3.org/2000/svg'>{inside}<text>Pay</text></svg>").into_bytes();
    let gif = |frames: usize| {
        [&b"GIF89a\x01\0\x01\0\x80\0\0\0\0\0\xff\xff\xff"[..], &b",\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0".repeat(frames), b";"].concat()
    };
    let (time, theme) = (Some("changes with time"), Some("changes with the reader"));
    let cases = [
        (svg("<set attributeName='opacity' to='0' begin='60s'/>"), time),
        (svg("<s:animate xmlns:s='http://www.w3.org/2000/svg'/>"), time),
        (svg("<style>@KEY<!-- -->&#102;ra<![CDATA[mes]]> a{}</style>"), time),
        (svg("<style>text{transition:opacity 60s}</style>"), time),
        // `<svg><set/></svg>`
        (svg("<image href='data:image/svg+xml;base64,PHN2Zz48c2V0Lz48L3N2Zz4='/>"), time),
        (gif(2), time),
        (svg("<style>@media (prefers-color-scheme:dark){text{opacity:0}}</style>"), theme),
        (svg("<g fill='light-dark(#fff,#000)'/>"), theme),
        (svg("<switch><g systemLanguage='de'/></switch>"), theme),
        (svg("<style>@\\6d edia print{}</style>"), Some("could not be checked")),
        (svg("<switch><g requiredFeatures='a'/></switch><style>text{fill:red}</style><text>@media transition</text>"), None),
        (svg("<style>@keyframes dash{to{stroke-dashoffset:0;}}</style>"), None),
        (gif(1), None),
    ];
    let text: String = (0..cases.len()).flat_map(|index| ["![](", &index.to_string(), ".img)\n\n"].map(str::to_owned)).collect();
    let (design, id) = world.create_design(&format!("# Ledger\n\n{text}")).await;
    for (index, (file, _)) in cases.iter().enumerate() {
        world.replace_picture(design, Some(&id), &format!("{index}.img"), file.clone()).await.assert_ok();
    }
    world.send(&id).await;
    for view in ["read", "review?from=accepted&to=1"] {
        let page = world.bo.person.browser.get(&format!("/teams/payments/designs/1/proposals/1/{view}")).await.text;
        for (index, (_, reason)) in cases.iter().enumerate() {
            let row = format!("The picture “{index}.img” {}", reason.unwrap_or_default());
            assert_eq!(page.contains(&row), reason.is_some(), "{view}: {row}");
        }
    }
}
