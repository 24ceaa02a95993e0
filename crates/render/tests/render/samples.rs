//! Checks the sample team and the templates, which are the first texts that a new user reads.

use sample::templates;

#[test]
fn the_samples_show_tables_code_a_diagram_and_an_architecture() {
    let html: String = sample::designs().iter().map(|design| render::document(design.markdown).html).collect();
    for part in ["<table", "<code class=\"language-", "class=\"mermaid-source\"", "language-architecture"] {
        assert!(html.contains(part), "{part}");
    }
}

#[test]
fn templates_are_found_by_their_unique_keys() {
    for template in templates::all() {
        assert_eq!(templates::find(template.key), Some(template));
    }
    assert!(templates::find("nothing").is_none());
}

#[test]
fn templates_contain_only_headings_and_the_one_line_model() {
    for template in templates::all() {
        let text = template.text.replace("```architecture\nflow \"Buy\" app -> shop -> orders\n```", "");
        assert!(text.lines().all(|line| line.is_empty() || line.starts_with('#')), "{}", template.key);
    }
}
