/** Replaces a picture of a rendered text, by a dropped file or a button, and then shows the proposal that has the change. */
import { acceptDrops, chooseFiles } from "../../embeds/pictures/picture-files.ts";
import { createEl } from "../../base/dom/dom.ts";
import { FRAME } from "../text/geometry.ts";
import { isRemoved } from "../text/text-source.ts";
import { loadNow } from "../../base/net/chunks.ts";

const PICTURE = 'img[src^="/pictures/"], .image.missing[data-picture]';
/** An accepted text for those who may propose, and a proposal's for its authors. `style/components/editor.css` has the same selector. */
const WRITABLE = ".desk-text[data-may-suggest]:is([data-accepted], [data-clicks-edit])";

/** Whether the person may replace this picture now. The server has the last word. */
export function mayReplace(picture: Element): boolean {
  return picture.matches(PICTURE) && picture.closest(WRITABLE) !== null && !isOld(picture);
}

/** A comparison marks a missing picture's words, not the element around them. */
function isOld(picture: Element): boolean {
  const runs = [...picture.querySelectorAll("[data-s]")];
  return isRemoved(picture) || (runs.length > 0 && runs.every(isRemoved));
}

/** Asks for the file that replaces a picture. */
export function chooseReplacement(picture: HTMLElement): void {
  chooseFiles(false, ([file]) => void replace(picture, file!));
}

/** Takes dropped files, and gives a button to each picture that has no enlarged view to hold one. Returns a cleanup function. */
export function offerReplacing(root: HTMLElement): () => void {
  const buttons = [...root.querySelectorAll<HTMLElement>(PICTURE)].flatMap((picture) => {
    const frame = picture.closest(FRAME);
    if (isOld(picture) || frame?.querySelector(".diagram-enlarge")) return [];
    const isMissing = picture.matches(".missing");
    const button = createEl("button", "button compact picture-replace", isMissing ? "Add picture…" : "Replace…");
    button.type = "button";
    button.addEventListener("click", () => chooseReplacement(picture));
    if (isMissing) (picture.closest("a") ?? picture).after(button);
    else frame?.querySelector(".diagram-buttons")?.append(button);
    return [button];
  });
  const stopDrops = acceptDrops(root, pictureAt, (picture, file) => void replace(picture, file));
  return () => {
    stopDrops();
    for (const button of buttons) button.remove();
  };
}

function pictureAt(target: Element): HTMLElement | null {
  const picture = target.closest<HTMLElement>(PICTURE) ?? target.closest(FRAME)?.querySelector<HTMLElement>(PICTURE);
  return picture && mayReplace(picture) ? picture : null;
}

async function replace(picture: HTMLElement, file: File): Promise<void> {
  const { accepted, proposal = null } = picture.closest<HTMLElement>(".desk-text")?.dataset ?? {};
  const address = picture.dataset["picture"] ?? picture.getAttribute("src")!;
  const [path, changes] = [location.pathname, accepted === undefined ? changesQuery() : "from=accepted&to=live"];
  const code = await loadNow(() => import("../../embeds/pictures/send-replacement.ts"));
  await code?.uploadReplacement(picture, file, async (url) => {
    const changed = await code.replaceOnServer(accepted === undefined ? proposal : null, address, url);
    // Not through the router, because the address may be the one that is already shown.
    if (location.pathname === path) location.assign(`${changed}/review?${changes}`);
  });
}

/** Compares the live text with the old side of this comparison, or with the revision being read. Otherwise the page chooses. */
function changesQuery(): string {
  const query = new URLSearchParams(location.search);
  const from = query.get("from") ?? /^\d+$/.exec(query.get("text") ?? "")?.[0];
  return String(new URLSearchParams({ ...(from && { from }), to: "live" }));
}
