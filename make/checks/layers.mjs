// Checks that the imports in app/editor/src point down its layers and form no cycle between rooms, as part of `make check`.
// A layer is a top folder, and a room is a folder in a layer. The files that lie directly in a layer are a room too.
import fs from 'node:fs'
import path from 'node:path'

/** From the bottom up. */
const LAYERS = ['base', 'markdown', 'embeds', 'sync', 'reader', 'editor', 'features', 'entries']

/** A relative address after `from`, `import` or `import(`. Types and lazily loaded code count too, because a reader follows them. */
const IMPORT = /\b(?:from|import)\s*\(?\s*["'](\.[^"']*)["']/g

/** @typedef {{ from: string, to: string }} Import */

/** @type {(file: string) => number} */
const levelOf = (file) => LAYERS.indexOf(file.split('/')[0])
/** @type {(file: string) => string} */
const roomOf = (file) => path.dirname(file).split('/').slice(0, 2).join('/')
/** @type {(one: Import) => string} */
const describe = ({ from, to }) => `${from} imports ${to}`

/** @type {(room: string, imports: Import[]) => Import[] | undefined} Returns the fewest imports that lead from a room back to the room. */
function findCycle(room, imports) {
  const ways = new Map([[room, []]])
  for (const [reached, way] of ways) {
    for (const step of imports.filter(({ from }) => roomOf(from) === reached)) {
      if (roomOf(step.to) === room) return [...way, step]
      if (!ways.has(roomOf(step.to))) ways.set(roomOf(step.to), [...way, step])
    }
  }
}

const source = process.argv[2] ?? 'app/editor/src'
const files = fs.readdirSync(source, { recursive: true }).filter((name) => name.endsWith('.ts'))
const imports = files.flatMap((from) => {
  const addresses = fs.readFileSync(path.join(source, from), 'utf8').matchAll(IMPORT)
  return Array.from(addresses, ([, address]) => ({ from, to: path.join(path.dirname(from), address) }))
})
const sideways = imports.filter(({ from, to }) => levelOf(from) === levelOf(to) && roomOf(from) !== roomOf(to))
const cycles = [...new Set(files.map(roomOf))].map((room) => findCycle(room, sideways)).filter((cycle) => cycle !== undefined)
const faults = new Set([
  ...files.filter((file) => levelOf(file) < 0).map((file) => `${file} is in no layer.`),
  ...imports.filter(({ from, to }) => levelOf(from) < levelOf(to)).map((one) => `${describe(one)}, which is in a higher layer.`),
  ...cycles.map((cycle) => `These imports form a cycle between rooms: ${cycle.map(describe).sort().join(', and ')}.`),
])
if (faults.size > 0) console.error(`${[...faults].join('\n')}\nMove the code down, or pass it in. docs/internals.md shows the layers.`)
process.exitCode = Number(faults.size > 0)
