// The documents that a scenario starts from. Generated ones are the same on every run.
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import zlib from 'node:zlib'
import * as Y from 'yjs'
import { inTime, RawClient, type Target } from './client.ts'

/** A document as one update. */
export interface Base {
  update: Uint8Array
  text: string
  /** Whether the text is one insertion by `AUTHOR`, so that a position is also a clock. */
  isPlain: boolean
}

/** The Yjs client that wrote every base document. */
export const AUTHOR = 1

const WORDS =
  'the a of each every ledger entry payment request queue retry writes reads keeps before after when fails replica second'.split(' ')

/** Returns a seeded source of whole numbers below a limit. */
function dice(): (limit: number) => number {
  let state = 1
  return (limit) => {
    state = (state * 48271) % 2147483647
    return state % limit
  }
}

/** Generates ASCII Markdown with headings, paragraphs, lists, tables and code. */
function markdown(length: number): string {
  const roll = dice()
  const words = (count: number): string => Array.from({ length: count }, () => WORDS[roll(WORDS.length)]).join(' ')
  let text = '# A generated design\n\n'
  while (text.length < length) {
    text += `## ${words(3)}\n\n${words(40 + roll(60))}.\n\n${words(20)} **${words(2)}** \`${words(1)}\` ${words(roll(60) + 1)}.\n\n`
    text += [
      `- ${words(8)}\n- ${words(12)}\n\n`,
      `| a | b |\n|---|---|\n| ${words(2)} | ${words(5)} |\n\n`,
      `\`\`\`\n${words(9)}\n\`\`\`\n\n`,
    ][roll(3)]
  }
  return text.slice(0, length)
}

/** Types key by key, with corrections, jumps and deleted passages. */
function typeHistory(content: Y.Text, keys: number): void {
  const [roll, source] = [dice(), markdown(keys)]
  for (let key = 0, caret = 0; key < keys; key++) {
    if (roll(40) === 0) caret = roll(content.length + 1)
    const deleted = Math.min(caret, roll(400) === 0 ? roll(250) : roll(10) === 0 ? 1 : 0)
    caret -= deleted
    if (deleted > 0) content.delete(caret, deleted)
    else content.insert(caret++, source[key]!)
  }
}

interface Trace {
  endContent: string
  txns: Array<{ patches: Array<[at: number, deleted: number, inserted: string]> }>
}

/** Replays a sequential trace of https://github.com/josephg/editing-traces. Its positions are code points, so it may hold no emoji. */
function replayTrace(doc: Y.Doc, name: string): void {
  const folder = process.env.CORPUS_TRACES
  if (!folder) throw new Error(`trace:${name} needs CORPUS_TRACES to name the folder with ${name}.json.gz`)
  const trace: Trace = JSON.parse(zlib.gunzipSync(fs.readFileSync(path.join(folder, `${name}.json.gz`))).toString())
  const content = doc.getText('content')
  for (const { patches } of trace.txns) {
    doc.transact(() => {
      for (const [at, deleted, inserted] of patches) {
        content.delete(at, deleted)
        content.insert(at, inserted)
      }
    })
  }
  if (content.toString() !== trace.endContent) throw new Error(`trace:${name} did not replay`)
}

/** Builds `empty`, `text:50k` (KiB inserted at once), `history:140k` (thousands of keystrokes) or `trace:NAME` (a recorded history). */
export function baseDocument(name: string): Base {
  const [, kind, size] = /^(text|history):(\d+)k$/.exec(name) ?? []
  const doc = new Y.Doc()
  doc.clientID = AUTHOR
  const content = doc.getText('content')
  if (kind === 'text') content.insert(0, markdown(Number(size) * 1024))
  else if (kind === 'history') typeHistory(content, Number(size) * 1000)
  else if (name.startsWith('trace:')) replayTrace(doc, name.slice('trace:'.length))
  else if (name !== 'empty') throw new Error(`${name} is none of empty, text:50k, history:140k and trace:NAME`)
  return { update: Y.encodeStateAsUpdate(doc), text: content.toString(), isPlain: kind === 'text' }
}

/** Puts a document into a room, and returns its still connected writer once another client can read it. */
export async function seed(target: Target, room: string, base: Base): Promise<RawClient> {
  const writer = new RawClient(target, room)
  await inTime('opening a document', writer.ready)
  writer.sendUpdate(base.update)
  for (let attempt = 0; attempt < 2000; attempt++) {
    let largest = 0
    const reader = new RawClient(target, room, {
      update: ({ at, end }) => {
        largest = Math.max(largest, end - at)
      },
    })
    await inTime('opening a document', reader.ready)
    await sleep(5)
    reader.close()
    // Servers encode the same document in different sizes.
    if (largest >= base.update.length / 2) return writer
    await sleep(20)
  }
  throw new Error(`${room} cannot be read back`)
}

/** Puts a document into `room0`, `room1` and so on. */
export async function seedRooms(target: Target, count: number, base: Base): Promise<void> {
  for (let nth = 0; nth < count; nth++) (await seed(target, `room${nth}`, base)).close()
}
