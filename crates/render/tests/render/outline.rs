//! The outline of a text under review.

use model::diff::{DiffMode, SectionChange};
use proptest::prelude::*;
use render::outline;

use super::{edited_text, seeded};

#[test]
fn sections_have_their_level_offset_and_words() {
    let found = outline(None, "🦀 Intro\n\n# Keys\n\nOne two.\n\n## Store {#db}\n\n```\nnot counted\n```\n");
    let seen: Vec<_> = found.iter().map(|one| (one.level, one.path.join("/"), one.anchor.as_deref(), one.from, one.words)).collect();
    assert_eq!(
        seen,
        [(0, String::new(), None, 0, 1), (1, "Keys".into(), Some("s-keys"), 10, 3), (2, "Keys/Store".into(), Some("s-db"), 28, 1)]
    );
    assert_eq!((outline(None, "\n# A\n").len(), outline(None, "").len()), (1, 0));
}

#[test]
fn only_new_and_edited_blocks_count_as_changed_words() {
    let old = "# A\n\nOne two three.\n\nIt is slow.\n\n# B\n\nSame.\n";
    let new = "# A\n\nOne two three.\n\nIt is fast now.\n\n# B\n\nSame.\n\n# C\n\nAll new.\n";
    let changed = |old| outline(old, new).iter().map(|one| one.changed_words).collect::<Vec<_>>();
    assert_eq!((changed(Some(old)), changed(None)), (vec![4, 0, 3], vec![0, 0, 0]));
}

#[test]
fn a_section_is_empty_without_text_and_subsections() {
    let text = "<!-- a -->\n# Parent\n## Bare\n\n## Hint\n<!-- a\n\nb --> <!-- c -->\n\n## Filled\n<!-- a --> Text\n\nLast\n---\n";
    let empty: Vec<String> = outline(None, text).into_iter().filter(|one| one.is_empty).map(|one| one.heading).collect();
    assert_eq!(empty, ["Bare", "Hint", "Last"]);
}

#[test]
fn a_wording_keeps_the_hash_that_stored_ticks_have() {
    assert_eq!(outline(None, "# A\n\nText.\n\n")[0].wording, "0912df4d486b9ad0b27ab369ba094d65e704db17ba83a7679e0d2ac78b11adfa");
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn the_outline_agrees_with_the_comparison_and_the_rendering((old, new) in edited_text()) {
        let (found, rendered) = (outline(Some(&old), &new), render::document(&new));
        let compared = render::compare(&old, &new, DiffMode::Source).sections.into_iter().filter(|one| one.change != SectionChange::Gone);
        let changed: Vec<_> = found.iter().filter_map(|one| Some((one.anchor.clone(), one.wording.clone(), one.change?))).collect();
        prop_assert_eq!(changed, compared.map(|one| (one.anchor, one.wording, one.change)).collect::<Vec<_>>());
        prop_assert_eq!(found.iter().map(|one| one.words).sum::<u32>(), rendered.words);
        let headed: Vec<_> = found.into_iter().filter_map(|one| Some((one.anchor?, one.path))).collect();
        let paths = render::sections(&new).into_iter().skip(1).map(|one| one.section.path);
        prop_assert_eq!(headed, rendered.headings.into_iter().map(|one| one.anchor).zip(paths).collect::<Vec<_>>());
    }
}
