/** Pastes the designs in the folder CORPUS_DESIGNS, and each of their code blocks: `make prove ONLY=pastes`. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { Parser } from "commonmark";

import { isMarkdown } from "../../../src/editor/clipboard/text/proof.ts";
import { readAll } from "../../support/read.ts";
import { Writer } from "../../support/writer.ts";

const FOLDER = process.env["CORPUS_DESIGNS"];

function designsIn(folder: string): string[] {
  const names = readdirSync(folder).filter((name) => name.endsWith(".md"));
  return names.map((name) => readFileSync(join(folder, name), "utf8").replace(/\r\n/g, "\n"));
}

function codeIn(design: string): string[] {
  const blocks: string[] = [];
  const walker = new Parser().parse(design).walker();
  for (let step = walker.next(); step; step = walker.next()) if (step.node.type === "code_block") blocks.push(step.node.literal!);
  return blocks.filter((code) => code.trim() !== "");
}

const linesOf = (text: string): string[] =>
  text
    .split(/[\n⏎]/)
    .map((line) => line.replace(/\s+/g, " ").trim())
    .filter(Boolean);

/** Read collapses spaces outside code, so indentation and columns must be in a block of code. */
function hasSpacing(code: string): boolean {
  const lines = code.split("\n").filter((line) => line.trim() !== "");
  return lines.length > 1 && (new Set(lines.map((line) => line.search(/\S/))).size > 1 || /\S( {3}|\t)[ \t]*\S/.test(code));
}

if (FOLDER) {
  test("each code block keeps every sign, line and column", (context) => {
    const blocks = designsIn(FOLDER).flatMap(codeIn);
    const sources = blocks.map((code) => new Writer("^").paste(code).source);
    const read = readAll(sources);
    const failures = blocks.filter((code, at) => {
      const shown = read[at]!.flatMap(({ text }) => linesOf(text));
      return shown.join("\n") !== linesOf(code).join("\n") || (hasSpacing(code) && !sources[at]!.includes(code.trim()));
    });
    context.diagnostic(`${blocks.length - failures.length} of ${blocks.length} code blocks lose nothing`);
    assert.ok(failures.length === 0, failures.join("\n=====\n"));
  });

  test("each design is read as Markdown, with the blocks that it has", (context) => {
    const designs = designsIn(FOLDER);
    const kindsOf = (texts: string[]): string[] => readAll(texts).map((blocks) => blocks.map(({ kind }) => kind).join());
    const [own, pasted] = [kindsOf(designs), kindsOf(designs.map((design) => new Writer("^").paste(design).source))];
    const failures = designs.filter((design, at) => !isMarkdown(design) || own[at] !== pasted[at]);
    context.diagnostic(`${designs.length - failures.length} of ${designs.length} designs are read as Markdown`);
    assert.ok(failures.length === 0, failures.map((design) => design.slice(0, 200)).join("\n=====\n"));
  });
}
