/** Shows both versions of a passage until the user closes them, because the page cannot be sure how to join the two. */
import { createEl } from "../../base/dom/dom.ts";
import { adoptStyles } from "../../base/dom/style-sheet.ts";
import { announce, showToast } from "../../base/dom/toast.ts";
import type { Doubt } from "../../sync/moves/doubts.ts";

const SENTENCE = "Somebody moved or removed text while you edited it. Check that it now reads as you meant.";

const LABELS: Readonly<Record<Doubt["did"], string>> = { wrote: "You wrote", deleted: "You deleted", moved: "You moved" };

/** Each line costs a search of the whole text. */
const MAX_SOUGHT_LINES = 20;

const STYLE = `
.notice.versions { max-inline-size: 34rem; box-shadow: var(--shadow-high); pointer-events: auto; }
.versions > div { min-inline-size: 0; max-block-size: min(20rem, 40vh); overflow: auto; }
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

interface Notice {
  list: HTMLElement;
  listed: Set<string>;
  /** The label of each version of theirs. All of the user's edits in that passage stand above it. */
  versions: Map<string, HTMLElement>;
}

/** The open notice, which takes further passages. */
let opened: Notice | null = null;

export function showDoubt({ did, own, theirs }: Doubt, handle: NoticeHost): void {
  opened ??= openNotice(handle);
  const { list, listed, versions } = opened;
  if (listed.size === listed.add(JSON.stringify([did, own, theirs])).size) return;
  const version = versions.get(theirs);
  if (version) {
    version.before(...row(LABELS[did], own));
    return;
  }
  list.append(...row(LABELS[did], own));
  // Two moves of one text differ only in their places.
  if (did !== "moved" || theirs.trim() !== own.trim()) {
    const [label, text] = row("Their version", theirs);
    versions.set(theirs, label);
    list.append(label, text);
  }
  if (findOnce(handle.text(), theirs) === null) return;
  const show = button("button compact", "Show", () => {
    const at = findOnce(handle.text(), theirs);
    if (at === null) announce("This passage cannot be found any more.");
    else handle.goTo(at);
  });
  list.lastElementChild!.append(" ", show);
}

function row(label: string, text: string): [HTMLElement, HTMLElement] {
  return [createEl("dt", "", label), createEl("dd", "", text.trim().replace(/\n+/g, "\n") || "(empty)")];
}

/** Returns where the first of a passage's lines stands that the text has exactly once. */
function findOnce(text: string, passage: string): number | null {
  const lines = passage.split("\n", MAX_SOUGHT_LINES).map((line) => line.trim());
  const line = lines.find((each) => each !== "" && text.includes(each) && text.indexOf(each) === text.lastIndexOf(each));
  return line === undefined ? null : text.indexOf(line);
}

function openNotice(handle: NoticeHost): Notice {
  adoptStyles("versions", STYLE);
  const [notice, body, list] = [createEl("div", "notice warning versions"), createEl("div", "", SENTENCE), createEl("dl")];
  const close = button("button compact", "Close", () => {
    opened = null;
    notice.remove();
    handle.focus();
  });
  // A long notice scrolls, also by keys.
  body.tabIndex = 0;
  body.append(list);
  notice.append(body, close);
  showToast(notice);
  return { list, listed: new Set(), versions: new Map() };
}

function button(classes: string, label: string, onClick: () => void): HTMLButtonElement {
  const element = createEl("button", classes, label);
  element.type = "button";
  element.addEventListener("click", onClick);
  return element;
}
