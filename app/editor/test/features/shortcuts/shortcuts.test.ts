import { defaultKeymap } from "@codemirror/commands";
import { searchKeymap } from "@codemirror/search";
import type { KeyBinding } from "@codemirror/view";
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { yUndoManagerKeymap } from "y-codemirror.next";

import { markdownKeys } from "../../../src/markdown/formatting/commands.ts";
import { formatKeys } from "../../../src/markdown/formatting/formatting.ts";
import { toKeycaps, formatShortcut } from "../../../src/base/keys/keycaps.ts";
import { BUTTON_KEYS } from "../../../src/features/shortcuts/proposal-keys.ts";
import { SCOPES, SHORTCUTS, type Shortcut } from "../../../src/base/keys/registry.ts";
import { KeySequence } from "../../../src/features/shortcuts/sequence.ts";
import { tableKeys } from "../../../src/editor/table/keys.ts";

const ALL: [string, Shortcut][] = Object.entries(SHORTCUTS);

/** Every key that a map binds, with and without Shift. */
function bound(keymap: readonly KeyBinding[]): string[] {
  return keymap.flatMap(({ key, mac, linux, shift }) => [key, mac, linux, ...(shift ? [`Shift-${key}`] : [])].filter((key) => key !== undefined));
}

test("no two shortcuts in a scope share a key or a prefix", () => {
  for (const place of SCOPES) {
    const keys = ALL.filter(([, shortcut]) => shortcut.in === place).flatMap(([, { keys }]) => keys);
    assert.deepEqual(keys, [...new Set(keys)]);
    for (const key of keys) assert.ok(!keys.some((other) => other.startsWith(`${key} `)), `${place}: ${key}`);
  }
});

test("the shortcuts for everywhere clash with no page's single keys", () => {
  const singleIn = (scope: string) => ALL.filter(([, shortcut]) => shortcut.in === scope).flatMap(([, { keys }]) => keys.map((key) => key.split(" ")[0]!).filter((key) => key.length === 1));
  for (const scope of ["In lists", "In a design"]) assert.deepEqual(singleIn(scope).filter((key) => singleIn("Everywhere").includes(key)), []);
});

test("the keys that click a proposal's buttons are all listed", () => {
  assert.equal((["settle", "reply", "changes", "viewed", "finish", "newest"] as const).map((name) => SHORTCUTS[name].keys[0]).join(""), BUTTON_KEYS);
});

test("every listed writing shortcut is bound", () => {
  const editor = bound([...markdownKeys, ...formatKeys, ...yUndoManagerKeymap, ...searchKeymap, ...defaultKeymap]);
  // Exceptions: a slash is text, Escape then Tab is CodeMirror's, and the toolbar, the link field and the threads take their keys from the registry.
  const elsewhere = ["insert", "leave", "bar", "link", "openThread"];
  for (const [name, { in: place, keys }] of ALL) {
    if (place !== "While writing" || elsewhere.includes(name)) continue;
    for (const key of keys) assert.ok(editor.includes(key), `${name}: ${key}`);
  }
  assert.deepEqual(bound(tableKeys), ALL.filter(([, shortcut]) => shortcut.in === "In a table").flatMap(([, { keys }]) => keys));
});

test("the listed page shortcuts match the Rust listeners", async () => {
  const source = async (path: string) => await readFile(new URL(`../../../src/${path}`, import.meta.url), "utf8");
  const keys = await source("components/threads/margin/keys.rs");
  const steps = await source("components/document/diff_view.rs");
  for (const [name, text] of [["nextThread", keys], ["previousThread", keys], ["nextChange", steps], ["previousChange", steps]] as const) {
    assert.ok(text.includes(`Some("${SHORTCUTS[name].keys[0]}")`), name);
  }
});

test("Home’s listed shortcuts match their buttons", async () => {
  const lines = await readFile(new URL("../../../src/pages/notifications/home/done.rs", import.meta.url), "utf8");
  for (const name of ["markDone", "restore"] as const) assert.ok(lines.includes(`"${SHORTCUTS[name].keys[0].toUpperCase()}"`), name);
});

test("keys are formatted with the platform's labels", () => {
  assert.equal(formatShortcut("Mod-k", false), "Ctrl+K");
  assert.equal(formatShortcut("Mod-Shift-x", true), "⌘⇧X");
  assert.equal(formatShortcut("g i", false), "G then I");
  assert.deepEqual(toKeycaps("Alt-ArrowUp", false), [[{ label: "Alt" }, { label: "↑", spoken: "Arrow up" }]]);
});

test("key sequences match unless the gap is too long", () => {
  const handled: string[] = [];
  const sequence = new KeySequence(new Map(["g i", "g d", "j"].map((keys) => [keys, () => handled.push(keys)])));
  const press = (...keys: [string, number][]) => keys.map(([key, at]) => sequence.press(key, at));
  assert.deepEqual(press(["g", 0], ["i", 500]), [true, true]);
  assert.deepEqual(press(["g", 1_000], ["i", 9_000]), [true, false]);
  assert.deepEqual(press(["g", 10_000], ["g", 10_100], ["d", 10_200]), [true, true, true]);
  assert.deepEqual(press(["g", 20_000], ["x", 20_100], ["j", 20_200]), [true, false, true]);
  assert.deepEqual(handled, ["g i", "g d", "j"]);
});
