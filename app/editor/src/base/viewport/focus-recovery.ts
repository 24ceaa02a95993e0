/** Moves focus to the nearest element when the focused one is removed. Otherwise keyboard and screen reader users would restart at the top of the page. */

/** Includes cards and comments, which are focusable but not tab stops. */
const FOCUSABLE = ":is(a[href], button:enabled, input:enabled:not([type=hidden]), textarea:enabled, select:enabled, summary, [tabindex], [contenteditable=true])";

export function installFocusRecovery(): void {
  /** The last focused element and its ancestors, recorded because removal may also detach them from each other. */
  let path: Element[] = [];
  let wasLeft = false;
  addEventListener("focusin", ({ target }) => {
    path = target instanceof Element ? pathOf(target) : [];
    wasLeft = false;
  });
  // Chromium also sends this event when an element is moved, so the observer goes first.
  addEventListener("focusout", () => setTimeout(() => (wasLeft = document.activeElement !== path[0])));
  new MutationObserver((records) => {
    const [last] = path;
    if (!last || document.activeElement !== document.body) return;
    if (last.isConnected) {
      // A button loses focus while disabled for a request, and a row or a card when its list is reordered. Both get it back.
      const tookFocus = ({ type, target, removedNodes }: MutationRecord): boolean =>
        type === "attributes" ? target === last : !wasLeft && [...removedNodes].some((node) => node.contains(last));
      if (last.matches(FOCUSABLE) && records.some(tookFocus)) (last as HTMLElement).focus({ preventScroll: true });
      return;
    }
    const record = records.find(({ target, removedNodes }) => target.isConnected && [...removedNodes].some((node) => path.includes(node as Element)));
    // Page navigation is handled elsewhere.
    if (!(record?.target instanceof Element) || !record.target.closest("main, dialog")) return;
    const removedIds = path.filter(({ id, isConnected }) => id !== "" && !isConnected).map(({ id }) => id);
    path = [];
    const near = candidates(record, removedIds);
    // The replacement may not be rendered yet, and may take focus itself.
    requestAnimationFrame(() => {
      if (document.activeElement === document.body) firstFocusable(near)?.focus({ preventScroll: true });
    });
  }).observe(document.body, { childList: true, subtree: true, attributes: true, attributeFilter: ["disabled"] });
}

function pathOf(element: Element): Element[] {
  const path: Element[] = [];
  for (let each: Element | null = element; each; each = each.parentElement) path.push(each);
  return path;
}

/** Yields, nearest first: a new element with the same id, the parent, later siblings, earlier siblings, then ancestors. */
function* candidates({ target, nextSibling, previousSibling }: MutationRecord, removedIds: readonly string[]): Iterable<Element> {
  yield* removedIds.flatMap((id) => document.getElementById(id) ?? []);
  const around = target as Element;
  if (around.matches(FOCUSABLE)) yield around;
  for (let node = nextSibling; node; node = node.nextSibling) if (node instanceof Element) yield node;
  for (let node = previousSibling; node; node = node.previousSibling) if (node instanceof Element) yield node;
  for (let node: Element | null = around; node && !node.matches("main, dialog"); node = node.parentElement) yield node;
}

function firstFocusable(elements: Iterable<Element>): HTMLElement | null {
  for (const element of elements) {
    if (!element.isConnected) continue;
    const found = [element, ...element.querySelectorAll(FOCUSABLE)].find((each) => each.matches(FOCUSABLE) && each.checkVisibility());
    if (found) return found as HTMLElement;
  }
  return null;
}
