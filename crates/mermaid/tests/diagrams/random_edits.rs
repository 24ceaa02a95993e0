//! Edits diagrams at random. The test keeps each diagram as a list of lines with their meaning, so it needs no scanner of its own.

use mermaid::compare::{Fate, Union, changes};
use mermaid::{DiagramPart, Kind, scan};
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};

#[derive(Clone, Debug, PartialEq)]
struct Item {
    id: String,
    target: Option<String>,
    label: String,
    is_plain: bool,
    /// The number of other lines before a message, or before the end of a box's group.
    place: Option<usize>,
}

#[derive(Clone)]
enum Line {
    DiagramPart(Item),
    Other(String),
}

fn random_part(random: &mut StdRng, is_arrow: bool) -> Line {
    let [id, target] = [(); 2].map(|()| format!("n{}", random.random_range(0..7)));
    let label = format!("Step {}", random.random_range(0..9));
    Line::DiagramPart(Item { id, target: is_arrow.then_some(target), label, is_plain: random.random(), place: None })
}

fn write(kind: Kind, lines: &[Line]) -> String {
    let write = |line: &Line| match line {
        Line::Other(text) => text.clone(),
        Line::DiagramPart(Item { id, target, label, is_plain, .. }) => match (kind, target, is_plain) {
            (Kind::Flowchart, None, true) => format!("{id}[{label}]"),
            (Kind::Flowchart, None, false) => format!("{id}((\"{label}\"))"),
            (Kind::Flowchart, Some(target), true) => format!("{id} -->|{label}| {target}"),
            (Kind::Flowchart, Some(target), false) => format!("{id} -. {label} .-> {target};"),
            (Kind::Sequence, None, _) => format!("{} {id} as {label}", if *is_plain { "participant" } else { "actor" }),
            (Kind::Sequence, Some(target), _) => format!("{id}{}{target}: {label}", if *is_plain { "->>" } else { "--)" }),
        },
    };
    lines.iter().map(write).collect::<Vec<_>>().join("\n  ")
}

/// Returns the boxes and arrows in order, and everything else.
fn meaning(kind: Kind, lines: &[Line]) -> (Vec<Item>, Vec<String>) {
    let (mut boxes, mut arrows, mut others, mut members) = (Vec::<Item>::new(), Vec::new(), Vec::new(), Vec::<usize>::new());
    for line in lines {
        match line {
            Line::Other(text) => {
                if text == "subgraph g" {
                    members.clear();
                }
                for index in members.iter().filter(|_| text == "end" && kind == Kind::Flowchart) {
                    boxes[*index].place = Some(others.len());
                }
                others.push(text.clone());
            }
            Line::DiagramPart(item) => {
                for id in [&item.id].into_iter().chain(&item.target) {
                    if boxes.iter().all(|known| known.id != *id) {
                        boxes.push(Item { id: id.clone(), target: None, label: id.clone(), is_plain: true, place: None });
                    }
                    members.extend(boxes.iter().position(|known| known.id == *id));
                }
                if item.target.is_some() {
                    arrows.push(Item { place: (kind == Kind::Sequence).then_some(others.len()), ..item.clone() });
                } else {
                    let known = &mut boxes[members[members.len() - 1]];
                    let hidden = std::mem::replace(known, Item { place: known.place, ..item.clone() });
                    others.extend((hidden.label != hidden.id && hidden != *known).then_some(hidden.label));
                }
            }
        }
    }
    ([boxes, arrows].concat(), others)
}

fn edit(random: &mut StdRng, kind: Kind, lines: &mut Vec<Line>) {
    let (from, to) = (random.random_range(1..lines.len()), random.random_range(1..lines.len()));
    match (random.random_range(0..9), &mut lines[from]) {
        (0 | 1, Line::DiagramPart(item)) => item.label.push('!'),
        (2, Line::DiagramPart(item)) => item.is_plain ^= true,
        (3 | 4, Line::DiagramPart(_)) => _ = lines.remove(from),
        (5, Line::DiagramPart(_)) => {
            let moved = lines.remove(from);
            lines.insert(to, moved);
        }
        (6, _) => lines.insert(to, Line::Other(if kind == Kind::Flowchart { "classDef default fill:#eee" } else { "title Pay" }.into())),
        (choice, _) => lines.insert(to, random_part(random, choice != 7)),
    }
}

/// Takes from a listed change only what a drawing shows: a changed part gets its label and shape, and keeps its place.
fn apply(old: Vec<Item>, fates: &[Fate<'_>]) -> Vec<Item> {
    let is_plain = |part: &DiagramPart| ["[ ]", "-->", "participant", "->> ->>"].contains(&part.shape.as_str());
    let (mut old, mut new) = (old.into_iter(), Vec::new());
    for fate in fates {
        let (DiagramPart { id, target, label, before, .. }, is_plain) = (fate.part().clone(), is_plain(fate.part()));
        match fate {
            Fate::Same(..) => new.extend(old.next()),
            Fate::Changed(..) => new.push(Item { label, is_plain, ..old.next().unwrap() }),
            Fate::Removed(_) => assert_eq!(old.next(), Some(Item { id, target, label, is_plain, place: before })),
            Fate::Added(_) => new.push(Item { id, target, label, is_plain, place: before }),
        }
    }
    new.into_iter().chain(old).collect()
}

#[test]
fn the_listed_changes_turn_the_old_diagram_into_the_new_one() {
    for (kind, frame) in
        [(Kind::Flowchart, ["flowchart LR", "subgraph g", "end"]), (Kind::Sequence, ["sequenceDiagram", "loop daily", "end"])]
    {
        let mut drawn = 0;
        for seed in 0..1_000 {
            let random = &mut StdRng::seed_from_u64(seed);
            let mut lines = frame.map(|text| Line::Other(text.into())).to_vec();
            for number in 0..8 {
                lines.insert(random.random_range(1..=lines.len()), random_part(random, number > 1));
            }
            let (old_source, (old_items, old_others)) = (write(kind, &lines), meaning(kind, &lines));
            (0..random.random_range(1..4)).for_each(|_| edit(random, kind, &mut lines));
            let source = write(kind, &lines);
            let (old, new) = (scan(&old_source).unwrap(), scan(&source).unwrap());
            let Some(fates) = changes(&old, &new) else { continue };
            assert_eq!((apply(old_items, &fates), old_others), meaning(kind, &lines), "seed {seed}:\n{old_source}\n{source}");
            drawn += usize::from(Union::new(&source, &new, &fates).is_some());
        }
        assert!((350..900).contains(&drawn), "{drawn} of 1,000 edits of a {kind:?} are shown in one drawing");
    }
}
