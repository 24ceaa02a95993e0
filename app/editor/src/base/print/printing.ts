/** Lets the texts on the page get ready for paper. The print key and the Print buttons wait for them. The browser's menu cannot wait. */
import { isMac } from "../dom/platform.ts";
import { shortcutKey } from "../keys/shortcut-key.ts";

/** Without `canWait`, only what is done before the next task is printed. */
type Prepare = (canWait: boolean) => Promise<unknown>;

/** What is not drawn by then is printed as source. */
const MAX_WAIT_MS = 10_000;
/** Without a network, whatever has to be fetched never comes. */
const MAX_OFFLINE_WAIT_MS = 1_000;

const preparers = new Set<Prepare>();
let stage: "idle" | "preparing" | "prepared" = "idle";

/** Returns a cleanup function. */
export function prepareForPrint(prepare: Prepare): () => void {
  preparers.add(prepare);
  return () => void preparers.delete(prepare);
}

export function installPrinting(): void {
  addEventListener("beforeprint", () => stage === "prepared" || prepareAll(false));
  addEventListener("click", ({ target }) => target instanceof Element && target.closest(".to-print") && print());
  addEventListener("keydown", (event) => {
    const isPrintKey =
      shortcutKey(event).toLowerCase() === "p" && (isMac ? event.metaKey : event.ctrlKey) && !event.shiftKey && !event.altKey;
    if (!isPrintKey || preparers.size === 0) return;
    event.preventDefault();
    void print();
  });
}

function prepareAll(canWait: boolean): Promise<unknown> {
  return Promise.allSettled([...preparers].map((prepare) => prepare(canWait)));
}

async function print(): Promise<void> {
  if (stage !== "idle") return;
  stage = "preparing";
  const limit = new Promise((resolve) => setTimeout(resolve, navigator.onLine ? MAX_WAIT_MS : MAX_OFFLINE_WAIT_MS));
  await Promise.race([prepareAll(true), limit]);
  stage = "prepared";
  window.print();
  stage = "idle";
}
