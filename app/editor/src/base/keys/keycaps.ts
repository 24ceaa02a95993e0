/** Formats shortcuts with the key labels of the user's platform. */

export interface Keycap {
  label: string;
  /** The name for screen readers, if the label is a symbol. */
  spoken?: string;
}

const MAC: Readonly<Record<string, Keycap>> = {
  Mod: { label: "⌘", spoken: "Command" },
  Alt: { label: "⌥", spoken: "Option" },
  Shift: { label: "⇧", spoken: "Shift" },
  Enter: { label: "↩", spoken: "Return" },
  Escape: { label: "Esc" },
};

const OTHER: Readonly<Record<string, Keycap>> = { Mod: { label: "Ctrl" }, Escape: { label: "Esc" } };

const BOTH: Readonly<Record<string, Keycap>> = {
  ArrowUp: { label: "↑", spoken: "Arrow up" },
  ArrowDown: { label: "↓", spoken: "Arrow down" },
  "[": { label: "[", spoken: "Left bracket" },
  "]": { label: "]", spoken: "Right bracket" },
  "?": { label: "?", spoken: "Question mark" },
  "/": { label: "/", spoken: "Slash" },
};

/** Returns a shortcut as a sequence of chords, each a list of keys pressed together. */
export function toKeycaps(keys: string, mac: boolean): Keycap[][] {
  const names = { ...BOTH, ...(mac ? MAC : OTHER) };
  const cap = (key: string): Keycap => names[key] ?? { label: key.length === 1 ? key.toUpperCase() : key };
  return keys.split(" ").map((chord) => chord.split("-").map(cap));
}

/** Formats a shortcut as text: `Ctrl+K`, `⌘K`, `G then I`. */
export function formatShortcut(keys: string, mac: boolean): string {
  return toKeycaps(keys, mac)
    .map((chord) => chord.map(({ label }) => label).join(mac ? "" : "+"))
    .join(" then ");
}
