import assert from "node:assert/strict";
import { test } from "node:test";

import { definitionsIn } from "../../../src/markdown/elements/definitions.ts";
import { pictureKey } from "../../../src/markdown/elements/picture-address.ts";
import { hasPictureByPath, pictureAt } from "../../../src/markdown/elements/picture.ts";

const UPLOAD = `/pictures/${"3f".repeat(32)}-12x8.svg`;

test("every spelling of a path has one key", () => {
  const keys = {
    "./img/a%20b.png?raw=true": "img/a b.png",
    "img\\x/..//%C3%A9.png#top": "img/é.png",
    "../../a/../100%.png": "../../100%.png",
    "/docs/./a.png": "/docs/a.png",
    "https://a.example/./b.png?c": "https://a.example/./b.png?c",
    "data:image/png;base64,AAAA": null,
    [UPLOAD]: null,
  };
  for (const [address, key] of Object.entries(keys)) assert.equal(pictureKey(address), key, address);
});

test("a picture is missing only once the proposal's pictures are known, and never on another host", () => {
  const urlOf = (address: string, pictures: Map<string, string> | null): string | null | undefined =>
    pictureAt(address, "", { pictures, definitions: new Map() })?.url;
  assert.equal(urlOf("a.png", null), undefined);
  assert.equal(urlOf("a.png", new Map()), null);
  assert.equal(urlOf("//a.example/a.png", new Map()), undefined);
  assert.equal(urlOf("//a.example/a.png", new Map([["//a.example/a.png", UPLOAD]])), UPLOAD);
  assert.equal(urlOf(UPLOAD, null), UPLOAD);
});

test("the server is asked only about texts with a picture by path", () => {
  const asks = (text: string): boolean => hasPictureByPath(text, definitionsIn(text));
  for (const text of ["![a [b]](c.png)", "![a][b]\n\n[B]: c.png", '<img\nsrc="c.png">']) assert.ok(asks(text), text);
  for (const text of [`![a](${UPLOAD})`, `<img src="${UPLOAD}">`, "vec![1] and [a](b.md)"]) assert.ok(!asks(text), text);
});
