/** A diagram in the picture viewer, with a sheet that names the selected part and comments on it. */
import { mayCompose } from "../../../embeds/passage/actions.ts";
import { createButton, createEl, createIcon } from "../../../base/dom/dom.ts";
import { openLightbox, type Picture } from "../../pictures/lightbox.ts";
import type { DrawnPart } from "./match.ts";
import { Overlay } from "./overlay.ts";

/** How far from a part a tap may be, in px. */
const REACH = 40;

/** With a part to `start` at, the drawing opens at its natural size around that part. */
export function openViewer(
  host: HTMLElement,
  inText: Overlay,
  start: DrawnPart | undefined,
  act: (action: "open" | "comment", part: DrawnPart) => void,
): void {
  const viewer = openLightbox(host.firstElementChild as Picture);
  if (!viewer) return;
  const overlay = new Overlay(inText.parts, inText.size);
  for (const [part, { dataset }] of inText.elements) if (dataset["marked"]) overlay.elementOf(part).dataset["marked"] = "open";
  const leaveTo = (action: "open" | "comment") => (): void =>
    void viewer.close().then(() => overlay.selected && act(action, overlay.selected));
  const name = createEl("strong", "part-name");
  name.setAttribute("role", "status");
  const open = createButton("button", "Open its comment", leaveTo("open"));
  const comment = createButton("button primary", host.closest("[data-accepted]") ? "Ask" : "Comment", leaveTo("comment"));
  comment.hidden = !mayCompose(host, false);
  const select = (part: DrawnPart | undefined): void => {
    overlay.select(part);
    name.textContent = part?.name ?? "Choose a box or an arrow";
    open.hidden = !part || !overlay.elementOf(part).dataset["marked"];
    comment.disabled = !part;
  };
  const goTo = (part: DrawnPart): void => {
    select(part);
    viewer.centre(overlay.elementOf(part), overlay.size.width / overlay.element.offsetWidth);
  };
  const stepper = (label: string, icon: string, by: 1 | -1): HTMLElement => {
    const button = createButton("button quiet square", "", () => goTo(overlay.next(by)));
    button.ariaLabel = label;
    button.append(createIcon(icon));
    return button;
  };
  const [sheet, row] = [createEl("div", "part-sheet"), createEl("div")];
  row.append(open, comment);
  sheet.append(name, stepper("Previous part", "chevron-left", -1), stepper("Next part", "chevron-right", 1), row);
  viewer.extend(overlay.element, sheet, (x, y) => select(overlay.nearest(x, y, REACH)));
  if (start) goTo(start);
  else select(inText.selected);
}
