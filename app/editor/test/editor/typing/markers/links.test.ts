import assert from "node:assert/strict";
import { test } from "node:test";

import { completeAddress } from "../../../../src/editor/links/link-address.ts";
import { linkSpec, linkTarget } from "../../../../src/editor/links/link-field.ts";
import { Typist } from "../../../support/typist.ts";

test("a host gets https://, and other addresses stay right", () => {
  for (const [typed, address = typed] of [
    [" wiki.example.com/a b ", "https://wiki.example.com/a b"],
    ["localhost:3000/x", "https://localhost:3000/x"],
    ["10.0.0.1", "https://10.0.0.1"],
    ["example.com/notes.md", "https://example.com/notes.md"],
    ["ada@example.com", "mailto:ada@example.com"],
    ["D-12", "/teams/pay/designs/12"],
    ["javascript:alert(1)", null],
    ...["http://a.b", "mailto:a@b.c", "tel:+4912", "#goals", "../0007-x.md", "0007-x.md#a", "docs/x.md", "/teams/x", ""].map(
      (same): [string] => [same],
    ),
  ] as [string, (string | null)?][]) {
    assert.equal(completeAddress(typed, "pay"), address);
  }
});

test("a link is added, changed and removed", () => {
  const rows = [
    ["a «b c »d", "u", "a [b c](u) ^d"],
    ["a b^c d", "u", "a [bc](u)^ d"],
    ["a ^", "u_v", "a [u\\_v](u_v)^"],
    ["«a»", "u (v) <w>|", "[a](<u (v) %3Cw%3E%7C>)^"],
    ["«a [1] b»", "u", "[a \\[1\\] b](u)^"],
    ["**a «b» c**", "u", "**a [b](u)^ c**"],
    ["**a «b** c»", "u", "**a** [**b** c](u)^"],
    ["`«a»`", "u", "[`a`](u)^"],
    ["a!«b»", "u", "a\\![b](u)^"],
    ["«a [b](v) c»", "u", "[a b c](u)^"],
    ["«- a\n- b»", "u", "- [a](u)\n- [b](u)^"],
    ["see https://a.b/^c now", "https://a.b/c", "see [https://a.b/c](https://a.b/c)^ now"],
    ['[a^b](v "title") c', "u", '[ab](u "title")^ c'],
    ["[a^b][ref]\n\n[ref]: v", "u", "[ab](u)^\n\n[ref]: v"],
    ["[**a^b**](v) c", "", "**ab**^ c"],
    ["«a»", "", "«a»"],
    ["[a^b] c\n\n[ab]: v", "u", "[ab](u)^ c\n\n[ab]: v"],
    ["[a^b] c\n\n[ab]: v", "", "ab^ c\n\n[ab]: v"],
    ["[a^b]()", "u", "[ab](u)^"],
    ["«grid[0][1]»", "u", "[grid\\[0\\]\\[1\\]](u)^"],
    ["> «a\n> b»", "u", "> [a\n> b](u)^"],
    ["«# a\nb»", "u", "# [a](u)\n[b](u)^"],
    ["![a^b](v)", "u", "[![ab](v)](u)^"],
    ["![a](https://v.^w)", "u", "[![a](https://v.w)](u)^"],
    ["«a $x» y$", "u", "[a $x y$](u)^"],
    ["a \\«*b»", "u", "a [\\*b](u)^"],
    ["«a\\»", "u", "[a\\\\](u)^"],
    ["<https://a.b/^c>", "https://a.b/c", "[https://a.b/c](https://a.b/c)^"],
  ] as const;
  const results = rows.map(([text, address]) => {
    const typist = new Typist(text);
    return typist.dispatch(linkSpec(typist.state, linkTarget(typist.state)!, address)).marked;
  });
  assert.deepEqual(
    results,
    rows.map(([, , result]) => result),
  );
  for (const text of ["```\n«a»\n```", "[a]: https://a.^b", "[a^b]: u"]) assert.equal(linkTarget(new Typist(text).state), null);
});
