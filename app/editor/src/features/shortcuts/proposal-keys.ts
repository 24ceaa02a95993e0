/** The single keys of a proposal's page. They load with the frame, so that they keep their order with the keys that Rust handles. */
import type { ReaderHandle } from "../../base/contract/contract.ts";
import { PressQueue } from "./press-queue.ts";
import { ownsKeys } from "../../base/keys/single-keys.ts";
import { stepInText, textCommands } from "../../base/keys/text-commands.ts";

/** The keys of the registry that click the element which names them in `data-key`. */
export const BUTTON_KEYS = "ertvfu";

const queue = new PressQueue({ act, isTyping: () => ownsKeys(document.activeElement), opensField: (key) => "csrf".includes(key) });

let shownText: ReaderHandle | null = null;

/** Returns whether the key is one of these. `text` is the reader or editor on the page. */
export function handleProposalKey(event: KeyboardEvent, text: ReaderHandle | null): boolean {
  const { key } = event;
  shownText = text;
  if (!document.querySelector("main.proposal")) return false;
  if (key === "j" || key === "k") return stepInText(key === "j" ? 1 : -1);
  if (!`cs${BUTTON_KEYS}`.includes(key)) return false;
  // A key that waited for the page to start would decide a point later than it was pressed.
  if (BUTTON_KEYS.includes(key) && !document.documentElement.hasAttribute("data-hydrated")) return true;
  // A key that is held down would answer points unseen.
  if (!event.repeat) queue.press(key);
  return true;
}

/** Comments on the chosen passage, or else on the whole proposal. Returns whether either is possible. */
export function comment(): boolean {
  return textCommands()?.compose(false) || click("#threads .whole");
}

function act(key: string): boolean {
  if (key === "c") return comment();
  return key === "s" ? (textCommands()?.compose(true) ?? false) : click(`main [data-key="${key}"]`);
}

/** Prefers a visible button, but also reaches one in a closed drawer or menu. */
function click(selector: string): boolean {
  const enabled = [...document.querySelectorAll<HTMLElement>(`${selector}:not(:disabled, [aria-disabled=true])`)];
  const button = enabled.find((each) => each.checkVisibility()) ?? enabled[0];
  const thread = button?.closest("article.thread")?.id.replace("thread-", "");
  // A point whose passage is off the screen is shown first, and settled only by a second press.
  const wasAway = thread !== undefined && shownText?.showIfAway(thread) === true;
  if (!wasAway || button?.dataset["key"] !== "e") button?.click();
  return button !== undefined;
}
