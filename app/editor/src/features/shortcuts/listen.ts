/** The global key listener. It loads the shortcut handlers on the first candidate key. */
import type { EditorHandle, ReaderHandle } from "../../base/contract/contract.ts";
import { togglePalette } from "../palette/open.ts";
import { isMac } from "../../base/dom/platform.ts";
import { comment, handleProposalKey } from "./proposal-keys.ts";
import { isSingleKey, singleKeysOn, watchTyping } from "../../base/keys/single-keys.ts";

/** One shared promise, so that keys are handled in order and before the next is pressed. */
let handlers: Promise<typeof import("./handlers.ts")> | null = null;

/** `editor` returns the page's editor, if any, and `text` its editor or reader. */
export function listenForShortcuts(editor: () => EditorHandle | null, text: () => ReaderHandle | null): void {
  watchTyping();
  // Capture phase, so that disabled keys reach no other listener.
  addEventListener("keydown", (event) => isSingleKey(event) && !singleKeysOn() && event.stopImmediatePropagation(), { capture: true });
  // Bubble phase, so that other listeners go first.
  addEventListener("keydown", (event) => {
    if (event.defaultPrevented) return;
    if (isPaletteKey(event)) {
      event.preventDefault();
      togglePalette(editor());
    } else if (isCommentKey(event)) {
      if (comment()) event.preventDefault();
    } else if (isSingleKey(event)) {
      // The letter must not land in a field that the key opens.
      if (handleProposalKey(event, text())) return event.preventDefault();
      handlers ??= import("./handlers.ts");
      void handlers.then(({ handleKey }) => handleKey(event), () => (handlers = null));
    }
  });
  addEventListener("click", (event) => {
    if (event.target instanceof Element && event.target.closest("[data-palette]")) togglePalette(editor());
  });
}

/** `palette` in the registry, duplicated to keep the registry out of this chunk. On a Mac, Control+K deletes to the end of the line. */
function isPaletteKey(event: KeyboardEvent): boolean {
  const command = isMac ? event.metaKey && !event.ctrlKey : event.ctrlKey && !event.metaKey;
  return command && event.key.toLowerCase() === "k" && !event.shiftKey && !event.altKey;
}

/** `comment` in the registry. AltGr reports as Control+Alt and types characters on many keyboards. */
function isCommentKey(event: KeyboardEvent): boolean {
  const command = isMac ? event.metaKey && !event.ctrlKey : event.ctrlKey && !event.metaKey;
  return command && event.altKey && !event.shiftKey && event.code === "KeyM" && !event.getModifierState("AltGraph");
}
