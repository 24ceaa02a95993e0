//! Tests of the invariants of every layout.

use proptest::prelude::*;
use proptest::sample::Index;

use super::*;

const BOX: Point = (110, 45);

fn link(from: usize, to: usize) -> Link {
    Link { from, to, label: "https 2s".to_owned(), ..Link::default() }
}

fn overlap(one: Rect, other: Rect) -> bool {
    one.x < other.x + other.width && other.x < one.x + one.width && one.y < other.y + other.height && other.y < one.y + one.height
}

fn contains(outer: Rect, inner: Rect) -> bool {
    outer.x <= inner.x
        && outer.y <= inner.y
        && inner.x + inner.width <= outer.x + outer.width
        && inner.y + inner.height <= outer.y + outer.height
}

/// Returns an arrow's straight parts as rectangles without thickness.
fn segments(arrow: &Arrow) -> impl Iterator<Item = Rect> {
    arrow.points.windows(2).map(|pair| {
        let (from, to) = (pair[0], pair[1]);
        Rect { x: from.0.min(to.0), y: from.1.min(to.1), width: (from.0 - to.0).abs(), height: (from.1 - to.1).abs() }
    })
}

/// Groups boxes by their names. An empty name is no group.
fn groups(of_boxes: &[String]) -> Groups {
    let mut names: Vec<String> = of_boxes.iter().filter(|name| !name.is_empty()).cloned().collect();
    names.sort();
    names.dedup();
    Groups { of_boxes: of_boxes.iter().map(|name| names.binary_search(name).ok()).collect(), names }
}

/// Generates the sizes, links and zones of up to 40 boxes, with cycles and parallel arrows.
fn diagram() -> impl Strategy<Value = (Vec<Point>, Vec<Link>, Groups)> {
    let zones = prop::sample::select(vec!["", "", "a", "eu-west-1a, eu-west-1b"]).prop_map(String::from);
    let labels = prop::sample::select(vec!["", "sql", "https 500ms", "or grpc 2s fallback", "a-very-long-protocol-name 10s"]);
    let links = prop::collection::vec((any::<Index>(), any::<Index>(), labels, 0..3, 0..2), 0..70);
    (prop::collection::vec(((96..220, 45..90), zones), 1..=40), links).prop_map(|(boxes, links)| {
        let count = boxes.len();
        let links = links.into_iter().map(|(from, to, label, badges, steps)| Link {
            from: from.index(count),
            to: to.index(count),
            label: label.to_owned(),
            is_message: label.is_empty(),
            badges,
            steps,
        });
        let (sizes, zones): (_, Vec<String>) = boxes.into_iter().unzip();
        (sizes, links.filter(|link| link.from != link.to).take(2 * count).collect(), groups(&zones))
    })
}

#[test]
fn callers_are_above_their_dependencies() {
    let Layout { boxes, .. } = Layout::new(&[BOX; 3], &[link(0, 1), link(1, 2), link(0, 2)]);
    assert!(boxes[0].y < boxes[1].y && boxes[1].y < boxes[2].y);
}

#[test]
fn a_chain_is_straight() {
    let Layout { arrows, .. } = Layout::new(&[BOX, (151, 45), BOX], &[link(0, 1), link(1, 2)]);
    assert!(arrows.iter().all(|arrow| arrow.points.len() == 2));
}

#[test]
fn a_long_pipeline_is_folded_but_a_chain_of_calls_is_not() {
    let height = |is_message| {
        let links: Vec<Link> = (1..20).map(|to| Link { is_message, ..link(to - 1, to) }).collect();
        Layout::new(&[BOX; 20], &links).size.1
    };
    assert!(3 * height(true) < 2 * height(false), "{} and {}", height(true), height(false));
}

#[test]
fn many_calls_to_one_box_merge() {
    let ends = |callers: usize| {
        let links: Vec<Link> = (1..=callers).map(|from| link(from, 0)).collect();
        let mut ends: Vec<_> = Layout::new(&[BOX; 5], &links).arrows.iter().map(|arrow| arrow.points.last().copied()).collect();
        ends.dedup();
        ends.len()
    };
    assert_eq!((ends(3), ends(4)), (3, 1));
}

#[test]
fn wide_rows_wrap() {
    let links: Vec<Link> = (1..40).map(|to| link(0, to)).collect();
    let (width, height) = Layout::new(&[BOX; 40], &links).size;
    assert!(width <= 1_100 && height <= 1_500, "{width} × {height}");
}

#[test]
fn frames_are_refused_if_they_are_too_wide() {
    let links: Vec<Link> = (1..7).map(|to| link(to - 1, to)).collect();
    let zones = |count: usize| groups(&(0..7).map(|item| format!("zone-{}", item % count)).collect::<Vec<_>>());
    assert_eq!(Layout::with_frames(&[BOX; 7], &links, &zones(2)).map(|layout| layout.frames.len()), Some(2));
    assert!(Layout::with_frames(&[BOX; 7], &links, &zones(7)).is_none());
}

