/** Links to a passage. The quote and its context go in the URL fragment, which is never sent to a server. */

/** A passage as it was when the link was made. */
export interface Passage {
  /** The passage, or the start of a long one. */
  quote: string;
  /** The end of a long passage, otherwise empty. */
  until: string;
  /** Preceding context, shorter only at the start of the text. */
  before: string;
  /** Following context, shorter only at the end of the text. */
  after: string;
}

/** UTF-16 units of context on each side, the same as for threads. */
export const CONTEXT_LENGTH = 32;

/** Longer passages are identified by their ends, to keep URLs short enough for e-mail and chat. In UTF-16 units. */
const MAX_QUOTE_LENGTH = 240;

export function createPassage(quote: string, before: string, after: string): Passage {
  const isLong = quote.length > MAX_QUOTE_LENGTH;
  return {
    quote: wellFormed(isLong ? quote.slice(0, MAX_QUOTE_LENGTH / 2) : quote),
    until: wellFormed(isLong ? quote.slice(-MAX_QUOTE_LENGTH / 2) : ""),
    before: wellFormed(before.slice(-CONTEXT_LENGTH)),
    after: wellFormed(after.slice(0, CONTEXT_LENGTH)),
  };
}

export function toFragment({ quote, until, before, after }: Passage): string {
  const parts = Object.entries({ passage: quote, until, before, after }).filter(([, text]) => text !== "");
  // Spaces are written as %20, because some link detectors mishandle `+`.
  return `#${new URLSearchParams(parts).toString().replaceAll("+", "%20")}`;
}

/** Returns null if the fragment is not a passage link. */
export function parseFragment(fragment: string): Passage | null {
  const parts = new URLSearchParams(fragment.replace(/^#/, ""));
  const quote = parts.get("passage") ?? "";
  if (quote === "") return null;
  const part = (name: string) => parts.get(name) ?? "";
  return { quote, until: part("until"), before: part("before"), after: part("after") };
}

/** Approximates the rendered text. Matching ignores punctuation, so only link URLs need removing. */
export function stripLinkUrls(markdown: string): string {
  return markdown.replace(/!?\[([^\]]*)\](?:\([^)\s]*(?:\s+"[^"]*")?\)|\[[^\]]*\])/g, "$1");
}

/** Removes a split surrogate pair, which a URL cannot encode. */
function wellFormed(text: string): string {
  return text.replace(/^[\udc00-\udfff]|[\ud800-\udbff]$/g, "");
}
