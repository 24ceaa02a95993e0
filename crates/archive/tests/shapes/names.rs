//! A file's own name and number, which are all that its title loses.

use archive::{Action, Entry, Inventory, Source, StoredDesign, Ties, describe, plan};
use rand::rngs::StdRng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};

use crate::{row, rows};

#[test]
fn digits_that_are_not_the_files_own_number_stay_in_the_title() {
    for (path, title, number) in [
        ("0001-x.md", "64-bit counters", 1),
        ("0064-x.md", "64-bit counters", 64),
        ("0001-x.md", "1:1 calls", 1),
        ("0001-x.md", "RFC 7807 errors", 1),
        ("0001-x.md", "RFC 7807: Errors", 1),
        ("0001-x.md", "[1 of 2] Queue", 1),
        ("0004-x.md", "GPT-4 rollout", 4),
        ("0002-ec2-sizes.md", "EC2: Sizes", 2),
        ("keys.md", "256-bit keys", 1),
        ("errors.md", "RFC 7807 errors", 1),
        ("sizes.md", "EC2: Sizes", 1),
    ] {
        let found = rows(&[(path, &format!("# {title}\n"))]).remove(0);
        assert_eq!((&*found.title, found.number, found.name), (title, Some(number), None), "{path}");
    }
}

#[test]
fn a_label_with_another_number_is_kept_and_named() {
    let found = rows(&[("0033-x.md", "# 3. Queue\n")]).remove(0);
    assert_eq!(found.title, "3. Queue");
    assert_eq!(found.warnings, ["The heading has the number 3, but the file has 33. The heading's number stays in the title."]);
}

#[test]
fn a_title_is_its_whole_heading_less_at_most_the_files_own_name_or_number() {
    let labels = ["", "", "", "@. ", "00@ ", "@ - ", "ADR-00@: ", "PAY@: ", "[RFC @] ", "PAY-@ — "];
    let words = ["@-bit", "@:@", "@.5", "@,000", "@%", "@/7", "@x", "@–9", "S@", "IPv@", "RFC 780@", ".NET", "--force", "-@", "Größe"];
    let mut random = StdRng::seed_from_u64(1);
    for _ in 0..1_000 {
        let [own, labelled, other] = [(); 3].map(|()| random.random_range(1..4));
        let label = labels.choose(&mut random).unwrap().replace('@', &labelled.to_string());
        let subject = [(); 2].map(|()| *words.choose(&mut random).unwrap()).join(" ").replace('@', &other.to_string());
        let found = rows(&[(&format!("000{own}-x.md"), &format!("# {label}{subject}\n"))]).remove(0);
        let title = if labelled == own { subject } else { label + &subject };
        assert_eq!((found.title, found.number), (title, Some(own)));
    }
}

#[test]
fn a_second_import_names_a_title_that_was_cut_and_changes_nothing() {
    let (path, text) = ("keys.md", "# 256-bit keys\n");
    let warning = "Its title was cut to “bit keys”. The file says “256-bit keys”.";
    for (title, warnings) in [("bit keys", vec![warning]), ("256-bit keys", vec![]), ("Longer keys", vec![])] {
        let source =
            Some(Source { path: path.into(), fingerprint: Some(rows(&[(path, text)]).remove(0).fingerprint), ..Source::default() });
        let design = StoredDesign { number: 256, title: title.into(), restricted: false, accepted: None, source, ties: Ties::default() };
        let entry = Entry { path: path.into(), facts: Some(describe(path, text)), ..Entry::default() };
        let found = plan(&[entry], &Inventory { designs: vec![design], taken: vec![256], ..Inventory::default() }).rows.remove(0);
        assert_eq!((found.action, found.number, &*found.title), (Action::Same, Some(256), title));
        assert_eq!(found.warnings, warnings);
    }
}

#[test]
fn a_folder_has_the_names_that_its_texts_give_to_their_own_numbers() {
    let cases = [
        ("0006-x.md", "# PAY6: Queue\n", 6, Some("PAY-6")),
        ("0014-a.md", "# Queue\n\n* Proposal: [PAY-0014](0014-a.md)\n", 14, Some("PAY-0014")),
        ("0015-b/README.md", "# Queue\n", 15, Some("PAY-15")),
        ("0016-c.md", "# PAY16 Queue\n", 16, Some("PAY-16")),
        ("ops/0017-d.md", "# Queue\n\nProposal: [PAY-0014](../0014-a.md)\nTicket: OPS-17\n", 17, None),
        ("web/a.md", "# ADR 21 Queue\n", 21, Some("ADR-21")),
        ("web/b.md", "# ADR 23 Queue\n", 23, Some("ADR-23")),
        ("web/c.md", "# ADR 25 Queue\n", 25, Some("ADR-25")),
    ];
    for cases in [&cases[..], &cases[..1], &cases[1..2]] {
        let all = rows(&cases.iter().map(|(path, text, ..)| (*path, *text)).collect::<Vec<_>>());
        for (path, _, number, name) in cases {
            let found = row(&all, path);
            assert_eq!((&*found.title, found.number, found.name.as_deref()), ("Queue", Some(*number), *name), "{path}");
        }
    }
}

#[test]
fn a_stub_leaves_its_number_to_the_real_file() {
    for stub in ["Renamed to", "Moved to", "# A\n\nThis file has been renamed to\n", "# Renamed\n\nSee", "The proposal was renamed. See"] {
        let all = rows(&[("0007-a.md", &format!("{stub} [B](new/0007-b.md).\n")), ("new/0007-b.md", "# PAY7: B\n")]);
        assert_eq!(row(&all, "new/0007-b.md").number, Some(7), "{stub}");
        assert_eq!(row(&all, "0007-a.md").successor.as_deref(), Some("new/0007-b.md"), "{stub}");
    }
    for text in ["# Renamed fields\n", "# A\n\nThe queue was renamed to jobs.\n", "# A\n\nIt was removed.\n"] {
        assert_eq!(rows(&[("0007-a.md", text)])[0].status_word, "none", "{text}");
    }
}

#[test]
fn the_id_of_a_wikis_page_is_no_number_and_no_part_of_a_title() {
    let paths = ["ADR-7-Tolls_88123.md", "Depots_44101.md", "Routes 12345678901234567890123456789012.md", "Trucks_44102.md"];
    let all = crate::rows(&paths.map(|path| (path, "Status: Accepted\n")));
    let found = paths.map(|path| (crate::row(&all, path).number.unwrap(), crate::row(&all, path).title.as_str()));
    assert_eq!(found, [(7, "Tolls"), (8, "Depots"), (9, "Routes"), (10, "Trucks")]);
}
