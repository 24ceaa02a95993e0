// Starts, measures and stops a server under test.
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { freePort } from '../../../fixtures/servers/port.ts'
import type { Target } from './client.ts'
import { option } from './options.ts'
import type { Peer } from './peers.ts'
import { exactCpu, family, type Usage, usage } from './usage.ts'

const running = new Set<Server>()
process.on('exit', () => {
  for (const server of running) server.discard()
})
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))

const listens = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = net.connect(port, '127.0.0.1', () => socket.destroy())
    socket.on('error', () => {}).on('close', (failed) => resolve(!failed))
  })

/** A server with a folder of its own, which it keeps over restarts. BENCH_LOG names a file for its output. */
export class Server implements Target {
  port = 0
  /** How long the last start took until the port was open. */
  startMs = 0
  readonly #folder = fs.mkdtempSync(path.join(os.tmpdir(), 'quorum-bench-'))
  #child?: ChildProcess
  #unusedPaths?: string[]
  readonly #paths = new Map<string, string>()

  constructor(readonly peer: Peer) {}

  async start(): Promise<void> {
    this.port = await freePort()
    const [command, ...args] = this.peer.command(this.#folder, this.port)
    const log = process.env.BENCH_LOG ? fs.openSync(process.env.BENCH_LOG, 'a') : 'ignore'
    const start = performance.now()
    this.#child = spawn(command, args, { stdio: ['ignore', log, log], cwd: this.#folder })
    while (!(await listens(this.port))) {
      if (!this.#isAlive() || performance.now() - start > 60_000) throw new Error('the server did not start; set BENCH_LOG to see why')
      await sleep(5)
    }
    this.startMs = performance.now() - start
    if (typeof this.peer.rooms !== 'string') return
    const env = {
      ...process.env,
      PORT: String(this.port),
      DATA: this.#folder,
      QUORUM_LOG: 'warn',
      ROOMS: String(Math.max(1100, option('rooms', 0))),
    }
    this.#unusedPaths ??= execFileSync('node', [this.peer.rooms], { env, encoding: 'utf8' }).trim().split('\n')
  }

  path(room: string): string {
    if (typeof this.peer.rooms !== 'string') return this.peer.rooms(room)
    const found = this.#paths.get(room) ?? this.#unusedPaths?.shift()
    if (!found) throw new Error('too few rooms were created')
    this.#paths.set(room, found)
    return found
  }

  /** Sends a signal and waits for the end. A server that ignores it for 15 seconds is killed. */
  async stop(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child
    if (!child || !this.#isAlive()) return
    child.kill(signal)
    const late = setTimeout(() => child.kill('SIGKILL'), 15_000)
    await once(child, 'exit')
    clearTimeout(late)
  }

  /** Kills it without waiting, and removes its folder. */
  discard(): void {
    this.#child?.kill('SIGKILL')
    fs.rmSync(this.#folder, { recursive: true, force: true, maxRetries: 3 })
  }

  usage(): Usage {
    const own = family(this.#child?.pid ?? 0)
    if (!this.peer.pidFile) return { ...usage(own), cpu: exactCpu(own) }
    // PostgreSQL's processes come and go, and only the ticks include those that have ended.
    return usage([...own, ...family(Number.parseInt(fs.readFileSync(this.peer.pidFile, 'utf8'), 10))])
  }

  /** Returns how much write-ahead log its database has written, or NaN if it has none. */
  logBytes(): number {
    if (!this.peer.database) return NaN
    return Number(
      execFileSync('psql', ['-XAtc', "select pg_wal_lsn_diff(pg_current_wal_lsn(), '0/0')", this.peer.database], { encoding: 'utf8' }),
    )
  }

  /** Returns the size of its folder, or NaN if it stores its documents in a database. */
  storedBytes(): number {
    if (this.peer.database) return NaN
    const files = fs.readdirSync(this.#folder, { recursive: true, encoding: 'utf8' })
    const stats = files.map((file) => fs.statSync(path.join(this.#folder, file), { throwIfNoEntry: false }))
    return stats.reduce((total, stat) => total + (stat?.isFile() ? stat.size : 0), 0)
  }

  #isAlive(): boolean {
    return this.#child?.exitCode === null && this.#child.signalCode === null
  }
}

/** Runs a function against a new server. */
export async function withServer<T>(peer: Peer, work: (server: Server) => Promise<T>): Promise<T> {
  const server = new Server(peer)
  running.add(server)
  try {
    await server.start()
    return await work(server)
  } finally {
    await server.stop('SIGKILL')
    server.discard()
    running.delete(server)
  }
}

/** Waits until every server has stored its documents. The slowest, y-sweet, writes every ten seconds. */
export const waitUntilStored = (): Promise<void> => sleep(option('flush', 13) * 1000)
