// Real Yjs for differential.rs, one JSON request per line: generates a history from a seed, answers sync step 1 for a person, plays a session
// with a forger, and verifies the server's result. Bytes are base64. Usage: node differential.mjs
import { createInterface } from 'node:readline'
import { session } from './forgeries.mjs'
import { history, Y } from './histories.mjs'

const base64 = bytes => Buffer.from(bytes).toString('base64')
const bytes = text => new Uint8Array(Buffer.from(text, 'base64'))

/** The people of the current history. */
let people = []

/** Plays the next turn of the current session with a forger. */
let nextTurn

/** Lists the problems of a document that should read `text`. */
function faults(name, doc, text) {
  const found = []
  if (doc.getText('content').toString() !== text) found.push(`${name} reads ${JSON.stringify(doc.getText('content').toString())}`)
  if (doc.store.pendingStructs !== null) found.push(`${name} waits for structs`)
  if (doc.store.pendingDs !== null) found.push(`${name} waits to delete`)
  return found
}

/** Builds a document from updates. */
function documentOf(updates) {
  const doc = new Y.Doc()
  for (const update of updates) Y.applyUpdate(doc, bytes(update))
  return doc
}

const answers = {
  /** Generates a history. */
  make(seed) {
    const { people: those, frames, whole } = history(seed)
    people = those
    return {
      frames: frames.map(({ by, update }) => ({ by, update: base64(update) })),
      text: whole.getText('content').toString(),
      clocks: base64(Y.encodeStateVector(whole)),
      pending: faults('Yjs itself', whole, whole.getText('content').toString()),
      have: answers.have(),
    }
  },
  /** Answers a sync step 1. */
  ask({ by, have }) {
    return base64(Y.encodeStateAsUpdate(people[by].doc, bytes(have)))
  },
  /** Begins a session with a forger, and returns the clients of its honest people. */
  begin(seed) {
    ;({ people, nextTurn } = session(seed))
    return people.map(({ doc }) => doc.clientID)
  },
  /** Takes the rows that the server has sent since the last turn, and returns the next updates for it. */
  turn(rows) {
    const { updates, honest } = nextTurn(rows.map(bytes))
    return { updates: updates.map(base64), honest }
  },
  /** Returns each person's state vector. */
  have() {
    return people.map(({ doc }) => base64(Y.encodeStateVector(doc)))
  },
  /** Verifies the server's full states, its frames in the order it sent them, and its diff for each person. */
  judge({ text, wholes, frames, lacks }) {
    return [
      ...wholes.flatMap((whole, n) => faults(`state ${n}`, documentOf([whole]), text)),
      ...faults('who saw every frame', documentOf(frames), text),
      ...lacks.flatMap((lack, by) => {
        Y.applyUpdate(people[by].doc, bytes(lack))
        return faults(`person ${by}`, people[by].doc, text)
      }),
    ]
  },
}

for await (const line of createInterface({ input: process.stdin })) {
  const [[what, about]] = Object.entries(JSON.parse(line))
  process.stdout.write(`${JSON.stringify(answers[what](about))}\n`)
}
