/** Reports which thread's passage is under the pointer. */
import type { Emit } from "../../base/contract/contract.ts";
import type { ThreadHighlights } from "./marks.ts";

/** Emits `hover` when the thread changes. Returns a cleanup function. */
export function trackHover(root: HTMLElement, marks: ThreadHighlights, emit: Emit): () => void {
  // Starts undefined, because the previous reader's last event is unknown.
  let reported: string | null | undefined;
  let frame = 0;
  let at = { x: 0, y: 0 };
  const notify = (thread: string | null) => {
    if (thread === reported) return;
    reported = thread;
    emit({ type: "hover", thread });
  };
  const onMove = (event: PointerEvent) => {
    if (event.pointerType !== "mouse") return;
    at = { x: event.clientX, y: event.clientY };
    frame ||= requestAnimationFrame(() => {
      frame = 0;
      notify(marks.threadAt(at.x, at.y));
    });
  };
  const onLeave = () => {
    cancelAnimationFrame(frame);
    frame = 0;
    notify(null);
  };
  root.addEventListener("pointermove", onMove);
  root.addEventListener("pointerleave", onLeave);
  return () => {
    onLeave();
    root.removeEventListener("pointermove", onMove);
    root.removeEventListener("pointerleave", onLeave);
  };
}
