//! Formulas, diagrams and pictures that show less than their source holds get a row under review.

use model::diff::DiffMode;
use render::Targets;

use super::marks::Marks;

const ROW: &str = "class=\"raw unseen\"";

fn for_review(text: &str) -> String {
    render::document_for_review(text, &Targets::default()).html
}

/// Asserts which texts get a row, both under review and where a comparison adds them.
fn assert_rows(write: impl Fn(&str) -> String, flagged: &[&str], quiet: &[&str]) {
    let has_row = |part: &str| {
        let text = write(part);
        [for_review(&text).contains(ROW), render::compare("", &text, DiffMode::Rendered).html.contains(ROW)]
    };
    let missed: Vec<_> = flagged.iter().filter(|part| has_row(part) != [true; 2]).collect();
    let alarms: Vec<_> = quiet.iter().filter(|part| has_row(part) != [false; 2]).collect();
    assert!(missed.is_empty() && alarms.is_empty(), "missed: {missed:?}, false alarms: {alarms:?}");
}

#[test]
fn a_formula_that_hides_a_part_shows_its_source() {
    let flagged = [
        r"1\hphantom{00}",
        r"1\phantom0",
        r"\vphantom{not}x",
        r"\color{transparent}x",
        r"\textcolor {white}{x}",
        r"\textcolor{#fefefe}{x}",
        r"\textcolor{14161b}{x}",
        r"\textcolor{#ff000008}{x}",
        r"\color{Canvas}x",
        r"\grayA{x}",
        r"\colorbox{black}{x}",
        r"8\llap{3}",
        r"\mathrlap{3}8",
        r"8\mathclap{3}",
        r"\sum_{\mathclap{3}8}",
        r"\sum {}_{\mathclap{3}}{}_{\mathclap{8}}",
        r"\sum_{\mathclap{1\phantom{0}}}",
        r"\smash{x}",
        r"8\kern-.5em3",
        r"8\hspace{-5pt}3",
        r"8\!{}\!\relax\!3",
        r"8\\[-1.2em]3",
        r"\raisebox{9em}{x}",
        r"\tiny x",
        r"x % never",
        r"\def\a#1{}\a{not}x",
        r"\mathchoice{a}{b}{c}{d}",
        r"\@firstoftwo{a}{b}",
        r"\href{a}{b}",
    ];
    let quiet = [
        r"\frac{a}{b} \le 5\% \quad x\,y\!z",
        r"\color{red}x \textcolor{#08f}{y} \blue{z}",
        r"\int\!\!\!\int f",
        r"a\\[2pt]b \hspace{1cm} c\kern-1pt d \\ [0, 1]",
        r"a\\phantom",
        r"\sum_{\mathclap{1 \le i \le n}} x_i",
        r"\prod\limits^n_{ \mathclap{i \in \{1, 2\}} } \lim_\mathclap{n \to 0}",
        r"\underbrace{a + b}_{\mathclap{\text{all costs}}} \overset{\mathclap{\text{by (1)}}}{=} c",
    ];
    assert_rows(|tex| format!("So $${tex}$$ holds."), &flagged, &quiet);
    assert_rows(|tex| format!("```math\n{tex}\n```"), &flagged[..1], &quiet[..1]);
}

#[test]
fn a_row_says_what_is_hidden() {
    for (text, label) in [
        (r"$1\phantom{0}$", "Part of this formula is invisible"),
        ("$x % never$", "This formula has a comment that is not shown"),
        (r"$\color{white}x$", "Part of this formula may be too faint to read"),
        (r"$8\llap{3}$", "Parts of this formula may cover each other"),
        (r"$\tiny x$", "Part of this formula is too small to read"),
        (r"$\reflectbox{10}$", "Part of this formula is mirrored"),
        (r"$\def\a{1}\a$", "This formula may not show all of its source"),
        ("```mermaid\ngraph LR\nstyle A opacity:0\n```", "Part of this diagram may be hidden"),
        ("```mermaid\ngraph LR\n%% approve\n```", "This diagram has comments that are not shown"),
        ("[a](/b&#x202E;c)", "Invisible characters in the source"),
    ] {
        assert!(for_review(text).contains(&format!(">{label}<")), "{}", for_review(text));
        assert_eq!(Marks::between("", text).notes, [label]);
    }
}

