/** Uploads pictures and inserts them into the text. */
import type { StateEffect } from "@codemirror/state";
import { EditorView, ViewPlugin } from "@codemirror/view";

import { UploadError, uploadPicture } from "../../embeds/pictures/send-picture.ts";
import { uploadStarted, uploadEnded, padPicture, uploads, uploadUpdated, altTextOf, type UploadStage } from "./uploads.ts";

const SENDING: UploadStage = { kind: "sending", progress: 0 };
const READ_ONLY = "The picture was not added because this text became read-only. Try again when you can edit it.";

class Uploader {
  readonly #view: EditorView;
  readonly #files = new Map<number, { file: File; stop: AbortController }>();
  #lastId = 0;

  constructor(view: EditorView) {
    this.#view = view;
  }

  /** Starts uploads that will be inserted at `at`. */
  upload(files: readonly File[], at: number): void {
    const arrived = files.map((file) => ({ id: ++this.#lastId, at, name: file.name, stage: SENDING }));
    const names = files.map(({ name }) => name).join(", ");
    this.#announce(`Uploading ${names}`, ...arrived.map((upload) => uploadStarted.of(upload)));
    arrived.forEach(({ id }, index) => {
      this.#files.set(id, { file: files[index]!, stop: new AbortController() });
      void this.#send(id);
    });
  }

  retry(id: number): void {
    this.#view.dispatch({ effects: uploadUpdated.of({ id, stage: SENDING }) });
    void this.#send(id);
  }

  cancel(id: number): void {
    this.#files.get(id)?.stop.abort();
    this.#files.delete(id);
    this.#view.dispatch({ effects: uploadEnded.of(id) });
  }

  destroy(): void {
    for (const { stop } of this.#files.values()) stop.abort();
    this.#files.clear();
  }

  async #send(id: number): Promise<void> {
    const { file, stop } = this.#files.get(id)!;
    try {
      const url = await uploadPicture(file, { onProgress: (progress) => this.#setStage(id, { kind: "sending", progress }), signal: stop.signal });
      if (this.#files.has(id)) this.#insert(id, file.name, url);
    } catch (error) {
      const { message, retryable } = error instanceof UploadError ? error : new UploadError(String(error), true);
      this.#setStage(id, { kind: "failed", message, retryable });
    }
  }

  #insert(id: number, name: string, url: string): void {
    const { state } = this.#view;
    const upload = state.field(uploads).find((one) => one.id === id);
    if (!upload) return;
    if (state.readOnly) return this.#setStage(id, { kind: "failed", message: READ_ONLY, retryable: true });
    this.#files.delete(id);
    const insert = padPicture(state, upload.at, `![${altTextOf(name)}](${url})`);
    const { main } = state.selection;
    // On the picture's own line, the next words would join its paragraph.
    const isAlone = state.doc.lineAt(upload.at).length === 0 && !insert.endsWith("\n");
    const caretUnmoved = main.empty && main.head === upload.at;
    this.#view.dispatch({
      changes: { from: upload.at, insert },
      // A caret that is still at the placeholder moves past the picture.
      ...(caretUnmoved ? { selection: { anchor: upload.at + insert.length + (isAlone ? 1 : 0) } } : {}),
      effects: [uploadEnded.of(id), EditorView.announce.of(`${name} was added`)],
      userEvent: "input.paste",
    });
  }

  /** Updates the placeholder. Only failures are announced to screen readers. */
  #setStage(id: number, stage: UploadStage): void {
    const file = this.#files.get(id)?.file;
    if (!file) return;
    if (stage.kind === "failed") this.#announce(`${file.name}: ${stage.message}`, uploadUpdated.of({ id, stage }));
    else this.#view.dispatch({ effects: uploadUpdated.of({ id, stage }) });
  }

  #announce(text: string, ...effects: StateEffect<unknown>[]): void {
    this.#view.dispatch({ effects: [...effects, EditorView.announce.of(text)] });
  }
}

export const uploader = ViewPlugin.fromClass(Uploader);
