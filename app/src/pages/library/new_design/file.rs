//! Reading a selected or dropped file.

use js_sys::{Reflect, Uint8Array};
use leptos::wasm_bindgen::{JsCast, JsValue};
use leptos::web_sys::Blob;
use model::error::AppError;
use model::source;
use wasm_bindgen_futures::JsFuture;

/// The server's limit in bytes, checked before uploading.
const MAX_BYTES: f64 = 5.0 * 1024.0 * 1024.0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextFile {
    pub name: String,
    /// The content, including any byte order mark and the original line endings.
    pub text: String,
}

/// Returns the first file of an input or a data transfer. Uses reflection, because two properties do not justify more bindings.
pub fn first_file(holder: &JsValue) -> Option<Blob> {
    let files = Reflect::get(holder, &"files".into()).ok()?;
    Reflect::get_u32(&files, 0).ok()?.dyn_into().ok()
}

/// Returns the first file of a drop event.
pub fn dropped_file(event: &JsValue) -> Option<Blob> {
    first_file(&Reflect::get(event, &"dataTransfer".into()).ok()?)
}

/// Reads the whole file. Fails if it is too large, unreadable or not UTF-8, in which case the error gives the position.
pub async fn read_file(file: Blob) -> Result<TextFile, AppError> {
    let name = Reflect::get(&file, &"name".into()).ok().and_then(|name| name.as_string()).unwrap_or_default();
    if file.size() > MAX_BYTES {
        return Err(AppError::TooLarge(format!("{name} is larger than 5 MB. Split it into several designs.")));
    }
    let unreadable = |_| AppError::invalid("file", format!("{name} could not be read. Choose it again."));
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(unreadable)?;
    let bytes = Uint8Array::new(&buffer).to_vec();
    let text = source::decode_utf8(&bytes).map_err(|refusal| AppError::invalid("file", format!("{name}: {refusal}")))?.to_owned();
    Ok(TextFile { name, text })
}
