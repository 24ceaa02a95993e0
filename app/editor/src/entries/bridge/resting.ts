/** Wakes the elements that `app/src/components/loading/resting.rs` has left as plain HTML. */

const wakers = new WeakMap<EventTarget, () => void>();

/** Listens in the capture phase, so that the same event reaches the listeners that waking adds. */
export function wakeRestingElements(): void {
  const wake = (event: Event): void => {
    for (const target of event.composedPath()) {
      const waker = wakers.get(target);
      wakers.delete(target);
      waker?.();
    }
  };
  for (const type of ["pointerover", "pointerdown", "focusin", "click"]) addEventListener(type, wake, { capture: true, passive: true });
}

export function wakeOnUse(element: Element, wake: () => void): void {
  wakers.set(element, wake);
}
