// Resident memory for each open document and each idle connection.
import { setTimeout as sleep } from 'node:timers/promises'
import { countClosed, inTime, openMany, RawClient } from '../client.ts'
import { baseDocument } from '../documents.ts'
import { type Figures, megabytes, round } from '../figures.ts'
import { option, text } from '../options.ts'
import type { Peer } from '../peers.ts'
import { type Server, withServer } from '../server.ts'

async function documents(server: Server): Promise<Figures> {
  const [base, rooms] = [baseDocument(text('doc', 'text:50k')), option('rooms', 1000)]
  await sleep(500)
  const empty = server.usage().residentBytes
  const clients: RawClient[] = []
  for (let nth = 0; nth < rooms; nth++) {
    const client = new RawClient(server, `room${nth}`)
    await inTime('opening a document', client.ready)
    client.sendUpdate(base.update)
    clients.push(client)
  }
  await sleep(option('settle', 15) * 1000)
  const [loaded, closed] = [server.usage().residentBytes, countClosed(clients)]
  for (const client of clients) client.close()
  await sleep(option('after', 35) * 1000)
  const sizes = { emptyMB: megabytes(empty), loadedMB: megabytes(loaded), afterLeavingMB: megabytes(server.usage().residentBytes) }
  return { rooms, ...sizes, kbPerRoom: round((loaded - empty) / rooms / 1024), closed }
}

async function connections(server: Server): Promise<Figures> {
  const count = option('conns', 5000)
  await sleep(500)
  const empty = server.usage()
  const clients = await openMany(count, (nth) => new RawClient(server, `room${nth % 100}`))
  await sleep(3000)
  const connected = server.usage()
  await sleep(10_000)
  const idleCpuPerSecond = round((server.usage().cpu - connected.cpu) / 10)
  const kbPerConnection = round((connected.residentBytes - empty.residentBytes) / count / 1024)
  return { connections: count, kbPerConnection, idleCpuPerSecond, closed: countClosed(clients) }
}

/** `--rooms 1000 --doc text:50k --conns 5000`. It waits `--settle 15` seconds after loading and `--after 35` after everyone has left. */
export const memory = async (peer: Peer): Promise<Figures[]> => [await withServer(peer, documents), await withServer(peer, connections)]
