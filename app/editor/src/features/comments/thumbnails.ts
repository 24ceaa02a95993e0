/** Opens the pictures of comments in the viewer. */
import { loadNow } from "../../base/net/chunks.ts";
import { setAttrs } from "../../base/dom/dom.ts";

const THUMBNAIL = ":is(.prose.comment, .field-picture) img:not(a *)";

/** Listens before the cards do, which have their own use for a click and for Enter. */
export function installThumbnails(): void {
  addEventListener("click", enlarge, { capture: true });
  addEventListener("keydown", onKey, { capture: true });
}

function onKey(event: KeyboardEvent): void {
  if (event.key === "Enter" || event.key === " ") enlarge(event);
  if (event.key !== "Tab") return;
  // A comment's HTML also serves pages without scripts, so its pictures become buttons only here.
  for (const picture of document.querySelectorAll(THUMBNAIL)) setAttrs(picture, { tabindex: "0", role: "button" });
}

function enlarge(event: Event): void {
  const picture = event.target;
  if (!(picture instanceof HTMLImageElement && picture.matches(THUMBNAIL))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  void loadNow(() => import("../../reader/pictures/lightbox.ts")).then((code) => code?.openLightbox(picture));
}
