/** Uploads pictures that are pasted, dropped or chosen. */
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

import { pastedPictures, picturesIn } from "../../base/dom/transferred-pictures.ts";
import { chooseFiles } from "../../embeds/pictures/picture-files.ts";
import { uploader } from "./uploader.ts";
import { uploadPlaceholders } from "./upload-placeholders.ts";
import { roomUnderPicture } from "./uploads.ts";
import { isVerbatim } from "../../markdown/elements/verbatim.ts";

const handlers = EditorView.domEventHandlers({
  paste(event, view) {
    const files = pastedPictures(event.clipboardData);
    if (files.length === 0) return false;
    // The selection is not replaced, because the upload may fail.
    return startUpload(view, files, view.state.selection.main.to, event);
  },
  drop(event, view) {
    const files = picturesIn(event.dataTransfer);
    if (files.length === 0) return false;
    return startUpload(view, files, view.posAtCoords({ x: event.clientX, y: event.clientY }) ?? view.state.selection.main.to, event);
  },
});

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
