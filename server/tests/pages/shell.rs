//! Tests of the files that a page preloads.

use app::shell::{Assets, EDITOR, READER};

#[test]
fn a_chunk_links_its_wasm_file_and_the_editor_links_its_scripts() {
    let [wasm, frame, style, font] = ["app.1f", "frame-1.js", "style-1.css", "inter-latin-1.woff2"].map(String::from);
    let parts = vec!["parts.1f.library.bin".into(), "parts.1f.review.bin".into()];
    let assets = Assets {
        wasm,
        frame,
        style,
        font,
        icons: String::new(),
        parts,
        editor: vec!["frame-1.js".into(), "editor-1.js".into()],
        reader: vec!["reader-1.js".into()],
    };
    assert_eq!(assets.links("review"), ["</pkg/parts.1f.review.bin>; rel=preload; as=fetch; crossorigin"]);
    assert_eq!(assets.links(EDITOR), ["</pkg/frame-1.js>; rel=modulepreload", "</pkg/editor-1.js>; rel=modulepreload"]);
    assert_eq!(assets.links(READER), ["</pkg/reader-1.js>; rel=modulepreload"]);
    assert!(assets.links("none").is_empty());
}
