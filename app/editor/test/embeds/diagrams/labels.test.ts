import assert from "node:assert/strict";
import { test } from "node:test";
import mermaid from "mermaid";

import { withStandIns } from "../../../src/embeds/diagrams/mermaid-frame/as-written.ts";
import { labelsOf } from "../../../src/embeds/diagrams/mermaid-frame/labels.ts";
import { missingLabels } from "../../../src/embeds/diagrams/mermaid-frame/missing.ts";
import { themeFor } from "../../../src/embeds/diagrams/mermaid-frame/theme.ts";

test("a source's labels are found, and its ids, keywords and settings are not", () => {
  for (const [source, labels] of [
    ['flowchart LR\n%% a[no]\na[one] -- two --> b{"th]ree"} -->|four| c[(five)]:::x\nstyle a fill:rgb(1,2,3)', "one two th]ree four five"],
    ['graph\nsubgraph six\nd@{ shape: "rect", label: "seven" }\nend\nclick d "https://example.org" "eight"', "six seven eight"],
    ["sequenceDiagram\nparticipant a as one #1\nloop two\na->>+b: three: 3;b-->>a: four\nend\nrect rgb(1,2,3)", "one #1 two three: 3 four"],
    ['stateDiagram-v2\nstate "one" as a\na:::hot --> b : two', "one two"],
    ["gantt\ndateFormat YYYY\nsection one\ntwo :a1, 2030, 1d", "one two"],
    ['C4Context\nPerson(a, "one", $tags="v1")\nUpdateRelStyle(a, b, "red")', "one"],
    ['graph\nmermaid a["one"] {\nstateDiagram\nstate b {\nc --> d: three\n}\n}\na --> e[two]', "one two three"],
    ['agentflow-beta\na[one]\na@{ shape: "task", instruction: "two" }', "one two"],
    ["zenuml\nA.b()\n// one", "one"],
    ['json\n{"one": [2, "three\\nfour"]}\none@{ view: collapsed }', "one 2 three four"],
    ["yaml\nstyle: &a one # two\nlinks: *a", "style one two links"],
  ] as const) {
    assert.equal(
      labelsOf(source)
        .map(({ text }) => text.trim())
        .join(" "),
      labels,
    );
  }
});

test("a label is missing unless all its words and signs are drawn", () => {
  const source = 'graph\na["<b>size</b> >= 5<br>kB"] --> b["`**long** word`"] --> c["#quot;x#quot; fa:fa-car"] --> d[hidden] --> e[hidden]';
  assert.deepEqual(missingLabels(source, 'size >= 5kBlong wo-rd"x"hidden'), []);
  assert.deepEqual(missingLabels(source, 'size = 5kBlong word"x"'), ["<b>size</b> >= 5<br>kB", "hidden"]);
});

test("only the signs that Mermaid would drop get stand-ins", () => {
  assert.equal(
    withStandIns('graph\na["x<br>List<T> <b>Set<S></b>"] <--> b>c] -->|n > 1 <i and j> 2| d'),
    'graph\na["x<br>List<T> <b>Set≺S></b>"] <--> b>c] -->|n > 1 ≺i and j> 2| d',
  );
  assert.equal(
    withStandIns("classDiagram\nclass A {\n<<interface>>\nVec<A> all\n}"),
    "classDiagram\nclass A {\n<<interface>>\nVec≺A> all\n}",
  );
  assert.equal(
    withStandIns("sequenceDiagram\n# a\na->>b: C# <id>\nb->>a: 1 # x; y"),
    "sequenceDiagram\n# a\na->>b: C♯ <id>\nb->>a: 1 # x; y",
  );
});

test("Mermaid draws every tag with its stand-in, and every sign of comparison", async () => {
  const tags = ["a", "b", "br", "code", "del", "em", "i", "img", "ins", "s", "script", "span", "strike", "strong", "sub", "sup", "u", "T"];
  for (const label of ["load >= 80", "1 < 2 > 0", "List<T>", "Set<S>", "Vec<A>", ...tags.map((tag) => `x <${tag} and y> z`)]) {
    for (const source of [`graph\na["${label}"]`, `sequenceDiagram\na->>b: ${label}`, `stateDiagram\na --> b: ${label}`]) {
      const { svg } = await mermaid.render("drawing", withStandIns(source));
      assert.deepEqual(missingLabels(source, svg.replace(/<[^>]*>/g, "").replaceAll("≺", "<")), [], source);
    }
  }
});

test("a diagram with a theme of its own brings the ground for that theme", () => {
  const grounds = (source: string): boolean[] => [false, true].map((isPageDark) => themeFor(source, isPageDark).ground !== null);
  assert.deepEqual(grounds("graph\na[The theme: dark]"), [false, false]);
  assert.deepEqual(grounds("---\nconfig:\n  theme: dark\n---\ngraph\na"), [true, false]);
  assert.deepEqual(grounds("%%{init: {'theme':'forest'}}%%\ngraph\na"), [false, true]);
  assert.deepEqual(grounds("yaml\ntheme: dark"), [false, false]);
  assert.deepEqual(grounds("graph\nmermaid a {\n%%{init: {'theme':'dark'}}%%\npie\n}"), [false, false]);
});
