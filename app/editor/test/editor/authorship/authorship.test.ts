import assert from "node:assert/strict";
import { test } from "node:test";
import * as Y from "yjs";

import { fetchAuthors, type AuthorShare } from "../../../src/editor/authorship/request.ts";
import { contributionsIn } from "../../../src/editor/authorship/contributions.ts";
import { describeOrigin, authorName, formatShares } from "../../../src/editor/authorship/labels.ts";

/** Returns two synced documents. */
function two(): { ann: Y.Text; bo: Y.Text; sync: () => void } {
  const [one, other] = [new Y.Doc(), new Y.Doc()];
  one.clientID = 1;
  other.clientID = 2;
  const sync = () => {
    Y.applyUpdate(other, Y.encodeStateAsUpdate(one));
    Y.applyUpdate(one, Y.encodeStateAsUpdate(other));
  };
  return { ann: one.getText("content"), bo: other.getText("content"), sync };
}

test("a passage is attributed to the clients that inserted it, ignoring deleted text", () => {
  const { ann, bo, sync } = two();
  ann.insert(0, "Every payment is written twice.");
  sync();
  bo.insert(6, "single ");
  bo.delete(0, 3);
  sync();
  assert.equal(ann.toString(), "ry single payment is written twice.");
  for (const text of [ann, bo]) {
    assert.deepEqual(contributionsIn(text, 3, 10), [{ client: 2, units: 7 }]);
    assert.deepEqual(contributionsIn(text, 0, 4), [{ client: 1, units: 3 }, { client: 2, units: 1 }]);
    assert.deepEqual(contributionsIn(text, 0, text.length), [{ client: 1, units: 28 }, { client: 2, units: 7 }]);
    assert.deepEqual(contributionsIn(text, 5, 5), []);
  }
});

test("contributions are counted in UTF-16 units", () => {
  const { ann } = two();
  ann.insert(0, "🙂🙂");
  assert.deepEqual(contributionsIn(ann, 0, 2), [{ client: 1, units: 2 }]);
});

test("the request sends the passage's clients and throws on a bad response", async (t) => {
  let asked: unknown;
  const response = (status: number, body: unknown) =>
    t.mock.method(globalThis, "fetch", (path: unknown, init?: RequestInit) => {
      asked = [path, JSON.parse(String(init?.body)), init?.signal instanceof AbortSignal];
      return Promise.resolve(new Response(JSON.stringify(body), { status }));
    });
  const passage = [{ client: 7, units: 3 }];
  response(200, []);
  assert.deepEqual(await fetchAuthors("p", passage), []);
  assert.deepEqual(asked, ["/rpc/timeline/who_wrote", { proposal: "p", passage }, true]);
  response(503, []);
  await assert.rejects(fetchAuthors("p", passage));
  response(200, {});
  await assert.rejects(fetchAuthors("p", passage));
});

test("labels name every author, and shares never round to 0 or 100", () => {
  const part = (how: AuthorShare["how"], name: string | null, units = 1): AuthorShare =>
    ({ who: name === null ? null : { id: "a", name }, how, units, since: null });
  assert.equal(authorName(part("wrote", "Ann")), "Ann");
  assert.equal(authorName(part("accepted", null)), "The accepted text");
  assert.match(describeOrigin(part({ suggested: { id: "b", name: "Bo" } }, "Ann")), /suggestion by Bo/);
  assert.match(describeOrigin(part("put_back", "Ann")), /earlier text/);
  assert.deepEqual(formatShares([part("wrote", "Ann", 5)]), ["all of it"]);
  assert.deepEqual(formatShares([part("wrote", "Ann", 995), part("wrote", "Bo", 5)]), ["more than 99 %", "less than 1 %"]);
  assert.deepEqual(formatShares([part("wrote", "Ann", 2), part("wrote", "Bo", 1)]), ["67 %", "33 %"]);
});
