// Simulates readers: `node readers.mjs <origin> <proposal> <token> <how many>`. Each socket requests the text, shows a caret and discards what it
// receives, because the readers share the CPU with the page being measured.
import { createRequire } from 'node:module'
import { presence } from './presence.mjs'

const require = createRequire(new URL('../../../server/tests/sync/package.json', import.meta.url))
const { WebSocket } = require('ws')

const [origin, proposal, token, count] = process.argv.slice(2)

/** Sync step 1 of y-protocols with an empty state vector. */
const SYNC_STEP_1 = Buffer.from([0, 0, 1, 0])

let open = 0
for (let n = 0; n < Number(count); n++) {
  const socket = new WebSocket(`${origin.replace(/^http/, 'ws')}/sync/${proposal}?token=${token}`)
  socket.on('open', () => {
    socket.send(SYNC_STEP_1)
    socket.send(presence(Math.floor(Math.random() * 2 ** 31), 1, {}))
    if (++open === Number(count)) console.log('reading')
  })
  socket.on('close', (code) => { throw new Error(`closed with ${code}`) })
}
