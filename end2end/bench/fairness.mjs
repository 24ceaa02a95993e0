// Times one person's ordinary requests while other accounts send the costliest texts: `node end2end/bench/fairness.mjs [FILE…]`, part of `make bench`.
//
// Starts the server on a new database beside DATABASE_URL. FILE… replace the generated 5 KB architectures, for example with what
// crates/architecture/examples/slowest.rs finds. QUORUM names another binary, ONLY selects loads by name, and DURATION and ACCOUNTS size them.
import { execFileSync, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { Client } from './fairness/client.mjs'
import { LOADS } from './fairness/loads.mjs'

const { QUORUM = path.resolve(import.meta.dirname, '../../target/release/quorum'), ONLY = '', DURATION = 15, ACCOUNTS = 3, DATABASE_URL } = process.env
const PASSWORD = 'four unrelated words here'
/** Requests start at this pace even if earlier ones hang, so that a stall counts for all that it delays. */
const PACE_MS = 50

if (!DATABASE_URL) throw new Error('DATABASE_URL must name a PostgreSQL where databases can be created: run `make bench`')
const files = process.argv.slice(2).map((file) => fs.readFileSync(file, 'utf8'))
const name = `bench_fairness_${randomBytes(4).toString('hex')}`
const psql = (sql) => execFileSync('psql', ['-X', '-q', DATABASE_URL, '-c', sql])
const database = Object.assign(new URL(DATABASE_URL), { pathname: `/${name}` })
const origin = `http://127.0.0.1:${await freePort()}`
const env = { ...process.env, DATABASE_URL: database.href, QUORUM_LISTEN: new URL(origin).host, QUORUM_LOG: 'warn' }
const quorum = (...args) => execFileSync(QUORUM, args, { env, encoding: 'utf8', input: PASSWORD }).trim()

psql(`create database ${name}`)
let server
try {
  quorum('migrate')
  server = spawn(QUORUM, ['serve'], { env, stdio: ['ignore', 'ignore', 'inherit'] })
  while (!await fetch(`${origin}/readyz`).then((answer) => answer.ok, () => false)) {
    if (server.exitCode !== null) throw new Error('The server did not start.')
    await sleep(50)
  }
  const requests = await ordinaryRequests(new Client(await createAccount('ada')))
  const accounts = []
  while (accounts.length < Number(ACCOUNTS)) accounts.push(await createAccount(`busy-${accounts.length}`))

  printRow('Load', ['requests', 'median ms', '99% ms', 'worst ms', 'texts sent', 'refused'])
  report('idle', await timeDuring(requests, sleep(DURATION * 1000)))
  for (const load of Object.keys(LOADS).filter((load) => load.includes(ONLY))) {
    // A thread of its own, so that making and receiving long texts does not delay the timed requests here.
    const worker = new Worker(new URL('./fairness/worker.mjs', import.meta.url), { workerData: { load, accounts, files, seconds: DURATION } })
    const finished = once(worker, 'message')
    const times = await timeDuring(requests, finished)
    report(load, times, (await finished)[0])
    await worker.terminate()
  }
} finally {
  server?.kill('SIGKILL')
  psql(`drop database ${name} with (force)`)
}

async function freePort () {
  const probe = net.createServer().listen(0, '127.0.0.1')
  await once(probe, 'listening')
  const { port } = probe.address()
  await once(probe.close(), 'close')
  return port
}

/** Creates an account with a team of its own, and returns what a `Client` needs. */
async function createAccount (team) {
  const email = `${team}@example.org`
  quorum('account', 'create', '--email', email, '--name', team, '--password-file', '-')
  quorum('team', 'create', '--slug', team, '--name', team, '--admin', email)
  const token = quorum('token', 'create', '--account', email, '--team', team, '--scope', 'write')
  const body = new URLSearchParams({ email, password: PASSWORD })
  const answer = await fetch(`${origin}/rpc/accounts/sign_in`, { method: 'POST', headers: { origin }, body })
  if (!answer.ok) throw new Error(await answer.text())
  return { origin, team, token, cookie: answer.headers.getSetCookie().map((line) => line.split(';')[0]).join('; ') }
}

/** Returns what a reviewer of a 10 KB design asks for. Each has run once, so that no first use is timed. */
async function ordinaryRequests (client) {
  const sections = Array.from({ length: 100 }, (_, n) => `## Section ${n}\n\nThe ledger writes every entry **twice** and reads it once.\n\n- one\n- two\n\n`)
  const proposal = await client.importDesign(sections.join(''))
  await client.sendForReview(proposal)
  await client.comment(proposal, 'Why *twice*?')
  const requests = [
    () => client.page(`/teams/${client.team}`),
    () => client.form('proposals/read', { proposal, side: 'live' }),
    () => client.form('threads/list', { proposal }),
    () => client.rest(`/proposals/${proposal}/gate`)
  ]
  for (const request of requests) await request()
  return requests
}

/** Sends the requests in turn until `work` ends, and returns their times in ascending order. */
async function timeDuring (requests, work) {
  const [times, running] = [[], []]
  let failure
  const ended = work.then(() => true)
  do {
    const begin = performance.now()
    running.push(requests[running.length % requests.length]().then(() => times.push(performance.now() - begin), (error) => { failure = error }))
  } while (!await Promise.race([ended, sleep(PACE_MS)]) && !failure)
  await Promise.all(running)
  if (failure) throw failure
  return times.sort((a, b) => a - b)
}

function report (load, times, { texts, refused } = { texts: 0, refused: 0 }) {
  const percentile = (share) => times[Math.ceil(share * times.length) - 1].toFixed(1)
  printRow(load, [times.length, percentile(0.5), percentile(0.99), percentile(1), texts, refused])
}

function printRow (label, cells) {
  console.log(label.padEnd(22) + cells.map((cell) => String(cell).padStart(12)).join(''))
}
