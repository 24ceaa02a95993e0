// Writes the seed inputs, one folder per fuzz target: Yjs histories, presence messages, Markdown. Usage: node seeds.mjs <folder>
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { history, Y } from '../server/tests/sync/histories.mjs'
import { TEXTS } from './texts.mjs'

const root = dirname(dirname(fileURLToPath(import.meta.url)))
/** libFuzzer truncates inputs to this length too, because short inputs run more often. */
const MAX_INPUT_BYTES = 4096

/** Encodes a number as a lib0 varint. */
const number = n => (n < 128 ? [n] : [(n % 128) + 128, ...number(Math.floor(n / 128))])
/** Prefixes bytes with their length. */
const sized = bytes => [...number(bytes.length), ...bytes]
const utf8 = text => [...new TextEncoder().encode(text)]

/** Writes one input. */
function seed(target, name, bytes) {
  const folder = join(process.argv[2], target)
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, `seed-${name}`), new Uint8Array(bytes).subarray(0, MAX_INPUT_BYTES))
}

/** Builds a masked WebSocket frame, as a client sends it. */
const masked = (kind, body, last = true) => {
  const mask = [7, 0, 255, 1]
  const length = body.length < 126 ? [128 + body.length] : [254, body.length >> 8, body.length & 255]
  return [kind + (last ? 128 : 0), ...length, ...mask, ...body.map((byte, n) => byte ^ mask[n % 4])]
}

for (let n = 0; n < 60; n++) {
  const { frames, people, whole } = history(n)
  const updates = frames.map(({ update }) => [...update])
  const [first, ...more] = updates.map(update => [0, 2, ...sized(update)]).slice(0, 5)
  const half = first.length >> 1
  seed('sockets', n, [200, ...masked(2, first.slice(0, half), false), ...masked(9, [1]), ...masked(0, first.slice(half)), ...more.flatMap(body => masked(2, body))])
  seed('updates', n, updates.flatMap(sized))
  seed('frames', `step1-${n}`, [0, 0, ...sized([...Y.encodeStateVector(people[0].doc)])])
  seed('frames', `step2-${n}`, [0, 1, ...sized([...Y.encodeStateAsUpdate(whole)])])
  seed('frames', `update-${n}`, [0, 2, ...sized(updates[0])])
}

/** Encodes an awareness message. */
const states = all => {
  const each = all.map(([client, clock, state]) => [...number(client), ...number(clock), ...sized(utf8(JSON.stringify(state)))])
  return [...number(all.length), ...each.flat()]
}
const caret = {
  user: { name: 'Eve', account: '018f0000-0000-7000-8000-000000000033' },
  cursor: { anchor: { type: null, tname: 'content', item: { client: 5, clock: 2 }, assoc: 0 } },
}
seed('frames', 'awareness', [1, ...sized(states([[5, 1, caret]]))])
seed('frames', 'query', [3])
seed('sockets', 'goodbye', [9, ...masked(2, [3]), ...masked(10, []), ...masked(8, [3, 232, 98, 121, 101]), ...masked(2, [3])])
seed('sockets', 'large', [0, 130, 255, 0, 0, 0, 0, 0, 1, 134, 160, 7, 0, 255, 1, 1])
const presenceSeeds = [
  [[5, 1, caret]],
  [[5, 2, caret], [6, 1, {}]],
  [[5, 3, null]],
  [[4294967295, 7, { user: 1, deep: [[[[]]]] }]],
  [[6, 4294967295, null]],
  [],
]
for (const [n, all] of presenceSeeds.entries()) seed('presence', n, [0x80, 0x81, 0x40, 0x80].flatMap(what => [what, ...sized(states(all))]).concat(0, 0))

const MARKDOWN = [
  '---\ntitle: A ledger\n---\n# One\ntext',
  '# Über 🦀\n\ntext **bold *and* `code`**\n\n## Two\n- a\n  1. b\n- [x] c',
  '| a | b |\n|---|:-:|\n| 1 | `x|y` |',
  '> quoted\n> > twice\n\n```rust\nfn main() {}\n```\n~~~\n',
  '<b>raw</b> <script>alert(1)</script> <kbd>K</kbd> <!-- c --> &amp; &#0; &nbsp;',
  '[a](javascript:alert(1)) ![i](x.png "t") <https://example.org> www.example.org',
  'a[^1]\n\n[^1]: note\n\n[ref]: https://example.org "x"\n[ref]',
  'Title\n===\nOther\n---\n***\n\\*escaped\\* ~~gone~~ a\\\nb  \nc',
  '<details open><summary>More</summary>\n\n*inside*\n\n</details>',
  'one two three\0one 2 three\n\n- four\0',
]
for (const [n, text] of MARKDOWN.entries()) seed('markdown', n, utf8(`${text}\0${MARKDOWN[(n + 1) % MARKDOWN.length]}`))
for (const [target, texts] of Object.entries(TEXTS)) for (const [n, text] of texts.entries()) seed(target, n, utf8(text))
const architectures = join(root, 'crates/sample/designs/architecture')
for (const name of readdirSync(architectures)) seed('architecture', name, readFileSync(join(architectures, name)))
const designs = [join(root, 'crates/sample/designs'), join(root, 'crates/render/tests/designs')]
if (process.env.CORPUS_DESIGNS) designs.push(process.env.CORPUS_DESIGNS)
else console.error('CORPUS_DESIGNS names no folder, so the seeds come from our own designs only.')
const files = designs.flatMap(folder => readdirSync(folder).filter(name => name.endsWith('.md')).map(name => [folder, name]))
for (const [folder, name] of files) {
  const parts = readFileSync(join(folder, name), 'utf8').split(/\n(?=#)/)
  for (let n = 0; n < parts.length; n += 10) {
    seed('markdown', `${name}-${n}`, utf8(`${parts[n].slice(0, 1000)}\0${(parts[n + 1] ?? '').slice(0, 1000)}`))
  }
}
