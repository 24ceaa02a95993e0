/** Keeps the page long enough for its scroll position while the text is being replaced, or ends too soon. */

/** How long a switch may take before the page gets its own length back. */
const TIMEOUT_MS = 10_000;

/** A rule and not an inline style, so that it also holds for a column that is rendered anew. */
let sheet: CSSStyleSheet | null = null;
let timer: ReturnType<typeof setTimeout> | undefined;

/** Makes sure that the page can scroll `further` px down from where it is, whatever becomes of the text. */
export function holdRoom(further = 0): void {
  const column = document.querySelector(".text-column");
  if (!column || scrollY + further < 1) return;
  if (!sheet) {
    sheet = new CSSStyleSheet();
    document.adoptedStyleSheets.push(sheet);
  }
  sheet.replaceSync(
    `@media screen{.text-column{min-block-size:${Math.ceil(innerHeight + further - column.getBoundingClientRect().top)}px}}`,
  );
  removeEventListener("scroll", releaseRoom);
  addEventListener("scroll", releaseAtTop, { passive: true });
  clearTimeout(timer);
  timer = setTimeout(releaseRoom, TIMEOUT_MS);
}

/** Gives the room back as soon as that moves nothing. */
export function releaseRoom(): void {
  clearTimeout(timer);
  if (!sheet?.cssRules.length) return;
  const content = [...document.querySelectorAll(".text-column > *")].map((part) => part.getBoundingClientRect().bottom);
  if (scrollY >= 1 && content.length > 0 && Math.max(...content) < innerHeight) {
    addEventListener("scroll", releaseRoom, { passive: true });
    return;
  }
  removeEventListener("scroll", releaseRoom);
  removeEventListener("scroll", releaseAtTop);
  sheet.replaceSync("");
}

/** Another page starts at its top, and must not inherit the room. */
function releaseAtTop(): void {
  if (scrollY < 1) releaseRoom();
}