#[test]
fn stacked_frames_have_callers_first_and_stay_narrow() {
    let links: Vec<Link> = (1..12).map(|from| link(from, from - 1)).collect();
    let groups = groups(&(0..12).map(|item| format!("system {item:02}")).collect::<Vec<_>>());
    let Layout { size, frames, .. } = Layout::stacked(&[BOX; 12], &links, &groups).unwrap();
    assert!(size.0 < 300 && frames.len() == 12, "{size:?}");
    assert!(frames.windows(2).all(|pair| pair[1].area.y + pair[1].area.height < pair[0].area.y));
}

#[test]
fn a_very_large_model_is_a_grid() {
    let links: Vec<Link> = (1..=MAX_BOXES).map(|to| link(to - 1, to)).collect();
    let Layout { size: (width, height), boxes, arrows, .. } = Layout::new(&[BOX; MAX_BOXES + 1], &links);
    assert_eq!(arrows.len(), links.len());
    for (number, area) in boxes.iter().enumerate() {
        assert!(contains(Rect { x: 0, y: 0, width, height }, *area) && !boxes[..number].iter().any(|other| overlap(*area, *other)));
    }
}

proptest! {
    #[test]
    fn nothing_overlaps_and_arrows_join_their_boxes((sizes, links, zones) in diagram()) {
        let framed = [Layout::with_frames(&sizes, &links, &zones), Layout::stacked(&sizes, &links, &zones)];
        for layout in framed.into_iter().flatten().chain([Layout::new(&sizes, &links)]) {
            check_areas(&layout, &sizes);
            check_arrows(&layout, &links);
            check_frames(&layout, &zones);
        }
    }
}

/// Checks that boxes and labels are inside the diagram, large enough and apart.
fn check_areas(Layout { size: (width, height), boxes, frames, arrows }: &Layout, sizes: &[Point]) {
    let labels = arrows.iter().map(|arrow| arrow.label).chain(frames.iter().map(|frame| frame.label));
    let areas: Vec<Rect> = boxes.iter().copied().chain(labels).collect();
    for (number, area) in areas.iter().enumerate() {
        assert!(contains(Rect { x: 0, y: 0, width: *width, height: *height }, *area), "{area:?} is outside");
        assert!(!areas[..number].iter().any(|other| overlap(*area, *other)), "{area:?} overlaps");
    }
    assert!(boxes.iter().zip(sizes).all(|(area, size)| area.width >= size.0 && area.height >= size.1));
    assert!(arrows.iter().all(|arrow| text::widest(&arrow.lines, LABEL_FONT) <= arrow.label.width));
}

/// Checks that arrows join their boxes, carry their labels, and pass through no box and no other label.
fn check_arrows(Layout { boxes, frames, arrows, .. }: &Layout, links: &[Link]) {
    let touches = |area: Rect, (x, y): Point| (area.x..area.x + area.width).contains(&x) && (y == area.y || y == area.y + area.height);
    for (number, (arrow, link)) in arrows.iter().zip(links).enumerate() {
        assert!(touches(boxes[link.from], arrow.points[0]) && touches(boxes[link.to], arrow.points[arrow.points.len() - 1]));
        assert_eq!(arrow.lines.concat().replace(' ', ""), link.label.replace(' ', ""));
        assert!(arrow.label.height == 0 || segments(arrow).any(|segment| overlap(segment, arrow.label)));
        let others = || arrows.iter().enumerate().filter(|(other, _)| *other != number).map(|(_, other)| other);
        for segment in segments(arrow) {
            assert!(segment.width == 0 || segment.height == 0, "{segment:?} is slanted");
            let labels = others().map(|other| other.label).chain(frames.iter().map(|frame| frame.label));
            assert!(!boxes.iter().copied().chain(labels).any(|area| overlap(segment, area)), "{segment:?} is obstructed");
            let shares_track = |other: Rect| other.height == 0 && overlap(Rect { height: 1, ..segment }, Rect { height: 1, ..other });
            assert!(
                segment.height > 0
                    || !others().filter(|other| other.points.last() != arrow.points.last()).flat_map(segments).any(shares_track),
                "{segment:?} shares its track"
            );
        }
    }
}

/// Checks that a frame contains its label and the boxes of its group, and touches no other box.
fn check_frames(Layout { boxes, frames, .. }: &Layout, groups: &Groups) {
    for frame in frames {
        assert!(contains(frame.area, frame.label));
        for (area, group) in boxes.iter().zip(&groups.of_boxes) {
            assert!(if *group == Some(frame.group) { contains(frame.area, *area) } else { !overlap(frame.area, *area) });
        }
    }
}
