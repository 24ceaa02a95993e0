//! What a heading with formulas or pictures says to a reader. Its name has their TeX and their descriptions instead.

use std::sync::LazyLock;

use model::section::{ANY_HEADING, is_legible};
use regex::{Captures, Regex};

use super::{Inline, InlineMark, Run};
use crate::hidden::unseen::maths;
use crate::parse::markdown::heading_name;

/// A command or a brace.
static COMMAND: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"(?s)\\([a-zA-Z]+|.)|[{}]").expect("the pattern is valid"));

/// The commands that draw no Latin letter themselves, and draw all of their arguments. Any other command may take a length or a colour.
const PLAIN: &str = "text textbf textit textrm textsf texttt mathbb mathbf mathcal mathfrak mathit mathrm mathsf mathtt boldsymbol \
    operatorname frac binom sqrt bar dot hat tilde vec overline left right lceil rceil lfloor rfloor langle rangle sum prod int \
    cdot cdots ldots dots pm le leq ge geq ll gg ne neq approx equiv sim to rightarrow leftarrow Rightarrow in subset subseteq \
    cap land lor neg forall exists infty partial nabla beta delta zeta theta lambda mu xi pi sigma phi varphi psi \
    Gamma Delta Theta Lambda Xi Pi Sigma Phi Psi Omega quad , : ; ! { } | _ % & # $";

/// KaTeX draws these commands as their names.
const FUNCTIONS: &str = "Pr arccos arcsin arctan arg ch cos cosh cot coth csc deg det dim exp gcd hom inf ker lg lim ln log max min mod sec \
    sh sin sinh sup tan tanh tg th";

/// The commands that look like a Latin letter, each after that letter.
const LETTERS: &str = "A:Alpha B:Beta E:Epsilon H:Eta I:Iota K:Kappa M:Mu N:Nu O:Omicron P:Rho T:Tau X:Chi Y:Upsilon Z:Zeta a:alpha \
    e:epsilon e:varepsilon i:i i:imath i:iota j:j j:jmath k:kappa l:ell n:eta o:omicron p:rho S:S t:tau u:upsilon v:nu w:omega x:chi \
    x:times y:gamma C:Complex N:N R:R Z:Z";

/// Returns the aliases with and without the pictures' descriptions, which stand in for pictures that do not load.
pub fn of(runs: &[&Run<'_>]) -> Vec<String> {
    if runs.iter().any(|run| run.is_formula() && !is_predictable(&run.plain_text())) {
        return vec![ANY_HEADING.into()];
    }
    if !runs.iter().any(|run| run.is_formula() || is_picture(run)) {
        return Vec::new();
    }
    let read = |with_pictures: bool| {
        let shown = runs.iter().filter(|run| with_pictures || !is_picture(run));
        heading_name(&shown.map(|run| if run.is_formula() { drawn(&run.plain_text()) } else { run.plain_text() }).collect::<String>())
    };
    let mut aliases: Vec<String> = [true, false].map(read).into_iter().filter(|alias| alias.contains(is_legible)).collect();
    aliases.dedup();
    aliases
}

fn is_picture(run: &Run<'_>) -> bool {
    let is_description = |mark: &InlineMark| matches!(mark, InlineMark::Image(_) | InlineMark::Link { image: true, .. });
    matches!(run.content, Inline::Picture(_)) || run.marks.iter().any(is_description)
}

/// Returns whether [`drawn`] knows what a formula shows.
fn is_predictable(tex: &str) -> bool {
    maths::hidden_part(tex).is_none() && COMMAND.captures_iter(tex).all(|command| letters(&command).is_some())
}

/// Returns the letters and signs that a formula shows.
fn drawn(tex: &str) -> String {
    COMMAND.replace_all(tex, |command: &Captures<'_>| letters(command).unwrap_or_default()).into_owned()
}

/// Returns the Latin letters that a command or a brace shows, or `None` for an unknown command.
fn letters(command: &Captures<'_>) -> Option<&'static str> {
    let Some(name) = command.get(1).map(|name| name.as_str()).filter(|name| *name != " ") else { return Some("") };
    let letter = || LETTERS.split(' ').find(|pair| pair[2..] == *name).map(|pair| &pair[..1]);
    let plain = || PLAIN.split(' ').any(|plain| plain == name).then_some("");
    FUNCTIONS.split(' ').find(|function| *function == name).or_else(letter).or_else(plain)
}
