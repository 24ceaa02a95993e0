// A load generator for Yjs WebSocket servers: `run.sh SCENARIO [--peers quorum,ysweet] [--reps 3] [--out FILE]`.
// Each repetition goes round all servers, so that a noisy machine disturbs them alike. Compare only figures of one run.
import fs from 'node:fs'
import os from 'node:os'
import type { Figures } from './figures.ts'
import { option, text } from './options.ts'
import { type Peer, peers } from './peers.ts'
import { converge } from './scenarios/converge.ts'
import { cursors } from './scenarios/cursors.ts'
import { fanout, rooms } from './scenarios/delivery.ts'
import { memory } from './scenarios/memory.ts'
import { coldopen } from './scenarios/opening.ts'
import { durability, writeamp } from './scenarios/storage.ts'

const SCENARIOS: Record<string, (peer: Peer) => Promise<Figures[]>> = {
  fanout,
  rooms,
  coldopen,
  cursors,
  converge,
  memory,
  durability,
  writeamp,
}

function choose<T>(choices: Record<string, T>, name: string): T {
  const chosen = choices[name]
  if (chosen) return chosen
  console.error(`'${name}' is none of: ${Object.keys(choices).join(', ')}`)
  process.exit(2)
}

const scenario = process.argv[2] ?? ''
const run = choose(SCENARIOS, scenario)
const chosen = text('peers', 'quorum')
  .split(',')
  .map((name) => ({ name, peer: choose(peers, name) }))
const out = text('out', '')
const results: Figures[] = []
for (let repetition = 1; repetition <= option('reps', 3); repetition++) {
  for (const { name, peer } of chosen) {
    const lines: Figures[] = await run(peer).catch((error: unknown) => [{ error: String(error) }])
    for (const figures of lines) {
      console.error(name, scenario, JSON.stringify(figures))
      results.push({ peer: name, repetition, ...figures })
    }
  }
  const machine = { node: process.version, processor: os.cpus()[0]?.model, cores: os.availableParallelism() }
  if (out) fs.writeFileSync(out, JSON.stringify({ command: process.argv.slice(2), ...machine, results }, null, 1))
}
process.exit(results.some((figures) => 'error' in figures || figures.same === false) ? 1 : 0)
