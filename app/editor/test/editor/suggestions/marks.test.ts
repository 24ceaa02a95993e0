import { redo, undo } from "@codemirror/commands";
import { EditorState, Transaction, type ChangeSpec, type TransactionSpec } from "@codemirror/state";
import { EditorView, type DecorationSet } from "@codemirror/view";
import assert from "node:assert/strict";
import { mock, test, type TestContext } from "node:test";
import * as Y from "yjs";

import type { LiveThread, SuggestedEdit } from "../../../src/base/contract/contract.ts";
import type { SuggestionSender } from "../../../src/sync/suggestions/sender.ts";
import { toBase, toView } from "../../../src/sync/positions/base-text.ts";
import { activateThread, activeThread, threadAnchors } from "../../../src/editor/threads/anchors.ts";
import { encodeEdits } from "../../../src/sync/suggestions/resolved-edits.ts";
import { openSuggestions, SuggestionMarks } from "../../../src/editor/suggestions/marks.ts";
import { followUpId } from "../../../src/sync/suggestions/follow-up.ts";
import type { SuggestedTextWidget } from "../../../src/editor/suggestions/widget.ts";
import { overlayField } from "../../../src/editor/suggestions/mode/field.ts";
import { reanchor } from "../../../src/sync/suggestions/reanchor.ts";
import { SuggestingMode } from "../../../src/editor/suggestions/mode/index.ts";
import { ThreadMarks } from "../../../src/editor/threads/marks.ts";
import { setUp } from "../../support/sender-fixture.ts";

/** Returns an editor's state and decorations, without a browser. */
function editor(content: string, suggests = false, real?: SuggestionSender) {
  const text = new Y.Doc().getText("content");
  if (content !== "") text.insert(0, content);
  const latest = new Map<string, SuggestedEdit[]>();
  const typed: string[] = [];
  const adopted: string[] = [];
  const had = new Map<string, SuggestedEdit[]>();
  const sender = real ?? {
    latest,
    flush: () => undefined,
    attach: () => undefined,
    detach: () => undefined,
    onOutdated: () => undefined,
    onTyped: () => typed.push("typed"),
    scheduleStore: () => typed.push("look"),
    confirmedEdits: (id: string) => had.get(id),
    onAdopted: ({ thread }: { thread: string }, same: boolean) => adopted.push(`${thread} ${same}`),
  } as unknown as SuggestionSender;
  const suggested = new SuggestionMarks(text, sender);
  const suggesting = new SuggestingMode(text, sender);
  const threads = new ThreadMarks(text);
  let state = EditorState.create({
    doc: content,
    extensions: [EditorState.lineSeparator.of("\n"), activeThread, threads.extension, suggested.extension, suggests ? suggesting.extension : []],
  });
  const view = {
    get state() {
      return state;
    },
    dispatch: (spec: Transaction | TransactionSpec) => void (state = spec instanceof Transaction ? spec.state : state.update(spec).state),
  } as EditorView;
  if (suggests) {
    suggesting.enter(view);
    suggested.adoptOwn = (own, list) => suggesting.adoptOwn(own, list);
  }
  const show = (...list: LiveThread[]) => {
    const over = list.flatMap(({ id, suggestion }) =>
      suggestion && suggestion.state !== "open" ? [[id, { accepted: suggestion.state === "accepted", edits: suggestion.edits }] as const] : [],
    );
    // As the sender reports it.
    suggesting.onDecided(new Map(over));
    threads.set(view, list);
    suggested.set(view, list);
  };
  const edit = (from: number, to: number, original: string, replacement: string) => encodeEdits(text, [{ from, to, original, replacement }])[0]!;
  return { text, view, latest, had, typed, adopted, suggesting, show, edit };
}

const thread = (id: string, edits: SuggestedEdit[], more: Partial<LiveThread["suggestion"]> = {}): LiveThread => ({
  id,
  start: edits[0]?.start ?? "",
  end: edits[0]?.end ?? "",
  kind: "suggestion",
  resolved: false,
  suggestion: { mine: false, state: "open", edits, ...more },
});

