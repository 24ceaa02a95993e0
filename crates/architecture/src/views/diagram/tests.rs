//! Tests of what the diagram shows.

use proptest::prelude::*;

use super::*;
use crate::analysis::Analysis;
use crate::finding::Severity;
use crate::layout::{LABEL_LINE, int, text};
use crate::{arbitrary, parse::parse_model};

fn drawn(text: &str) -> String {
    let model = parse_model(text).model;
    let analysis = Analysis::new(&model);
    svg_with(&model, DiagramOptions { findings: &analysis.findings.iter().collect::<Vec<_>>(), ..DiagramOptions::default() })
}

#[test]
fn user_text_is_escaped() {
    let svg = drawn("```architecture\nsystem \"</svg><script>\"\nservice a \"<b>&\" c<d\nzone x<y\nservice b in x<y");
    assert!(!svg.contains("<script") && !svg.contains("<b>") && svg.matches("</svg>").count() == 1, "{svg}");
}

#[test]
fn everything_has_a_title() {
    let svg = drawn(
        "```architecture\nservice web \"Shop\" replicas 1\ndatabase db postgres replicas 2\nweb -> db sql timeout 1s\nflow \"Buy\" web",
    );
    for title in ["Shop, service<", "db, database, postgres × 2<", "web calls db, sql, timeout 1s", "Single point of failure"] {
        assert!(svg.contains(&format!("<title>{title}")), "{title}\n{svg}");
    }
}

#[test]
fn a_simulation_shows_what_is_off_and_what_is_affected() {
    let text = "```architecture\nzone x y\nservice web\nservice mail in x y\ndatabase db\nweb -> db\nmail -> db fallback wait";
    let model = parse_model(text).model;
    let simulation = Simulation::run(&model, &["db", "x"]);
    let link = |component: usize| format!("?a=1&component={component}");
    let svg = svg_with(
        &model,
        DiagramOptions { simulation: Some(&simulation), selected: Some(2), link: Some(&link), ..DiagramOptions::default() },
    );
    for part in [
        "web, service: down<",
        "mail, service × 2: degraded<",
        "db, database: off<",
        "Zone x (off), y<",
        r#"<a href="?a=1&amp;component=2" aria-current="true">"#,
        r#"<a href="?a=1&amp;component=0">"#,
    ] {
        assert!(svg.contains(part), "{part}\n{svg}");
    }
}

#[test]
fn long_labels_wrap_and_short_ones_do_not() {
    let svg = drawn("```architecture\nservice web \"Web shop\"\nservice jobs \"Payment reconciliation worker\"");
    for line in ["Web shop", "Payment", "reconciliation", "worker"] {
        assert!(svg.contains(&format!(">{line}</text>")), "{line}\n{svg}");
    }
}

#[test]
fn arrows_are_labelled() {
    let svg = drawn("```architecture\nservice a\nservice b\nservice c\nservice d\na -> b sql timeout 1s fallback wait\nb -> any of (c, d)");
    assert_eq!(
        (svg.matches(">sql 1s").count(), svg.matches("fallback</text>").count(), svg.matches(">or</text>").count()),
        (1, 1, 2),
        "{svg}"
    );
}

#[test]
fn an_arrow_shows_its_timeout() {
    for (written, shown) in [("0.3s", "300ms"), ("1500ms", "1.5s"), ("90s", "90s"), ("120s", "2m"), ("1h", "1h"), ("0.5ms", "0.5ms")] {
        let svg = drawn(&format!("```architecture\nservice a\nservice b\na -> b timeout {written}"));
        assert!(svg.contains(&format!(">{shown}</text>")), "{written}\n{svg}");
    }
}

#[test]
fn a_box_names_the_component_that_it_runs_on() {
    let svg = drawn("```architecture\ncache redis on kubernetes\nqueue jobs on redis");
    assert!(svg.contains(">on redis</text>") && !svg.contains("kubernetes"), "{svg}");
}

#[test]
fn zones_are_in_the_boxes_if_frames_do_not_fit() {
    let lines = (0..9).map(|number| format!("zone z{number}\nservice s{number} in z{number}")).collect::<Vec<_>>();
    let model = parse_model(&format!("```architecture\n{}", lines.join("\n"))).model;
    let simulation = Simulation::run(&model, &["z1"]);
    let svg = svg_with(&model, DiagramOptions { simulation: Some(&simulation), ..DiagramOptions::default() });
    for part in ["<title>Zone z0<", ">in z0</text>", "<title>Zone z1 (off)<", ">z1</tspan>"] {
        assert!(svg.contains(part), "{part}\n{svg}");
    }
}

