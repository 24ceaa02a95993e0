/** Reads HTML tags as plain data with their offsets. No browser parser sees them, so nothing in them can load or run. */

/** As CommonMark defines a comment and a tag. An unclosed comment runs to the end. */
const TAG = /<!--[\s\S]*?(?:-->|$)|<(\/?)([a-z][a-z\d-]*)((?:\s+[a-z_:][\w.:-]*(?:\s*=\s*(?:"[^"]*"|'[^']*'|[^\s"'=<>`]+))?)*)\s*\/?>/gi;
const ATTRIBUTE = /([^\s=]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S+)))?/g;

/** A character reference such as `&amp;`. */
export const ENTITY = /&#?\w{1,32};/g;

/** An opening or closing tag, or a comment. */
export interface Tag {
  /** In lower case. Empty for a comment. */
  name: string;
  isEnd: boolean;
  /** As written, by their names in lower case. */
  attributes: ReadonlyMap<string, string>;
  from: number;
  to: number;
}

/** Returns the tags of a text that starts at `offset`. */
export function tagsIn(text: string, offset = 0): Tag[] {
  return [...text.matchAll(TAG)].map(({ 0: all, 1: slash, 2: name = "", 3: rest = "", index }) => {
    // Reversed, because the first of two attributes with one name counts.
    const attributes = [...rest.matchAll(ATTRIBUTE)]
      .reverse()
      .map(([, key, double, single, bare]) => [key!.toLowerCase(), double ?? single ?? bare ?? ""] as const);
    return {
      name: name.toLowerCase(),
      isEnd: slash === "/",
      attributes: new Map(attributes),
      from: offset + index,
      to: offset + index + all.length,
    };
  });
}

/** Replaces character references. The browser's parser gets only the references themselves. */
export function decodeEntities(text: string): string {
  return text.replace(ENTITY, (entity) => new DOMParser().parseFromString(`<body>${entity}`, "text/html").body.textContent);
}

/** The allowed tags that style words, and the element that each stands for. */
export const INLINE_TAGS: ReadonlyMap<string, string> = new Map([
  ...["a", "b", "i", "s", "u", "code", "var", "kbd", "sub", "sup", "small", "picture"].map((name) => [name, name] as const),
  ...Object.entries({ strong: "b", em: "i", del: "s", strike: "s", ins: "u", tt: "code", samp: "code" }),
]);
