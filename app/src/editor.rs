//! Bindings to browser APIs and to `window.quorum`, the TypeScript side (`app/editor`). Only this module has `extern "C"` blocks.
//!
//! Everything here panics outside a browser; call it from effects and event handlers only.

mod conflicts;
mod drafts;
pub mod margin;

use std::time::Duration;

use js_sys::{Array, Function, Promise};
use leptos::prelude::{document, set_timeout};
use model::error::AppError;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::HtmlElement;

pub use self::conflicts::{conflict_words, reword_conflict};
pub use self::drafts::{keep_field, keep_field_at, list_field_drafts, load_field_draft, load_field_drafts, replace_field};

#[wasm_bindgen]
extern "C" {
    /// A mounted editor or reader. Methods marked "Editor only" must not be called on a reader.
    #[derive(Clone, Debug)]
    pub type Mounted;

    /// Mounts the editor into an empty element. Options and events are JSON, see `app/editor`.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = mountEditor)]
    pub fn mount_editor(element: &web_sys::Element, options: &str, on_event: &Function) -> Mounted;

    /// Enhances server-rendered text in place.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = mountReader)]
    pub fn mount_reader(element: &web_sys::Element, options: &str, on_event: &Function) -> Mounted;

    /// Sets the threads to highlight, as JSON.
    #[wasm_bindgen(method, js_name = setThreads)]
    pub fn set_threads(this: &Mounted, threads: &str);

    /// Highlights one thread's passage, or none if the id is empty.
    #[wasm_bindgen(method, js_name = setActiveThread)]
    pub fn set_active_thread(this: &Mounted, thread: &str);

    /// Scrolls a thread's passage to `y` px from the window's top, or just into view if `y` is negative.
    #[wasm_bindgen(method, js_name = scrollToThread)]
    pub fn scroll_to_thread(this: &Mounted, thread: &str, y: i32);

    /// A place in the text and where that place stands in the window.
    pub type Position;

    #[wasm_bindgen(method, getter)]
    pub fn offset(this: &Position) -> u32;

    #[wasm_bindgen(method, getter)]
    pub fn y(this: &Position) -> i32;

    /// Returns the reading position, or `None` at the top of the page.
    #[wasm_bindgen(method)]
    pub fn position(this: &Mounted) -> Option<Position>;

    /// Puts a UTF-16 offset of the source at `y` px from the window's top.
    #[wasm_bindgen(method, js_name = scrollTo)]
    pub fn scroll_to(this: &Mounted, offset: u32, y: i32);

    /// Puts a heading below the bars. The editor looks for the anchor first, because edits may have outdated the offset.
    #[wasm_bindgen(method, js_name = showHeading)]
    pub fn show_heading(this: &Mounted, offset: u32, anchor: &str);

    /// Editor only: sets the mode to `reading`, `writing` or `suggesting`.
    #[wasm_bindgen(method, js_name = setMode)]
    pub fn set_mode(this: &Mounted, mode: &str);

    /// Editor only: shows plain source instead of the live preview.
    #[wasm_bindgen(method, js_name = setSource)]
    pub fn set_source(this: &Mounted, source: bool);

    /// Editor only: renders live presence into an empty element.
    #[wasm_bindgen(method, js_name = showPeople)]
    pub fn show_people(this: &Mounted, container: &web_sys::Element);

    /// Editor only: takes the focus.
    #[wasm_bindgen(method)]
    pub fn focus(this: &Mounted);

    /// Editor only: returns the text as it is on this device.
    #[wasm_bindgen(method)]
    pub fn text(this: &Mounted) -> String;

    #[wasm_bindgen(method, js_name = lastKeys)]
    pub fn last_keys(this: &Mounted) -> Option<String>;

    #[wasm_bindgen(method, js_name = changes)]
    fn begin_changes(this: &Mounted) -> Promise;

    #[wasm_bindgen(method, js_name = discard)]
    fn begin_discard(this: &Mounted) -> Promise;

    /// Unmounts it and releases its resources.
    #[wasm_bindgen(method)]
    pub fn destroy(this: &Mounted);

    /// A subscription to hints.
    #[derive(Clone, Debug)]
    pub type Listening;

    /// Subscribes to hints, which are JSON. Each browser tab uses one socket.
    #[wasm_bindgen(js_namespace = ["window", "quorum"])]
    pub fn listen(on_hint: &Function) -> Listening;

    /// Ends the subscription.
    #[wasm_bindgen(method)]
    pub fn close(this: &Listening);

    /// A place among the people on a proposal's page.
    #[derive(Clone, Debug)]
    pub type Attending;

    /// Joins them once the page is idle. A meeting's commands are JSON.
    #[wasm_bindgen(js_namespace = ["window", "quorum"])]
    pub fn attend(on_command: &Function) -> Attending;

    /// Reports what the page shows, as JSON.
    #[wasm_bindgen(method, js_name = update)]
    pub fn update_page(this: &Attending, page: &str);

    /// Starts a meeting, or takes one over.
    #[wasm_bindgen(method)]
    pub fn present(this: &Attending);

    #[wasm_bindgen(method, js_name = close)]
    pub fn leave(this: &Attending);

    type Blob;

    #[wasm_bindgen(constructor)]
    fn new(parts: &Array) -> Blob;

    #[wasm_bindgen(js_namespace = URL, js_name = createObjectURL)]
    fn object_url(blob: &Blob) -> String;

    #[wasm_bindgen(js_namespace = URL, js_name = revokeObjectURL)]
    fn forget_object_url(url: &str);

    /// Applies `light`, `dark` or `system`, and stores it for later pages and for the server.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = setTheme)]
    pub fn set_theme(theme: &str);

    /// Reports who is signed in and which teams allow offline copies, as JSON (see `app/editor`).
    #[wasm_bindgen(js_namespace = ["window", "quorum"])]
    pub fn arrive(arrival: &str);

    /// Shows the guide for a page of the user's sample, or removes it if the path is empty.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = showGuide)]
    pub fn show_guide(path: &str);

    /// Reports that no one is signed in, which removes offline copies except for unsent changes.
    #[wasm_bindgen(js_namespace = ["window", "quorum"])]
    pub fn nobody();

    /// Stores an offline copy of a proposal that is viewed outside the editor. Takes the options of [`mount_editor`].
    #[wasm_bindgen(js_namespace = ["window", "quorum"])]
    pub fn see(options: &str);

    /// Reports that a fetch started or ended, so that slow fetches get a progress indicator.
    #[wasm_bindgen(js_namespace = ["window", "quorum"])]
    pub fn awaits(more: bool);

    /// Focuses an element and leaves the page where it is.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = focusInPlace)]
    pub fn focus_element(element: Option<web_sys::Element>);

    /// Does the same as soon as an element has this id.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = focusById)]
    pub fn focus_in_place(id: &str);

    /// Focuses an element, and scrolls the page as far as needed.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = focusAndReveal)]
    pub fn focus_and_reveal(element: Option<web_sys::Element>);

    /// Pastes into the event's field with semicolons for line breaks, and returns the field's text.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = pasteList)]
    pub fn paste_list(event: &web_sys::Event) -> String;

    /// Keeps a choice in this browser. Never for users' text, which must go when they sign out.
    #[wasm_bindgen(js_namespace = ["window", "quorum"])]
    pub fn remember(key: &str, value: &str);

    /// Returns an empty string if nothing is remembered.
    #[wasm_bindgen(js_namespace = ["window", "quorum"])]
    pub fn recall(key: &str) -> String;

    /// Shows and speaks as many of these changes of a comparison as fit, which makes them seen. Call it only for the user's own gesture.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = showChanges)]
    pub fn show_changes(numbers: &[u32]);

    /// Keeps the reading position when the content of a rendered text is replaced next.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = holdThroughRedraw)]
    pub fn hold_through_redraw(text: &web_sys::Element);

    /// Shows a modal dialog with the focus in its first field.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = openDialog)]
    pub fn open_dialog(dialog: &web_sys::HtmlDialogElement);

    /// Returns whether a key is a single character pressed outside any field, menu or dialog.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = isSingleKey)]
    pub fn is_single_key(event: &web_sys::KeyboardEvent) -> bool;

    /// Returns whether a key was pressed a moment ago.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = isTyping)]
    pub fn is_typing() -> bool;

    /// Calls `wake` just before the pointer, the focus or a click reaches an element.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = wakeOnUse)]
    pub fn wake_on_use(element: &web_sys::Element, wake: JsValue);

    /// Returns the name of the build that this page belongs to.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = pageBuild)]
    pub fn page_build() -> String;

    /// Asks for a reload if the server has another build.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = compareBuilds)]
    pub fn compare_builds(server_build: Option<String>);

    /// Returns a UUID that sorts by time.
    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = newCommentId)]
    pub fn new_comment_id() -> String;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = writeComment)]
    fn begin_write_comment(typed: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = typedComment)]
    fn find_typed_comment(markdown: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = openPassage)]
    fn begin_open_passage(proposal: &str, selection: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = rewordPassage)]
    fn begin_reword_passage(passage: &str, typed: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = showDevice)]
    fn begin_show_device(container: &web_sys::Element, account: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = showImport)]
    fn begin_show_import(container: &web_sys::Element, team: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = whenOpened)]
    fn call_when_opened(callback: &JsValue);

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = unsent)]
    fn count_unsent(account: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = download)]
    fn begin_download(account: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = wipe)]
    fn begin_wipe(account: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = isBrokenDiagram)]
    fn begin_diagram_check(source: &str) -> Promise;

    #[wasm_bindgen(js_namespace = ["window", "quorum"], js_name = askForPasskey)]
    fn begin_passkey_request(options: &str, creates: bool) -> Promise;

    #[wasm_bindgen(catch, js_namespace = ["navigator", "clipboard"], js_name = writeText)]
    fn write_text(text: &str) -> Result<Promise, JsValue>;
}