/** Returns the text with its decorations: `[class text]` for a mark and `{tag text}` for a widget. */
function shown(view: EditorView): string {
  const marks: { at: number; order: number; mark: string }[] = [];
  for (const set of view.state.facet(EditorView.decorations) as readonly DecorationSet[]) {
    for (const cursor = set.iter(); cursor.value; cursor.next()) {
      const { spec } = cursor.value;
      const widget = spec["widget"] as SuggestedTextWidget | undefined;
      if (widget) {
        marks.push({ at: cursor.from, order: 1, mark: `{${widget.tag}${widget.active ? "!" : ""} ${widget.text}}` });
      } else {
        marks.push({ at: cursor.from, order: 2, mark: `[${(spec["class"] as string).replace(/cm-(suggest-)?/g, "")} ` }, { at: cursor.to, order: 0, mark: "]" });
      }
    }
  }
  const text = view.state.doc.toString();
  let out = "";
  let at = 0;
  for (const { at: next, mark } of marks.sort((a, b) => a.at - b.at || a.order - b.order)) {
    out += text.slice(at, next) + mark;
    at = next;
  }
  return out + text.slice(at);
}

const placed = (view: EditorView) => view.state.facet(threadAnchors).flatMap((find) => [...find(view.state)].map(({ thread, from }) => [thread, from]));

test("a suggestion strikes through removed text and shows new text after it", () => {
  const { view, show, edit } = editor("the cat sat");
  show(thread("s", [edit(4, 7, "cat", "cats")]), thread("t", [edit(8, 11, "sat", "stood")]));
  assert.equal(shown(view), "the [del cat]{ins cats} [del sat]{ins stood}");
  assert.deepEqual(placed(view), [["s", 4], ["s", 7], ["t", 8], ["t", 11]]);
});

test("only the words that differ are shown", () => {
  const { view, show, edit } = editor("the cat sat on the mat");
  show(thread("s", [edit(0, 11, "the cat sat", "the old cat sat")]), thread("t", [edit(19, 22, "mat", "mat.")]));
  assert.equal(shown(view), "the {ins old }cat sat on the mat{ins .}");
});

test("an outdated suggestion is only underlined, in all its edits", () => {
  const { view, show, edit, text } = editor("the cat sat\nthe cat ran");
  const edits = [edit(4, 7, "cat", "dog"), edit(16, 19, "cat", "dog")];
  show(thread("s", edits));
  assert.equal(shown(view), "the [del cat]{ins dog} sat\nthe [del cat]{ins dog} ran");
  show(thread("s", [edits[0]!, { ...edits[1]!, original: "cow" }]));
  assert.equal(shown(view), "the [outdated cat] sat\nthe [outdated cat] ran");
  show(thread("s", [edits[0]!, { ...edits[1]!, start: "" }]));
  assert.equal(shown(view), text.toString());
});

test("an open suggestion is not also marked as a thread, but a decided suggestion is", () => {
  const { view, show, edit } = editor("the cat sat");
  show(thread("s", [edit(4, 7, "cat", "dog")], { state: "rejected" }));
  assert.equal(shown(view), "the [thread thread-suggestion cat] sat");
});

test("the active suggestion is highlighted", () => {
  const { view, show, edit } = editor("the cat sat");
  show(thread("s", [edit(4, 7, "cat", "dog")]));
  activateThread(view, "s");
  assert.equal(shown(view), "the [del [active cat]]{ins! dog} sat");
  activateThread(view, "");
  assert.equal(shown(view), "the [del cat]{ins dog} sat");
});

test("local state overrides the page's list, only for the user's own suggestions", () => {
  const { edit } = editor("the cat sat");
  const [old, now] = [[edit(4, 7, "cat", "dog")], [edit(4, 7, "cat", "cow")]];
  const list = [thread("mine", old, { mine: true }), thread("gone", old, { mine: true }), thread("theirs", old), thread("done", old, { state: "accepted" })];
  const open = openSuggestions(list, new Map([["mine", now], ["gone", []], ["theirs", now], ["new", now], ["done", now], ["never", []]]));
  assert.deepEqual(open.map(({ id, edits }) => [id, edits[0]?.replacement]), [["mine", "cow"], ["theirs", "dog"], ["new", "cow"]]);
});

