/** Renders code, diagrams and maths when they near the viewport, and during idle time for printing. */
import type { DiagramActions } from "./diagrams/pointing.ts";
import { drawFormula } from "./formula.ts";
import { fitToPaper } from "./print.ts";
import { runWhenIdle } from "../../base/dom/idle.ts";
import { whenLoaded } from "../../base/net/chunks.ts";

const PRELOAD_MARGIN = "600px";
/** The limit for diagrams, and separately for other elements, rendered off screen. More would cost more than the few who print would gain. */
export const MAX_IDLE_RENDERS = 50;

/** Kept, because even a repeated `import()` ends only after the browser has printed. */
let diagramCode: Promise<typeof import("./diagrams/diagrams.ts")> | undefined;
let highlightingCode: Promise<typeof import("./code.ts")> | undefined;

export interface Enhanced {
  /** Renders all that is left, for printing. What has been loaded before is rendered before the next task. */
  finish(): Promise<unknown>;
  stop(): void;
}

/** Highlights code and renders diagrams and maths under `root`. Calls `changed` when that shifts the layout or replaces nodes. */
export function enhance(root: HTMLElement, actions: DiagramActions, idleDelay?: number): Enhanced {
  let [isStopped, diagrams] = [false, undefined as Enhanced | undefined];
  const loading = root.querySelector(".mermaid-source, [data-parts]") && (diagramCode ??= whenLoaded(() => import("./diagrams/diagrams.ts")));
  const drawing = loading?.then(({ drawDiagrams }) => isStopped || (diagrams = drawDiagrams(root, actions, idleDelay)));
  const all = [...root.querySelectorAll<HTMLElement>('pre > code[class*="language-"]:not(.language-mermaid), .maths')];
  const started = new Map<HTMLElement, Promise<void>>();
  const enhanceOnce = (plain: HTMLElement) => {
    observer.unobserve(plain);
    if (!started.has(plain)) started.set(plain, enhanceElement(plain, actions.changed));
    return started.get(plain);
  };
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) if (isIntersecting) void enhanceOnce(target as HTMLElement);
    },
    { rootMargin: PRELOAD_MARGIN },
  );
  for (const plain of all) observer.observe(plain);
  const cancelIdle = runWhenIdle(all.slice(0, MAX_IDLE_RENDERS).map((element) => () => canGrowSafely(element) && enhanceOnce(element)), idleDelay);
  return {
    async finish() {
      const pictures = [...root.querySelectorAll("img")].map((picture) => Object.assign(picture, { loading: "eager" }).decode());
      const rest = [...pictures, ...all.map(enhanceOnce), drawing?.then(() => diagrams?.finish())];
      fitToPaper(root);
      await Promise.allSettled(rest);
      // Laying out the new formulas asks for their fonts.
      fitToPaper(root);
      await document.fonts.ready;
    },
    stop() {
      observer.disconnect();
      cancelIdle();
      isStopped = true;
      diagrams?.stop();
    },
  };
}

/** Whether the element can grow without shifting what is being read: it is further down, or the browser anchors scrolling. */
export function canGrowSafely(element: HTMLElement): boolean {
  return !element.isConnected || CSS.supports("overflow-anchor", "auto") || element.getBoundingClientRect().top > 0;
}

async function enhanceElement(plain: HTMLElement, changed: () => void): Promise<void> {
  if (plain.matches(".maths")) return drawFormula(plain, changed);
  highlightingCode ??= whenLoaded(() => import("./code.ts"));
  await (await highlightingCode).highlightCode(plain);
  changed();
}
