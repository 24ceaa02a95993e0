/** Asks for a reload while the server has another build than this page, whose operations it refuses (`server/src/web/page_build.rs`). */
import { createButton, createEl, createIcon, setAttrs } from "../dom/dom.ts";
import { hasUnstoredWords } from "../dom/unstored-words.ts";
import { focusInPlace } from "../viewport/focus.ts";

/** Names the page's build in a request, and the server's in a response. */
export const BUILD_HEADER = "quorum-build";

let notice: HTMLElement | undefined;

/** Returns the name of the build that this page belongs to. */
export function pageBuild(): string {
  return globalThis.document?.documentElement?.dataset["build"] ?? "";
}

/** Whether the server has another build than this page. */
export function isOutdated(): boolean {
  return document.documentElement.hasAttribute("data-outdated");
}

/** Takes the build that a response names. The notice follows the latest response, because processes of two builds can take turns. */
export function compareBuilds(serverBuild: string | null | undefined): void {
  // A proxy's error page names no build.
  if (!serverBuild) return;
  document.documentElement.toggleAttribute("data-outdated", serverBuild !== pageBuild());
  if (isOutdated()) placeNotice();
  else notice?.remove();
}

/** Everything behind an open dialog is inert, so the notice moves into it until it closes. */
function placeNotice(): void {
  if (!isOutdated()) return;
  const place = document.querySelector("dialog:modal") ?? document.body;
  if (notice?.parentElement === place) return;
  notice?.remove();
  notice = place.appendChild(createNotice());
  if (place !== document.body) place.addEventListener("close", placeNotice, { once: true });
}

function createNotice(): HTMLElement {
  const text = createEl("div", "", "Quorum has been updated. Reload this page to go on. Your edits and comments are kept. ");
  text.append(createButton("button soft compact", "Reload", () => (hasUnstoredWords() ? offerNewTab(text) : location.reload())));
  const element = createEl("div", "notice warning over-page");
  element.setAttribute("role", "alert");
  element.append(createIcon("triangle-alert"), text);
  return element;
}

function offerNewTab(text: HTMLElement): void {
  const link = createEl("a", "", "Go on in a new tab");
  setAttrs(link, { href: location.href, target: "_blank" });
  text.replaceChildren("A reload would empty the form that you are filling in. ", link, ", and copy your words from here.");
  focusInPlace(link);
}