test("suggesting: own suggestions are shown as typed, or like others' if they no longer fit", () => {
  const { view, show, edit, adopted } = editor("the cat sat", true);
  show(thread("mine", [edit(4, 7, "cat", "dog")], { mine: true }), thread("old", [edit(8, 11, "ran", "run")], { mine: true }));
  assert.equal(view.state.doc.toString(), "the dog sat");
  assert.equal(shown(view), "the {del cat}[added dog] [outdated sat]");
  assert.deepEqual(adopted, ["mine true"]);
  assert.deepEqual(placed(view), [["old", 8], ["mine", 4]]);
});

test("suggesting: rejected or withdrawn suggestions are removed, and undo does not duplicate text", () => {
  const { view, show, edit, suggesting } = editor("the cat sat\nhere", true);
  const edits = [edit(4, 7, "cat", "")];
  view.dispatch({ changes: { from: 4, to: 7 }, userEvent: "delete" });
  const { thread: id } = suggesting.collect()[0]!;
  view.dispatch({ changes: { from: 13, insert: "!" }, userEvent: "input.type" });
  show(thread(id, edits, { mine: true, state: "rejected" }));
  assert.equal(view.state.doc.toString(), "the cat sat\nhere!");
  assert.deepEqual(suggesting.collect().map(({ edits }) => edits[0]!.replacement), ["e!"]);
  // Earlier typing can still be undone.
  const turn = (action: typeof undo) => {
    action({ state: view.state, dispatch: (tr) => view.dispatch(tr) });
    return view.state.doc.toString();
  };
  assert.deepEqual([turn(undo), turn(undo), turn(undo)], ["the  sat\nhere!", "the  sat\nhere", "the cat sat\nhere"]);
  assert.deepEqual([turn(redo), turn(redo), turn(redo)], ["the  sat\nhere", "the  sat\nhere!", "the cat sat\nhere!"]);
});

test("suggesting: if an older version of a stored suggestion is accepted, the rest becomes a follow-up", () => {
  for (const tells of ["device", "list"]) {
    const { view, text, show, edit, latest, had, suggesting } = editor("the cat sat", true);
    latest.set("a", [edit(4, 7, "cat", "dog and cow")]);
    if (tells === "device") had.set("a", [edit(4, 7, "cat", "dog")]);
    // The text may arrive before the page's list, which omits some accepted suggestions.
    show();
    assert.equal(view.state.doc.toString(), "the dog and cow sat");
    if (tells === "list") show(thread("a", [edit(4, 7, "cat", "dog")], { mine: true }));
    text.doc!.transact(() => (text.delete(4, 3), text.insert(4, "dog")));
    assert.equal(view.state.doc.toString(), "the dog and cow sat");
    const [{ thread: id, edits }] = suggesting.collect() as [{ thread: string; edits: SuggestedEdit[] }];
    assert.deepEqual([id, edits.map(({ original, replacement }) => [original, replacement])], [followUpId("a"), [[" ", " and cow "]]]);
  }
});

test("suggesting: an acceptance reported before its edit waits for it", (t: TestContext) => {
  mock.timers.enable({ apis: ["setTimeout"] });
  t.after(() => mock.timers.reset());
  const { view, text, show, edit, suggesting } = editor("the cat sat", true);
  const edits = [edit(4, 7, "cat", "dog")];
  show(thread("s", edits, { mine: true }));
  suggesting.onSent(new Set(["s"]));
  show(thread("s", edits, { mine: true, state: "accepted" }));
  assert.equal(view.state.doc.toString(), "the dog sat");
  text.doc!.transact(() => (text.delete(4, 3), text.insert(4, "dog")));
  mock.timers.tick(5_000);
  assert.equal(view.state.doc.toString(), "the dog sat");
  assert.deepEqual(suggesting.collect(), []);
  // It ends even if its edit never arrives.
  const others = [edit(8, 11, "sat", "stood")];
  show(thread("t", others, { mine: true }));
  show(thread("t", others, { mine: true, state: "accepted" }));
  mock.timers.tick(5_000);
  assert.equal(view.state.doc.toString(), "the dog sat");
});

