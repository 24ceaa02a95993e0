/** Tracks the heading that the user is reading. */
import type { Emit } from "../base/contract/contract.ts";
import { firstIndex } from "./text/bisect.ts";
import { foldOver } from "./text/geometry.ts";

/** In px from the window's top, just above where a link scrolls a heading to (`scroll-margin` in style/prose.css). */
const READING_TOP = 72;
/** The reading area ends at this fraction of the window's height. */
const READING_BOTTOM = 1 / 3;

/** Emits `heading` when the current section changes. Returns a cleanup function. */
export function trackHeadings(root: HTMLElement, emit: Emit): () => void {
  const findShown = () => [...root.querySelectorAll<HTMLElement>(":is(h1, h2, h3, h4, h5, h6)[id]")].filter((heading) => !foldOver(heading));
  /** Null once a fold has opened or closed. */
  let shown: HTMLElement[] | null = null;
  let reported = "";
  /** The fragment last navigated to. */
  let wanted = location.hash;
  let frame = 0;
  const check = () => {
    frame = 0;
    const headings = (shown ??= findShown());
    const isAtDecision = scrollY < 1 && document.querySelector(".decision-card") !== null;
    const anchor = isAtDecision ? "" : ((linkedAtEnd(headings, wanted) ?? currentHeading(headings))?.id ?? "");
    if (anchor === reported) return;
    reported = anchor;
    emit({ type: "heading", anchor });
  };
  const onScroll = () => {
    frame ||= requestAnimationFrame(check);
  };
  addEventListener("scroll", onScroll, { passive: true, capture: true });
  // Near the end there may be no scroll, and no event fires when the app changes the URL.
  const onClick = ({ target }: MouseEvent) => {
    const hash = target instanceof Element && target.closest("a")?.hash;
    if (!hash) return;
    wanted = hash;
    onScroll();
  };
  addEventListener("click", onClick);
  const onToggle = () => {
    shown = null;
    onScroll();
  };
  root.addEventListener("toggle", onToggle, { capture: true });
  check();
  return () => {
    cancelAnimationFrame(frame);
    removeEventListener("click", onClick);
    root.removeEventListener("toggle", onToggle, { capture: true });
    removeEventListener("scroll", onScroll, { capture: true });
  };
}

/** Returns the first heading in the reading area, or else the last one scrolled past. */
function currentHeading(headings: HTMLElement[]): HTMLElement | undefined {
  const next = firstIndex(headings.length, (at) => headings[at]!.getBoundingClientRect().top >= READING_TOP);
  if (next === headings.length) return headings.at(-1);
  const isRead = headings[next]!.getBoundingClientRect().top <= innerHeight * READING_BOTTOM;
  return headings[isRead ? next : Math.max(0, next - 1)];
}

/** Returns the linked heading if the page ends before it can reach the top. */
function linkedAtEnd(headings: HTMLElement[], wanted: string): HTMLElement | undefined {
  const { scrollHeight } = document.documentElement;
  const isEnd = scrollY > 0 && scrollY + innerHeight >= scrollHeight - 1;
  return isEnd ? headings.find(({ id }) => new URL(`#${id}`, location.href).hash === wanted) : undefined;
}
