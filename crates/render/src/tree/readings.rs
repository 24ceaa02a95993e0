//! What a heading with formulas or pictures says to a reader. Its name has their TeX and their descriptions instead.

use std::sync::LazyLock;

use model::section::{ANY_READING, is_legible};
use regex::{Captures, Regex};

use super::{Inline, InlineMark, Run};
use crate::markdown::heading_name;
use crate::unseen::maths;

/// A command, with each argument that is a colour, a length or an environment.
static COMMAND: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r"(?x)\\(?: (?:(?:text)?color | colorbox | hspace\*? | raisebox | end) \s*\{[^}]*\} | begin \s*\{[^}]*\} (?:\s*\{[lcr|:\s]+\})?
        | (?:rule (?:\s*\[[^\]]*\])? | fcolorbox) (?:\s*\{[^}]*\}){2}
        | (?:m?kern | [hm]skip) [-+{\s0-9.]+ [a-z]{2} | ([a-zA-Z]+) | . ) | [{}]";
    Regex::new(pattern).expect("the pattern is valid")
});

/// KaTeX draws these commands as their names.
const FUNCTIONS: &str = "Pr arccos arcsin arctan arg ch cos cosh cot coth csc deg det dim exp gcd hom inf ker lg lim ln log max min mod sec \
    sh sin sinh sup tan tanh tg th";

/// The commands that look like a Latin letter, each after that letter.
const LETTERS: &str = "A:Alpha B:Beta E:Epsilon H:Eta I:Iota K:Kappa M:Mu N:Nu O:Omicron P:Rho T:Tau X:Chi Y:Upsilon Z:Zeta a:alpha \
    e:epsilon e:varepsilon i:i i:imath i:iota j:j j:jmath k:kappa l:ell n:eta o:omicron p:rho S:S t:tau u:upsilon v:nu w:omega x:chi \
    x:times y:gamma C:Complex N:N R:R Z:Z";

/// Returns the readings with and without the pictures' descriptions, which stand in for pictures that do not load.
pub fn of(runs: &[&Run<'_>]) -> Vec<String> {
    if runs.iter().any(|run| run.is_formula() && maths::hidden_part(&run.plain_text()).is_some()) {
        return vec![ANY_READING.into()];
    }
    if !runs.iter().any(|run| run.is_formula() || is_picture(run)) {
        return Vec::new();
    }
    let read = |with_pictures: bool| {
        let shown = runs.iter().filter(|run| with_pictures || !is_picture(run));
        heading_name(&shown.map(|run| if run.is_formula() { drawn(&run.plain_text()) } else { run.plain_text() }).collect::<String>())
    };
    let mut readings: Vec<String> = [true, false].map(read).into_iter().filter(|reading| reading.contains(is_legible)).collect();
    readings.dedup();
    readings
}

fn is_picture(run: &Run<'_>) -> bool {
    let is_description = |mark: &InlineMark| matches!(mark, InlineMark::Image(_) | InlineMark::Link { image: true, .. });
    matches!(run.content, Inline::Picture(_)) || run.marks.iter().any(is_description)
}

/// Returns the letters and signs that a formula shows.
fn drawn(tex: &str) -> String {
    let letters = |command: &Captures<'_>| {
        let name = command.get(1).map_or("", |name| name.as_str());
        let letter = || LETTERS.split(' ').find(|pair| pair[2..] == *name).map(|pair| &pair[..1]);
        FUNCTIONS.split(' ').find(|function| *function == name).or_else(letter).unwrap_or_default()
    };
    COMMAND.replace_all(tex, letters).into_owned()
}