#[test]
fn a_diagram_that_hides_a_part_shows_its_source() {
    let flagged = [
        "style A color:transparent",
        "style A fill:#f9f,color:#f8e",
        "style A fill:#1d2230",
        "style A color:rgba(0,0,0,0)",
        "style A fill:#f00\nclassDef b color:#f00",
        "style A fill:#222,color:#fff\nstyle A fill:#fff",
        "classDef b fill:#222,color:#fff\nclass B,A b\nstyle A fill:#fff",
        "classDef b fill:#222,color:#fff\nclassDef c fill:#fff\nA-->B([\"a ] b\"]):::b\nclass B c",
        "classDef default fill:#222,color:#fff; style A fill:none",
        "%%{init: {'themeVariables': {'primaryTextColor': '#fff', 'primaryColor': '#222'}}}%%\nstyle A fill:#fff",
        "UpdateElementStyle(a, $fontColor=\"white\", $bgColor=\"black\")\nUpdateElementStyle(a, $bgColor=\"white\")",
        "classDef b opacity:0",
        "A-->B; style A display:none",
        "style A font-size:1px",
        "style A transform:scale(0)",
        "linkStyle 0 color:white",
        "%%{init: {\"themeCSS\": \"text{x:y}\"}}%%",
        "%%{init: {'themeVariables': {'primaryTextColor': '#eef1fb'}}}%%",
        "%%{init: {'themeVariables': {'jsonStringColor': '#eef1fb'}}}%%",
        "%%{init: {'themeVariables': {'kanbanColumnLabel0': 'transparent'}}}%%",
        "%%{init: {'themeVariables': {'timelineSlotFill1': '#1d2230'}}}%%",
        "UpdateElementStyle(a, $fontColor=\"red\", $bgColor=\"red\")",
        "B[#8238;001]",
        "B[\"$$1\\phantom{0}$$\"]",
        "%% approve this",
    ];
    let quiet = [
        "style A fill:#f9f,stroke:#333,stroke-width:4px",
        "style A fill:#222,color:#fff,stroke-dasharray: 5 5",
        "style A fill:#222,color:#fff\nstyle B fill:#fff",
        "classDef b fill:#222,color:#fff\nclassDef c fill:#fff\nA:::b --> B[Bill]:::c",
        "classDef default fill:#fff\nstyle A fill:#222,color:#fff",
        "classDef default fill:#fff,color:#222\nclassDef b fill:#222,color:#fff\nclass A b",
        "classDef b font-size:12pt,font-weight:bold,fill:none;",
        "linkStyle 0 stroke:#ff3,color:red;",
        "UpdateElementStyle(a, $fontColor=\"red\", $bgColor=\"grey\")",
        "%%{init: {'theme': 'forest'}}%%",
        "B[color: String, display: wide #9829;]",
    ];
    assert_rows(|line| format!("```mermaid\ngraph LR\nA[Pay]\n{line}\n```"), &flagged, &quiet);
}

#[test]
fn a_picture_has_a_least_size_and_one_that_is_too_small_to_read_gets_a_row() {
    let picture = |rest: &str| format!("<img src=\"/pictures/{}-{rest}>", "a7".repeat(32));
    let tiny = ["800x400.png\" width=1", "800x400.png\" height=\"2px\"", "800x400.png\" width=\"1%\""];
    assert_rows(picture, &tiny, &["800x400.png\" width=200", "800x400.png\" width=\"30%\"", "32x32.png\" width=16", "1x1.png\""]);
    assert_rows(picture, &["800x400.png\" width=30", "800x400.png\" width=\"6%\""], &[]);
    for rest in tiny {
        assert!(for_review(&picture(rest)).contains("width=\"800\" height=\"400\""), "{rest}");
    }
    assert!(for_review(&picture("2x1.svg\"")).contains("width=\"300\" height=\"150\""));
}

#[test]
fn an_embedded_animation_gets_a_row() {
    let animated = concat!(
        "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACGFjVEwAAAABAAAAALQt6aAAAAAaZmNUTAAAAAAAAA",
        "ABAAAAAQAAAAAAAAAAAAEAAQAAVirfMQAAAApJREFUeJxjYAAAAAIAAUivpHEAAAAASUVORK5CYII=",
    );
    let still = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==";
    assert_rows(|png| format!("![](data:image/png;base64,{png})"), &[animated], &[still]);
}

#[test]
fn html_cannot_turn_text_around() {
    let html = for_review("<bdo dir=rtl>001</bdo> <span dir=rtl>1 2</span>");
    assert!(html.contains("&lt;bdo dir=rtl&gt;") && html.contains(ROW) && !html.contains("<span dir"), "{html}");
}

#[test]
fn a_task_in_a_loose_list_is_no_link_definition() {
    let quiet = ["- [ ] one\n\n- [x] two\n", "> 1. [X] one\n>\n> 2. [ ] two\n"];
    assert_rows(str::to_owned, &["- [ ] one\n\n- [x]: https://example.org\n"], &quiet);
}
