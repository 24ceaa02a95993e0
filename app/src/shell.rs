//! The HTML document around the application: head, scripts and theme.

use std::sync::Arc;

use leptos::nonce::use_nonce;
use leptos::prelude::*;
use leptos_meta::MetaTags;
use model::theme::Theme;

use crate::backend::{self, RequestContext};
use crate::components::Sprite;
use crate::routes::App;

/// The built files' names under `/pkg`, each with the hash of its content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assets {
    /// `app.<hash>`: the name of the wasm and its loader, without extensions.
    pub wasm: String,
    /// `frame-<hash>.js`: the script that sets `window.quorum`.
    pub frame: String,
    /// `style-<hash>.css`.
    pub style: String,
    /// `inter-latin-<hash>.woff2`: the main font of the interface.
    pub font: String,
    /// `icons-<hash>.svg`: the sprite.
    pub icons: String,
    /// `parts.<hash>.<part>.bin`: the lazily loaded wasm chunks.
    pub parts: Vec<String>,
    /// The editor's scripts.
    pub editor: Vec<String>,
    /// The scripts that enhance a rendered text.
    pub reader: Vec<String>,
}

/// The name of the chunk that consists of the editor's scripts instead of wasm.
pub const EDITOR: &str = "editor";
/// The same for the reader's scripts.
pub const READER: &str = "reader";

impl Assets {
    /// Returns the name of this build of the pages. It changes with any of their code, because each of the two files names what it loads.
    pub fn build(&self) -> String {
        format!("{} {}", self.wasm, self.frame)
    }

    /// Returns the `Link` headers for what every page needs for its first paint, so that the browser requests it with the first bytes
    /// instead of after reading a long page. The wasm is left out because it must not load before the editor's scripts.
    pub fn common_links(&self) -> [String; 3] {
        let Self { frame, style, font, .. } = self;
        [
            format!("</pkg/{style}>; rel=preload; as=style"),
            format!("</pkg/{font}>; rel=preload; as=font; type=\"font/woff2\"; crossorigin"),
            format!("</pkg/{frame}>; rel=modulepreload"),
        ]
    }

    /// Returns the additional `Link` headers for a chunk, which may be [`EDITOR`] or [`READER`].
    pub fn links(&self, part: &str) -> Vec<String> {
        if part == EDITOR || part == READER {
            let scripts = if part == EDITOR { &self.editor } else { &self.reader };
            return scripts.iter().map(|name| format!("</pkg/{name}>; rel=modulepreload")).collect();
        }
        let ends = format!(".{part}.bin");
        let needed = self.parts.iter().filter(|name| name.ends_with(&ends));
        needed.map(|name| format!("</pkg/{name}>; rel=preload; as=fetch; crossorigin")).collect()
    }

    /// Returns the Leptos options that refer to these files.
    pub fn options(&self) -> LeptosOptions {
        LeptosOptions::builder().output_name(self.wasm.as_str()).site_pkg_dir("pkg").build()
    }
}

/// Renders the whole document.
///
/// Module scripts run in document order, so `window.quorum` exists before the application starts.
pub fn shell(options: LeptosOptions, assets: Assets) -> impl IntoView {
    let theme = use_context::<Arc<dyn RequestContext>>().and_then(|request_context| request_context.theme());
    let build = assets.build();
    let icons = format!("/pkg/{}", assets.icons);
    provide_context(Sprite(icons.clone()));
    // The module's script imports this one, which the browser would otherwise learn a round trip later.
    let part_loader = format!("/pkg/{}.js", assets.wasm.replacen("app", "parts", 1));
    view! {
        <!DOCTYPE html>
        <html lang="en" data-build=build data-theme=theme.map(Theme::as_str) data-as=backend::acting() data-icons=icons>
            <head>
                <meta charset="utf-8"/>
                <meta name="viewport" content="width=device-width, initial-scale=1"/>
                <meta name="color-scheme" content="light dark"/>
                <link rel="icon" type="image/svg+xml" href="/favicon.svg"/>
                <link rel="stylesheet" href=format!("/pkg/{}", assets.style)/>
                <script type="module" nonce=use_nonce() src=format!("/pkg/{}", assets.frame)></script>
                <HydrationScripts options/>
                <link rel="modulepreload" nonce=use_nonce() href=part_loader/>
                <MetaTags/>
            </head>
            // A browser's translation replaces the text nodes that Leptos holds. Rendered Markdown allows it with the class `translate`.
            <body class="notranslate">
                <App/>
            </body>
        </html>
    }
}
