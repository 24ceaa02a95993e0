// Random sessions with a forger, who mutates real updates. Honest people see the server's rows late, and edit whatever it has accepted.
import { person, randomOf, step, Y } from './histories.mjs'

// The ids alternate, because they decide the order of concurrent insertions.
const HONEST_CLIENTS = [20, 40, 60]
const FORGED_CLIENTS = [10, 30, 50, 70]

const pick = (things, random) => things[random(things.length)]

/** Makes a real update on top of some rows, by one or more clients. It may repeat what those rows have. */
function realUpdate(rows, random) {
  const forger = person(0, 0, random, [])
  const known = random(4) === 0 ? random(rows.length + 1) : rows.length
  for (const row of rows.slice(0, known)) Y.applyUpdate(forger.doc, row, 'server')
  const have = Y.encodeStateVector(forger.doc)
  for (const row of rows.slice(known)) Y.applyUpdate(forger.doc, row, 'server')
  for (let edits = 1 + random(3); edits > 0; edits--) {
    forger.doc.clientID = pick(FORGED_CLIENTS, random)
    step([forger], random, [])
  }
  return { update: Y.encodeStateAsUpdate(forger.doc, have), all: [...forger.doc.store.clients.values()].flat() }
}

/** Changes one struct or adds a deletion. `all` are the structs that the forger knows. */
function mutate({ structs, ds }, all, random) {
  const anyId = () => {
    const { id, length } = pick(all, random)
    return Y.createID(id.client, id.clock + random(length))
  }
  const neighbour = () => (random(8) === 0 ? null : anyId())
  const at = random(structs.length)
  const struct = structs[at]
  const what = random(12)
  if (what < 3) struct.origin = neighbour()
  else if (what < 6) struct.rightOrigin = neighbour()
  else if (what < 8) [struct.origin, struct.rightOrigin] = [neighbour(), neighbour()]
  else if (what < 9) [struct.origin, struct.rightOrigin] = [struct.rightOrigin ?? null, struct.origin ?? null]
  else if (what < 10) structs[at] = new (random(4) > 0 ? Y.GC : Y.Skip)(struct.id, struct.length)
  else if (what < 11) struct.id = Y.createID(struct.id.client, Math.max(0, struct.id.clock - 1 - random(3)))
  else {
    const { client, clock } = anyId()
    ds.clients.set(client, [{ clock, len: 1 + random(3) }, ...(ds.clients.get(client) ?? [])])
  }
}

/** Encodes what `Y.decodeUpdate` returns. */
function encode({ structs, ds }) {
  const encoder = new Y.UpdateEncoderV1()
  const write = (...numbers) => {
    for (const number of numbers) encoder.writeLen(number)
  }
  const clients = new Set(structs.map(({ id }) => id.client))
  write(clients.size)
  for (const client of clients) {
    const own = structs.filter(({ id }) => id.client === client)
    write(own.length, client, own[0].id.clock)
    for (const struct of own) Object.assign(struct, { parent: 'content' }).write(encoder, 0)
  }
  write(ds.clients.size)
  for (const [client, ranges] of ds.clients) write(client, ranges.length, ...ranges.flatMap(({ clock, len }) => [clock, len]))
  return encoder.toUint8Array()
}

/** Returns a mutated update. Sometimes the forger has missed rows, and so uses its clocks a second time. */
function forge(rows, random) {
  const { update, all } = realUpdate(random(4) === 0 ? rows.slice(0, random(rows.length + 1)) : rows, random)
  const decoded = Y.decodeUpdate(update)
  if (decoded.structs.length > 0) for (let left = 1 + random(2); left > 0; left--) mutate(decoded, all, random)
  const bytes = encode(decoded)
  if (random(10) === 0) bytes[random(bytes.length)] ^= 1 << random(8)
  return bytes
}

/** Begins a seed's session. `nextTurn` takes the server's new rows, and returns what an honest person or the forger sends next. */
export function session(seed) {
  const random = randomOf(seed)
  const [rows, sent] = [[], []]
  const people = HONEST_CLIENTS.map((client, by) => ({ ...person(by, client, random, sent), seen: 0 }))
  const nextTurn = (fresh) => {
    rows.push(...fresh)
    if (random(2) === 0) return { updates: [forge(rows, random)], honest: false }
    const one = pick(people, random)
    for (let left = random(2) * random(2 * rows.length + 1); left > 0 && one.seen < rows.length; left--) {
      Y.applyUpdate(one.doc, rows[one.seen++], 'server')
    }
    step([one], random, [])
    return { updates: sent.splice(0).map(({ update }) => update), honest: true }
  }
  return { people, nextTurn }
}
