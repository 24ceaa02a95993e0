/** The Comment button on diagrams and pictures, which have no words to select. */
import { createEl } from "../ui/dom.ts";
import { adoptStyles } from "../ui/style-sheet.ts";
import { FRAME, rangeAround } from "./geometry.ts";

/** Adds the button to every frame under `root`. It goes when its frame does. */
export function offerDrawingComments(root: HTMLElement, comment: (drawing: Range) => void): void {
  const [label, action] = root.closest("[data-accepted]") ? ["Ask", "Ask about"] : ["Comment", "Comment on"];
  for (const frame of root.querySelectorAll(FRAME)) {
    adoptStyles("drawing-comments", STYLE);
    const button = createEl("button", "button compact diagram-comment", label);
    button.type = "button";
    button.setAttribute("aria-label", `${action} the ${frame.matches("div") ? "diagram" : "picture"}`);
    button.addEventListener("click", () => comment(rangeAround(frame)));
    frame.querySelector(".diagram-buttons")?.prepend(button);
  }
}

/** The page may grant or withdraw the right at any time. */
const STYLE = ".button.diagram-comment:not([data-may-comment] *) { display: none }";
