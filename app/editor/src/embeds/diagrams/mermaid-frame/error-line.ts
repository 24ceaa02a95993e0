/** Finds the line of a syntax error. */
import { MermaidError } from "mermaid";

/** Returns the line's number from 1, or null if the error's own words say more, as they do for a limit or an unknown shape. */
export function errorLine(source: string, error: unknown): number | null {
  const isSyntax = error instanceof MermaidError && (error.code === "SYNTAX" || error.code === "UNSUPPORTED_DIAGRAM");
  return isSyntax && source.trim() !== "" ? error.line : null;
}
