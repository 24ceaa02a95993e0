//! Links and pictures in the pages of Help, which are written as the files of one folder.

use std::collections::BTreeMap;
use std::io::Cursor;

use image::ImageReader;

use crate::links::allowed;
use crate::structure::slugs;

/// The URL path that stands for the folder.
pub(crate) const PREFIX: &str = "/help/";

/// The pictures that a page of Help may show.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct HelpPictures(BTreeMap<String, (u32, u32)>);

impl HelpPictures {
    /// Adds a file by its path in the folder, if the file is a picture. Its size is read here, so that the page can reserve the space.
    pub fn add(&mut self, path: String, bytes: &[u8]) {
        let reader = ImageReader::new(Cursor::new(bytes)).with_guessed_format();
        if let Some(size) = reader.ok().and_then(|reader| reader.into_dimensions().ok()) {
            self.0.insert(path, size);
        }
    }

    /// Returns a picture's URL and size.
    pub(crate) fn find(&self, path: &str) -> Option<(String, (u32, u32))> {
        self.0.get(path).map(|size| (format!("{PREFIX}{path}"), *size))
    }
}

/// Returns whether a URL is that of one of Help's pictures.
pub(crate) fn is_picture(url: &str) -> bool {
    url.strip_prefix(PREFIX).and_then(|path| path.strip_prefix("pictures/")?.strip_suffix(".webp")).is_some_and(is_name)
}

/// Returns where a link leads under Help, or `None` for a file of the repository that is not served.
pub(crate) fn href(href: String) -> Option<String> {
    if href.starts_with(['#', '/']) || allowed::is_remote(&href) {
        return Some(href);
    }
    let (path, fragment) = href.split_once('#').map_or((href.as_str(), String::new()), |(path, name)| (path, slugs::target(name)));
    let page = path.strip_suffix(".md").filter(|page| is_name(page))?;
    Some(format!("{PREFIX}{page}{fragment}"))
}

fn is_name(name: &str) -> bool {
    name.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_pages_of_the_folder_stay_links() {
        for (written, served) in [
            ("rules.md", Some("/help/rules")),
            ("rules.md#the-gate", Some("/help/rules#s-the-gate")),
            ("#s-words", Some("#s-words")),
            ("https://example.org/a.md", Some("https://example.org/a.md")),
            ("../README.md#run-it", None),
            ("../deploy/sync", None),
        ] {
            assert_eq!(href(written.into()).as_deref(), served, "{written}");
        }
    }

    #[test]
    fn a_picture_cannot_leave_its_folder() {
        assert!(is_picture("/help/pictures/second-round.webp"));
        for url in ["/help/pictures/../../a.webp", "/help/a.webp", "/help/pictures/a.svg", "//example.org/help/pictures/a.webp"] {
            assert!(!is_picture(url), "{url}");
        }
    }
}
