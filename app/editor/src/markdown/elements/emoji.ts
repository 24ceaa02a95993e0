/** GitHub's emoji codes, such as `:tada:`. */

/** Emoji by name. */
export type EmojiNames = ReadonlyMap<string, string>;

/** Leaves the closing colon to start the next code if this one is none. */
const CODE = /:([a-z\d_+-]{1,60})(?=:)/g;

/** Whether a text may hold a code. Times and ports such as `10:30:00` do not count. */
export function mayHaveEmoji(text: string): boolean {
  return /(?<![a-z\d]):[a-z\d_+-]{1,60}:/.test(text);
}

/** Yields the codes in a text that name an emoji. */
export function* emojiIn(text: string, names: Pick<EmojiNames, "size" | "get">): Generator<{ from: number; to: number; emoji: string }> {
  if (names.size === 0) return;
  let to = 0;
  for (const { 0: code, 1: name, index: from } of text.matchAll(CODE)) {
    const emoji = names.get(name!);
    const end = from + code.length + 1;
    // The server has split the text before an address by then.
    const after = /^https?:\/\/\w/.test(text.slice(end, end + 9)) ? "" : text.charAt(end);
    if (emoji === undefined || from < to || /[a-z\d]/i.test(text.charAt(from - 1) + after)) continue;
    to = end;
    yield { from, to, emoji };
  }
}
