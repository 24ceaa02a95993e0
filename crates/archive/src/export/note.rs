//! What an exported text says of a design that has ended.

use model::decision::FollowUp;
use model::sentence::say_stored_date;
use model::source::note;
use model::standing::Standing;

use super::record::escape;

/// Returns the file with a note if its design has ended. A file that `is_original` gets none for an ending that came with its import,
/// so that an archive comes out as it went in.
pub fn with_note(file: String, is_original: bool, standing: &Standing, follow_ups: &[FollowUp]) -> String {
    let (Some(ending), Some(whole)) = (standing.ending(), standing.ending_with_reason()) else { return file };
    let ended = standing.end.as_ref().map_or_else(|| standing.words.as_ref()?.when.as_ref(), |end| end.when.as_ref());
    if is_original && ended.is_none() && standing.moved_to.is_none() {
        return file;
    }
    let reason = whole.strip_prefix(&ending).unwrap_or_default();
    let mut lines = vec![format!("**{}** {}", escape(&ending), escape(reason))];
    let paused: Vec<String> = follow_ups.iter().filter(|follow_up| follow_up.paused).map(describe).collect();
    if !paused.is_empty() {
        lines.extend([String::new(), "Its follow-ups are paused:".into(), String::new()].into_iter().chain(paused));
    }
    // An import takes `%%` for the start of one of Obsidian's remarks, and would drop the text after it.
    let lines: Vec<String> = lines.iter().map(|line| line.replace('%', "\\%")).collect();
    note::add(&file, standing.stage().label(), &lines)
}

fn describe(FollowUp { words, person, due, .. }: &FollowUp) -> String {
    let who = person.as_ref().map_or("nobody", |person| &person.name);
    format!("- {}", escape(&format!("{words} ({who}, planned for {})", say_stored_date(due))))
}
