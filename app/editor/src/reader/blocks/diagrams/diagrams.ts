/** Draws the diagrams of a rendered text. Only a text that has one loads this code. */
import { adoptStyles } from "../../../base/dom/style-sheet.ts";
import { canGrowSafely, MAX_IDLE_RENDERS } from "../enhance.ts";
import { runWhenIdle } from "../../../base/dom/idle.ts";
import { drawChange } from "./change.ts";
import type { DiagramActions } from "./pointing.ts";
import { drawInPlace, offerModelParts } from "./single.ts";
import { STYLE } from "./style.ts";

/** Returns a cleanup function. */
export function drawDiagrams(root: HTMLElement, actions: DiagramActions): () => void {
  adoptStyles("diagram-parts", STYLE);
  const all = (selector: string): HTMLElement[] => [...root.querySelectorAll<HTMLElement>(selector)];
  const drawn = all("[data-change], .mermaid-source:not([data-change] *)").map((source) =>
    (source.matches("pre") ? drawInPlace : drawChange)(source, actions),
  );
  const models = all("div[data-parts]").map((host) => offerModelParts(host, actions));
  const cancelIdle = runWhenIdle(
    drawn.slice(0, MAX_IDLE_RENDERS).map(
      ({ source, show }) =>
        () =>
          canGrowSafely(source) && show(),
    ),
  );
  return () => {
    cancelIdle();
    for (const each of [...drawn, ...models]) each.stop();
  };
}
