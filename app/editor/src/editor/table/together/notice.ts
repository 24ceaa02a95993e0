/** Shows both versions of a cell until the user closes them, because the user's own is nowhere else. */
import { createEl } from "../../../base/dom/dom.ts";
import { adoptStyles } from "../../../base/dom/style-sheet.ts";
import { showToast } from "../../../base/dom/toast.ts";
import type { Versions } from "./revived.ts";

const WORDS = "Somebody else changed this table while you edited a cell. What you deleted there may be back.";

const STYLE = `
.notice.cell-versions { max-inline-size: 34rem; box-shadow: var(--shadow-high); pointer-events: auto; }
.cell-versions dl { display: grid; grid-template-columns: auto 1fr; gap: var(--space-1) var(--space-3); margin: var(--space-2) 0 0; }
.cell-versions dt { font-weight: 600; }
.cell-versions dd { margin: 0; max-block-size: 6lh; overflow: auto; }`;

export function showVersions({ own, theirs }: Versions): void {
  adoptStyles("cell-versions", STYLE);
  const [notice, body, list] = [createEl("div", "notice warning cell-versions"), createEl("div", "", WORDS), createEl("dl")];
  for (const [name, text] of Object.entries({ "Your version": own, "Their version": theirs }))
    list.append(createEl("dt", "", name), createEl("dd", "", text || "(empty)"));
  const close = createEl("button", "button compact", "Close");
  close.type = "button";
  close.addEventListener("click", () => notice.remove());
  body.append(list);
  notice.append(body, close);
  showToast(notice);
}
