/** Puts a backslash before the signs that an edit would turn into syntax, and before no others. */
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import { type ChangeDesc, type ChangeSet, type EditorState, type Line, MapMode } from "@codemirror/state";
import type { Tree } from "@lezer/common";

import { type TextRange, textBlockAt } from "../../../../markdown/elements/text-ranges.ts";
import { fenceAt } from "../edges/fence.ts";
import { maskingBrackets } from "./masks.ts";
import { isInVerbatim, near, type Syntax, syntaxIn, VERBATIM } from "./syntax.ts";

/** An edit that has no new escapes yet. Ranges and positions are in the text `after` it. */
export interface Written {
  before: EditorState;
  after: EditorState;
  changes: ChangeDesc;
  /** The inserted text that must be read as it stands. All other inserted text is Markdown. */
  literal: readonly TextRange[];
  /** The signs that are meant as syntax. */
  meant: ReadonlySet<number>;
  /** The backslashes that go unless they are still needed. */
  loose: readonly number[];
}

/** A round escapes one sign of each pair, and the signs that are left can pair up again. */
const MAX_ROUNDS = 200;
/** Longer than other waits for the parser, because a sign that is missed changes what people read. */
const PARSE_TIMEOUT_MS = 2_000;

export function treeUpTo(state: EditorState, at: number): Tree {
  return ensureSyntaxTree(state, Math.min(at, state.doc.length), PARSE_TIMEOUT_MS) ?? syntaxTree(state);
}

/** Returns the backslashes to add and to remove. */
export function escapesFor(edit: Written): ChangeSet {
  const { after, loose } = edit;
  const [isPlain, places, escaped] = [plainSigns(edit), placesOf(edit), new Set<number>()];
  const wasEscaped = new Set(loose.map((at) => at + 1));
  for (let round = 0; ; round++) {
    const removed = loose.filter((at) => !escaped.has(at + 1)).map((at) => ({ from: at, to: at + 1 }));
    const added = [...escaped].filter((at) => !wasEscaped.has(at)).map((from) => ({ from, insert: "\\" }));
    const changes = after.changes([...removed, ...added].sort((a, b) => a.from - b.from));
    if (round === MAX_ROUNDS) return changes;
    const state = changes.empty ? after : after.update({ changes, filter: false }).state;
    const origin = originsOf(changes);
    const isStray = (at: number): boolean => {
      const old = origin(at);
      return old !== null && !escaped.has(old) && isPlain(old);
    };
    const ranges = places.map(({ from, to }) => ({ from: changes.mapPos(from, -1), to: changes.mapPos(to, 1) }));
    const tree = treeUpTo(state, ranges.at(-1)?.to ?? 0);
    const strays = ranges.flatMap((range) => straysIn(state, tree, range, isStray));
    if (strays.length === 0) return changes;
    // A stray definition makes links of other brackets, which need no backslash once the definition is gone.
    const definitions = strays.filter((at) => beginsDefinition(state.doc.lineAt(at), at));
    for (const at of definitions.length > 0 ? definitions : strays) escaped.add(origin(at)!);
  }
}

function beginsDefinition({ from, text }: Line, at: number): boolean {
  return /^[ >]*(?=\[[^\]]+\]:)/.exec(text)?.[0].length === at - from;
}

/** Returns the lines in which signs may have changed their meaning. The middle of inserted Markdown has none that matter. */
function placesOf({ after, changes, literal }: Written): TextRange[] {
  const { doc } = after;
  const touched = [...literal];
  changes.iterChangedRanges((_from, _to, from, to) => touched.push({ from, to: from }, { from: to, to }));
  const places: TextRange[] = [];
  for (const range of touched.sort((a, b) => a.from - b.from)) {
    // The next line may have become an underline, or the start of a block.
    const [from, to] = [doc.lineAt(range.from).from, doc.lineAt(Math.min(doc.length, doc.lineAt(range.to).to + 1)).to];
    const [last, place] = [places.at(-1), near({ from, to }, range)];
    if (last && place.from <= last.to) last.to = Math.max(last.to, place.to);
    else places.push(place);
  }
  return places;
}

