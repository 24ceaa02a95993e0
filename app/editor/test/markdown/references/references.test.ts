import { CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { syntaxTree } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";

import { designsMenu } from "../../../src/editor/menus/designs-menu.ts";
import { rankTargets, type MentionTarget } from "../../../src/editor/menus/mention-targets.ts";
import { peopleMenu } from "../../../src/editor/menus/people-menu.ts";
import { markdownLanguage } from "../../../src/markdown/syntax/language.ts";
import { initials, type Member } from "../../../src/base/net/members.ts";
import { DesignCardCache } from "../../../src/markdown/references/cards.ts";
import { parseDesignUrl, isMention, formatMention } from "../../../src/markdown/references/names.ts";
import cases from "../../named.json";
import "../../support/stopped-clock.ts";

const ID = "018f2b6e-0000-7000-8000-000000000001";

/** The requests made to the server, and its responses. */
const asked: string[] = [];
let answer: (name: string, body: string) => unknown = () => [];

beforeEach(() => {
  asked.length = 0;
  Object.assign(globalThis, {
    location: new URL("https://quorum.example/teams/payments/designs/1/proposals/1/write"),
    fetch: (path: string, { body }: { body: string }) => {
      asked.push(`${path.replace("/rpc/", "")} ${decodeURIComponent(String(body))}`);
      return Promise.resolve(Response.json(answer(path, String(body))));
    },
  });
});

/** Returns a fully parsed editor state. */
function read(text: string): EditorState {
  const state = EditorState.create({ doc: text, extensions: markdownLanguage() });
  return state;
}

/** Returns the design names that the editor's parser finds. */
function named(text: string): string[] {
  const state = read(text);
  const found: string[] = [];
  syntaxTree(state).iterate({ enter: ({ name, from, to }) => void (name === "DesignName" && found.push(state.sliceDoc(from, to))) });
  return found;
}

test("design names are standalone tokens, as on the server", () => {
  for (const { text, named: expected } of cases) assert.deepEqual(named(text), expected, text);
});

test("names are read in headings, lists, tables and emphasis, and not in code, addresses and formulas", () => {
  assert.deepEqual(named("# D-1\n\n- **D-2** _D-3_\n\n> D-4\n\n| a |\n|---|\n| D-5 |\n"), ["D-1", "D-2", "D-3", "D-4", "D-5"]);
  for (const text of ["`D-1`", "```\nD-1\n```", "    D-1", "$D-1$", "<https://a.example/D-1>", "https://a.example/D-1", "[a](D-1)", "---\nd: D-1\n---\n"]) {
    assert.deepEqual(named(text), [], text);
  }
});

test("a mention is a link that reads as the name, whatever characters it has", () => {
  assert.equal(formatMention("payments", `person-${ID}`, "Ada Lovelace"), `[@Ada Lovelace](/teams/payments/people#person-${ID})`);
  assert.equal(formatMention("payments", `person-${ID}`, "A [b](c) *d*"), `[@A \\[b\\](c) \\*d\\*](/teams/payments/people#person-${ID})`);
  for (const place of ["person", "group"]) assert.ok(isMention(`/teams/payments/people#${place}-${ID}`));
  for (const other of ["/teams/payments/people", `/teams/a/b/people#person-${ID}`, `//x/teams/payments/people#person-${ID}`]) assert.ok(!isMention(other), other);
});

test("design URLs are recognised only on this host", () => {
  assert.deepEqual(parseDesignUrl(new URL("/teams/payments/designs/12", location.href)), { team: "payments", number: 12 });
  for (const other of ["https://elsewhere.example/teams/payments/designs/12", "/teams/payments/designs/12/history", "/teams/payments/designs/new", "/teams/payments/designs/12#s"]) {
    assert.equal(parseDesignUrl(new URL(other, location.href)), null, other);
  }
});

const member = (name: string): Member => ({ account: ID, name, email: "", role: "editor" });

test("people are ranked by how well their name fits, else by name", () => {
  const people = ["Zoë Zimmer", "Ada Lovelace", "Adam Ries", "Grace Hopper"].map((name): MentionTarget => ({ name, detail: "", anchor: "" }));
  const names = (typed: string) => rankTargets(people, typed).map(({ name }) => name);
  assert.deepEqual(names(""), ["Ada Lovelace", "Adam Ries", "Grace Hopper", "Zoë Zimmer"]);
  assert.deepEqual(names("ada"), ["Adam Ries", "Ada Lovelace"]);
  assert.deepEqual(names("ada lo"), ["Ada Lovelace"]);
  assert.deepEqual(names("zoe"), ["Zoë Zimmer"]);
  assert.deepEqual(names("nobody"), []);
  assert.deepEqual([initials("Ada Byron King"), initials("émile"), initials("  ")], ["AK", "É", ""]);
});

const offered = async (source: (context: CompletionContext) => Promise<CompletionResult | null>, text: string) =>
  (await source(new CompletionContext(read(text), text.length, false)))?.options.map(({ label, detail }) => `${label} (${detail})`) ?? null;

test("@ offers people and groups, except in an e-mail address, a number or code", async () => {
  const group = (name: string, members: string[]) => ({ id: ID, name, members });
  answer = (path) => (path.endsWith("groups/list") ? [group("admins", ["Ada"]), group("empty", [])] : { items: [member("Ada Lovelace"), member("Bo")], next: null });
  assert.deepEqual(await offered(peopleMenu, "@"), ["Ada Lovelace (editor)", "admins (group of 1)", "Bo (editor)"]);
  assert.deepEqual(await offered(peopleMenu, "ask (@ada"), ["Ada Lovelace (editor)"]);
  for (const text of ["ada@", "`@", "```\n@", "@ ", "@ada is great", "a/@b", "@zz"]) assert.equal(await offered(peopleMenu, text), null, text);
  assert.deepEqual(asked, ["teams/members team=payments", "groups/list team=payments"], "asked once");
});

test("D- offers designs with their state, by number or title", async () => {
  const card = { number: 12, title: "Ledger", state: "accepted", stage: "accepted", proposal: null, owner: { name: "Ada" }, archived: false };
  answer = (_, body) => (body.includes("zz") ? [] : [card, { ...card, number: 120, title: "Cache", stage: "in_review" }]);
  assert.deepEqual(await offered(designsMenu, "see D-12"), ["D-12 Ledger (Accepted)", "D-120 Cache (In review)"]);
  assert.deepEqual(await offered(designsMenu, "(D-ledger of"), ["D-12 Ledger (Accepted)", "D-120 Cache (In review)"]);
  for (const text of ["AD-1", "`D-", "D-1 ", "D- 1", "d-1", "D-zz"]) assert.equal(await offered(designsMenu, text), null, text);
  assert.deepEqual(asked, ['designs/find {"team":"payments","like":"12","in_effect":false}', 'designs/carried_names {"team":"payments","number":1}', 'designs/find {"team":"payments","like":"ledger of","in_effect":false}', 'designs/find {"team":"payments","like":"zz","in_effect":false}']);
});

test("in a moved design, D- writes a link where the number alone means another design", async () => {
  Object.assign(globalThis, { location: new URL("https://quorum.example/teams/risk/designs/9/proposals/2/write") });
  const cards = [1, 2, 3, 4].map((number) => ({ number, title: "Ledger", state: "accepted", stage: "accepted", proposal: null }));
  answer = (path) => (path.endsWith("find") ? cards : { "d-1": { team: "risk", number: 9 }, "d-2": null, "d-3": { team: "risk", number: 3 } });
  const menu = await designsMenu(new CompletionContext(read("D-"), 2, false));
  const written = menu?.options.map(({ apply }) => apply);
  assert.deepEqual(written, ["[risk/D-1](/teams/risk/designs/1)", "[risk/D-2](/teams/risk/designs/2)", "D-3", "D-4"]);
});

test("design lookups are batched and cached", async () => {
  const card = { number: 1, title: "Ledger", state: "accepted", proposal: null, owner: { name: "Ada" }, archived: false };
  answer = () => [card];
  const cards = DesignCardCache.forTeam("payments");
  const found = await Promise.all([cards.get(1), cards.get(2), cards.get(1)]);
  assert.deepEqual(found, [card, null, card]);
  assert.deepEqual(await cards.get(2), null);
  assert.deepEqual(asked, ['designs/cards {"team":"payments","numbers":[1,2]}']);
});
