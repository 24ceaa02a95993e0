/** Copies a link to a passage. */
import { announce } from "../../base/dom/toast.ts";
import { toFragment, type Passage } from "./link.ts";

/** Copies the link and confirms it. If the browser refuses, shows the link in a prompt. */
export async function copyLink(page: URL, passage: Passage): Promise<void> {
  const link = new URL(page);
  link.hash = toFragment(passage);
  try {
    // There is no clipboard without a secure origin.
    await navigator.clipboard.writeText(link.href);
    announce("Link copied. Anyone with access can use it to open this passage.");
  } catch {
    prompt("Your browser blocked copying. Copy the link from here:", link.href);
  }
}
