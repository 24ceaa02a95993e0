//! The tokens of a flowchart: ids, shapes and links.

/// Each opening bracket with those that close it, the longer before those that they start with.
const SHAPES: [(&str, &[&str]); 13] = [
    ("(((", &[")))"]),
    ("((", &["))"]),
    ("([", &["])"]),
    ("(-", &["-)"]),
    ("[[", &["]]"]),
    ("[(", &[")]"]),
    ("[/", &["/]", "\\]"]),
    ("[\\", &["/]", "\\]"]),
    ("{{", &["}}"]),
    ("[", &["]"]),
    ("(", &[")"]),
    ("{", &["}"]),
    (">", &["]"]),
];

#[derive(Clone, Copy)]
pub struct Cursor<'s> {
    pub rest: &'s str,
}

pub struct Link<'s> {
    /// Empty unless the link is written `id@-->`.
    pub id: &'s str,
    /// As written without a label.
    pub shape: String,
    pub label: &'s str,
}

pub fn unquoted(text: &str) -> &str {
    text.trim().strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(text).trim()
}

impl<'s> Cursor<'s> {
    pub fn take(&mut self, length: usize) -> &'s str {
        let (taken, rest) = self.rest.split_at(length);
        self.rest = rest;
        taken
    }

    pub fn take_while(&mut self, matches: impl FnMut(char) -> bool) -> &'s str {
        self.take(self.rest.len() - self.rest.trim_start_matches(matches).len())
    }

    pub fn eat(&mut self, prefix: &str) -> bool {
        self.rest.strip_prefix(prefix).map(|rest| self.rest = rest).is_some()
    }

    pub fn skip_spaces(&mut self) {
        self.take_while(|sign| sign.is_whitespace() && sign != '\n');
    }

    /// Takes all before the first place outside quotation marks where the rest matches.
    fn until(&mut self, is_end: impl Fn(&str) -> bool) -> Option<&'s str> {
        let mut is_quoted = false;
        let (end, _) = self.rest.char_indices().find(|&(at, sign)| {
            is_quoted ^= sign == '"';
            !is_quoted && is_end(&self.rest[at..])
        })?;
        Some(self.take(end))
    }

    pub fn statement(&mut self) -> &'s str {
        self.until(|rest| rest.starts_with(['\n', ';'])).unwrap_or_else(|| self.take(self.rest.len()))
    }

    pub fn id(&mut self) -> Option<&'s str> {
        let is_inside = |&(at, sign): &(usize, char)| match sign {
            '-' => !self.rest[at + 1..].starts_with(['>', '-', '.']),
            ':' => !self.rest[at..].starts_with(":::"),
            _ => sign.is_ascii_alphanumeric() || "!#$%&'*+.`?\\_/,".contains(sign) || !(sign.is_ascii() || sign.is_whitespace()),
        };
        let (last, sign) = self.rest.char_indices().take_while(is_inside).last()?;
        Some(self.take(last + sign.len_utf8()))
    }

    /// Takes a label in brackets, and returns the brackets and the label.
    pub fn shape(&mut self) -> Option<(String, &'s str)> {
        let mut ahead = *self;
        let (open, closing) = SHAPES.into_iter().find(|(open, _)| ahead.eat(open))?;
        let label = ahead.until(|rest| closing.iter().any(|close| rest.starts_with(close)))?;
        let close = closing.iter().find(|close| ahead.eat(close))?;
        *self = ahead;
        Some((format!("{open} {close}"), unquoted(label)))
    }

    /// Takes `:::class` and `@{ … }`, which may both be missing.
    pub fn settings(&mut self) -> Option<&'s str> {
        let mut ahead = *self;
        if ahead.eat(":::") {
            ahead.id()?;
        }
        if ahead.eat("@{") {
            ahead.until(|rest| rest.starts_with('}'))?;
            ahead.take(1);
        }
        Some(self.take(self.rest.len() - ahead.rest.len()))
    }

    /// Takes `-->`, `-->|label|` or `-- label -->`, with the white space and line breaks around.
    pub fn link(&mut self) -> Option<Link<'s>> {
        let mut ahead = *self;
        let id = ahead.id().filter(|_| ahead.eat("@")).unwrap_or_default();
        ahead.rest = if id.is_empty() { self.rest } else { ahead.rest }.trim_start();
        let (shape, label) = match link_length(ahead.rest) {
            Some(length) => (ahead.take(length).to_owned(), ahead.piped_label()?),
            None => ahead.link_around_label()?,
        };
        self.rest = ahead.rest.trim_start();
        Some(Link { id, shape, label: unquoted(label) })
    }

    fn piped_label(&mut self) -> Option<&'s str> {
        self.take_while(char::is_whitespace);
        if self.eat("|") { self.until(|rest| rest.starts_with('|')).filter(|_| self.eat("|")) } else { Some("") }
    }

    fn link_around_label(&mut self) -> Option<(String, &'s str)> {
        let tail = self.take(usize::from(self.rest.starts_with(['x', 'o', '<'])));
        let start = ["--", "==", "-."].into_iter().find(|start| self.eat(start))?;
        let label = self.until(|rest| {
            let line = rest.strip_prefix(['x', 'o', '<']).unwrap_or(rest);
            line.starts_with(start) || start == "-." && line.starts_with('.')
        })?;
        let end = self.take(link_length(self.rest)?);
        Some(([tail, if end.starts_with('.') { "-" } else { "" }, end].concat(), label))
    }
}

/// Returns the length of the whole link that a text starts with.
fn link_length(text: &str) -> Option<usize> {
    let line = text.strip_prefix(['x', 'o', '<']).unwrap_or(text);
    let dots = line.strip_prefix('-').unwrap_or(line);
    let rest = if line.starts_with("~~~") {
        line.trim_start_matches('~')
    } else if dots.starts_with('.') {
        let head = dots.trim_start_matches('.').strip_prefix('-')?;
        head.strip_prefix(['x', 'o', '>']).unwrap_or(head)
    } else {
        let (sign, more) = [('-', "--"), ('=', "==")].into_iter().find_map(|(sign, two)| Some((sign, line.strip_prefix(two)?)))?;
        let head = more.trim_start_matches(sign);
        head.strip_prefix(['x', 'o', '>']).or((head.len() < more.len()).then_some(head))?
    };
    Some(text.len() - rest.len())
}
