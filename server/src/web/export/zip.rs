//! A team's export, or one design's, as a zip. It is sent while it is written, so a large one takes no more memory.

use std::io::{self, BufWriter, Write};
use std::sync::Arc;

use api::archives::{ExportFiles, ExportedFile, ExportedFiles};
use archive::export::Folder;
use axum::Extension;
use axum::body::{Body, Bytes};
use axum::extract::{Path, Query, State};
use axum::response::{IntoResponse, Response};
use http::header::{CONTENT_DISPOSITION, CONTENT_TYPE};
use model::account::Caller;
use model::error::AppError;
use serde::Deserialize;
use service::Service;
use tokio::runtime::Handle;
use tokio::sync::mpsc;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use crate::web::error::Problem;
use crate::web::request_context::BrowserRequest;

const CHUNK_BYTES: usize = 64 << 10;
/// A browser that takes nothing for this long loses its download, and the thread is free again.
const PATIENCE: std::time::Duration = std::time::Duration::from_mins(1);

#[derive(Deserialize)]
pub struct ZipQuery {
    design: Option<i32>,
}

pub async fn download(
    State(service): State<Service>,
    Extension(context): Extension<Arc<BrowserRequest>>,
    Path(team): Path<String>,
    Query(ZipQuery { design }): Query<ZipQuery>,
) -> Result<Response, Problem> {
    let (caller, request) = (context.require_caller()?.clone(), ExportFiles { team, design, after: None });
    let first = service.call(&caller, request.clone()).await?;
    let counted = service.admit_socket(caller.account)?;
    // The team was found, so its slug needs no escaping.
    let name = design.map_or_else(|| request.team.clone(), |number| format!("D-{number}"));
    let (sender, mut receiver) = mpsc::channel(4);
    tokio::task::spawn_blocking(move || {
        let _counted = counted;
        if let Err(error) = write(&service, &caller, request, first, Sending(sender.clone())) {
            // Ending the body with an error makes the download fail, so that nobody keeps half an export.
            let _ = sender.blocking_send(Err(error));
        }
    });
    let headers = [(CONTENT_TYPE, "application/zip".to_owned()), (CONTENT_DISPOSITION, format!("attachment; filename=\"{name}.zip\""))];
    Ok((headers, Body::from_stream(futures::stream::poll_fn(move |context| receiver.poll_recv(context)))).into_response())
}

fn write(service: &Service, caller: &Caller, request: ExportFiles, mut page: ExportedFiles, out: Sending) -> io::Result<()> {
    let (mut zip, mut folder) = (ZipWriter::new_stream(BufWriter::with_capacity(CHUNK_BYTES, out)), Folder::default());
    let (runtime, options) =
        (Handle::current(), SimpleFileOptions::default().compression_method(CompressionMethod::Deflated).compression_level(Some(1)));
    let mut missing = Vec::new();
    loop {
        for ExportedFile { path, text, picture } in folder.place(&page.items) {
            let bytes = match picture.as_deref().and_then(|url| url.strip_prefix("/pictures/")) {
                Some(name) => match runtime.block_on(service.get_picture(caller, name)) {
                    // The page shows the caller no such picture either.
                    Err(service::Error(AppError::NotFound(_))) => {
                        missing.push(path);
                        continue;
                    }
                    loaded => loaded.map_err(io::Error::other)?.1,
                },
                None => text.unwrap_or_default().into_bytes(),
            };
            zip.start_file(path, options)?;
            zip.write_all(&bytes)?;
        }
        for (path, bytes) in page.attachments.iter().filter_map(|file| folder.place_attachment(file)) {
            zip.start_file(path, options)?;
            zip.write_all(&bytes)?;
        }
        let Some(next) = page.next else { break };
        page = runtime.block_on(service.call(caller, ExportFiles { after: Some(next), ..request.clone() })).map_err(io::Error::other)?;
    }
    if let Some((path, text)) = folder.place_missing(&missing) {
        zip.start_file(path, options)?;
        zip.write_all(text.as_bytes())?;
    }
    zip.finish()?.flush()
}

struct Sending(mpsc::Sender<io::Result<Bytes>>);

impl Write for Sending {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let sent = Handle::current().block_on(self.0.send_timeout(Ok(Bytes::copy_from_slice(bytes)), PATIENCE));
        sent.map(|()| bytes.len()).map_err(|_| io::ErrorKind::BrokenPipe.into())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
