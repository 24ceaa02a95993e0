//! An archive's template, as it is offered for new designs.

use model::file_path::{self, FileKind};
use model::picture::PictureMap;

use crate::export::relink::relink;
use crate::is_template;
use crate::names::stem;

const ACRONYMS: [&str; 4] = ["adr", "kep", "madr", "rfc"];

/// Returns the name of the template at a path, such as "KEP template", or `None` if the file is none.
pub fn name(path: &str) -> Option<String> {
    if FileKind::of(path) != FileKind::Markdown || !is_template(path) {
        return None;
    }
    let (file, folder) = (stem(file_path::name(path)), file_path::name(file_path::folder(path)));
    let is_main_text = ["readme", "index", "_index"].contains(&file.to_lowercase().as_str());
    if is_main_text && folder.eq_ignore_ascii_case("templates") {
        return None;
    }
    let mut words = telling_words(if is_main_text { folder } else { file });
    if words.is_empty() {
        // Of the folders, only one such as `adr` or `rfcs` says what the template is for.
        let acronym = |folder: &str| ACRONYMS.into_iter().find(|word| folder.trim_end_matches('s').eq_ignore_ascii_case(word));
        words.push(path.rsplit('/').find_map(acronym).map_or_else(|| "imported".into(), str::to_uppercase));
    }
    let name = words.join(" ");
    let mut letters = name.chars().take(60);
    let capitalised: String = letters.next()?.to_uppercase().chain(letters).collect();
    Some(format!("{capitalised} template"))
}

/// Returns the words of a file's name without its number and without "template".
fn telling_words(name: &str) -> Vec<String> {
    let is_filler = |word: &str| {
        let lower = word.to_lowercase();
        lower.starts_with("template") || lower.chars().all(|sign| sign.is_ascii_digit() || matches!(sign, 'n' | 'x'))
    };
    let spell = |word: &str| if ACRONYMS.contains(&word) { word.to_uppercase() } else { word.to_owned() };
    name.split(['-', '_', '.', ' ']).filter(|word| !is_filler(word)).map(spell).collect()
}

/// Returns the text with the address of each uploaded picture in place of its path, because a new design has no folder.
pub fn with_pictures(text: &str, pictures: &PictureMap) -> String {
    if pictures.is_empty() { text.to_owned() } else { relink(text, |key| Some(pictures.get(key)?.url.clone())) }
}
