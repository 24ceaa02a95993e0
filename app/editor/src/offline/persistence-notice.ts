/** The line in the settings that says whether the browser may evict our storage. */
import { createEl } from "../ui/dom.ts";
import { focusInPlace } from "../viewport/focus.ts";
import { isPersistent, persist } from "./persistence.ts";

const GRANTED = "This browser has agreed to keep Quorum’s copies and unsent changes until you remove them.";
const RISK = "It may delete copies and unsent changes when it runs short of space, or after some time without a visit.";

export async function persistenceNotice(): Promise<HTMLElement> {
  if (await isPersistent()) return createEl("p", "", GRANTED);
  const text = createEl("p", "", `This browser has not agreed to keep Quorum’s data. ${RISK}`);
  text.setAttribute("aria-live", "polite");
  text.tabIndex = -1;
  const ask = createEl("button", "button", "Ask the browser to keep it");
  ask.type = "button";
  const actions = createEl("div", "line");
  actions.append(ask);
  ask.addEventListener("click", () => {
    void persist().then((granted) => {
      text.textContent = granted ? GRANTED : `This browser declined to keep Quorum’s data. ${RISK} Some browsers agree once you bookmark Quorum or use it often.`;
      if (!granted) return;
      focusInPlace(text);
      actions.remove();
    });
  });
  const notice = createEl("div", "stack");
  notice.append(text, actions);
  return notice;
}
