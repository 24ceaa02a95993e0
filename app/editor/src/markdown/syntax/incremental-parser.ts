/**
 * Reparses a long Markdown document only from the last block before a change to the first heading after it. Lezer would visit every other block on each
 * key; here they are reused as whole subtrees.
 */
import { NodeProp, NodeType, Parser, Tree, TreeFragment, type Input, type PartialParse, type SyntaxNode } from "@lezer/common";
import type { MarkdownParser } from "@lezer/markdown";

import { SingleStepParse } from "./single-step-parse.ts";

/** Shorter documents are parsed whole. In UTF-16 units. */
const MIN_LENGTH = 10_000;

/** How far past a change to look for a heading, in UTF-16 units. */
const MAX_HEADING_DISTANCE = 50_000;

/** The chunk size when searching for a line's start or end. */
const STRIDE = 1_000;

/** Blocks per subtree, and subtrees per parent subtree. */
const FAN_OUT = 32;

/** Blocks that can continue after blank lines. */
const OPEN_ENDED = new Set(["CodeBlock", "ListItem", "BulletList", "OrderedList", "FootnoteDefinition"]);

/** The level of each subtree built here: 1 holds blocks and 2 holds subtrees. Two fixed levels keep the tree from deepening with each key. */
const levels = new WeakMap<Tree, number>();

/** The lines that followed each tree when it was built. A fragment's `openEnd` cannot tell a change there from a parse that stopped short. */
const linesAfterTree = new WeakMap<Tree, string>();

/** A block or subtree and its offset in the document. */
interface PositionedTree {
  tree: Tree;
  at: number;
}

/** The reusable start and end of the previous tree. */
interface Reusable {
  before: PositionedTree[];
  /** The start of the range to reparse. */
  from: number;
  /** The end of the range to reparse. */
  to: number;
  after: PositionedTree[];
  /** Where `after` ends. */
  end: number;
}

/** Produces the same syntax as the Markdown parser that it wraps. */
export class IncrementalParser extends Parser {
  constructor(readonly markdown: MarkdownParser) {
    super();
  }

  createParse(input: Input, fragments: readonly TreeFragment[], ranges: readonly { from: number; to: number }[]): PartialParse {
    const [range] = ranges;
    const usable = fragments.flatMap((fragment) => beforeOpenFootnote(fragment, input)).flatMap(beforeChangedBlock);
    if (ranges.length !== 1 || range!.from !== 0) return this.markdown.createParse(input, usable, ranges);
    const parse = (from: number, to: number): PartialParse => {
      const part = this.markdown.createParse(input, usable, [{ from, to }]);
      return to - from < MIN_LENGTH ? new SingleStepParse(part) : part;
    };
    if (range!.to < MIN_LENGTH) return parse(0, range!.to);
    return new IncrementalParse(input, findReusable(fragments, range!.to, input), range!.to, parse);
  }
}

/** Ends a fragment where the long paragraph or table starts in which it ends. Lezer would read that block backwards in search of a blank line. */
function beforeChangedBlock(fragment: TreeFragment): TreeFragment[] {
  const { to, tree, offset, openEnd } = fragment;
  const block = openEnd ? tree.topNode.childBefore(to + offset) : null;
  if (!block || !/^(Paragraph|Table)$/.test(block.name) || block.to < to + offset || block.to - block.from < MIN_LENGTH) return [fragment];
  return endBefore(fragment, block);
}

/** Ends a fragment before a footnote that the changed line could continue. Lezer expects only lists and code to go on after a blank line. */
function beforeOpenFootnote(fragment: TreeFragment, input: Input): TreeFragment[] {
  if (!fragment.openEnd) return [fragment];
  const line = startOfLine(input, fragment.to) + fragment.offset;
  for (let block = fragment.tree.topNode.childBefore(line); block?.type.is("BlockContext"); block = block.childBefore(line)) {
    if (block.name === "FootnoteDefinition") return endBefore(fragment, block);
  }
  return [fragment];
}

function endBefore({ from, tree, offset, openStart }: TreeFragment, block: SyntaxNode): TreeFragment[] {
  return block.from - offset > from ? [new TreeFragment(from, block.from - offset, tree, offset, openStart, true)] : [];
}

class IncrementalParse implements PartialParse {
  #part: PartialParse;
  #stop: number | null = null;

  constructor(
    private readonly input: Input,
    private readonly reusable: Reusable,
    private readonly length: number,
    private readonly parse: (from: number, to: number) => PartialParse,
  ) {
    this.#part = parse(reusable.from, reusable.to);
  }

