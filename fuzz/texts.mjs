// The seed inputs that are plain text, by fuzz target. Each check in fuzz/checks says how it divides its input.

const archive = [
  [
    'adr/0001-log.md\n# 1. Use a log\n\nDate: 05/02/2018\n\n## Status\n\nSuperseded by [Bus](0002-bus.md)\n',
    'adr/0002-bus.md\n# ADR-2: Bus\n\n* Status: accepted\n* Supersedes: ADR-1\n* Date: 13 March 2019\n',
  ],
  [
    '38-proxy/README.md\n# KEP-38: Proxy\n\n![A](a%20b.png) [More](notes.md) [Plan](/38-proxy/plan.pdf)\n',
    '38-proxy/kep.yaml\ntitle: A proxy\nkep-number: 38\nauthors:\n  - "@ada"\nstatus: implemented\n',
    '38-proxy/notes.md\nNotes\n',
    '38-proxy/a b.png\n',
    '38-proxy/plan.pdf\n',
  ],
  ['rejected/2021-05-11-café.md\n---\ntitle: "[WIP] Über İzmir"\ndraft: true\n---\n> This RFC was withdrawn.\n', 'README.md\n# Index\n'],
  [
    'RFC-2027.md\nLedger\n===\n| Status | Authors |\n|---|---|\n| ~~Draft~~ → ✅ | Bo <bo@example.org> and Cy |\n',
    'NNNN-template.md\n# {Title}\n',
  ],
  [
    'a/index.md\n<!-- c -->\n<h1>Design doc – A</h1>\n**Date** 5.2.2018 · **Status** [ ] Draft [x] Done\n',
    'b.md\nMoved to [A](a/index.md)',
  ],
  ['1.md\n```yaml\ntitle: a_b\nnumber: 7\n```\n![A](https://github.com/org/repo/blob/main/a.png?raw=true)\n', 'a.png\n', '../2.md\n'],
].map((files) => files.join('\0'))

// Each edit is written as {base¦mine¦theirs}.
const merge = [
  '# Retries\n\nWait {five¦nine¦five} minutes. {Then stop. ¦¦Then ask. }It is {safe¦safe¦fast}.{¦ Mine.¦\n\nTheirs.}\n',
  '{## One\n\nFirst words.\n\n¦¦## One\n\nFirst thoughts.\n\n}## Two\n\nMore.\n{¦\n## One\n\nFirst words.\n¦}',
  '{1¦3¦1}. read\n{¦   - disk\n¦2. parse\n}2. write\n\n{¦> ¦- }Quoted {once¦once¦twice}.\n\n- [{ ¦x¦ }] Owner: {Ada¦Bo¦Cy}\n',
  '| Job |{¦ Owner |¦} Days |\n|---|{¦---|¦}---|\n| purge |{¦ Ada |¦} {two¦two¦ten} |\n',
  '| Job | Days |\n|---|:-:|\n| purge | {two¦¦ten} |\n{¦| sync | one |\n¦| sync | six |\n}',
  '<table>\n<tr><th>Job<th>Days\n<tr><td{¦ rowspan=2¦}>purge</td><td>\n{a¦b¦a}\nand\n{c¦c¦d}\n</td></tr>\n{¦¦<tr><td colspan=2>new\n}</table>\n',
  '---\ntitle: {Old¦New¦Old}\ntags:\n  - a\n{¦  - b\nowner: Ada\n¦owner: Bo\n}---\n```{¦rust¦}\nlet {x¦x¦y};\n{¦run();\n¦}```\n',
  'One.{¦[^1]¦} Two [link].{¦¦[^1]}\n\n{¦[^1]: Mine.\n\n¦[^1]: Theirs.\n\n}[link]: {/a¦/b¦/c}\n',
  'Über 🦀\n===\n\n一つ。{二つ。¦三つ。¦}四つ。{¦五つ。¦六つ。}\n\n![{a¦b¦a}](a.png)',
].map((text) => text.replace(/[{¦}]/g, '\0'))

const sequence = [
  'sequenceDiagram\nactor U as User\nparticipant W as Web<br/>shop\nU->>+W: POST /buy\nW->>order: save\norder-->>W: ok\nW-->>-U: done',
  '---\ntitle: "Pay"\n---\n%%{init: {}}%%\nsequenceDiagram;a-)Queue: event;worker->>Queue: poll;worker-xdata: one#59; two # c',
  'sequenceDiagram\ncreate participant D@{ "type": "database", "alias": "Stocks" }\nloop daily\nmain.py->>D: x\nmain.py->>a.csv: y\nend',
  'sequenceDiagram\ntitle: Über\nweb->>OrderRepository: x\nOrderRepository()->>()İzmir db: y\nany//-web: z\nNote over web: n\naccDescr {\n}',
  'sequenceDiagram\na->>b;b->>c;b->>d;c-->>a;d--)b;e->>c: take;e->>mailer\0sequenceDiagram\nactor mailers\nmailers->>b;b-)c;c->>a',
]

const flowcharts = [
  'flowchart LR\na[Fails] --> b{Paid?} -->|no| c([Warn]) & d\nb -. "late" .-> e[(Orders)]:::store\nclassDef store fill:#eee',
  '---\ntitle: Pay\n---\ngraph TD;%%{init: {}}%%\n%% why\nsubgraph g [Bank]\nä@{ label: "x" } e1@==> b["a<br>#59;"]\nend\nb ~~~ g\nstyle b color:red',
]
const diagrams = [...flowcharts, ...sequence].map(
  (source) => `${source}\0${source.replace(/Warn|save|poll|#59;/, 'new').replace(/ & d|;b->>d/, '')}`,
)

const batch = JSON.stringify({
  resourceSpans: [
    {
      resource: { attributes: [{ key: 'service.name', value: { stringValue: 'web' } }] },
      scopeSpans: [{ spans: [{ traceId: 'a1', spanId: 'b2', kind: 'SPAN_KIND_SERVER', name: 'GET /' }] }],
    },
  ],
})
const observed = [
  '{"data":[{"parent":"web","child":"redis","callCount":7},{"parent":"redis","child":"web"},{"parent":"kafka","child":"a b"}]}',
  `\ufeff${batch}\n${batch.slice(0, 50)}`,
  '1102|web|GET /\n1213|web|SELECT a|db.system=postgresql|db.name=orders\n1312|cart|Get\n2102|web|GET /',
  '1102|web|POST /orders/17\n1214|web|send|messaging.system=kafka\n1325|mailer|run|messaging.system=kafka\n1433|mailer|x|peer.service=slo',
  '1192|edge|ingress\n1212|订单|GET https://u:p@example.org/a?b\n1323|订单|x|server.address=edge.svc:80\n1423|redis-a|Get|db.system=redis',
  '1103|any|poll|messaging.system=nats|messaging.operation=receive\n1212|flow|x\n1322|any|x\n2102|any|poll\n2212|a: b|c',
]

export const TEXTS = { archive, diagrams, merge, observed, sequence }
