/** Reads a table's source as a grid. Rows are read only when they are asked for, so a key costs the same in a table of any length. */
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import type { EditorState, Line, Text } from "@codemirror/state";
import type { SyntaxNode, Tree } from "@lezer/common";

import { type Align, alignOf, parseRow, type Row, type TextRange } from "./cells.ts";

/** The number of the delimiter row. The header is row 0, and the rows below count from 1. */
export const RULE = -1;

/** How long a key may wait for the parser to reach a table. */
const PARSE_MS = 50;

export interface CellPosition {
  row: number;
  column: number;
}

export class Grid implements TextRange {
  /** The number of rows, with the header. */
  readonly height: number;
  readonly aligns: readonly Align[];
  readonly #firstLine: number;

  constructor(
    readonly doc: Text,
    readonly from: number,
    readonly to: number,
  ) {
    this.#firstLine = doc.lineAt(from).number;
    this.height = doc.lineAt(to).number - this.#firstLine;
    this.aligns = this.row(RULE).cells.map((cell) => alignOf(this.text(cell)));
  }

  get width(): number {
    return this.aligns.length;
  }

  /** What stands before each row in a quote or a list. */
  get margin(): string {
    return this.text({ from: this.line(RULE).from, to: this.row(RULE).from });
  }

  line(row: number): Line {
    return this.doc.line(this.#firstLine + (row === RULE ? 1 : row === 0 ? 0 : row + 1));
  }

  row(row: number): Row {
    const { from, text } = this.line(row);
    const start = row === 0 ? this.from - from : text.search(/[^ \t>]|$/);
    return parseRow(text.slice(start), from + start);
  }

  /** Returns the number of the row at a position, or of the nearest row. */
  rowAt(at: number): number {
    const line = Math.min(this.doc.lineAt(at).number - this.#firstLine, this.height);
    return line === 1 ? RULE : Math.max(0, line - 1);
  }

  text({ from, to }: TextRange): string {
    return this.doc.sliceString(from, to);
  }
}

/** On a slow device a key can leave the parser short of a table, which would then show its pipes and lose its guard. */
export function treeUpTo(state: EditorState, to: number): Tree {
  const tree = syntaxTree(state);
  return (tree.length < to && ensureSyntaxTree(state, to, PARSE_MS)) || tree;
}

/** Returns the table in a position's line, or null. */
export function tableAt(state: EditorState, at: number): SyntaxNode | null {
  const { to, text } = state.doc.lineAt(at);
  let node: SyntaxNode | null = (text.includes("|") ? treeUpTo(state, to) : syntaxTree(state)).resolveInner(to, -1);
  while (node && node.name !== "Table") node = node.parent;
  return node;
}

export function gridAt(state: EditorState, at: number): Grid | null {
  const node = tableAt(state, at);
  return node && new Grid(state.doc, node.from, node.to);
}

/** Returns the table that contains the whole selection, or null. */
export function selectedGrid(state: EditorState): Grid | null {
  const { from, to } = state.selection.main;
  const grid = state.selection.ranges.length === 1 ? gridAt(state, from) : null;
  return grid && to <= grid.to ? grid : null;
}
