/** Formats code as Markdown. */

export function fencedCode(code: string, language: string): string {
  const fence = backticks(code, 3);
  return `${fence}${language}\n${code.replace(/\s+$/, "")}\n${fence}`;
}

export function inlineCode(code: string): string {
  const delimiter = backticks(code, 1);
  const padding = /^`|`$|^ +[^ ].* $/s.test(code) ? " " : "";
  return `${delimiter}${padding}${code}${padding}${delimiter}`;
}

/** Returns a run of backticks longer than any run in the code. */
function backticks(code: string, min: number): string {
  return "`".repeat(Math.max(min, ...[...code.matchAll(/`+/g)].map(([run]) => run.length + 1)));
}
