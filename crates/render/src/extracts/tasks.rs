//! Finds the tasks of a text that are not ticked.

use std::ops::Range;

use pulldown_cmark::{Event, Tag, TagEnd};

use crate::parse::markdown::{Events, plain_text};

/// The first paragraph of an item that starts with `[ ]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    /// Plain text.
    pub words: String,
    /// Where its Markdown is, without the checkbox.
    pub bytes: Range<usize>,
}

/// Returns them in order. An item without words is no task.
pub fn open_tasks(markdown: &str) -> Vec<Task> {
    let (mut tasks, mut current) = (Vec::new(), None::<Task>);
    for (event, bytes) in Events::new(markdown) {
        if event == Event::TaskListMarker(false) {
            current = Some(Task { words: String::new(), bytes: 0..0 });
        } else if is_between_blocks(&event) {
            tasks.extend(current.take().filter(|task| !task.bytes.is_empty()));
        } else if let Some(task) = &mut current {
            task.add(&event, bytes);
        }
    }
    for task in &mut tasks {
        task.words = task.words.split_whitespace().collect::<Vec<_>>().join(" ");
        let source = &markdown[task.bytes.clone()];
        task.bytes = task.bytes.end - source.trim_start().len()..task.bytes.start + source.trim_end().len();
    }
    tasks.retain(|task| !task.words.is_empty());
    tasks
}

impl Task {
    fn add(&mut self, event: &Event<'_>, bytes: Range<usize>) {
        match event {
            Event::InlineHtml(html) if html.starts_with("<!--") => return,
            Event::InlineHtml(html) if html.starts_with("<br") => self.words.push(' '),
            // `Vec<u8>` is likelier than a tag.
            Event::InlineHtml(html) => self.words.push_str(html),
            event => self.words.push_str(plain_text(event).unwrap_or_default()),
        }
        self.bytes = if self.bytes.is_empty() { bytes } else { self.bytes.start..self.bytes.end.max(bytes.end) };
    }
}

fn is_between_blocks(event: &Event<'_>) -> bool {
    let tag = match event {
        // A paragraph can start after its checkbox. A second one follows the end of the first.
        Event::Start(Tag::Paragraph) => return false,
        Event::Start(tag) => tag.to_end(),
        Event::End(tag) => *tag,
        other => return *other == Event::Rule,
    };
    !matches!(tag, TagEnd::Emphasis | TagEnd::Strong | TagEnd::Strikethrough | TagEnd::Link | TagEnd::Image)
}

#[cfg(test)]
mod tests {
    use super::open_tasks;

    #[test]
    fn a_task_is_the_first_paragraph_of_an_unticked_item() {
        let text = "- [ ] **Ask** [Fay](/f) <!-- soon -->\n  - [ ] Is `Vec<u8>`\n    enough?\n- [x] Done\n- Plain\n\n\
                    1. [ ] Loose\n\n   More.\n\n> * [ ] Quoted";
        let tasks = open_tasks(text);
        let found: Vec<_> = tasks.iter().map(|task| (task.words.as_str(), &text[task.bytes.clone()])).collect();
        let wrapped = ("Is Vec<u8> enough?", "Is `Vec<u8>`\n    enough?");
        assert_eq!(found, [("Ask Fay", "**Ask** [Fay](/f)"), wrapped, ("Loose", "Loose"), ("Quoted", "Quoted")]);
    }

    #[test]
    fn code_comments_and_empty_items_are_no_tasks() {
        for text in [
            "```\n- [ ] Code\n```",
            "    - [ ] Code",
            "<!--\n- [ ] Hidden\n\n- [ ] Hidden\n-->",
            "- [ ]\n- [ ] \n- Plain",
            "- [ ] <!-- What is open? -->",
            "- [ ] &nbsp;",
            "[ ] No list",
        ] {
            assert_eq!(open_tasks(text), [], "{text}");
        }
    }
}
