//! The limits of suggestions. Pure.

use model::suggestion::SuggestionInput;

use crate::{Error, Result};

/// The editor sends only what changed since the last response.
const MAX_PER_REQUEST: usize = 100;

/// A suggestion is accepted or rejected as a whole, and no one would check more edits than this.
const MAX_EDITS: usize = 100;

/// A few pages; anything longer should be a proposal.
const MAX_REPLACEMENT_BYTES: usize = 100_000;

pub(super) fn validate(suggested: &[SuggestionInput]) -> Result<()> {
    if suggested.len() > MAX_PER_REQUEST {
        return Err(Error::invalid("suggested", "Send at most 100 suggestions at once."));
    }
    for SuggestionInput { edits, .. } in suggested {
        if edits.len() > MAX_EDITS {
            return Err(Error::invalid("edits", "A suggestion can change at most 100 passages. Split it into several."));
        }
        edits.iter().try_for_each(|edit| validate_edit("edits", &edit.original, &edit.replacement))?;
    }
    Ok(())
}

pub(super) fn validate_edit(field: &str, original: &str, replacement: &str) -> Result<()> {
    if original == replacement {
        return Err(Error::invalid(field, "A suggestion must change something."));
    }
    if replacement.len() > MAX_REPLACEMENT_BYTES {
        return Err(Error::too_large("A suggestion can add at most 100 KB in one place. Open a proposal instead."));
    }
    if replacement.contains(['\r', '\0']) {
        return Err(Error::invalid(field, "A suggestion cannot contain carriage returns or null characters (U+0000)."));
    }
    Ok(())
}
