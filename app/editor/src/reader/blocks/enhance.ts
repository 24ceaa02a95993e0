/** Renders code, diagrams and maths when they near the viewport, and during idle time for printing. */
import type { DiagramActions } from "./diagrams/pointing.ts";
import { drawFormula } from "./formula.ts";
import { fitToPaper } from "./print.ts";
import { runWhenIdle } from "../../base/dom/idle.ts";
import { whenLoaded } from "../../base/net/chunks.ts";

const PRELOAD_MARGIN = "600px";
/** The limit for diagrams, and separately for other elements, rendered off screen. More would cost more than the few who print would gain. */
export const MAX_IDLE_RENDERS = 50;

/** Highlights code and renders diagrams and maths under `root`. Calls `changed` when that shifts the layout or replaces nodes. Returns a cleanup function. */
export function enhance(root: HTMLElement, actions: DiagramActions): () => void {
  const { changed } = actions;
  let [isStopped, stopDiagrams] = [false, (): void => undefined];
  if (root.querySelector(".mermaid-source, [data-parts]")) {
    void whenLoaded(() => import("./diagrams/diagrams.ts")).then(({ drawDiagrams }) => {
      if (!isStopped) stopDiagrams = drawDiagrams(root, actions);
    });
  }
  const waiting = new Set(root.querySelectorAll<HTMLElement>('pre > code[class*="language-"]:not(.language-mermaid), .maths'));
  const enhanceOnce = (plain: HTMLElement) => {
    observer.unobserve(plain);
    return waiting.delete(plain) && enhanceElement(plain, changed);
  };
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) if (isIntersecting) void enhanceOnce(target as HTMLElement);
    },
    { rootMargin: PRELOAD_MARGIN },
  );
  for (const plain of waiting) observer.observe(plain);
  const plain = [...waiting].slice(0, MAX_IDLE_RENDERS).map((element) => () => canGrowSafely(element) && enhanceOnce(element));
  const cancelIdle = runWhenIdle(plain);
  // Printing does not scroll. Code that is not loaded yet comes too late, but KaTeX is there after the first formula.
  const onBeforePrint = () => {
    waiting.forEach(enhanceOnce);
    fitToPaper(root);
    // Printed links show their URL, unless their text already is the URL.
    for (const link of root.querySelectorAll("a[href]")) link.toggleAttribute("data-bare", link.textContent === link.getAttribute("href"));
  };
  addEventListener("beforeprint", onBeforePrint);
  return () => {
    observer.disconnect();
    cancelIdle();
    removeEventListener("beforeprint", onBeforePrint);
    isStopped = true;
    stopDiagrams();
  };
}

/** Whether the element can grow without shifting what is being read: it is further down, or the browser anchors scrolling. */
export function canGrowSafely(element: HTMLElement): boolean {
  return CSS.supports("overflow-anchor", "auto") || element.getBoundingClientRect().top > 0;
}

async function enhanceElement(plain: HTMLElement, changed: () => void): Promise<void> {
  if (plain.matches(".maths")) return drawFormula(plain, changed);
  const { highlightCode } = await whenLoaded(() => import("./code.ts"));
  await highlightCode(plain);
  changed();
}
