import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";

import { RefusedError, postSuggestions } from "../../../src/sync/suggestions/request.ts";
import { edit, suggestion } from "../../support/sender-fixture.ts";

/** Mocks the server's responses for one test. */
function answering(t: TestContext, response: (url: string, init: RequestInit) => Response): void {
  t.mock.method(globalThis, "fetch", async (url: string, init: RequestInit) => response(url, init));
}

test("the request has the expected shape, and only valid responses are accepted", async (t) => {
  answering(t, (url, { body }) => {
    assert.equal(url, "/rpc/suggestions/suggest");
    assert.deepEqual(JSON.parse(body as string), { proposal: "p", suggested: [{ thread: "a", edits: [edit("one")] }] });
    return Response.json(["kept"]);
  });
  assert.deepEqual(await postSuggestions("p", [suggestion("a", "one")]), ["kept"]);
  const conflict = (code: string) => ({ conflict: { code, message: "…" } });
  for (const [status, body, reason, unfit] of [
    [401, "signed_out", "signed-out", null],
    [403, {}, "role", null],
    [404, {}, "gone", null],
    [409, conflict("not-open"), "closed", null],
    [409, conflict("too-many-threads"), "closed", "crowded"],
    [413, {}, "role", "unfit"],
    [422, {}, "role", "unfit"],
  ] as const) {
    answering(t, () => Response.json(body, { status }));
    await assert.rejects(postSuggestions("p", []), (error) => error instanceof RefusedError && error.reason === reason && error.problem === unfit);
  }
  for (const [status, body] of [[500, {}], [503, {}], [429, {}], [200, ["maybe"]], [200, []], [200, "ok"]] as const) {
    answering(t, () => Response.json(body, { status }));
    await assert.rejects(postSuggestions("p", [suggestion("a", "one")]), (error) => !(error instanceof RefusedError));
  }
});

test("decisions are fetched with their edits", async (t) => {
  const threads = [
    { id: "a", suggestion: { mine: true, state: "accepted", edits: [{ anchor: "detached", original: "was", replacement: "one" }] } },
    { id: "x", suggestion: null },
  ];
  answering(t, (url, { body }) => {
    if (url === "/rpc/suggestions/suggest") return Response.json(["decided", "kept"]);
    assert.deepEqual([url, String(body)], ["/rpc/threads/list", "proposal=p"]);
    return Response.json(threads);
  });
  const [decision, kept] = await postSuggestions("p", [suggestion("a", "one more"), suggestion("b", "two")]);
  assert.equal(kept, "kept");
  assert.ok(typeof decision === "object" && decision.accepted);
  assert.deepEqual(decision.edits.map(({ original, replacement }) => [original, replacement]), [["was", "one"]]);
});
