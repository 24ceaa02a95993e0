// @ts-check
// Runs one program of Rust tests for Cargo, stops it if a test hangs, and appends a line for each test to the file that RESULTS names.
//
// SUITE is the command whose tests run. A test belongs to the command that ends the reason of its `#[ignore]`, or else to `make test`.
// ONLY selects tests by name instead, and SHUFFLE is a seed for their order.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'

/** @typedef {{ type: string, event: string, name: string, ignore?: boolean, ignore_message?: string, stdout?: string }} Event */

const { SUITE = 'make test', ONLY = '', SHUFFLE = '', RESULTS = '/dev/null' } = process.env
/** Tests that were selected by name have no limit, because they may be long runs. */
const LIMIT_SECONDS = Number(process.env.LIMIT_SECONDS ?? (ONLY ? Infinity : 15 * 60))
/** The other suites need outside data, or change files. */
const SELECTABLE = ['make test', 'make test-slow', 'make prove ONLY=sweeps']
const PROGRESS_SECONDS = 30

const program = process.argv[2] ?? ''
const title = `${path.basename(process.cwd())}/${path.basename(program).replace(/-[0-9a-f]+$/, '')}`
// The test harness prints JSON and shuffles only if unstable options are allowed.
const env = { ...process.env, RUSTC_BOOTSTRAP: '1' }
const JSON_FORMAT = ['-Zunstable-options', '--format=json']

/** @type {(...columns: (string | number)[]) => void} */
const record = (...columns) => fs.appendFileSync(RESULTS, `${columns.join('\t')}\n`)

/** @returns {string[]} The tests to run. The others are recorded as left out. */
function select() {
  const lines = execFileSync(program, ['--list', ...JSON_FORMAT], { env, encoding: 'utf8', maxBuffer: Infinity })
  const names = []
  for (const line of lines.trim().split('\n')) {
    const test = /** @type {Event} */ (JSON.parse(line))
    if (test.type !== 'test') continue
    const suite = test.ignore ? (/make [^:]*$/.exec(test.ignore_message ?? '')?.[0] ?? 'by hand') : 'make test'
    if (ONLY ? test.name.includes(ONLY) && SELECTABLE.includes(suite) : suite === SUITE) names.push(test.name)
    else record('left out', test.name, suite)
  }
  return names
}

/** @type {(names: string[]) => Promise<boolean>} */
async function run(names) {
  const options = [...JSON_FORMAT, '--include-ignored', '--exact', ...(SHUFFLE ? [`--shuffle-seed=${SHUFFLE}`] : [])]
  // In a group of its own, so that the programs that its tests have started are stopped with it.
  const child = spawn(program, [...options, ...names], { env, detached: true, stdio: ['ignore', 'pipe', 'inherit'] })
  const stop = () => process.kill(-Number(child.pid), 'SIGKILL')
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => stop() && process.exit(130))

  /** @type {Map<string, number>} The start of each running test. */
  const running = new Map()
  const began = performance.now()
  const secondsSince = (start = began) => Math.round((performance.now() - start) / 100) / 10
  let done = 0
  /** @type {(name: string, status: string, output?: string) => void} */
  function finish(name, status, output = '') {
    if (status !== 'passed') console.log(`\nFAILED ${title} ${name}\n${output}`)
    const cause = /panicked at .*\n.*/.exec(output)?.[0] ?? output.trim()
    record(status, name, secondsSince(running.get(name)), status === 'passed' ? '' : cause.replace(/\s+/g, ' ').slice(0, 300))
    running.delete(name)
    done++
  }

  createInterface(child.stdout).on('line', (line) => {
    // A program that a test has started can write into the same line.
    const at = line.indexOf('{ "type": ')
    if (at !== 0) console.log(at < 0 ? line : line.slice(0, at))
    const { type, event, name, stdout } = /** @type {Event} */ (at < 0 ? {} : JSON.parse(line.slice(at)))
    if (type !== 'test') return
    if (event === 'started') running.set(name, performance.now())
    if (event === 'ok' || event === 'failed') finish(name, event === 'ok' ? 'passed' : 'failed', stdout)
  })
  let hanging = ''
  const watchdog = setInterval(() => {
    if (hanging) return
    hanging = [...running].find(([, start]) => secondsSince(start) > LIMIT_SECONDS)?.[0] ?? ''
    if (hanging) stop()
  }, 200)
  const progress = setInterval(() => console.log(`${title}: ${done} of ${names.length} tests`), PROGRESS_SECONDS * 1000)
  const [code, signal] = await once(child, 'close')
  clearInterval(watchdog)
  clearInterval(progress)

  if (hanging) finish(hanging, 'failed', `It was stopped after ${LIMIT_SECONDS} seconds.`)
  else for (const name of running.keys()) finish(name, 'failed', `It was running when its program ended with ${signal ?? code}.`)
  console.log(`${title}: ${done} of ${names.length} tests in ${secondsSince()} s`)
  return code === 0 && done === names.length
}

const selected = select()
if (selected.length > 0 && !(await run(selected))) process.exitCode = 1
