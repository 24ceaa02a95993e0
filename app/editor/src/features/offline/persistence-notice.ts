/** The row in the settings that says whether the browser may evict our storage. */
import { createEl } from "../../base/dom/dom.ts";
import { focusInPlace } from "../../base/viewport/focus.ts";
import { isPersistent, persist } from "../../sync/offline/persistence.ts";
import { settingRow } from "./setting-row.ts";

const LABEL = "Keeping the copies";
const GRANTED = "This browser has agreed to keep Quorum’s copies and unsent changes until you remove them.";
const RISK = "It may delete copies and unsent changes when it runs short of space, or after some time without a visit.";

export async function persistenceRow(): Promise<HTMLElement> {
  if (await isPersistent()) return settingRow("div", LABEL, createEl("span", "detail", GRANTED));
  const text = createEl("span", "detail", `This browser has not agreed to keep Quorum’s data. ${RISK}`);
  text.setAttribute("aria-live", "polite");
  text.tabIndex = -1;
  const ask = createEl("button", "button compact", "Ask the browser");
  ask.type = "button";
  ask.addEventListener("click", () => {
    void persist().then((granted) => {
      text.textContent = granted ? GRANTED : `This browser declined to keep Quorum’s data. ${RISK} Some browsers agree once you bookmark Quorum or use it often.`;
      if (!granted) return;
      focusInPlace(text);
      ask.remove();
    });
  });
  return settingRow("div", LABEL, text, ask);
}
