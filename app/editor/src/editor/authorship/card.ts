/** The popover that shows who wrote a passage. It sits beside the passage, or at the bottom of a narrow page. */
import { createEl, setAttrs } from "../../base/dom/dom.ts";
import { colourOf } from "../../sync/presence/people.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import type { AuthorShare } from "./request.ts";
import { describeOrigin, authorName, formatShares } from "./labels.ts";

/** In characters. */
const MAX_QUOTE_LENGTH = 120;

/** Viewport coordinates of the passage, in px. */
export interface CardPosition {
  left: number;
  bottom: number;
}

/** Shows the card while the response loads, and calls `onClose` once when it closes. */
export function openCard(quote: string, position: CardPosition, response: Promise<AuthorShare[]>, onClose: () => void): void {
  const card = createEl("div", "who-wrote");
  setAttrs(card, { popover: "auto", role: "dialog", "aria-labelledby": "who-wrote", tabindex: "-1" });
  // Custom properties let the style sheet position the card differently on narrow pages.
  card.style.setProperty("--left", `${position.left}px`);
  card.style.setProperty("--top", `${position.bottom}px`);
  const title = card.appendChild(createEl("h2", "", "Who wrote this"));
  title.id = "who-wrote";
  card.appendChild(createEl("blockquote", "muted", truncate(quote)));
  const body = card.appendChild(createEl("div"));
  body.setAttribute("role", "status");
  body.append(createEl("p", "muted", "Looking it up…"));
  card.addEventListener("toggle", (event) => {
    if ((event as ToggleEvent).newState !== "closed") return;
    card.remove();
    onClose();
  });
  document.body.append(card);
  card.showPopover();
  focusInPlace(card);
  void response.then(
    (parts) => body.replaceChildren(renderAuthors(parts)),
    () => body.replaceChildren(createEl("p", "", "Could not load the authors. Check your connection and try again.")),
  );
}

function renderAuthors(parts: readonly AuthorShare[]): HTMLElement {
  // Suggested text has no author until it is accepted.
  if (parts.length === 0) return createEl("p", "", "This is only a suggestion so far.");
  const list = createEl("ul");
  const shares = formatShares(parts);
  parts.forEach((part, n) => {
    const row = list.appendChild(createEl("li"));
    const dot = row.appendChild(createEl("span", "who-wrote-dot"));
    dot.setAttribute("aria-hidden", "true");
    if (part.who?.id) dot.style.setProperty("--person", colourOf(part.who.id));
    const what = row.appendChild(createEl("p"));
    what.append(createEl("strong", "", authorName(part)), `, ${shares[n]}`);
    const detail = row.appendChild(createEl("p", "muted small", `${describeOrigin(part)}`));
    if (part.since) {
      const time = createEl("time", "", part.since);
      time.dateTime = part.since;
      detail.append(part.how === "wrote" ? ", not before " : ", ", time);
    }
  });
  return list;
}

function truncate(quote: string): string {
  const line = [...quote.trim().replace(/\s+/g, " ")];
  return line.length > MAX_QUOTE_LENGTH ? `${line.slice(0, MAX_QUOTE_LENGTH).join("")}…` : line.join("");
}
