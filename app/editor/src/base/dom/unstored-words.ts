/** Knows the fields whose typed words a reload would lose, because no draft of them is stored. */

const TEXT_FIELDS = ["textarea", "text", "email", "url"];

const unstored = new WeakSet<EventTarget>();

/** A field's own listener stores its draft after this one has run. */
export function trackTypedFields(): void {
  addEventListener("input", ({ target }) => target && unstored.add(target), { capture: true });
}

/** Notes that a draft was stored for the field in which the user is typing. */
export function noteDraftStored(): void {
  if (document.activeElement) unstored.delete(document.activeElement);
}

/** Whether a visible field holds such words. */
export function hasUnstoredWords(): boolean {
  const fields = [...document.querySelectorAll<HTMLInputElement | HTMLTextAreaElement>("input, textarea")];
  return fields.some(
    (field) => unstored.has(field) && TEXT_FIELDS.includes(field.type) && field.value.trim() !== "" && field.checkVisibility(),
  );
}
