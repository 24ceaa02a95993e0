// Keeps the busy accounts sending one load, until the time is over and every shape of text has been sent.
import { parentPort, workerData } from 'node:worker_threads'
import { Client } from './client.mjs'
import { LOADS } from './loads.mjs'

/** As many requests as the server runs at once for one account. */
const PER_ACCOUNT = 4

const { load, accounts, files, seconds } = workerData
const { shapes, send } = LOADS[load]
// Each Yjs provider listens for the end of the process.
process.setMaxListeners(0)
const clients = accounts.map((account) => new Client(account))
const end = performance.now() + seconds * 1000
let texts = 0

async function keepSending (client) {
  while (performance.now() < end || texts < shapes) await send(client, texts++, files)
}

await Promise.all(clients.flatMap((client) => Array.from({ length: PER_ACCOUNT }, () => keepSending(client))))
parentPort.postMessage({ texts, refused: clients.reduce((sum, client) => sum + client.refused, 0) })