test("suggesting: positions refer to the shared text, whatever is suggested before them", () => {
  const { view, text } = editor("one two three", true);
  view.dispatch({ changes: [{ from: 0, to: 4 }, { from: 8, insert: "and a half " }] });
  assert.equal(view.state.doc.toString(), "two and a half three");
  assert.equal(toBase(view.state, 15, 1), 8);
  assert.equal(toView(view.state, 8, 1), 15);
  assert.equal(toView(view.state, 2, 1), 0);
  const [from, to] = [toBase(view.state, 4, 1), toBase(view.state, 14, -1)];
  assert.ok(from >= to, "suggested text has no extent in the shared text");
  assert.equal(text.toString().slice(toBase(view.state, 0, 1), toBase(view.state, 3, -1)), "two");
});

test("suggesting: typed text is normalised", () => {
  const { view } = editor("ab", true);
  view.dispatch({ changes: [{ from: 0, insert: "x\r\ny\rz" }, { from: 1, insert: "\u0000\ufeff" }] });
  assert.equal(view.state.doc.toString(), "x\ny\nzab");
});

test("suggesting: after leaving, the view shows the shared text", () => {
  const { view, text, suggesting } = editor("the cat sat", true);
  view.dispatch({ changes: { from: 4, to: 7, insert: "dog" } });
  text.insert(0, "Now ");
  assert.equal(view.state.doc.toString(), "Now the dog sat");
  suggesting.leave();
  assert.equal(view.state.doc.toString(), text.toString());
});

test("an edit over the server's limit is split on character boundaries and reloads as one", () => {
  const content = `a${"👍".repeat(12_000)}b`;
  const { text, view, suggesting, show } = editor(content, true);
  view.dispatch({ changes: { from: 0, to: content.length, insert: "short" } });
  const [{ thread: id, edits }] = suggesting.collect() as [{ thread: string; edits: SuggestedEdit[] }];
  assert.deepEqual(edits.map(({ original }) => original.length), [9_999, 10_000, 4_003]);
  assert.deepEqual(edits.map(({ replacement }) => replacement), ["short", "", ""]);
  assert.equal(edits.map(({ original }) => original).join(""), content);
  const again = editor(content, true);
  show(thread(id, edits, { mine: true }));
  const step = edits.map(({ original, replacement }, n) => again.edit(n === 0 ? 0 : n === 1 ? 9_999 : 19_999, [9_999, 19_999, 24_002][n]!, original, replacement));
  again.show(thread(id, step, { mine: true }));
  assert.equal(again.view.state.doc.toString(), "short");
  assert.deepEqual(again.adopted, [`${id} true`]);
  assert.equal(text.toString(), content);
});

test("a suggestion for an empty text resolves only in an empty text", () => {
  const nowhere = { start: "", end: "", original: "", replacement: "words" };
  const empty = editor("", true);
  empty.show(thread("s", [nowhere], { mine: true }));
  assert.equal(empty.view.state.doc.toString(), "words");
  const full = editor("full", true);
  full.show(thread("s", [nowhere], { mine: true }));
  assert.equal(full.view.state.doc.toString(), "full");
});

test("a suggestion that was just deleted does not return with the page's list", async (t) => {
  const { sender, pass } = setUp(t);
  const { view, show } = editor("Plain two", true, sender);
  view.dispatch({ changes: { from: 4, to: 5 } });
  sender.onTyped();
  await pass(100);
  assert.equal(sender.latest.size, 1);
  view.dispatch({ changes: { from: 4, insert: "n" } });
  sender.onTyped();
  show();
  assert.equal(view.state.doc.toString(), "Plain two");
  assert.deepEqual(view.state.field(overlayField).drafts, []);
});

const SECTIONS = "## Staging\nKeep three copies.\n## Production\nKeep three copies.\n";
const STAGING = SECTIONS.slice(0, SECTIONS.indexOf("## Production"));