#[test]
fn zones_show_their_labels_and_only_the_one_that_is_off_is_struck() {
    let text = "```architecture\nzone a \"Kiel, DE\"\nzone b \"Cork, IE\"\nzone c \"Cork, IE\"\nservice web in a b\nservice mail in a c";
    let model = parse_model(text).model;
    let svg = svg_with(&model, DiagramOptions { simulation: Some(&Simulation::run(&model, &["b"])), ..DiagramOptions::default() });
    assert!(svg.contains("<title>Zone Kiel, DE; Cork, IE (off)<") && svg.contains("<title>Zone Kiel, DE; Cork, IE<"), "{svg}");
    let struck = svg.split("line-through").skip(1).map(|rest| rest.split(['>', '<']).nth(1).unwrap());
    assert_eq!(struck.collect::<Vec<_>>().join(" "), "Cork, IE");
}

#[test]
fn a_zone_has_its_badge_on_its_own_frame_or_else_on_a_tag() {
    let model = parse_model("```architecture\nzone a b\nservice web in a\nservice mail in a b").model;
    let finding = Analysis::new(&model).findings.remove(0);
    let on_zone = |zone| {
        let finding = Finding { element: Element::Zone(zone), severity: Severity::Error, includes: Vec::new(), ..finding.clone() };
        let svg = svg_with(&model, DiagramOptions { findings: &[&finding], ..DiagramOptions::default() });
        (svg.matches("<circle").count(), svg.contains(">Zone a</text>"), svg.contains(">Zone b</text>"))
    };
    assert_eq!([on_zone(0), on_zone(1)], [(1, false, false), (1, false, true)]);
    assert!(!svg(&model).contains("<circle"), "no badge unless it is asked for");
}

#[test]
fn a_component_that_only_an_arrow_names_has_no_kind() {
    let svg = svg(&parse_model("```architecture\nflow \"Buy\" app -> shop -> orders").model);
    assert!(svg.contains("<title>shop<") && !svg.contains("service"), "{svg}");
}

/// Draws a flow from `a` through `b` to `c`, which does not need `d`.
fn walked(arrows: &[(usize, usize)], current: Option<usize>) -> String {
    let model = parse_model("```architecture\nservice a\nservice b\nservice c\nservice d\na -> b\nb -> any of (d, c)").model;
    let flow = FlowHighlight { arrows: arrows.to_vec(), current, needed: vec![0, 1, 2] };
    svg_with(&model, DiagramOptions { flow: Some(&flow), ..DiagramOptions::default() })
}

#[test]
fn a_flow_is_numbered_and_the_rest_recedes() {
    let svg = walked(&[(0, 1), (1, 2)], None);
    assert!(svg.contains("<title>Step 1: a to b<") && svg.contains("<title>Step 2: b to c<") && !svg.contains("data-current"), "{svg}");
    assert_eq!(svg.matches(r#"stroke-width="0.8""#).count(), 2, "d and its arrow\n{svg}");
}

#[test]
fn walking_a_flow_marks_the_target_and_moves_nothing() {
    let [first, second] = [0, 1].map(|step| walked(&[(0, 1), (1, 2)], Some(step)));
    assert!(first.contains(r#"data-current=""><title>b,"#) && second.contains(r#"data-current=""><title>c,"#));
    assert_eq!(second.matches("data-current").count(), 1);
    let positions = |svg: &str| {
        let mut positions: Vec<String> = svg.split("<text ").skip(1).map(|text| text.split(" font").take(1).collect()).collect();
        positions.sort();
        positions
    };
    assert_eq!(positions(&first), positions(&second));
}

#[test]
fn a_step_without_an_arrow_is_skipped() {
    let svg = walked(&[(7, 7), (0, 1)], Some(9));
    assert!(!svg.contains("Step 1") && svg.contains("Step 2") && !svg.contains("data-current"), "{svg}");
}

proptest! {
    #[test]
    fn every_box_holds_its_text(model in arbitrary::model(), label in "[a-zW 語]{1,80}") {
        let mut model = model;
        model.components[0].label = Some(label);
        let scene = Scene::new(&model, &|_| 0, None);
        for (caption, area) in scene.captions.iter().zip(&scene.layout.boxes) {
            let [(x, top), _, (_, zones_top)] = caption.positions(*area);
            let half = text::widest(&caption.title, caption::TITLE_FONT) / 2;
            prop_assert!(area.x < x - half && x + half < area.x + area.width);
            prop_assert!(area.y < top && zones_top + int(caption.zones.len()) * LABEL_LINE < area.y + area.height);
        }
    }

    #[test]
    fn any_text_is_drawn(text in arbitrary::nonsense()) {
        drawn(&text);
    }
}
