import assert from "node:assert/strict";
import { test } from "node:test";
import mermaid from "mermaid";
import { errorLine } from "../../../src/embeds/diagrams/mermaid-frame/error-line.ts";
import { matchParts, nearestPart } from "../../../src/reader/blocks/diagrams/match.ts";
import type { Part } from "../../../src/reader/text/parts.ts";
import { readShapes, type Shape } from "../../../src/embeds/diagrams/shapes.ts";

const SHAPES: Shape[] = [
  { id: "a", target: null, label: "Invoicefails", group: 0, rect: [0, 0, 20, 20], lines: [] },
  { id: "b", target: null, label: "b", group: 0, rect: [80, 0, 20, 20], lines: [] },
  {
    id: "a",
    target: "b",
    label: "",
    group: null,
    rect: null,
    lines: [
      [
        [20, 10],
        [80, 10],
      ],
    ],
  },
];
const PARTS = SHAPES.map(({ id, target, label, group }, index): Part => {
  return {
    id,
    target,
    label: label.replace("f", " f"),
    group: group === null ? null : 7,
    name: `part ${index}`,
    span: [0, 1],
    reach: [0, 1],
  };
});

test("parts are offered only if every count, end, label and group agrees with the drawing", () => {
  assert.equal(matchParts(PARTS, SHAPES.toReversed())?.length, 3);
  const faults: [number, Partial<Shape>][] = [
    [0, { label: "Invoice" }],
    [1, { id: "a" }],
    [1, { group: 1 }],
    [1, { group: null }],
    [2, { target: "a" }],
  ];
  for (const [index, fault] of faults) assert.equal(matchParts(PARTS, SHAPES.with(index, { ...SHAPES[index]!, ...fault })), null);
  for (const shapes of [SHAPES.slice(1), [...SHAPES, SHAPES[2]!]]) assert.equal(matchParts(PARTS, shapes), null);
});

test("a point takes the nearest box or arrow within reach", () => {
  const at = (x: number, y: number): string | undefined => nearestPart(matchParts(PARTS, SHAPES)!, [x, y], 9)?.name;
  assert.deepEqual([at(19, 10), at(50, 16), at(104, 5), at(50, 30)], ["part 0", "part 2", "part 1", undefined]);
});

test("the frame's shapes are only numbers and text, inside the drawing", () => {
  assert.deepEqual(readShapes(SHAPES, 100, 20), SHAPES);
  assert.deepEqual(readShapes([{ ...SHAPES[0], rect: [-9, 0, 1e9, 5], span: [0, 9] }], 100, 20), [{ ...SHAPES[0], rect: [0, 0, 100, 5] }]);
  const faults = [
    { id: {} },
    { rect: null },
    { rect: [0, 0, "1", 1] },
    { rect: Array(4) },
    {
      lines: [
        [
          [0, Number.NaN],
          [0, 0],
        ],
      ],
    },
  ];
  for (const data of [null, "", [null], ...faults.map((fault) => [{ ...SHAPES[0], ...fault }])])
    assert.deepEqual(readShapes(data, 100, 20), []);
});

test("an error's line counts the front matter, directives and comments", async () => {
  const lineOf = (source: string): Promise<unknown> => mermaid.parse(source).catch((error: unknown) => errorLine(source, error));
  const start = "---\ntitle: Pay\n---\n%%{init:\n{}}%%\ngraph\n\n%% why\n";
  const faults = ["a{b}}\n\nc", "a{b}\n\nc[open\nd[e]", "a{b}\n\n]d"];
  assert.deepEqual(await Promise.all(faults.map((fault) => lineOf(start + fault))), [9, 11, 11]);
  assert.equal(await lineOf("\n%% why\ngrahp\na"), 3);
  assert.equal(await lineOf("graph\nmermaid a {\npie\nb\n}"), 4);
  for (const source of ["", "graph\na@{ shape: none }", `graph\n${"a-->b\n".repeat(5_001)}`]) assert.equal(await lineOf(source), null);
});