function straysIn(state: EditorState, tree: Tree, range: TextRange, isStray: (at: number) => boolean): number[] {
  const all = syntaxIn(state, tree, range);
  const grown = lengtheningSigns(state, tree, range, all, isStray);
  // Broken code is mended first, because a backslash among its words would show.
  const backticks = grown.filter((at) => state.sliceDoc(at, at + 1) === "`");
  if (backticks.length > 0) return backticks;
  const unwanted = all.filter((syntax) => strayRun(syntax, isStray).length > 0 && !isCellPipe(state, tree, syntax));
  // A new backslash pairs the rest of a row of backslashes anew.
  const follows = ({ name, from }: Syntax): boolean =>
    name === "Escape" && unwanted.some((other) => other.name === name && other.to === from && state.sliceDoc(from - 1, from) === "\\");
  const found = unwanted.filter((syntax) => !follows(syntax));
  // Stray code, a stray tag or a stray escape that swallows a real marker or a bracket makes the rest of its block look different, so the rest waits for the next round.
  const swallows = ({ name, from, to }: Syntax): boolean =>
    (VERBATIM.test(name) || name === "Escape") &&
    Array.from(state.sliceDoc(from, to).matchAll(/[\\`$*_~<>]|([[\]])/g)).some(
      ({ 1: bracket, index }) => bracket || !isStray(from + index),
    );
  const firsts = new Map<number | undefined, Syntax>();
  for (const syntax of found.filter(swallows).reverse()) firsts.set(textBlockAt(tree, syntax.from)?.from, syntax);
  const sure =
    firsts.size === 0 ? found : found.filter((syntax) => (firsts.get(textBlockAt(tree, syntax.from)?.from) ?? syntax) === syntax);
  const strays = sure.flatMap((syntax) => strayRun(syntax, isStray));
  if (strays.length > 0) return strays;
  return grown.length > 0 ? grown : maskingBrackets(state.doc, tree, range, all).filter(isStray);
}

/** A sign that lengthens a marker can break the marker without becoming syntax. */
function lengtheningSigns(
  state: EditorState,
  tree: Tree,
  range: TextRange,
  all: readonly Syntax[],
  isStray: (at: number) => boolean,
): number[] {
  return Array.from(state.sliceDoc(range.from, range.to).matchAll(/\\.|([*_~`$])\1+/g)).flatMap(({ 0: signs, 1: sign, index }) => {
    const from = range.from + index;
    if (!sign || !textBlockAt(tree, from)) return [];
    // Code whose closing marker has grown reaches on to the next code's marker.
    if (sign !== "`" && all.some((syntax) => isInVerbatim(from, syntax) && syntax.from < from)) return [];
    const plain = Array.from(signs, (_, at) => from + at).filter(isStray);
    return plain.length < signs.length ? plain : [];
  });
}

function strayRun({ signs }: Syntax, isStray: (at: number) => boolean): number[] {
  return signs.find((run) => run.some(isStray))?.filter(isStray) ?? [];
}

/** The table has written that backslash. */
function isCellPipe(state: EditorState, tree: Tree, { from, to }: Syntax): boolean {
  return to - from === 2 && state.sliceDoc(from, to) === "\\|" && textBlockAt(tree, from)?.name === "TableCell";
}

/** Returns the test for whether a character must be read as it stands: it is literal new text, or it was read so before. */
function plainSigns({ before, changes, literal, meant }: Written): (at: number) => boolean {
  const origin = originsOf(changes);
  const read = new Map<number, { range: TextRange; signs: Set<number> }>();
  return (at) => {
    if (meant.has(at)) return false;
    const old = origin(at);
    if (old === null) return literal.some(({ from, to }) => from <= at && at < to) && !isInKeptFence(before, changes, at);
    const tree = treeUpTo(before, before.doc.lineAt(old).to);
    const block = textBlockAt(tree, old);
    if (!block) return false;
    // A command that removes a backslash means its sign.
    if (tree.resolveInner(old, 1).name === "Escape" && tree.resolveInner(old, 1).from < old && origin(at - 1) !== old - 1) return false;
    let known = read.get(block.from);
    if (!known || old < known.range.from || old >= known.range.to) {
      const range = near(block, { from: old, to: old });
      known = {
        range,
        signs: new Set(syntaxIn(before, tree, range).flatMap((syntax) => [...syntax.signs.flat(), ...keptCode(before, syntax, changes)])),
      };
      read.set(block.from, known);
    }
    return !known.signs.has(old);
  };
}

/** Whether new text was written into a code block that keeps its fences. A stray fence above can make that code look like words for a round. */
function isInKeptFence(before: EditorState, changes: ChangeDesc, at: number): boolean {
  const place = changes.invertedDesc.mapPos(at, -1);
  const fence = fenceAt(before, place);
  if (!fence?.body || fence.isFormula || place < fence.body.from || place > fence.body.to) return false;
  return [fence.open, fence.close].every(({ from }) => changes.mapPos(from, 1, MapMode.TrackAfter) !== null);
}

/** Returns the positions in code that keeps both its markers. A backslash would show there. */
function keptCode(state: EditorState, { name, from, to }: Syntax, changes: ChangeDesc): number[] {
  const isKept = name === "InlineCode" && [from, to - 1].every((at) => changes.mapPos(at, 1, MapMode.TrackAfter) !== null);
  return isKept ? Array.from(state.sliceDoc(from, to).matchAll(/[^`]/g), ({ index }) => from + index) : [];
}

/** Returns where each character was before the changes, or null if they inserted it. `mapPos` would walk all changes for each character. */
function originsOf(changes: ChangeDesc): (at: number) => number | null {
  const kept: { old: number; from: number; to: number }[] = [];
  changes.iterGaps((old, from, length) => kept.push({ old, from, to: from + length }));
  return (at) => {
    let [low, high] = [0, kept.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (kept[middle]!.to <= at) low = middle + 1;
      else high = middle;
    }
    const gap = kept[low];
    return gap && gap.from <= at ? gap.old + at - gap.from : null;
  };
}
