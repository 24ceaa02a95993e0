/** Formats a Markdown link. */
export function markdownLink(text: string, url: string): string {
  return `[${text}](${linkDestination(url)})`;
}

/** Wraps a URL in angle brackets if a parenthesis or space would end the link. */
export function linkDestination(url: string): string {
  return /[()\s]/.test(url) ? `<${url}>` : url;
}

/** Writes an address so that nothing in it ends the link or a table's cell. */
export function writeAddress(address: string): string {
  return linkDestination(address.replace(/[<>\\|`]/g, encodeURIComponent).replace(/&(?=#?\w+;)/g, "\\&"));
}
