/** Switches between the sample's people, and keeps each tab who it is when it is loaded again. */
import { actingAs } from "../../../base/net/acting.ts";
import { RpcError, rpc } from "../../../base/net/rpc.ts";

/** `COOKIE` in `crates/model/src/people/sample.rs`. */
const COOKIE = "continue-as";
/** A design's address, followed by a view that was chosen for the last person's next step. */
const LANDED = /^(\/teams\/[^/]+\/designs\/.+)\/(?:write|read|review)$/;

/** Set from the switch until the page is gone, or until the user stays because of unsaved text. */
let isSwitching = false;

export function installContinueAs(): void {
  // All tabs share the cookie, so the one in use puts its own person there.
  addEventListener("beforeunload", () => isSwitching || claimCookie());
  addEventListener("pointerdown", claimCookie, true);
  addEventListener("keydown", claimCookie, true);
  addEventListener("click", (event) => {
    const button = event.target instanceof Element && event.target.closest<HTMLButtonElement>(".sample-strip form button");
    if (!button) return;
    event.preventDefault();
    void continueAs(button);
  });
}

/** Returns the account as whom the browser asks for its next page, or "" for the user's own. */
export function wishedPerson(): string {
  return new RegExp(`(?:^|; )${COOKIE}=([^;]*)`).exec(document.cookie)?.[1] ?? "";
}

function claimCookie(): void {
  isSwitching = false;
  writeCookie(actingAs() ?? "");
}

function writeCookie(person: string): void {
  if (person === wishedPerson()) return;
  const attributes = `${person === "" ? "; max-age=0" : ""}${location.protocol === "https:" ? "; secure" : ""}`;
  // biome-ignore lint/suspicious/noDocumentCookie: a page that is unloading cannot wait for the Cookie Store API.
  document.cookie = `${COOKIE}=${person}; path=/; samesite=lax${attributes}`;
}

async function continueAs(button: HTMLButtonElement): Promise<void> {
  try {
    await rpc("sample/continue_as", { account: button.value });
  } catch (error) {
    button.setCustomValidity((error instanceof RpcError && error.reason) || "Quorum could not be reached. Try again.");
    button.reportValidity();
    return;
  }
  isSwitching = true;
  const design = LANDED.exec(location.pathname)?.[1];
  // A reload keeps the scroll position, and without a view the person lands at their own next step.
  if (design) history.replaceState(history.state, "", design);
  location.reload();
}
