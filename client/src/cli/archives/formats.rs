//! What to do about a file that the command cannot import.

pub fn extension(path: &str) -> String {
    path.rsplit_once('.').map_or_default(|(_, extension)| extension.to_ascii_lowercase())
}

/// Says how a document in an archive can come.
pub fn for_document(path: &str) -> Option<&'static str> {
    match extension(path).as_str() {
        "docx" | "html" | "htm" => Some("Import it on the team's page, which converts it to Markdown."),
        "adoc" | "asciidoc" | "rst" => Some("Convert it to Markdown first, for example with pandoc."),
        _ if path == "entities.xml" => {
            Some("This is Confluence's XML export. Export the space as HTML, and import that on the team's page.")
        }
        _ => None,
    }
}

/// Says what to do instead of naming this file, unless it may be a zip.
pub fn for_single_file(path: &str) -> Option<String> {
    let advice = match extension(path).as_str() {
        "md" | "markdown" | "mdx" => "Name its folder, or use “quorum push” for one file.",
        "pdf" | "doc" | "odt" | "rtf" | "pages" | "gdoc" => {
            "Export it as Markdown, or as a Word file (.docx) for the import on the team's page."
        }
        "tar" | "gz" | "tgz" | "bz2" | "xz" | "zst" | "7z" | "rar" => "Unpack it, and name the folder.",
        "json" | "xml" | "csv" | "enex" => "Export the pages as Markdown, or as HTML for the import on the team's page.",
        _ => for_document(path)?,
    };
    Some(format!("it is neither a folder nor a zip file. {}", advice.trim_end_matches('.')))
}