/// Copies text to the clipboard. Returns false if the browser refuses (no permission, or an insecure page).
pub async fn copy_to_clipboard(text: &str) -> bool {
    match write_text(text) {
        Ok(promise) => JsFuture::from(promise).await.is_ok(),
        Err(_) => false,
    }
}

/// Creates a passkey or signs with one, and returns the answer as JSON. Returns `None` if the user cancels or the browser refuses.
pub async fn ask_for_passkey(options: &str, creates: bool) -> Option<String> {
    JsFuture::from(begin_passkey_request(options, creates)).await.ok()?.as_string()
}

/// Returns whether Mermaid refuses a source. Returns false if Mermaid cannot be asked.
pub async fn is_broken_diagram(source: &str) -> bool {
    JsFuture::from(begin_diagram_check(source)).await.is_ok_and(|answer| answer.is_truthy())
}

/// Returns the Markdown that is read as a comment was typed.
pub async fn write_comment(typed: &str) -> Result<String, AppError> {
    await_text(begin_write_comment(typed)).await
}

/// Returns what was typed for a stored comment, or `None` if it must be edited as Markdown.
pub async fn typed_comment(markdown: &str) -> Option<String> {
    JsFuture::from(find_typed_comment(markdown)).await.ok()?.as_string()
}

/// Loads the passage of a selection, which is JSON. Returns a JSON pair: its visible words, and the passage for [`reword_passage`].
pub async fn open_passage(proposal: &str, selection: &str) -> Result<String, AppError> {
    await_text(begin_open_passage(proposal, selection)).await
}

