//! Icons from the sprite `public/icons.svg`.

use leptos::prelude::*;

/// The sprite's address, which the shell puts into the server's context and into `data-icons`.
#[derive(Clone)]
pub struct Sprite(pub String);

fn sprite_address() -> Option<String> {
    if cfg!(target_arch = "wasm32") {
        return document().document_element()?.get_attribute("data-icons");
    }
    use_context().map(|Sprite(address)| address)
}

/// A decorative icon. Its meaning must be given by nearby text or an `aria-label`.
#[component]
pub fn Icon(
    /// The Lucide name of the icon.
    #[prop(into)]
    name: Signal<&'static str>,
) -> impl IntoView {
    let sprite = sprite_address().unwrap_or_else(|| "/icons.svg".into());
    // As markup, because hydration would set an `href` again and so make the browser rebuild every icon.
    let picture = move || format!(r#"<use href="{sprite}#{}"></use>"#, name.get());
    view! { <svg class="icon" viewBox="0 0 24 24" aria-hidden="true" inner_html=picture></svg> }
}
