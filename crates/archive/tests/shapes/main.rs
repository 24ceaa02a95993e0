//! The shapes in which teams write their archives.

use archive::ImportState::Implemented;
use archive::{Action, Entry, Inventory, Row, decode, describe, export, hash, plan};
use model::file_path::FileKind;

mod dates;
mod dialects;
mod encodings;
mod header;
mod names;
mod roles;
mod states;
mod titles;

fn plan_bytes(files: &[(&str, Vec<u8>)], taken: &[i32]) -> Vec<Row> {
    let entry = |(path, bytes): &(&str, Vec<u8>)| match FileKind::of(path) {
        FileKind::Picture => Entry { path: (*path).into(), hash: Some(hash(bytes)), ..Entry::default() },
        _ => Entry { path: (*path).into(), facts: Some(describe(path, &decode::text(bytes).0)), ..Entry::default() },
    };
    let inventory = Inventory { may_accept: true, taken: taken.into(), ..Inventory::default() };
    let entries: Vec<Entry> = files.iter().map(entry).collect();
    let mut rows = plan(&entries, &inventory).rows;
    archive::link_files(&mut rows, &entries, &inventory, None);
    rows
}

/// Also checks that the files give the same plan however they are saved, and with no-break spaces.
fn rows(files: &[(&str, &str)]) -> Vec<Row> {
    let savings: [fn(&str) -> Vec<u8>; 4] = [
        |text| text.into(),
        |text| format!("\u{feff}{}", text.replace('\n', "\r\n")).into(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
    ];
    let saved = |save: fn(&str) -> Vec<u8>| {
        let bytes = |path: &str, text: &str| if FileKind::of(path) == FileKind::Picture { text.into() } else { save(text) };
        plan_bytes(&files.iter().map(|(path, text)| (*path, bytes(path, text))).collect::<Vec<_>>(), &[])
    };
    let [clean, others @ ..] = savings.map(saved);
    for other in others {
        assert_eq!(format!("{other:?}"), format!("{clean:?}"));
    }
    let spaced: Vec<_> = files.iter().map(|(path, text)| (*path, text.replace(' ', "\u{a0}").into())).collect();
    let read = |row: &Row| format!("{:?}", (row.action, row.number, &row.title, row.state, &row.guess, &row.date, &row.authors));
    assert_eq!(plan_bytes(&spaced, &[]).iter().map(read).collect::<Vec<_>>(), clean.iter().map(read).collect::<Vec<_>>());
    clean
}

fn row<'a>(rows: &'a [Row], path: &str) -> &'a Row {
    rows.iter().find(|row| row.path == path).unwrap_or_else(|| panic!("{path} in {rows:?}"))
}

#[test]
fn a_numbered_folder_is_one_design_with_its_side_file_and_appendices() {
    let all = rows(&[
        ("net/38-proxy/README.md", "# KEP-38: Proxy\n\n![A](img/a%20b.png) ![B](b.png) [More](notes.md) [Gone](gone.md)\n"),
        (
            "net/38-proxy/kep.yaml",
            "title: A new proxy\nkep-number: 38\nauthors:\n  - \"@ada\"\nstatus: implemented\ncreation-date: 2023-02-01\n",
        ),
        ("net/38-proxy/notes.md", "# Notes\n"),
        ("net/38-proxy/img/a b.png", "picture"),
        ("NNNN-template/README.md", "# KEP-NNNN: Title\n"),
        ("README.md", "# Index\n"),
    ]);
    assert_eq!(all.iter().filter(|row| row.action == Action::Create).count(), 1);
    let design = row(&all, "net/38-proxy/README.md");
    assert_eq!(
        (design.number, design.name.as_deref(), &*design.title, design.state),
        (Some(38), Some("KEP-38"), "A new proxy", Implemented)
    );
    assert_eq!((design.date.as_deref(), &*design.authors[0].name), (Some("2023-02-01"), "@ada"));
    assert_eq!(design.pictures["img/a b.png"].path, "net/38-proxy/img/a b.png");
    assert_eq!(design.warnings, ["Missing pictures: b.png.", "Links to files that are not imported: gone.md."]);
    assert_eq!(row(&all, "net/38-proxy/notes.md").parent.as_ref(), Some(&design.path));
    assert!(all.iter().all(|row| row.action == Action::Create || !row.why.is_empty()));
}

#[test]
fn free_numbers_are_given_out_first_and_a_successor_comes_before_what_it_replaces() {
    let files = [
        ("ADR-0001-a.md", "# A\n\nStatus: Superseded by [B](ADR-0003-b.md)\n"),
        ("ADR-0002-taken.md", "# Taken\n"),
        ("ADR-0003-b.md", "# B\n"),
        ("ops/ADR-Ops-0001-c.md", "# C\n"),
    ];
    let all = plan_bytes(&files.map(|(path, text)| (path, text.into())), &[2]);
    assert_eq!(files.map(|(path, _)| row(&all, path).number.unwrap()), [1, 4, 3, 5]);
    assert_eq!(row(&all, files[3].0).name.as_deref(), Some("ADR-Ops-0001"));
    assert_eq!(row(&all, files[1].0).warnings, ["Its number 2 is taken, so it gets 4."]);
    assert_eq!(row(&all, files[0].0).successor.as_deref(), Some(files[2].0));
    assert!(all.iter().position(|row| row.path == files[2].0) < all.iter().position(|row| row.path == files[0].0));
}

#[test]
fn a_path_gets_slashes_and_composed_accents() {
    assert_eq!(decode::path("adr\\cafe\u{301}.md"), "adr/café.md");
}

#[test]
fn an_uploaded_picture_gets_a_path_beside_its_text_and_back() {
    let name = format!("pictures/{}-2x1.png", "a".repeat(64));
    let stored = format!("![A](/{name}) and https://example.org/{name}");
    let (file, pictures) = export::as_file("designs/0001-a.md", &stored, &model::picture::PictureMap::new());
    assert_eq!(file, format!("![A]({name}) and https://example.org/{name}"));
    assert_eq!(pictures[&format!("designs/{name}")], format!("/{name}"));
    assert_eq!(export::as_stored(&file, |_| true), stored);
}