/// Returns the edit that gives a passage other words, as a JSON triple: its place, the source there, and what replaces that.
pub async fn reword_passage(passage: &str, typed: &str) -> Result<String, AppError> {
    await_text(begin_reword_passage(passage, typed)).await
}

/// The promise rejects with an [`AppError`] as JSON, or with anything else if its code could not be loaded.
async fn await_text(promise: Promise) -> Result<String, AppError> {
    let unloaded = || AppError::Connection("This part of Quorum could not be loaded. Check your connection and try again.".into());
    match JsFuture::from(promise).await {
        Ok(text) => text.as_string().ok_or_else(unloaded),
        Err(error) => Err(error.as_string().and_then(|json| serde_json::from_slice(json.as_bytes()).ok()).unwrap_or_else(unloaded)),
    }
}

/// Calls `callback` once the text of a server-rendered page can be used, or after a timeout.
pub fn when_opened(callback: fn()) {
    call_when_opened(&Closure::once_into_js(callback));
}

/// Returns the editor's unsent changes as a Yjs update in base64.
pub async fn unsent_changes(editor: &Mounted) -> Option<String> {
    JsFuture::from(editor.begin_changes()).await.ok()?.as_string()
}

/// Discards the editor's unsent changes, in memory and on the device, which leaves the editor unusable. Changes that cannot be discarded
/// reappear.
pub async fn discard_unsent(editor: &Mounted) {
    let _ = JsFuture::from(editor.begin_discard()).await;
}

/// Counts an account's changes that are only on this device.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a count of rows: whole, small, never negative")]
pub async fn unsent_count(account: &str) -> u32 {
    let count = JsFuture::from(count_unsent(account)).await.ok().and_then(|count| count.as_f64());
    count.map_or(0, |count| count as u32)
}

/// Renders an account's offline copies into an empty element. Returns false if loading fails.
pub async fn show_device(container: &web_sys::Element, account: &str) -> bool {
    JsFuture::from(begin_show_device(container, account)).await.is_ok()
}

/// Renders the import of an archive into an empty element. Returns false if loading fails.
pub async fn show_import(container: &web_sys::Element, team: &str) -> bool {
    JsFuture::from(begin_show_import(container, team)).await.is_ok()
}

/// Downloads every text that has unsent changes. Returns false on failure.
pub async fn download_unsent(account: &str) -> bool {
    JsFuture::from(begin_download(account)).await.is_ok()
}

/// Removes an account's offline copies from this device, if the browser stores any.
pub async fn remove_offline_copies(account: &str) {
    let _ = JsFuture::from(begin_wipe(account)).await;
}

/// Downloads a text as a file.
pub fn download_file(name: &str, text: &str) {
    let url = object_url(&Blob::new(&Array::of1(&text.into())));
    if let Some(anchor) = document().create_element("a").ok().and_then(|anchor| anchor.dyn_into::<HtmlElement>().ok()) {
        // Fails only for invalid attribute names.
        let _ = anchor.set_attribute("href", &url);
        let _ = anchor.set_attribute("download", name);
        anchor.click();
    }
    // The browser holds the blob until its URL is revoked; a minute is enough for the download to start.
    set_timeout(move || forget_object_url(&url), Duration::from_mins(1));
}
