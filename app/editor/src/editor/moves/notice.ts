/** Shows both versions of a passage until the user closes them, because the page cannot be sure how to join the two. */
import { createEl } from "../../base/dom/dom.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { announce, showToast } from "../../base/dom/toast.ts";
import type { Doubt } from "../../sync/moves/doubts.ts";

const WORDS: Readonly<Record<Doubt["did"], readonly [sentence: string, label: string]>> = {
  wrote: ["Somebody moved or removed text while you wrote in it. Check that your words are in the right place.", "You wrote"],
  deleted: ["Somebody moved text while you edited it. What you deleted there may be back.", "You deleted"],
  moved: ["Somebody else moved this text at the same time. Check that it stands once, and where you want it.", "You moved"],
};

/** Each line costs a search of the whole text. */
const MAX_SOUGHT_LINES = 20;

const STYLE = `
.notice.versions { max-inline-size: 34rem; box-shadow: var(--shadow-high); pointer-events: auto; }
.versions > div { min-inline-size: 0; max-block-size: min(16rem, 28vh); overflow: auto; }
.versions dl { display: grid; grid-template-columns: auto 1fr; align-items: baseline; gap: var(--space-1) var(--space-3); margin: var(--space-2) 0 0; }
.versions dt { font-weight: 600; }
.versions dd { margin: 0; white-space: pre-line; overflow-wrap: anywhere; }
@media (width < 720px) { .versions dl { grid-template-columns: 1fr; } }`;

/** The editor that the passages are in. Its text is empty once it has been closed. */
export interface NoticeHost {
  text(): string;
  goTo(offset: number): void;
  focus(): void;
}

/** The open notice of each kind, which takes further passages, and the passages that it lists. */
const notices = new Map<Doubt["did"], { list: HTMLElement; listed: Set<string> }>();

export function showDoubt({ did, own, theirs }: Doubt, handle: NoticeHost): void {
  const { list, listed } = notices.get(did) ?? openNotice(did, handle);
  if (listed.size === listed.add(JSON.stringify([own, theirs])).size) return;
  const rows: [string, string][] = [[WORDS[did][1], own]];
  // Two moves of one text differ only in their places.
  if (theirs.trim() !== own.trim()) rows.push(["Their version", theirs]);
  for (const [name, text] of rows)
    list.append(createEl("dt", "", name), createEl("dd", "", text.trim().replace(/\n+/g, "\n") || "(empty)"));
  if (findOnce(handle.text(), theirs) === null) return;
  const show = button("button compact", "Show", () => {
    const at = findOnce(handle.text(), theirs);
    if (at === null) announce("This passage cannot be found any more.");
    else handle.goTo(at);
  });
  list.lastElementChild!.append(" ", show);
}

/** Returns where the first of a passage's lines stands that the text has exactly once. */
function findOnce(text: string, passage: string): number | null {
  const lines = passage.split("\n", MAX_SOUGHT_LINES).map((line) => line.trim());
  const line = lines.find((each) => each !== "" && text.includes(each) && text.indexOf(each) === text.lastIndexOf(each));
  return line === undefined ? null : text.indexOf(line);
}

function openNotice(did: Doubt["did"], handle: NoticeHost): { list: HTMLElement; listed: Set<string> } {
  adoptStyles("versions", STYLE);
  const [notice, body, list] = [createEl("div", "notice warning versions"), createEl("div", "", WORDS[did][0]), createEl("dl")];
  const close = button("button compact", "Close", () => {
    notices.delete(did);
    notice.remove();
    handle.focus();
  });
  // A long notice scrolls, also by keys.
  body.tabIndex = 0;
  body.append(list);
  notice.append(body, close);
  showToast(notice);
  return notices.set(did, { list, listed: new Set() }).get(did)!;
}

function button(classes: string, label: string, onClick: () => void): HTMLButtonElement {
  const element = createEl("button", classes, label);
  element.type = "button";
  element.addEventListener("click", onClick);
  return element;
}