/** Replaces the first occurrence, as a colleague does. */
function rewrite(text: Y.Text, old: string, insert: string): void {
  const at = text.toString().indexOf(old);
  text.doc!.transact(() => (text.delete(at, old.length), text.insert(at, insert)));
}

test("suggesting: a suggestion whose passage a colleague changes leaves the text and keeps its words, sent or not", async (t) => {
  const two = { from: 16, to: 21, insert: "two" };
  const cases: [string, ChangeSpec, string, [string, string]][] = [
    ["deleted section", two, "three→two", [STAGING, ""]],
    ["insertion", { from: 16, insert: "only " }, "t→only t", [STAGING, ""]],
    ["deletion", { from: 16, to: 22 }, "three →", [STAGING, ""]],
    ["marks around words", [{ from: 16, insert: "*" }, { from: 21, insert: "*" }], "three→*three*", ["three", ""]],
    ["partly deleted", two, "three→two", ["ree copies", ""]],
    ["rewritten", two, "three→two", ["three", "four"]],
    ["typed into", two, "three→two", ["hr", "hXr"]],
    ["everything replaced", two, "three→two", [SECTIONS, "Other words."]],
    ["its twin moves up", { from: 11, to: 29, insert: "None." }, "Keep three copies.→None.", ["Keep three copies.\n## Production\n", ""]],
  ];
  for (const [name, changes, words, [old, insert]] of cases) {
    for (const stage of ["typed", "in flight", "confirmed"]) {
      const fixture = setUp(t);
      const { sender, requests, pass, answer } = fixture;
      const { view, text, show } = editor(SECTIONS, true, sender);
      fixture.renewed = (suggested) => reanchor(text, suggested, new Map());
      view.dispatch({ changes, userEvent: "input.type" });
      sender.onTyped();
      if (stage !== "typed") await pass(500);
      if (stage === "confirmed") await answer("kept");
      rewrite(text, old, insert);
      sender.onTextChanged();
      sender.scheduleStore();
      if (stage === "in flight") await answer("outdated");
      await pass(500);
      show();
      undo(view);
      assert.equal(view.state.doc.toString(), text.toString(), `${name}, ${stage}`);
      const sent = requests.flat().map(({ edits, outdated }) => `${edits.map((edit) => `${edit.original}→${edit.replacement}`)}${outdated ? "!" : ""}`);
      assert.deepEqual(sent, { typed: [`${words}!`], "in flight": [words, `${words}!`], confirmed: [words] }[stage], `${name}, ${stage}`);
    }
  }
});

test("suggesting: other suggestions stay, and an outdated one returns with its passage", () => {
  const { view, text, show, edit } = editor(SECTIONS, true);
  const other = thread("other", [edit(49, 54, "three", "five")], { mine: true });
  show(thread("s", [edit(16, 21, "three", "two")], { mine: true }), other);
  rewrite(text, STAGING, "");
  assert.equal(view.state.doc.toString(), "## Production\nKeep five copies.\n");
  text.insert(0, STAGING);
  show(thread("s", [edit(16, 21, "three", "two")], { mine: true }), other);
  assert.equal(view.state.doc.toString(), SECTIONS.replace("three", "two").replace("three", "five"));
});

test("a suggestion whose passage is gone stands where that was, without a mark", () => {
  const { view, show, edit } = editor(SECTIONS);
  const gone = { ...edit(16, 21, "three", "two"), start: "", end: "" };
  const { start, end } = edit(30, 43, "", "");
  show({ ...thread("s", [gone], { outdated: true }), start, end });
  assert.deepEqual([shown(view), placed(view)], [SECTIONS, [["s", 30]]]);
});

test("a suggestion that the server calls outdated is not shown on equal words, to its author either", () => {
  for (const mine of [false, true]) {
    const { view, show, edit } = editor(SECTIONS, mine);
    const edits = [edit(16, 21, "three", "two")];
    show(thread("s", edits, { mine }));
    show(thread("s", edits, { mine, outdated: true }));
    assert.equal(shown(view), SECTIONS);
  }
});
