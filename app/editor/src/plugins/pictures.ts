/** Uploads pictures that are pasted, dropped or chosen. */
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { chooseFiles } from "./picture-files.ts";
import { uploader } from "./uploader.ts";
import { uploadPlaceholders } from "./upload-placeholders.ts";
import { roomUnderPicture } from "./uploads.ts";
import { isVerbatim } from "./verbatim.ts";

const handlers = EditorView.domEventHandlers({
  paste(event, view) {
    const files = picturesIn(event.clipboardData);
    const text = event.clipboardData?.getData("text/plain").trim() ?? "";
    // Spreadsheets and word processors also copy a picture of their text. Prefer the text, unless it is only the file's name.
    if (files.length === 0 || (text !== "" && !files.some(({ name }) => text.includes(name)))) return false;
    // The selection is not replaced, because the upload may fail.
    return startUpload(view, files, view.state.selection.main.to, event);
  },
  drop(event, view) {
    const files = picturesIn(event.dataTransfer);
    if (files.length === 0) return false;
    return startUpload(view, files, view.posAtCoords({ x: event.clientX, y: event.clientY }) ?? view.state.selection.main.to, event);
  },
});

function picturesIn(data: DataTransfer | null): File[] {
  return [...(data?.files ?? [])].filter(({ type }) => type.startsWith("image/"));
}

function startUpload(view: EditorView, files: readonly File[], at: number, event: Event): boolean {
  if (view.state.readOnly || isVerbatim(view.state, at)) return false;
  event.preventDefault();
  view.plugin(uploader)?.upload(files, at);
  return true;
}

/** Opens the file picker and inserts the pictures wherever the caret is by then. */
export function choosePictures(view: EditorView): void {
  chooseFiles(true, (files) => {
    if (!view.state.readOnly) view.plugin(uploader)?.upload(files, view.state.selection.main.to);
    view.focus();
  });
}

export const pictureUploads: Extension = [uploader, uploadPlaceholders, handlers, roomUnderPicture];
