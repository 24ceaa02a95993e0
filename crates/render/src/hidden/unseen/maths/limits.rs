//! Finds where `\mathclap` has its usual job: all of a limit or label, which stands alone above or below its sign and covers nothing.

/// Longer groups are not searched for their end, which keeps the search linear.
const MAX_GROUP_BYTES: usize = 500;

const OPERATORS: &str = "sum prod coprod int iint oint lim liminf limsup max min sup inf argmax argmin bigcap bigcup bigvee bigwedge \
    bigoplus bigotimes";

/// Takes a command and the rest of the formula. Returns how many bytes are left after each such `\mathclap` of that command.
pub fn clapped(command: &str, rest: &str) -> Vec<usize> {
    let mut rest = match command {
        "overset" | "underset" | "stackrel" | "xrightarrow" | "xleftarrow" => return whole_clap(rest).into_iter().collect(),
        "underbrace" | "overbrace" => after_argument(rest),
        _ if OPERATORS.split(' ').any(|operator| operator == command) => Some(rest.trim_start().strip_prefix(r"\limits").unwrap_or(rest)),
        _ => None,
    };
    let mut found = Vec::new();
    for _ in 0..2 {
        let Some(script) = rest.and_then(|rest| rest.trim_start().strip_prefix(['_', '^'])) else { break };
        found.extend(whole_clap(script));
        rest = after_argument(script);
    }
    found
}

/// Returns how many bytes follow the command, if the argument at the start of a text is one `\mathclap` and nothing else.
fn whole_clap(text: &str) -> Option<usize> {
    let grouped = text.trim_start().strip_prefix('{');
    let rest = [r"\mathclap", r"\clap"].into_iter().find_map(|name| grouped.unwrap_or(text).trim_start().strip_prefix(name))?;
    (grouped.is_none() || after_argument(rest)?.trim_start().starts_with('}')).then_some(rest.len())
}

/// Skips a group, a command or a single character.
fn after_argument(text: &str) -> Option<&str> {
    let text = text.trim_start();
    if let Some(command) = text.strip_prefix('\\') {
        return Some(command.trim_start_matches(|letter: char| letter.is_ascii_alphabetic()));
    }
    let (mut depth, mut is_escaped) = (0_usize, false);
    for (at, sign) in text.char_indices().take_while(|(at, _)| *at < MAX_GROUP_BYTES) {
        match sign {
            '{' if !is_escaped => depth += 1,
            '}' if !is_escaped => depth = depth.checked_sub(1)?,
            _ => {}
        }
        if depth == 0 {
            return Some(&text[at + sign.len_utf8()..]);
        }
        is_escaped = sign == '\\' && !is_escaped;
    }
    None
}
