/** Formats TeX as Markdown. */

/** Returns a formula within a line. A dollar sign or a space at its end would keep it from being one. */
export function inlineFormula(tex: string): string {
  const source = tex.trim().replace(/\s+/g, " ");
  return `$${source.replace(/\\.|\\$|\$/g, (sign) => (sign === "$" ? "\\$" : sign === "\\" ? "\\ {}" : sign))}$`;
}

/** Puts a space before the character after a formula if the closing dollar sign would begin an amount or a variable, as in `$x$5`. */
export function keepFormulaClosed(next: string): string {
  return /^[\dA-Z{]$/.test(next) ? ` ${next}` : next;
}
