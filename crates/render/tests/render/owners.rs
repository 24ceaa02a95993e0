//! An owner is asked about every heading that a reader could take for theirs, and about no other.

use model::approval::{AcceptedSnapshot, CoverageInput, RevisionSnapshot};
use model::ids::OwnerId;
use model::owner::{Owner, affected_owners};
use model::policy::ApprovalScope;
use uuid::Uuid;

fn is_asked(owned: &str, from: &str, to: &str) -> bool {
    let sections = |text: &str| render::sections(text).into_iter().map(|found| found.section).collect();
    let accepted = [AcceptedSnapshot { version: 1, title: String::new(), sections: sections(from) }];
    let revisions = [RevisionSnapshot { number: 1, base: 1, title: String::new(), content_hash: String::new(), sections: sections(to) }];
    let owners = [Owner { id: OwnerId(Uuid::nil()), heading: owned.into(), label: false, name: "Cy".into(), accounts: Vec::new() }];
    let input = CoverageInput { scope: ApprovalScope::Whole, revisions: &revisions, accepted: &accepted, base: 1, authors: &[] };
    !affected_owners(&owners, input).is_empty()
}

/// Takes an owned heading, the new headings that its owner is asked about, and others.
fn assert_owned(cases: &[(&str, &[&str], &[&str])]) {
    let mut wrong = Vec::new();
    for (owned, same, others) in cases {
        let is_owned = |heading: &str| is_asked(owned, "", &format!("{}{heading}\n", if heading.starts_with("<h2") { "" } else { "## " }));
        wrong.extend(same.iter().filter(|heading| !is_owned(heading)).map(|heading| format!("{owned} misses {heading}")));
        wrong.extend(others.iter().filter(|heading| is_owned(heading)).map(|heading| format!("{owned} takes {heading}")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_sign_makes_another_heading_only_where_it_contradicts_the_owned_one() {
    assert_owned(&[
        ("Security", &["Sec>urity", "Sec→urity", "Sec+urity", "S#ecurity", "Security+", "→ Security", "🔒 3. Security"], &["Securities"]),
        ("A -> B", &["A -> B", "A → B", "A->B", "A - B", "A <-> B", "A \u{2067}<\u{2069} B"], &["A <- B", "A ← B", "B -> A"]),
        ("Client → Server", &["Client --> Server", "Client Server"], &["Client ← Server", "Client <- Server"]),
        ("Load > 80", &["Load>80"], &["Load < 80"]),
        ("C++", &["C++", "C\u{200b}++", "C\u{200a}++"], &["C", "C#"]),
        ("C API", &["C: API"], &["C++ API", "C# API"]),
        ("Step 1.1", &["Step 1\u{200b}.1", "Step 1·1"], &["Step 11"]),
        ("🔒", &["🔒"], &["🚀"]),
    ]);
}

#[test]
fn a_heading_is_read_as_its_formulas_and_pictures_are_drawn() {
    let formulas = [
        r"$\text{Security}$",
        r"$$\mathbf{Sec}\mathrm{urity}$$",
        r"Sec$\textsf{urity}$",
        r"$\textcolor{red}{\text{Security}}$",
        r"$\sec\hspace{0.1pt}\kern0.1pt\text{ur}\imath\text{ty}$",
        r"$\text{Security}\phantom{\text{ of jobs}}$",
        r"Secu$\rule[1pt]{0pt}{0pt}$rity",
        r"$\colorbox{yellow}{Security}$",
        r"$\fcolorbox{red}{yellow}{Security}$",
        r"$\char83\text{ecurity}$",
        r"$\genfrac{}{}{0pt}{0}{\text{Security}}{}$",
        r"${\text{Security}\above0pt}$",
        r"$\begin{alignedat}{1}\text{Security}\\[1pt]\end{alignedat}$",
    ];
    let pictures = [
        "![A lock](lock.png) Security",
        "Security ![new](https://example.org/new.svg)",
        "![A lock](lock.png) $\\text{Security}$",
        "![Security](word.png)",
        "<img src=word.png alt=Security>",
        "<h2><img src=lock.png alt=\"A lock\"> Security</h2>",
    ];
    assert_owned(&[
        ("Security", &formulas, &[r"$\text{Costs}$", r"Security of $\alpha$ and $n$", r"$O(n \log n)$", r"$\frac{a}{b} \le \{\pi\}$"]),
        ("Security", &pictures, &["![Security](lock.png) Costs"]),
        ("A lock Security", &pictures[..1], &[]),
        (r"\text{Security}", &formulas[..1], &[]),
    ]);
}

#[test]
fn such_a_heading_is_owned_with_what_is_below_it_and_when_it_goes() {
    let text = "## ![A lock](lock.png) Security\n\n### Keys\n\nRotated.\n\n## Costs\n\nA disk.\n";
    for (from, to, is_owned) in [
        ("Rotated", "Kept", true),
        ("![A lock](lock.png)", "A lock", true),
        ("### Keys\n\nRotated.\n\n", "", true),
        ("disk", "tape", false),
    ] {
        assert_eq!(is_asked("Security", text, &text.replace(from, to)), is_owned, "{from}");
    }
}
