// Refuses a new import in app/editor/src that points to a higher layer, as part of `make check`.
import fs from 'node:fs'
import path from 'node:path'
import { findFaults } from './layers/rules.mjs'

const SOURCE = 'app/editor/src'

/** From the bottom up. A file's own entry comes before that of its folder. */
const LAYERS = {
  basics: 'types ui viewport net shortcuts invisible render passage worker bridge/contract.ts bridge/meeting-contract.ts',
  Markdown: 'markdown highlight references',
  'the shared document': 'document offline presence',
  'the editor and the reader': 'preview markers paragraphs lists table threads suggestions find comments plugins reader',
  'features and entry points':
    'architecture archive authorship guide margin meeting palette template page bridge editor.ts frame.ts mermaid-frame.ts mermaid-frame',
}

const names = fs.readdirSync(SOURCE, { recursive: true }).filter((name) => name.endsWith('.ts'))
const files = Object.fromEntries(names.map((name) => [name, fs.readFileSync(path.join(SOURCE, name), 'utf8')]))
const listed = fs.readFileSync('make/checks/layers/upward.txt', 'utf8').match(/^[^#\n].*/gm) ?? []
const faults = findFaults(LAYERS, files, listed)
for (const fault of faults) console.error(fault)
process.exitCode = Number(faults.length > 0)
