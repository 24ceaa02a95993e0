/** Tells the page which changes of a comparison have not been on the screen yet. */
import type { Emit } from "../bridge/contract.ts";

/** A change under the sticky bar, or at the window's very edge, cannot be read. */
const READABLE = "-56px 0px -24px 0px";

/** Reports each unseen change with its section's heading, at once and whenever there are fewer. Returns the function that stops it. */
export function trackUnseenChanges(root: HTMLElement, emit: Emit): () => void {
  const unseen = nameChanges(root);
  if (unseen.size === 0) return () => {};
  const report = (): void => emit({ type: "unseen", changes: [...unseen.values()] });
  const observer = new IntersectionObserver(
    (entries) => {
      const seen = entries.filter(({ isIntersecting }) => isIntersecting);
      for (const { target } of seen) {
        unseen.delete(target);
        observer.unobserve(target);
      }
      if (seen.length > 0) report();
    },
    { rootMargin: READABLE },
  );
  for (const mark of unseen.keys()) observer.observe(mark);
  report();
  return () => observer.disconnect();
}

/** Returns the first mark of each change, with the change's number and the heading that it is in or under. */
function nameChanges(root: HTMLElement): Map<Element, [number, string]> {
  const changes = new Map<Element, [number, string]>();
  let section = "";
  for (const element of root.querySelectorAll("h1, h2, h3, h4, h5, h6, [id^='change-']")) {
    if (/^H\d$/.test(element.tagName)) section = wordsOf(element);
    const number = /^change-(\d+)$/.exec(element.id)?.[1];
    if (number === undefined) continue;
    const heading = element.querySelector(":scope > :is(h1, h2, h3, h4, h5, h6):first-child");
    changes.set(element, [Number(number), heading ? wordsOf(heading) : section]);
  }
  return changes;
}

/** Returns a heading as the new text has it. */
function wordsOf(heading: Element): string {
  const copy = heading.cloneNode(true) as Element;
  for (const other of copy.querySelectorAll("del, .label, .aside, [aria-hidden]")) other.remove();
  return (copy.textContent ?? "").trim();
}
