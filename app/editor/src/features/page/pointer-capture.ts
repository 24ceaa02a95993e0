/** Captures the pointer on pressed buttons. Layout can shift during a press, and browsers drop a click that ends on another element. */

/** How far the pointer may move, in px, before the capture is released. */
const DRAG_THRESHOLD = 4;

export function installPointerCapture(): void {
  let press: { on: Element; x: number; y: number } | null = null;
  addEventListener("pointerdown", ({ target, button, isTrusted, pointerId, screenX: x, screenY: y }) => {
    const on = isTrusted && button === 0 && target instanceof Element ? target.closest("button, a[href], summary") : null;
    press = on && { on, x, y };
    on?.setPointerCapture(pointerId);
  }, true);
  addEventListener("pointermove", ({ pointerId, screenX, screenY }) => {
    if (!press || Math.hypot(screenX - press.x, screenY - press.y) <= DRAG_THRESHOLD) return;
    if (press.on.hasPointerCapture(pointerId)) press.on.releasePointerCapture(pointerId);
    press = null;
  }, true);
}
