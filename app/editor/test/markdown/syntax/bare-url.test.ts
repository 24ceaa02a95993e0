import assert from "node:assert/strict";
import { test } from "node:test";

import { markdown } from "../../../src/markdown/syntax/language.ts";
import cases from "../../urls.json";

function urlsIn(text: string): string[] {
  const urls = markdown.parse(text).topNode.firstChild!.getChildren("URL");
  return urls.map(({ from, to }) => text.slice(from, to));
}

test("a bare URL ends where it does on the server", () => {
  for (const [text, url] of cases) assert.deepEqual(urlsIn(text!), url ? [url] : [], text!);
});

test("URLs that only punctuation parts are two", () => {
  assert.deepEqual(urlsIn("https://a.example/a、https://b.example/b"), ["https://a.example/a", "https://b.example/b"]);
});
