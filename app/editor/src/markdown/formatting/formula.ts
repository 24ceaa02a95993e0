/** Formats TeX as Markdown. */

/** Returns a formula within a line. A dollar sign or a space at its end would keep it from being one. */
export function inlineFormula(tex: string): string {
  const source = tex.trim().replace(/\s+/g, " ");
  return `$${source.replace(/\\.|\\$|\$/g, (sign) => (sign === "$" ? "\\$" : sign === "\\" ? "\\ {}" : sign))}$`;
}

/** Writes the character after a formula so that the closing dollar sign begins no amount or variable, as it would in `$x$5`. */
export function keepFormulaClosed(next: string): string {
  return /^[\dA-Z{]$/.test(next) ? `&#${next.charCodeAt(0)};` : next;
}
