/** Shows a changed diagram as one drawing, once Mermaid has confirmed the server's reading of both versions. */
import type { ShownChange } from "../../../base/contract/generated.ts";
import { fitDrawing, missingNotice } from "../../../embeds/diagrams/fit.ts";
import { loadImage } from "../../../embeds/diagrams/diagram-element.ts";
import { draw, type Drawn } from "../../../embeds/diagrams/mermaid.ts";
import { keysOf } from "../../../embeds/diagrams/shapes.ts";
import { whenNear } from "../../../embeds/diagrams/when-near.ts";
import { isDark } from "../../../base/dom/color-scheme.ts";
import { createButton, createEl, setAttrs } from "../../../base/dom/dom.ts";
import { holdBelow } from "../../../base/viewport/place/place-keeper.ts";
import { alignSideways } from "../../../base/viewport/scroll.ts";
import { frameDiagram } from "../../pictures/enlarge.ts";
import { type Part, partsOf, revealPart } from "../../text/parts.ts";
import { type DrawnPart, matchParts } from "./match.ts";
import { type DiagramActions, Pointing, SIGN_WORDS } from "./pointing.ts";
import { drawInPlace, type ShownDiagram } from "./single.ts";

/** `both` holds the two sources, and the source with its words marked follows. Unless all checks pass, those are drawn and stay. */
export function drawChange(both: HTMLElement, actions: DiagramActions): ShownDiagram {
  const change = JSON.parse(both.dataset["change"]!) as ShownChange;
  const [sources, marked] = [[...both.querySelectorAll("pre")], both.nextElementSibling as HTMLElement];
  const [now, before] = [createEl("div", "diagram"), createEl("div", "diagram")];
  const frame = frameChange(now, before, change, sourceButton(marked, actions));
  let [pointing, sides, turn] = [undefined as Pointing | undefined, [] as ShownDiagram[], 0];
  const restore = (): void => {
    pointing?.stop();
    frame.remove();
    both.hidden = marked.hidden = false;
  };
  const show = async (): Promise<void> => {
    const own = ++turn;
    const [old, current, union] = await Promise.all([
      ...sources.map((pre) => check(pre.textContent, partsOf(pre))),
      check(change.source, change.parts),
    ]);
    const images = old && current && union && (await Promise.all([union, old].map(({ drawn }) => loadImage(drawn, change.source))));
    if (own !== turn || sides.length > 0) return;
    holdBelow(both.parentElement!);
    if (images) {
      pointing?.stop();
      for (const [index, host] of [now, before].entries()) host.replaceChildren(images[index]!);
      if (!frame.isConnected) {
        marked.before(frame);
        both.hidden = marked.hidden = true;
      }
      fitDrawing(before, old.drawn);
      fitDrawing(now, union.drawn);
      frame.querySelector(".diagram-missing")?.remove();
      now.parentElement!.after(...missingNotice([...new Set([...union.drawn.missing, ...current.drawn.missing])]));
      frame.toggleAttribute("data-dark", isDark());
      pointing = new Pointing(now, union.parts, union.drawn, actions);
      const firstChange = now.querySelector(".diagram-sign");
      if (firstChange) revealPart(firstChange);
    } else {
      restore();
      sides = sources.map((pre) => drawInPlace(pre, actions));
    }
    actions.changed();
  };
  const near = whenNear(both.parentElement!, show);
  const stop = (): void => {
    turn = Number.NaN;
    for (const each of [near, ...sides]) each.stop();
    restore();
  };
  return { source: both, show: () => turn === 0 && show(), stop };
}

async function check(source: string, listed: Part[]): Promise<{ drawn: Drawn; parts: DrawnPart[] } | null> {
  const keys = keysOf(listed);
  const drawn = await draw(source, isDark(), Object.fromEntries(listed.flatMap(({ sign }, index) => (sign ? [[keys[index], sign]] : []))));
  if ("error" in drawn) return null;
  const parts = matchParts(listed, drawn.shapes);
  return parts && { drawn, parts };
}

/** Both drawings lie in one cell, so that switching keeps the height. */
function frameChange(now: HTMLElement, before: HTMLElement, { lines }: ShownChange, source: HTMLElement): HTMLElement {
  const [views, choice, foot, list] = [
    createEl("div", "diagram-views"),
    createEl("span", "segments small"),
    createEl("div", "diagram-changes"),
    createEl("div"),
  ];
  const choose = (chosen: number): void => {
    for (const [index, view] of [now, before].entries()) {
      if (view.inert && index === chosen) alignSideways(view, view === now ? before : now);
      view.inert = index !== chosen;
      choice.children[index]!.ariaPressed = String(index === chosen);
    }
  };
  views.append(now, before);
  choice.append(...["Changes", "Before"].map((name, index) => createButton("", name, () => choose(index))));
  choose(0);
  setAttrs(list, { role: "list", "aria-label": "Changes in the diagram" });
  for (const { sign, html } of lines) {
    const row = list.appendChild(createEl("div"));
    row.role = "listitem";
    setAttrs(row.appendChild(createEl("span", "diagram-sign")), { "data-sign": sign, role: "img", "aria-label": SIGN_WORDS[sign] });
    row.appendChild(createEl("span")).innerHTML = html;
  }
  foot.append(list, source);
  const frame = frameDiagram(views);
  frame.querySelector(".diagram-buttons")!.prepend(choice);
  frame.append(foot);
  return frame;
}

function sourceButton(marked: HTMLElement, actions: DiagramActions): HTMLElement {
  const button = createButton("button compact quiet", "Source", () => {
    marked.hidden = !marked.hidden;
    button.ariaExpanded = String(!marked.hidden);
    actions.changed();
  });
  setAttrs(button, { "aria-expanded": "false", "aria-label": "Source of the diagram" });
  return button;
}
