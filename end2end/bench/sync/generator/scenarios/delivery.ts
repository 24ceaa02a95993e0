// The cost and the latency of keystrokes, from just before one is written until each other client has parsed it.
import { performance } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import { countClosed, openMany, RawClient } from '../client.ts'
import { baseDocument, seed, seedRooms } from '../documents.ts'
import { type Figures, megabytes, round, summary } from '../figures.ts'
import { numbers, option, text } from '../options.ts'
import type { Peer } from '../peers.ts'
import { type Server, withServer } from '../server.ts'
import { FIRST_CLIENT, type, type Writer, writersOf } from '../typing.ts'
import { type Reader, scanUpdate } from '../wire.ts'

/** Records the latency of every keystroke that its clients receive. */
class Meter {
  writers: Writer[] = []
  #latencies: number[] = []
  #since = Infinity

  connect(server: Server, count: number, rooms: number): Promise<RawClient[]> {
    return openMany(
      count,
      (nth) => new RawClient(server, `room${nth % rooms}`, { update: (update) => this.#receive(FIRST_CLIENT + nth, update) }),
    )
  }

  /** Types for a while. A `generatorBusy` near 1 means that the generator was the limit, and not the server. */
  async measure(server: Server, readers: number, rate: number, seconds: number): Promise<Figures & { p99: number; lost: number }> {
    const before = server.usage()
    const loop = performance.eventLoopUtilization()
    this.#latencies = []
    this.#since = performance.now()
    const sent = await type(this.writers, rate, seconds)
    for (const until = performance.now() + 3000; this.#latencies.length < sent * readers && performance.now() < until;) await sleep(20)
    this.#since = Infinity
    const generatorBusy = round(performance.eventLoopUtilization(loop).utilization)
    const after = server.usage()
    const [cpu, delivered] = [after.cpu - before.cpu, this.#latencies.length]
    const cost = { cpu: round(cpu), cpuPer100k: round((cpu / delivered) * 1e5), residentMB: megabytes(after.residentBytes) }
    return { rate, sent, delivered, lost: sent * readers - delivered, ...cost, generatorBusy, ...summary(this.#latencies) }
  }

  #receive(receiver: number, update: Reader): void {
    if (this.#since === Infinity) return
    const now = performance.now()
    scanUpdate(update, (client, clock, length) => {
      const typedAt = this.writers[client - FIRST_CLIENT]?.typist.typedAt
      if (!typedAt || client === receiver) return
      for (let key = clock; key < clock + length; key++) if (typedAt[key]! >= this.#since) this.#latencies.push(now - typedAt[key]!)
    })
  }
}

/** One room with many readers and a few writers: `--n 200,1000 --writers 4 --rate 20 --sec 10 --doc text:50k`. */
export async function fanout(peer: Peer): Promise<Figures[]> {
  const [base, rate] = [baseDocument(text('doc', 'text:50k')), option('rate', 20)]
  const results: Figures[] = []
  for (const n of numbers('n', '200,1000')) {
    await withServer(peer, async (server) => {
      const seeder = await seed(server, 'room0', base)
      const meter = new Meter()
      const clients = await meter.connect(server, n, 1)
      seeder.close()
      meter.writers = writersOf(clients.slice(0, option('writers', 4)), base, (nth) => 100 + nth * 997)
      await sleep(1000)
      await type(meter.writers, rate, 1)
      await sleep(700)
      results.push({ n, ...(await meter.measure(server, n - 1, rate, option('sec', 10))), closed: countClosed(clients) })
    })
  }
  return results
}

/** Many rooms in which everybody types, faster at each step: `--rooms 100 --clients 5 --steps 5,20,40 --sec 5 --doc text:10k`. */
export async function rooms(peer: Peer): Promise<Figures[]> {
  const [base, count, each] = [baseDocument(text('doc', 'text:10k')), option('rooms', 100), option('clients', 5)]
  return await withServer(peer, async (server) => {
    await seedRooms(server, count, base)
    const meter = new Meter()
    const clients = await meter.connect(server, count * each, count)
    meter.writers = writersOf(clients, base, (nth) => 50 + ((nth * 37) % 5000))
    await sleep(500)
    await type(meter.writers, clients.length, 1)
    const results: Figures[] = []
    for (const keysEach of numbers('steps', '5,20,40')) {
      await sleep(500)
      const figures = await meter.measure(server, each - 1, clients.length * keysEach, option('sec', 5))
      results.push({ keysEach, keptUp: figures.p99 < 200 && figures.lost === 0, ...figures, closed: countClosed(clients) })
      // A server that is this far behind would carry its backlog into the next step.
      if (figures.p99 > 500 || figures.lost > 0) break
    }
    return results
  })
}
