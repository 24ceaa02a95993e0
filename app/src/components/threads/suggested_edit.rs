//! The edits of a suggestion.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::suggestion::AnchoredEdit;

use super::table_change::{TableChange, alignment_change, table_change};

const FORMATS: [(&str, &str); 6] =
    [("**", "bold"), ("__", "bold"), ("~~", "strikethrough"), ("*", "italics"), ("_", "italics"), ("`", "code")];

/// Renders each edit, or one change of a table's rows or columns that the edits make together.
pub fn suggested_edits(edits: &[AnchoredEdit]) -> AnyView {
    let trimmed: Vec<_> = edits.iter().map(AnchoredEdit::trimmed).collect();
    let Some(TableChange { name, removed, added }) = table_change(&trimmed) else {
        return edits.iter().map(suggested_edit).collect_view().into_any();
    };
    let cells = if removed == added {
        view! { <span class="suggested-edit">{spell_out(&added)}</span> }.into_any()
    } else {
        replacement(&removed, &added)
    };
    view! { <span class="suggested-edit">{name}</span> {cells} }.into_any()
}

/// Renders the deleted and inserted text, with hidden labels for screen readers. A change of format is named instead.
fn suggested_edit(edit: &AnchoredEdit) -> AnyView {
    let (old, new) = edit.trimmed();
    let aligned = alignment_change(&edit.original, &edit.replacement).map(str::to_owned);
    if let Some(change) = aligned.or_else(|| format_change(&edit.original, &edit.replacement)).or_else(|| format_change(old, new)) {
        return view! { <span class="suggested-edit">{spell_out(&change)}</span> }.into_any();
    }
    replacement(without_comment_marks(old), new)
}

fn replacement(old: &str, new: &str) -> AnyView {
    let (old, new) = (spell_out(old), spell_out(new));
    view! {
        <span class="suggested-edit">
            {(!old.is_empty()).then(|| view! { <span class="aside">"Remove: "</span> <del>{old}</del> })}
            {(!new.is_empty()).then(|| view! { <span class="aside">" add: "</span> <ins>{new}</ins> })}
        </span>
    }
    .into_any()
}

/// Describes an edit that only adds or removes one pair of markers.
fn format_change(old: &str, new: &str) -> Option<String> {
    let (is_added, words, marked) = if old.len() < new.len() { (true, old, new) } else { (false, new, old) };
    if words.is_empty() {
        return None;
    }
    let inside = |open: &str| marked.strip_prefix(open)?.strip_prefix(words);
    let address = inside("[").and_then(|rest| rest.strip_prefix("](")?.strip_suffix(')')).filter(|address| !address.contains([' ', '\n']));
    if let Some(address) = address {
        return Some(if is_added { format!("Link “{words}” to {address}") } else { format!("Remove the link from “{words}”") });
    }
    let (_, name) = FORMATS.iter().find(|(marker, _)| inside(marker) == Some(*marker))?;
    Some(if is_added { format!("Format “{words}” as {name}") } else { format!("Remove {name} from “{words}”") })
}

/// A template's prompt is a comment, and leaves the text with the suggestion that answers it.
fn without_comment_marks(removed: &str) -> &str {
    let comment = removed.trim().strip_prefix("<!--").and_then(|rest| rest.strip_suffix("-->")).filter(|words| !words.contains("-->"));
    comment.map_or(removed, |words| words.trim().trim_start_matches("Prompt: "))
}

#[cfg(test)]
mod tests {
    use super::{format_change, without_comment_marks};

    #[test]
    fn only_a_pure_change_of_format_is_named() {
        for (old, new, named) in [
            ("the book", "**the book**", Some("Format “the book” as bold")),
            ("*a*", "a", Some("Remove italics from “a”")),
            ("a", "[a](https://example.com)", Some("Link “a” to https://example.com")),
            ("[a](b)", "a", Some("Remove the link from “a”")),
            ("a", "[a](b) not (c)", None),
            ("a", "**a b**", None),
            ("", "****", None),
        ] {
            assert_eq!(format_change(old, new).as_deref(), named);
        }
    }

    #[test]
    fn a_removed_prompt_is_shown_as_its_words() {
        assert_eq!(without_comment_marks("<!-- Prompt: Why now? -->"), "Why now?");
        assert_eq!(without_comment_marks("<!-- a --> b <!-- c -->"), "<!-- a --> b <!-- c -->");
    }
}
