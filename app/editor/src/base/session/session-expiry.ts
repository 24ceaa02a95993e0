/** When a session expires during typing, keeps the page and offers to sign in from another tab. */
import { USER_KEY, lastUser } from "./last-user.ts";
import { createEl, setAttrs, createIcon } from "../dom/dom.ts";

/** Set briefly by the tab that signs out. */
const SIGN_OUT_KEY = "signed-out";

/** Whether any visible textarea has text. */
export function isTyping(): boolean {
  return [...document.querySelectorAll("textarea")].some((field) => field.value.trim() !== "" && field.checkVisibility());
}

/** Shows the notice until the same user signs in again, then calls `onSignedIn`. For a different user the page reloads. */
export function offerSignIn(onSignedIn: () => void): void {
  const account = document.querySelector<HTMLElement>(".navigation")?.dataset["account"];
  const link = createEl("a", "", "Sign in (opens a new tab)");
  setAttrs(link, { href: "/sign-in", target: "_blank" });
  const text = createEl("div");
  text.append("You have been signed out. What you typed is still here. ", link);
  const notice = createEl("div", "notice warning over-page");
  notice.setAttribute("role", "alert");
  notice.append(createIcon("triangle-alert"), text);
  // Everything behind an open dialog is inert.
  (document.querySelector("dialog[open]") ?? document.body).append(notice);
  const onStorage = ({ key }: StorageEvent): void => {
    const user = key === USER_KEY ? lastUser() : null;
    if (!user) return;
    removeEventListener("storage", onStorage);
    if (user.account !== account) return location.reload();
    notice.remove();
    onSignedIn();
  };
  addEventListener("storage", onStorage);
}

/** Tells other tabs to leave too. The user was already warned about unsent text. */
export function broadcastSignOut(): void {
  try {
    localStorage.setItem(SIGN_OUT_KEY, "now");
    localStorage.removeItem(SIGN_OUT_KEY);
  } catch {
    // Without storage, the other tabs offer to sign in instead.
  }
}

/** Discards drafts and reloads when another tab signs out. */
export function onSignOutElsewhere(forget: () => void): void {
  addEventListener("storage", ({ key, newValue }) => {
    if (key !== SIGN_OUT_KEY || newValue === null || !isTyping()) return;
    forget();
    location.reload();
  });
}
