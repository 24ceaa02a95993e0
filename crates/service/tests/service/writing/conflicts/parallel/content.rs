//! The design that the parallel proposals change: one section for each thing that can be changed, and a title.

use db::versions::VersionText;
use model::picture::PictureMap;

/// The body of each section, with `#` for its value. The last three show a picture.
pub const FORMS: [&str; 7] = [
    "The timeout is # seconds.",
    "#. Drain the queue.",
    "```lang#\nretry()\n```",
    "| Job | Days |\n|---|---|\n| purge | # |",
    "![Chart](#)",
    "![Flow](img/flow#.svg)",
    "<img src=\"img/map#.svg\">",
];

/// The index of the section whose picture has its upload's address in the text. The sections after it name theirs by a path.
pub const UPLOADED: usize = 4;

/// The index of the title among a content's parts.
pub const TITLE: usize = FORMS.len();

/// What a reader sees: each section's body with the picture that it shows, and last the title.
pub type Content = Vec<String>;

pub fn markdown<'a>(bodies: impl Iterator<Item = &'a str>) -> String {
    bodies.enumerate().map(|(index, body)| format!("## Part {index}\n\n{body}\n")).collect::<Vec<_>>().join("\n")
}

pub fn bodies(text: &str) -> Vec<&str> {
    let bodies: Vec<&str> = text.split("## Part ").skip(1).map(|section| section[1..].trim()).collect();
    assert_eq!(bodies.len(), FORMS.len(), "{text}");
    bodies
}

pub fn content(title: &str, text: &str, pictures: &PictureMap) -> Content {
    let seen = |body: &str| {
        let shown = pictures.iter().find(|(path, _)| body.contains(*path));
        shown.map_or_else(|| body.to_owned(), |(_, picture)| format!("{body} showing {}", picture.url))
    };
    bodies(text).into_iter().map(seen).chain([title.to_owned()]).collect()
}

pub fn frozen(VersionText { title, text, pictures }: &VersionText) -> Content {
    content(title, text, pictures)
}

/// Returns a part without its picture.
pub fn body(part: &str) -> &str {
    part.split_once(" showing ").map_or(part, |(body, _)| body)
}
