/**
 * Finds a link's target as GitHub would, and opens the `<details>` around it. Not every browser does, and none does when the router follows the link.
 */
import { byAnchor, decode, formerSlug, slug } from "./fragments.ts";
import { expandAncestors } from "../../base/dom/dom.ts";
import { holdAtTop, reveal } from "../../base/viewport/scroll.ts";

/** Kept while one script runs, because it may ask for every link of a text. */
let formerIds: Map<string, string> | null = null;

export function installLinkTargets(): void {
  // Captured, so that the target is laid out before the router scrolls to it.
  addEventListener("click", ({ target }) => {
    const link = target instanceof Element ? target.closest("a") : null;
    if (link?.pathname !== location.pathname) return;
    const id = correctedId(link.hash);
    if (id !== null) link.hash = id;
    openTarget(link.hash);
    // The router scrolls only once, by the estimated heights of a long text.
    const linked = document.getElementById(decode(link.hash.slice(1)));
    if (linked?.closest(".prose.long")) requestAnimationFrame(() => location.href === link.href && holdAtTop(linked));
  }, { capture: true });
  addEventListener("hashchange", revealTarget);
  revealTarget();
}

/** Opens what hides the target of the page's URL, and then scrolls to it. */
export function revealTarget(): void {
  const id = correctedId(location.hash);
  // With the address corrected, a text that is drawn again does not scroll there again.
  if (id !== null) history.replaceState(history.state, "", `#${encodeURIComponent(id)}`);
  const target = openTarget(location.hash) ?? (id === null ? null : document.getElementById(id));
  if (target) reveal(target);
}

/** Whether a fragment means an element of the page. */
export function hasTarget(hash: string): boolean {
  return document.getElementById(decode(hash.slice(1))) !== null || correctedId(hash) !== null;
}

/** Returns the id that a fragment means if no element has it as written. A text's ids start with `s-`, where GitHub's start with `user-content-`. */
function correctedId(hash: string): string | null {
  const written = decode(hash.slice(1));
  if (written === "" || document.getElementById(written)) return null;
  const name = written.replace(/^user-content-/, "");
  const ids = [`s-${name}`, `s-${name.toLowerCase()}`, name.toLowerCase()];
  return ids.find((id) => document.getElementById(id)) ?? ids.map(idFromFormer).find(Boolean) ?? null;
}

/** Returns the id of the heading that had another in earlier releases. */
function idFromFormer(former: string): string | undefined {
  if (!formerIds) {
    const headings = Array.from(document.querySelectorAll(':is(h1, h2, h3, h4, h5, h6)[id^="s-"]'));
    formerIds = byAnchor(headings.map(({ id, textContent }) => {
      const words = `s-${textContent?.trim()}`;
      // A formula or an emoji's name is not shown as it was written, and then the id is the best that is known.
      return [formerSlug([id, id.replace(/-\d+$/, "")].includes(slug(words)) ? words : id), id];
    }));
    queueMicrotask(() => (formerIds = null));
  }
  return formerIds.get(former);
}

/** Returns the target if it was hidden. */
function openTarget(hash: string): Element | null {
  const target = document.getElementById(decode(hash.slice(1)));
  if (!target?.closest("details:not([open])")) return null;
  expandAncestors(target);
  return target;
}
