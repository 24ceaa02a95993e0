/**
 * Keeps the editor's text steady while the wheel brings in lines whose heights were estimates. CodeMirror does this only with the focus or the
 * pointer in the text, and by a line that may be an estimate itself.
 */
import { ViewPlugin } from "@codemirror/view";

import { keepFirstLine } from "./edit-anchor.ts";
import { isHolding } from "../place/pin.ts";

/** The extension. */
export const wheelAnchor = ViewPlugin.define((view) => {
  const abort = new AbortController();
  // Capturing comes before CodeMirror's own listener, which lays out the new lines.
  const options = { capture: true, passive: true, signal: abort.signal };
  // A correction would stop the glide that a key or a finger has started.
  let isWheeled = false;
  for (const input of ["wheel", "keydown", "pointerdown"]) addEventListener(input, () => (isWheeled = input === "wheel"), options);
  addEventListener("scroll", ({ target }) => target === document && isWheeled && !isHolding() && keepFirstLine(view), options);
  return { destroy: () => abort.abort() };
});
