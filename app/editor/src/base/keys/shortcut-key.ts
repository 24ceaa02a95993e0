/** Tells which key of a shortcut was pressed, whatever the keyboard's layout. */

/** A letter or vowel sign that no Latin layout has. Latin layouts have `µ`, and dead keys type the combining accents. */
const OTHER_SCRIPT = /^(?!\p{sc=Latin}|\p{sc=Common}|[\u0300-\u036f])[\p{L}\p{M}]/u;
const SIGNS: Readonly<Record<string, string>> = { BracketLeft: "[", BracketRight: "]", Slash: "/" };
const SHIFTED_SIGNS: Readonly<Record<string, string>> = { Slash: "?" };

/**
 * Returns what the key types, so that Dvorak and AZERTY keep their letters. If it types a letter of another script, such as Cyrillic, this returns
 * what an English keyboard has in its place.
 */
export function shortcutKey({ key, code, shiftKey }: Pick<KeyboardEvent, "key" | "code" | "shiftKey">): string {
  if (key === "؟") return "?";
  if (!OTHER_SCRIPT.test(key)) return key;
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  return (shiftKey ? (letter ?? SHIFTED_SIGNS[code]) : (letter?.toLowerCase() ?? SIGNS[code])) ?? key;
}
