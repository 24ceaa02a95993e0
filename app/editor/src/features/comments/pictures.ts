/** Takes the pictures that are pasted, dropped or chosen in a comment's field. The code that uploads loads with the first picture. */
import { loadNow } from "../../base/net/chunks.ts";
import { pastedPictures, picturesIn } from "../../base/dom/transferred-pictures.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { picturesOf, setPictures } from "./attached.ts";
import { COMMENT_FORM, waitFor } from "./waiting.ts";

const FIELD = ".comment-field > textarea";

/** Listens on the window, because fields come and go. */
export function installCommentPictures(): void {
  addEventListener("paste", (event) => take(event, pastedPictures(event.clipboardData)));
  addEventListener("drop", (event) => {
    // The server says why any other file is no picture.
    take(event, fieldAt(event)?.matches(FIELD) ? [...(event.dataTransfer?.files ?? [])] : picturesIn(event.dataTransfer));
  });
  addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files") && fieldAt(event)) event.preventDefault();
  });
  addEventListener("click", onClick);
}

/** A drop that just misses the field counts too, because the browser would leave the page to show the file. */
function fieldAt({ target }: Event): HTMLTextAreaElement | null {
  if (target instanceof HTMLTextAreaElement) return target;
  return target instanceof Element ? (target.closest(COMMENT_FORM)?.querySelector(FIELD) ?? null) : null;
}

function take(event: Event, files: readonly File[]): void {
  const field = fieldAt(event);
  if (!field || files.length === 0 || event.defaultPrevented) return;
  event.preventDefault();
  if (field.matches(FIELD)) add(field, files);
  else refuse(field);
}

function loadUploads(): Promise<typeof import("./uploads.ts") | null> {
  return loadNow(() => import("./uploads.ts"));
}

function add(field: HTMLTextAreaElement, files: readonly File[]): void {
  focusInPlace(field);
  const upload = loadUploads().then((code) => code?.uploadAll(field, files) ?? false);
  void waitFor(field, upload);
}

/** Uses the browser's own bubble, because a toast would be behind a dialog. */
function refuse(field: HTMLTextAreaElement): void {
  field.setCustomValidity("This field cannot take a picture. Add the picture to a comment instead.");
  field.reportValidity();
  for (const type of ["keydown", "input", "pointerdown", "focusout"])
    addEventListener(type, () => field.setCustomValidity(""), { capture: true, once: true });
}

function onClick(event: Event): void {
  const button = event.target instanceof Element && event.target.closest(".add-picture, .remove-picture");
  const field = button && fieldAt(event);
  if (!field) return;
  if (button.matches(".add-picture")) {
    void loadUploads().then((code) => code?.chooseFiles(true, (files) => add(field, files)));
    return;
  }
  const kept = picturesOf(field).filter((address) => address !== button.previousElementSibling?.getAttribute("src"));
  focusInPlace(field);
  setPictures(field, kept);
}
