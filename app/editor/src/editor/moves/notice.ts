/** Shows both versions of a passage until the user closes them, because the page cannot be sure how to join the two. */
import { createEl } from "../../base/dom/dom.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { showToast } from "../../base/dom/toast.ts";
import type { Doubt } from "../../sync/moves/doubts.ts";

const WORDS: Readonly<Record<Doubt["did"], readonly [sentence: string, label: string]>> = {
  wrote: ["Somebody moved or removed text while you wrote in it. Check that your words are in the right place.", "You wrote"],
  deleted: ["Somebody moved text while you edited it. What you deleted there may be back.", "You deleted"],
  moved: ["Somebody else moved this text at the same time. Check that it stands once, and where you want it.", "You moved"],
};

const STYLE = `
.notice.versions { max-inline-size: 34rem; box-shadow: var(--shadow-high); pointer-events: auto; }
.versions > div { min-inline-size: 0; max-block-size: min(16rem, 28vh); overflow: auto; }
.versions dl { display: grid; grid-template-columns: auto 1fr; gap: var(--space-1) var(--space-3); margin: var(--space-2) 0 0; }
.versions dt { font-weight: 600; }
.versions dd { margin: 0; white-space: pre-line; overflow-wrap: anywhere; }
@media (width < 720px) { .versions dl { grid-template-columns: 1fr; } }`;

/** The open notice of each kind, which takes further passages. */
const lists = new Map<Doubt["did"], HTMLElement>();

export function showDoubt({ did, own, theirs }: Doubt): void {
  const list = lists.get(did) ?? openNotice(did);
  const rows: [string, string][] = [[WORDS[did][1], own]];
  // Two moves of one text differ only in their places.
  if (theirs.trim() !== own.trim()) rows.push(["Their version", theirs]);
  for (const [name, text] of rows)
    list.append(createEl("dt", "", name), createEl("dd", "", text.trim().replace(/\n+/g, "\n") || "(empty)"));
}

function openNotice(did: Doubt["did"]): HTMLElement {
  adoptStyles("versions", STYLE);
  const [notice, body, list] = [createEl("div", "notice warning versions"), createEl("div", "", WORDS[did][0]), createEl("dl")];
  const close = createEl("button", "button compact", "Close");
  close.type = "button";
  close.addEventListener("click", () => {
    lists.delete(did);
    notice.remove();
  });
  // A long notice scrolls, also by keys.
  body.tabIndex = 0;
  body.append(list);
  notice.append(body, close);
  showToast(notice);
  lists.set(did, list);
  return list;
}
