// Runs the test programs that cargo built, two at a time, since each of them waits for half of its time: rust-tests.mjs MESSAGES [NAME]
// MESSAGES is what `cargo test --no-run --message-format json` wrote. What a program says appears when it has ended.
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'

const [messages, only] = process.argv.slice(2)

/** A program that runs longer hangs, in ms. A test that is asked for by name may be a long form. */
const LIMIT = only ? undefined : 15 * 60_000

/** The longest begin first, so that none of them is left over at the end. */
const LONGEST = ['rooms', 'service']
const rank = ({ name }) => (LONGEST.indexOf(name) + 1) || LONGEST.length + 1

const programs = fs.readFileSync(messages, 'utf8').split('\n').filter((line) => line.startsWith('{')).map((line) => JSON.parse(line))
  .filter((message) => message.reason === 'compiler-artifact' && message.profile.test && message.executable)
  .map((message) => ({ name: message.target.name, file: message.executable, folder: path.dirname(message.manifest_path) }))
  .sort((a, b) => rank(a) - rank(b))
if (programs.length === 0) throw new Error(`no test programs in ${messages}`)

/** Runs one as cargo would: in its package's folder. */
function run ({ name, file, folder }) {
  return new Promise((resolve) => {
    const said = []
    const child = spawn(file, only ? [only] : [], { cwd: folder, timeout: LIMIT, env: { ...process.env, CARGO_MANIFEST_DIR: folder }, stdio: ['ignore', 'pipe', 'pipe'] })
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (bytes) => said.push(bytes))
    child.on('close', (code, signal) => {
      const output = Buffer.concat(said).toString()
      if (code !== 0 || !output.includes('running 0 tests')) process.stdout.write(`\n     Running ${name}\n${output}`)
      if (code !== 0) console.log(child.killed ? `${name} hangs and was stopped` : `${name} ended with ${signal ?? code}`)
      for (const [, test] of output.matchAll(/^test (\S+) .*FAILED$/gm)) console.log(`alone: PROPTEST_RNG_SEED=${process.env.PROPTEST_RNG_SEED} make test ONLY=${test}`)
      resolve(code === 0)
    })
  })
}

async function lane () {
  for (let program = programs.shift(); program; program = programs.shift()) {
    if (!await run(program)) process.exitCode = 1
  }
}

await Promise.all([lane(), lane()])
