// The hints under template headings.
import { Text } from "@codemirror/state";
import assert from "node:assert/strict";
import { test } from "node:test";

import decision from "../../../../../crates/sample/templates/decision.md";
import design from "../../../../../crates/sample/templates/design.md";
import rfc from "../../../../../crates/sample/templates/rfc.md";
import { hintAt } from "../../../src/editor/preview/hints.ts";

test("every heading of every template has a hint or an example below it", () => {
  for (const template of [decision, design, rfc]) {
    const lines = template.split("\n");
    lines.forEach((line, n) => assert.ok(!line.startsWith("#") || lines[n + 2] || hintAt(Text.of(lines), n + 3), line));
  }
});

test("a hint disappears once text is typed near it", () => {
  for (const text of ["## Goals\n\na\n", "## Goals\na\n\n", "## Goals\n\n\na"]) assert.equal(hintAt(Text.of(text.split("\n")), 3), undefined);
});