  advance(): Tree | null {
    const part = this.#part.advance();
    if (part === null) return null;
    const { reusable } = this;
    if (reusable.after.length === 0 || endsBlank(part, reusable, this.input)) {
      const tree = joinTrees(reusable, part);
      linesAfterTree.set(tree, linesAfter(this.input, tree.length));
      return tree;
    }
    // The change extends past the heading, for example because a fence was opened.
    reusable.after = [];
    this.#part = this.parse(reusable.from, this.length);
    if (this.#stop !== null) this.#part.stopAt(this.#stop);
    return null;
  }

  get parsedPos(): number {
    return this.#part.parsedPos;
  }

  get stoppedAt(): number | null {
    const { after, end } = this.reusable;
    if (after.length === 0) return this.#part.stoppedAt;
    return end < this.length ? end : null;
  }

  /** The short range up to a heading is always parsed in full. */
  stopAt(position: number): void {
    this.#stop = position;
    if (this.reusable.after.length === 0) this.#part.stopAt(position);
  }
}

function findReusable(fragments: readonly TreeFragment[], length: number, input: Input): Reusable {
  const [first, last] = [fragments[0], fragments.at(-1)];
  const { before, from } = (first && reusableStart(first, input)) ?? { before: [], from: 0 };
  const reusable: Reusable = { before, from: Math.min(from, length), to: length, after: [], end: length };
  if (fragments.length <= 2 && last && last.from > 0 && reachesEnd(last, input)) reuseEnd(last, reusable, input);
  return reusable;
}

/** Returns the reusable blocks of a fragment at the document's start, the same ones that Lezer would reuse. */
function reusableStart({ from, to, offset, openEnd, tree }: TreeFragment, input: Input): Pick<Reusable, "before" | "from"> | null {
  if (from !== 0 || offset !== 0 || !tree.type.isTop) return null;
  const before: PositionedTree[] = [];
  collect(tree, 0, 0, startOfLine(input, to) - (openEnd ? 2 : 1), before);
  dropOpenEnded(before);
  const last = before.at(-1);
  return last ? { before, from: last.at + last.tree.length + 1 } : null;
}

/** Whether a fragment reaches the end of the previous parse, which may stop short in a long document, with no change right after it. */
function reachesEnd({ to, offset, tree }: TreeFragment, input: Input): boolean {
  return to + offset === tree.length && linesAfterTree.get(tree) === linesAfter(input, to);
}

/** Returns the two lines from a position, which is as far as the Markdown parser looks past a block. */
function linesAfter(input: Input, position: number): string {
  for (let size = STRIDE; ; size *= 2) {
    const lines = input.read(position, Math.min(position + size, input.length)).split("\n", 3);
    if (lines.length === 3 || position + size >= input.length) return lines.slice(0, 2).join("\n");
  }
}

/** Reuses the final fragment from the first heading after a blank line, where lists and quotes have ended. */
function reuseEnd({ from, to, offset, tree }: TreeFragment, reusable: Reusable, input: Input): void {
  for (let node = tree.topNode.childAfter(from + offset); node && node.from - offset < from + MAX_HEADING_DISTANCE; node = node.nextSibling) {
    const at = node.from - offset;
    const isStart = at > from && node.name.startsWith("ATXHeading") && input.read(at - 2, at) === "\n\n";
    if (!isStart || at <= reusable.from) continue;
    reusable.to = at;
    reusable.end = to;
    collect(tree, -offset, at, Infinity, reusable.after);
    return;
  }
}

function startOfLine(input: Input, position: number): number {
  for (let end = position; end > 0; end -= STRIDE) {
    const start = Math.max(0, end - STRIDE);
    const found = input.read(start, end).lastIndexOf("\n");
    if (found >= 0) return start + found + 1;
  }
  return 0;
}

/** Collects the parts of a subtree that lie within a range, in as few pieces as possible. Returns whether more may follow. */
function collect(parent: Tree, start: number, from: number, to: number, items: PositionedTree[]): boolean {
  for (const [n, tree] of parent.children.entries()) {
    const at = start + parent.positions[n]!;
    if (at + tree.length < from) continue;
    if (!(tree instanceof Tree)) return false;
    if (at < from && !tree.type.isAnonymous) continue;
    const isWhole = at >= from && at + tree.length <= to;
    if (!tree.type.isAnonymous && !isWhole) return false;
    if (!tree.type.isAnonymous || (levels.has(tree) && isWhole)) items.push({ tree, at });
    else if (!collect(tree, at, from, to, items)) return false;
  }
  return true;
}

/** Drops trailing blocks that could continue past their last line. */
function dropOpenEnded(items: PositionedTree[]): void {
  for (let last = items.pop(); last; last = items.pop()) {
    if (last.tree.type.isAnonymous) collect(last.tree, last.at, 0, Infinity, items);
    else if (last.tree.type.is("Block") && !OPEN_ENDED.has(last.tree.type.name)) return void items.push(last);
  }
}

/** Whether the parsed range ends with a blank line. An unclosed block would reach its end. */
function endsBlank(part: Tree, { from, to }: Reusable, input: Input): boolean {
  const end = from + (part.topNode.lastChild?.to ?? 0);
  return part.topNode.lastChild === null || /^\s*\n\s*\n$/.test(input.read(end, to));
}

function joinTrees({ before, from, after, end }: Reusable, part: Tree): Tree {
  const items = [...before];
  collect(part, from, 0, Infinity, items);
  items.push(...after);
  const props = part.propValues.filter(([prop]) => prop === NodeProp.contextHash);
  const children = group(group(items, 1, props), 2, props);
  const length = after.length > 0 ? end : from + part.length;
  return new Tree(part.type, children.map(({ tree }) => tree), children.map(({ at }) => at), length, part.propValues);
}

/** Groups lower-level items into subtrees of the given level. */
function group(items: readonly PositionedTree[], level: number, props: Tree["propValues"]): PositionedTree[] {
  const groups: PositionedTree[] = [];
  let run: PositionedTree[] = [];
  const close = (): void => {
    const [first, last] = [run[0], run.at(-1)];
    if (!first || !last) return;
    const positions = run.map(({ at }) => at - first.at);
    const tree = new Tree(NodeType.none, run.map((item) => item.tree), positions, last.at + last.tree.length - first.at, props);
    levels.set(tree, level);
    groups.push({ tree, at: first.at });
    run = [];
  };
  for (const item of items) {
    if ((levels.get(item.tree) ?? 0) < level) {
      run.push(item);
      if (run.length === FAN_OUT) close();
    } else {
      close();
      groups.push(item);
    }
  }
  close();
  return groups;
}
