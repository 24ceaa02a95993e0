/** Shortcuts without Control or Command, and the setting that disables them (WCAG 2.1.4). */

/** Where keys are text input. A just-closed dialog's field keeps focus until the next frame. */
const TEXT_INPUT = ":is(input, textarea, select, [contenteditable=true]):not(dialog:not([open]) *)";
/** What has the keys for as long as it is open, even while the focus is on the button that opened it. */
const LAYER = "dialog[open], .author-notice, :is(.menu, .popover):popover-open";
/** Letters that follow each other within this time are one run of typing. */
const TYPING_MS = 1_000;

const KEY = "single-keys";

let typedAt = -Infinity;

/** Whether the event is a single character pressed outside any field, menu or dialog. */
export function isSingleKey(event: KeyboardEvent): boolean {
  return isCharacter(event) && event.key !== " " && !ownsKeys(event.target) && event.timeStamp - typedAt > TYPING_MS;
}

/** Whether keys pressed in an element are not for the page. */
export function ownsKeys(target: EventTarget | null): boolean {
  return isField(target) || document.querySelector(LAYER) !== null || awaitsCaret();
}

/** Whether an editor that is still opening will take the caret, so that letters are meant for its text. */
function awaitsCaret(): boolean {
  const isPromised = ["new-design", "new-import"].includes(history.state) || location.hash.startsWith("#at=");
  return isPromised && document.querySelector(".editor-place:not(:has(.cm-content[aria-busy=false]))") !== null;
}

/** Keeps the rest of a sentence from acting as shortcuts when somebody else's act removes or locks the field that the user is typing in. */
export function watchTyping(): void {
  let field: Element | null = null;
  const stop = (): void => {
    [field, typedAt] = [null, -Infinity];
  };
  const onKey = (event: KeyboardEvent): void => {
    if (/^(Enter|Escape|Tab)$/.test(event.key)) return stop();
    if (!isCharacter(event)) return;
    pointToAuthorNotice(event);
    if (isField(event.target)) field = event.target as Element;
    else if (!field || (field.checkVisibility() && isField(field)) || event.timeStamp - typedAt > TYPING_MS) return stop();
    // A space would scroll the page, or press the button that has got the focus.
    else event.preventDefault();
    typedAt = event.timeStamp;
  };
  addEventListener("keydown", onKey, { capture: true });
  addEventListener("pointerdown", stop, { capture: true });
}

/** The text takes no keys until its question is answered, and a typist may not have seen the question. */
function pointToAuthorNotice(event: KeyboardEvent): void {
  if (!(event.target instanceof Element) || !event.target.matches(".cm-content[contenteditable=false]")) return;
  const notice = document.querySelector(".author-notice");
  if (notice) event.preventDefault();
  notice?.toggleAttribute("data-urgent", true);
}

function isCharacter(event: KeyboardEvent): boolean {
  // AltGr, which types brackets on many keyboards, reports as Control+Alt.
  return !event.metaKey && event.ctrlKey === event.altKey && !event.isComposing && event.key.length === 1;
}

function isField(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest(TEXT_INPUT) !== null;
}

export function singleKeysOn(): boolean {
  try {
    return localStorage.getItem(KEY) !== "off";
  } catch {
    return true;
  }
}

export function setSingleKeys(on: boolean): void {
  try {
    if (on) localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, "off");
  } catch {
    // Without storage the setting cannot change.
  }
}
