/**
 * Three people type unique words, delete, move, undo and comment, while their frames lag. The oracle only knows what each of them saw and did.
 * Every word ends with a space, and a line is a sentence.
 */
import { random } from "./random.ts";
import { type Replica, settle } from "./replica.ts";

export const FIRST_TEXT = Array.from({ length: 8 }, (_, line) => `a${line}0x a${line}1x a${line}2x a${line}3x \n`).join("");

const STEPS = 60;
const WORD = /[aw]\d+x /g;

export interface Comments {
  /** Comments on a range of what a person sees, and returns false if the server refuses. */
  add(person: Replica, from: number, to: number): Promise<boolean>;
  /** The words that each comment is on now, in their order of creation, or null if it is detached. */
  read(): Promise<(string | null)[]>;
}

export interface Outcome {
  /** Edits that changed a line which somebody else's unseen move took, and the reverse. */
  crossings: number;
  notices: number;
  faults: string[];
  comments: number;
  detached: number;
}

/** What a person did, and what takes it back. */
type Deed = { kind: "typed"; word: string } | { kind: "deleted"; words: string[] } | { kind: "moved" | "cut" | "pasted" };

/** For reading a failed game: the lines that an edit has changed, before and after. */
function difference(before: string, after: string): string {
  const [old, now] = [before.split("\n"), after.split("\n")];
  while (old.length > 0 && old[0] === now[0]) for (const lines of [old, now]) lines.shift();
  while (old.length > 0 && old.at(-1) === now.at(-1)) for (const lines of [old, now]) lines.pop();
  return `${old.join("/")} → ${now.join("/")}`.replaceAll("x ", "·");
}

const wordsOf = (text: string): string[] => text.match(WORD) ?? [];

class Oracle {
  /** For each word, the words that stood to its left and right in its line when it was written. */
  readonly neighbours = new Map<string, [left: string[], right: string[]]>();
  readonly writers = new Map<string, Set<Replica>>();
  readonly deleters = new Map<string, Map<Replica, "deleted" | "undid">>();
  /** Words that somebody has taken out of their sentence on purpose, and those written beside them. */
  readonly loose = new Set<string>();
  /** The words that stood right beside a word when it was written or deleted. */
  readonly beside = new Map<string, string[]>();
  readonly comments: string[][] = [];

  constructor() {
    for (const line of FIRST_TEXT.split("\n"))
      for (const [at, word] of wordsOf(line).entries())
        this.neighbours.set(word, [wordsOf(line).slice(0, at), wordsOf(line).slice(at + 1)]);
  }

  touch(person: Replica, words: string[]): void {
    for (const word of words) this.writers.set(word, (this.writers.get(word) ?? new Set()).add(person));
  }

  standBeside(word: string, left: string[], right: string[]): void {
    this.beside.set(word, [...(this.beside.get(word) ?? []), ...left.slice(-1), ...right.slice(0, 1)]);
  }

  delete(person: Replica, words: string[], what: "deleted" | "undid"): void {
    for (const word of words) this.deleters.set(word, (this.deleters.get(word) ?? new Map()).set(person, what));
  }

  judge(text: string): string[] {
    const [all, lines] = [wordsOf(text), text.split("\n").map(wordsOf)];
    const isTold = (people: Iterable<Replica>, word: string): boolean =>
      [...people].some(({ doubts }) => doubts.some(({ own, theirs }) => `${own} ${theirs} `.includes(word.trim())));
    const isLoose = (word: string, asked: string[] = []): boolean =>
      this.loose.has(word) || (!asked.includes(word) && (this.beside.get(word) ?? []).some((next) => isLoose(next, [...asked, word])));
    return [...this.neighbours].flatMap(([word, [left, right]]) => {
      const count = all.filter((each) => each === word).length;
      const deleters = [...(this.deleters.get(word) ?? [])];
      const writers = this.writers.get(word) ?? [];
      if (deleters.length > 0 && deleters.every(([, what]) => what === "deleted"))
        return count === 0 ||
          isTold(
            deleters.map(([person]) => person),
            word,
          )
          ? []
          : `${word}is back`;
      if (count === 0) return deleters.some(([, what]) => what === "deleted") || isTold(writers, word) ? [] : `${word}is lost`;
      if (count > 1) return isTold(writers, word) ? [] : `${word}stands ${count} times`;
      const line = lines.find((words) => words.includes(word))!;
      const stands = (other: string): boolean => all.includes(other) && !isLoose(other);
      const [before, after] = [left.findLast(stands), right.find(stands)];
      const [follows, precedes] = [line.slice(0, line.indexOf(word)).includes(before!), line.slice(line.indexOf(word)).includes(after!)];
      // Somebody can type beside letters that are about to follow a move, and then has two neighbours from different sentences.
      const areParted = word.startsWith("w") && !lines.some((words) => words.includes(before!) && words.includes(after!));
      const isBeside = areParted && before && after ? follows || precedes : (!before || follows) && (!after || precedes);
      const isExcused = [word, before, after].some((each) => each && isTold(this.writers.get(each) ?? [], each));
      return isBeside || isLoose(word) || isExcused ? [] : `${word}is not between ${before ?? "the start "}and ${after ?? "the end"}`;
    });
  }
}

