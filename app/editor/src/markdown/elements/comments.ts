/** Reads blocks of HTML comments, and tells which of them are a template's prompts. */
import type { Text } from "@codemirror/state";
import type { SyntaxNode } from "@lezer/common";

/** What a prompt that was made in a template's editor has around its words. */
export const PROMPT_MARKS = { open: "<!-- Prompt: ", close: " -->" } as const;

/** Longer instructions are needed while writing, so they must not vanish at the first key. In UTF-16 units. */
const MAX_PLAIN_PROMPT = 1_000;
/** How comments begin that speak to a program. */
const FOR_PROGRAM = /^\/?((end ?)?toc$|more$|markdownlint|prettier-|mdformat-|vale (on|off)|cspell:|(start|end) doctoc)/i;
/** Directives are hidden, so each is matched whole and has no room for other words. */
const DIRECTIVE =
  /^(\/?(end ?)?toc|more|markdownlint-(disable|enable|capture|restore)(-file|-line|-next-line)?( MD\d{3}){0,9}|prettier-ignore(-start|-end)?|mdformat-toc (start|end)|vale (on|off)|cspell: ?(disable(-line|-next-line)?|enable)|(start|end) doctoc( generated TOC please keep comment here to allow auto update)?)$/i;
/** One line break or space belongs to each mark, so that a space typed at the end of a prompt shows. */
const OPENING = /^<!--(?:\s*(Prompt:) ?|[ \t]*\n| )?/;
const CLOSING = /\s?-->[ \t]*$/;

/** A comment that has its lines to itself. */
export interface HtmlComment {
  words: string;
  /** The lengths of the source before and after the words. */
  opening: number;
  closing: number;
  /** Whether it says that it is a prompt. */
  isMarked: boolean;
  /** Whether its section has nothing but comments. */
  isAlone: boolean;
  isPrompt: boolean;
  /** Whether it is a known instruction to a program and nothing else, as the marks around a table of contents are. */
  isDirective: boolean;
}

/** Returns null for a comment that is not closed, or has text after it. */
export function readComment(doc: Text, node: SyntaxNode): HtmlComment | null {
  const source = doc.sliceString(node.from, node.to);
  const [opening, mark] = OPENING.exec(source) ?? [];
  const rest = source.slice(opening?.length);
  const closing = CLOSING.exec(rest);
  if (opening === undefined || !closing || source.indexOf("-->") !== source.lastIndexOf("-->")) return null;
  const [words, isMarked, isAlone] = [rest.slice(0, closing.index), mark !== undefined, isAloneInSection(node)];
  const isDirective = !isMarked && DIRECTIVE.test(words.trim());
  const isPrompt = isMarked || (isAlone && words.length <= MAX_PLAIN_PROMPT && !FOR_PROGRAM.test(words.trim()));
  return { words, opening: opening.length, closing: closing[0].length, isMarked, isAlone, isPrompt, isDirective };
}

/** Returns the nearest block on one side that a reader would see. */
export function visibleNeighbour(node: SyntaxNode | null, side: "prevSibling" | "nextSibling"): SyntaxNode | null {
  let next = node;
  while (next?.name === "CommentBlock" || next?.name === "LinkReference") next = next[side];
  return next;
}

/** Whether a block is a heading of any level. */
export function isHeading(node: SyntaxNode | null): boolean {
  return node?.name.includes("Heading") === true;
}

function isAloneInSection(node: SyntaxNode): boolean {
  if (node.parent?.name !== "Document" || !isHeading(visibleNeighbour(node, "prevSibling"))) return false;
  const below = visibleNeighbour(node, "nextSibling");
  return below === null || isHeading(below);
}

/** Returns a prompt's words for reading: hard-wrapped lines are joined, and bold marks and link definitions are left out. */
export function promptText(words: string): string {
  return words
    .replace(/^[ \t]*\[[^\]\n]+\]: .*$/gm, "")
    .replace(/\*\*(.+?)\*\*/g, "$1")
    .trim()
    .replace(/(?<=\S) ?\n[ \t]*(?![-*+] |\d+[.)] |```|\s)/g, " ");
}
