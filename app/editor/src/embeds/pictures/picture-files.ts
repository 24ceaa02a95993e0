/** The ways in which people hand over a picture's file and take one away, in the editor and the reader. */
import { createEl } from "../../base/dom/dom.ts";
import { announce } from "../../base/dom/toast.ts";

/** The types that the server accepts. */
const ACCEPTED_TYPES = "image/png,image/jpeg,image/gif,image/webp,image/svg+xml";
/** Marks the picture that a dragged file would replace. */
const TARGET = "data-drop-target";

/** Opens the file picker. `chosen` is not called if it is cancelled. */
export function chooseFiles(multiple: boolean, chosen: (files: File[]) => void): void {
  const input = Object.assign(createEl("input"), { type: "file", accept: ACCEPTED_TYPES, multiple, hidden: true });
  // Attached until it closes, because mobile Safari may discard a detached input and its result.
  document.body.append(input);
  input.addEventListener("cancel", () => input.remove());
  input.addEventListener("change", () => {
    input.remove();
    if (input.files?.length) chosen([...input.files]);
  });
  input.click();
}

/** Takes a file that is dropped on a picture under `root`. `pictureAt` returns the picture at an element if it may be replaced. Returns a cleanup function. */
export function acceptDrops(
  root: HTMLElement,
  pictureAt: (target: Element) => HTMLElement | null,
  dropped: (picture: HTMLElement, file: File) => void,
): () => void {
  let marked: HTMLElement | null = null;
  // A picture that is dragged within the page is a file too, and a slip of the mouse must not open a proposal.
  let isFromPage = false;
  const onDrag = (event: DragEvent): void => {
    const { type, target, dataTransfer } = event;
    marked?.removeAttribute(TARGET);
    const isFile = dataTransfer?.types.includes("Files") && !isFromPage;
    marked = type !== "dragleave" && isFile && target instanceof Element ? pictureAt(target) : null;
    if (!marked) return;
    event.preventDefault();
    event.stopPropagation();
    if (type === "dragover") marked.setAttribute(TARGET, "");
    else if (dataTransfer?.files.length === 1) dropped(marked, dataTransfer.files[0]!);
    else announce("Drop one file to replace a picture.");
  };
  const abort = new AbortController();
  // Captured, so that the editor does not insert the file as well.
  const options = { signal: abort.signal, capture: true };
  for (const type of ["dragover", "dragleave", "drop"] as const) root.addEventListener(type, onDrag, options);
  for (const type of ["dragstart", "dragend"]) addEventListener(type, () => (isFromPage = type === "dragstart"), options);
  return () => abort.abort();
}

/** Saves a picture under the name that its path gives it, so that a tool such as draw.io recognises it. */
export function downloadPicture(url: string, key: string | null): void {
  const ending = url.slice(url.lastIndexOf("."));
  const name = /([^/]+?)(\.\w+)?$/.exec(key?.replace(/[?#].*/, "") ?? "")?.[1] ?? "picture";
  Object.assign(createEl("a"), { href: url, download: name + ending }).click();
}