/** One person's hands. */
class Hands {
  deeds: Deed[] = [];
  /** What must happen before anything else: the rest of a word, a paste, or a second Undo. */
  pending: (() => void)[] = [];

  constructor(readonly person: Replica) {}
}

export interface Conditions {
  /** Whether pages go offline and reload. */
  isRough: boolean;
  comments?: Comments;
  log?: (line: string) => void;
}

export async function restructure(people: Replica[], seed: number, { isRough, comments, log }: Conditions): Promise<Outcome> {
  const next = random(seed * 7919 + 1);
  const pick = <T>(some: readonly T[]): T | undefined => some[next(some.length)];
  const oracle = new Oracle();
  const all = people.map((person) => new Hands(person));
  /** Each edit with the lines' words that it touched, and the Yjs state from which the others could know of it. */
  const edits: { person: Replica; words: string[]; isMove: boolean; unseenBy: Set<Replica> }[] = [];
  let [written, crossings] = [0, 0];
  const note = (person: Replica, words: string[], isMove: boolean): void => {
    const crossed = edits.filter(
      (edit) => edit.unseenBy.has(person) && (isMove || edit.isMove) && edit.words.some((word) => words.includes(word)),
    );
    crossings += crossed.length;
    edits.push({ person, words, isMove, unseenBy: new Set(people.filter((other) => other !== person)) });
  };
  const startsOf = (text: string): number[] => [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
  const gapsOf = (text: string): number[] =>
    [...text.matchAll(WORD)].flatMap(({ index, 0: word }) => [index, index + word.length]).filter((at) => !/\S/.test(text[at - 1] ?? ""));
  const lineAt = (text: string, at: number): [string, string] => [text.slice(0, at).split("\n").at(-1)!, text.slice(at).split("\n")[0]!];

  function type({ person, deeds, pending }: Hands): void {
    const [word, at] = [`w${written++}x `, pick(gapsOf(person.text)) ?? 0];
    const [left, right] = lineAt(person.text, at).map(wordsOf) as [string[], string[]];
    oracle.neighbours.set(word, [left, right]);
    oracle.standBeside(word, left, right);
    oracle.touch(person, [word]);
    note(person, [...left, ...right], false);
    const split = next(3) === 0 ? 1 + next(word.length - 1) : word.length;
    person.begin().select(at).type(word.slice(0, split));
    if (split < word.length) pending.push(() => person.type(word.slice(split)));
    deeds.push({ kind: "typed", word });
  }

  function erase({ person, deeds }: Hands): void {
    const found = pick([...person.text.matchAll(WORD)]);
    if (!found) return;
    const [from, to] = [found.index, found.index + found[0].length];
    oracle.standBeside(found[0], wordsOf(lineAt(person.text, from)[0]), wordsOf(lineAt(person.text, to)[1]));
    person.begin();
    if (next(2) === 0) person.delete(from, to);
    else for (let end = to; end > from; end--) person.delete(end - 1, end);
    oracle.delete(person, [found[0]], "deleted");
    oracle.touch(person, [found[0]]);
    note(person, [found[0]], false);
    deeds.push({ kind: "deleted", words: [found[0]] });
  }

  function move({ person, deeds, pending }: Hands): void {
    const { text } = person;
    const style = pick(["lines", "lines", "line", "drag", "drag", "phrase"] as const)!;
    const starts = startsOf(text);
    const line = next(starts.length - 1);
    let [from, to] = [
      starts[line]!,
      starts[Math.min(starts.length - 1, line + 1 + (style === "lines" || style === "drag" ? next(3) : 0))]!,
    ];
    if (style === "line") to -= 1;
    if (style === "phrase")
      [from = 0, to = 0] = [0, 1].map(() => pick(gapsOf(text).filter((at) => from <= at && at < to))!).sort((a, b) => a - b);
    const words = wordsOf(text.slice(from, to));
    const goal = pick(starts.filter((at) => at < from || at > to));
    if (words.length === 0 || goal === undefined) return;
    if (style === "phrase") for (const word of words) oracle.loose.add(word);
    oracle.touch(person, words);
    note(person, words, true);
    if (style === "drag") {
      person.drag(from, to, goal);
      return void deeds.push({ kind: "moved" });
    }
    person.cut(from, to);
    deeds.push({ kind: "cut" });
    pending.push(() => {
      const at = pick(style === "phrase" ? gapsOf(person.text) : startsOf(person.text)) ?? 0;
      person.begin().select(at);
      if (style === "line") person.insert("\n").select(at);
      person.paste();
      note(person, words, true);
      deeds.push({ kind: "pasted" });
    });
  }

  function undo({ person, deeds, pending }: Hands): void {
    const deed = deeds.pop();
    if (!deed) return;
    person.undo.undo();
    if (deed.kind === "typed") oracle.delete(person, [deed.word], "deleted");
    if (deed.kind === "deleted") oracle.delete(person, deed.words, "undid");
    if (deed.kind === "pasted" && deeds.pop()) pending.push(() => person.undo.undo());
  }

  async function comment({ person }: Hands): Promise<void> {
    const found = pick([...person.text.matchAll(/([aw]\d+x ){2}/g)]);
    if (found && (await comments?.add(person, found.index, found.index + found[0].length - 1))) oracle.comments.push(wordsOf(found[0]));
  }

  await settle(...people);
  for (let step = 0; step < STEPS; step++) {
    const hands = pick(all)!;
    const { person, pending } = hands;
    const [choice, before] = [next(20), person.text];
    const act =
      pending.length > 0
        ? pending.shift()!
        : choice < 7
          ? type
          : choice < 10
            ? erase
            : choice < 14
              ? move
              : choice < 17
                ? undo
                : choice < 18
                  ? comment
                  : null;
    await act?.(hands);
    if (!act && isRough) {
      if (choice === 19) hands.deeds = [];
      await (choice === 19 ? person.reload() : person.disconnect());
    }
    log?.(
      `${people.indexOf(person)} ${act ? act.name || "goes on" : choice === 19 ? "reload" : "offline"}: ${difference(before, person.text)}`,
    );
    for (const other of people) {
      if (!other.isOnline && next(6) === 0) await other.connect();
      if (next(2) === 0) await other.send(next(3) === 0 ? 1 + next(3) : Infinity);
      const [unheard, updates] = [other.text, other.updates];
      if (next(2) === 0) other.receive(next(3) === 0 ? 1 + next(3) : Infinity);
      if (other.text !== unheard)
        log?.(`  ${people.indexOf(other)} ${other.updates > updates ? "repairs" : "hears"}: ${difference(unheard, other.text)}`);
      if (other.inbox.length === 0) other.moves.checkDoubts();
    }
    for (const edit of edits)
      if (edit.person.isOnline && edit.person.isIdle)
        for (const other of people) if (other.isOnline && other.isIdle) edit.unseenBy.delete(other);
  }
  for (const { pending } of all) for (const act of pending) act();
  await settle(...people);

  const { text } = people[0]!;
  log?.(text);
  const faults = people.some((person) => person.text !== text) ? ["the texts differ"] : oracle.judge(text);
  const passages = (await comments?.read()) ?? [];
  passages.forEach((passage, at) => {
    const [words, on] = [oracle.comments[at]!, wordsOf(`${passage ?? ""} `)];
    const left = words.filter((word) => wordsOf(text).includes(word) && !oracle.loose.has(word));
    if (passage !== null && left.length > 0 && !words.some((word) => on.includes(word)))
      faults.push(`the comment on ${words.join("")}is on ${passage}`);
  });
  const detached = passages.filter((passage, at) => passage === null && oracle.comments[at]!.some((word) => text.includes(word))).length;
  return { crossings, notices: people.reduce((sum, { doubts }) => sum + doubts.length, 0), faults, comments: passages.length, detached };
}
