import assert from "node:assert/strict";
import { test } from "node:test";

import { tagsIn } from "../../../src/markdown/elements/html-tags.ts";
import { parseHtml, type HtmlNode } from "../../../src/markdown/elements/html-tree.ts";

/** Writes a tree as `name(children)`, with literal tags in «». */
function outline(source: string): string | undefined {
  const write = (node: HtmlNode): string => {
    if ("name" in node) return `${node.name}(${node.children.map(write).join("")})`;
    return node.isRaw ? `«${source.slice(node.from, node.to)}»` : source.slice(node.from, node.to);
  };
  return parseHtml(source)?.map(write).join("");
}

test("a tag's attributes are read in every spelling, and the first of a name counts", () => {
  const [tag] = tagsIn(`a <IMG Src="a>b" alt='c "d"'\nwidth = 5 open src=e/>`, 10);
  assert.deepEqual(Object.fromEntries(tag!.attributes), { src: "a>b", alt: 'c "d"', width: "5", open: "" });
  assert.deepEqual([tag!.name, tag!.from], ["img", 12]);
});

test("end tags that HTML lets people leave out are implied", () => {
  assert.equal(
    outline("<table><thead><tr><th>a<th><em>b<tr><td><ul><li>c<li>d</ul></table>"),
    "table(tr(th(a)th(i(b)))tr(td(ul(li(c)li(d)))))",
  );
  assert.equal(outline("<p>a<p>b</p></p>"), "p(a)p(b)");
});

test("a surplus end tag closes nothing outside its table", () => {
  assert.equal(outline("<div><table><td>a</div>b</table>c</div></div>"), "div(table(td(ab))c)");
});

test("only allowed tags become elements", () => {
  assert.equal(
    outline("<div>Vec<T><script>a</script><!-- <b> --><constructor></div>"),
    "div(Vec«<T>»«<script>»a«</script>»«<!-- <b> -->»«<constructor>»)",
  );
});

test("parts, folds, empty and very deep blocks are not drawn", () => {
  for (const source of [
    "<table><td>a",
    "<tr><td>a</tr>",
    "<p>a</p></table>",
    "<details>a</details>",
    "<div>",
    "<form>a</form>",
    `${"<div>".repeat(50)}a`,
  ]) {
    assert.equal(outline(source), undefined, source);
  }
});
