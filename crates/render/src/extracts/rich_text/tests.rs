//! Tests of what becomes of each kind of block, and of the limit.

use super::{Line, from_markdown};

fn lines(markdown: &str, limit: usize) -> Vec<String> {
    let text = |line: &Line| line.spans.iter().fold(line.prefix(), |text, span| text + &span.text);
    from_markdown(markdown, limit, &|href| Some(href.into())).iter().map(text).collect()
}

#[test]
fn every_block_keeps_its_words() {
    let markdown = "# A\n\nb\nc `d`\n\n3. e\n   * [x] f\n4. g\n\n```\nh\n  i\n```\n\n|j|k|\n|-|-|\n|l|m|\n\n> Vec<u8> 10<sup>6</sup> ![n](https://a.example/n.png)";
    assert_eq!(
        lines(markdown, 1_000),
        ["A", "b c d", "3. e", "  • ☑ f", "4. g", "h", "  i", "j | k", "l | m", "Vec<u8> 10^6 [Picture: n]"]
    );
}

#[test]
fn a_long_text_is_cut_between_words() {
    assert_eq!(lines("It costs 100000 euros.\n\nMore.", 32), ["It costs…"]);
    assert_eq!(lines(&"語".repeat(99), 22), ["語語…"]);
    assert!(lines(&"* a\n".repeat(999), 210).len() <= 11);
}
