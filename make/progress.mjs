// @ts-check
// Runs builds side by side and shows how far they are: `progress.mjs NAME COMMAND [NAME COMMAND…]`. The first failure stops them all.
//
// A command is a line of Bash that can use make/lib.sh. Its warnings and errors are shown as they come.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { stripVTControlCharacters } from 'node:util'

/** @typedef {{ name: string, step: string, cargo: string, child: import('node:child_process').ChildProcess }} Build */

const isTerminal = process.stderr.isTTY
/** A terminal has one line that is redrawn, and a log gets a new one each time. */
const REPORT_SECONDS = isTerminal ? 1 : 20
const CLEAR_LINE = isTerminal ? '\r\x1b[K' : ''
/** Makes Cargo write its progress bar, with the count of finished crates, into a pipe. */
const CARGO = { CARGO_TERM_PROGRESS_WHEN: 'always', CARGO_TERM_PROGRESS_WIDTH: '80', CARGO_TERM_COLOR: isTerminal ? 'always' : 'never' }

const began = performance.now()
/** @type {Build[]} */
const builds = []

/** @returns {string} */
function elapsed() {
  const seconds = Math.floor((performance.now() - began) / 1000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

/** @returns {void} */
function report() {
  const line = `· ${elapsed()}  ${builds.map(({ name, step, cargo }) => `${name}: ${cargo || step}`).join(' · ')}`
  process.stderr.write(isTerminal ? CLEAR_LINE + line.slice(0, (process.stderr.columns || 80) - 1) : `${line}\n`)
}

/** @type {(message: string, code: number) => never} */
function stopAll(message, code) {
  for (const { child } of builds) {
    try {
      process.kill(-Number(child.pid), 'SIGKILL')
    } catch {
      // That build has ended already.
    }
  }
  process.stderr.write(`${CLEAR_LINE}${message}\n`)
  process.exit(code)
}

/** @type {(build: Build) => never} */
const fail = ({ name }) => stopAll(`Building ${name} failed after ${elapsed()}. The cause is above.`, 1)

/** @type {(build: Build, line: string) => void} Takes a line of output as the build's step or Cargo's state, or else shows the line. */
function read(build, line) {
  const text = stripVTControlCharacters(line).trimEnd()
  const crates = /^ +Building \[.*\] +(\d+)\/(\d+)/.exec(text)
  if (crates) build.cargo = `${crates[1]} of ${crates[2]} crates`
  else if (/^ +(Download(ing|ed)|Updating|Fetch) /.test(text)) build.cargo = 'downloading crates'
  else if (/^ +Blocking /.test(text)) build.cargo = 'waiting for another build'
  else if (/^ +Finished /.test(text)) build.cargo = ''
  else if (text.startsWith('· ')) build.step = text.slice(2)
  // Cargo itself would first wait for its other compilers, which can take minutes.
  else if (text.startsWith('warning: build failed, waiting for other jobs')) fail(build)
  else if (text && !/^ +(Compiling|Checking|Executable) /.test(text)) process.stderr.write(`${CLEAR_LINE}${line}\n`)
}

/** @type {(name: string, command: string) => Promise<void>} */
async function start(name, command) {
  // In a group of its own, so that its compilers can be stopped with it.
  const child = spawn('bash', ['-c', `source "$0"; { ${command}; } 2>&1`, `${import.meta.dirname}/lib.sh`], {
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
    env: { ...process.env, ...CARGO },
  })
  const build = { name, step: 'starting', cargo: '', child }
  builds.push(build)
  createInterface(child.stdout).on('line', (line) => read(build, line))
  const [code] = await once(child, 'close')
  if (code !== 0) fail(build)
  build.step = 'done'
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => stopAll('The build was stopped.', 130))
const timer = setInterval(report, REPORT_SECONDS * 1000)
const words = process.argv.slice(2)
await Promise.all(words.flatMap((name, at) => (at % 2 === 0 ? [start(name, words[at + 1] ?? '')] : [])))
clearInterval(timer)
process.stderr.write(`${CLEAR_LINE}· built ${builds.map(({ name }) => name).join(' and ')} in ${elapsed()}\n`)
