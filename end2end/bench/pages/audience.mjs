// Simulates people who read the page: `node audience.mjs <origin> <proposal> <sockets per token> <token>…`. Each moves to another section every
// few seconds and discards what it receives, because the readers share the CPU with the page being measured.
import { createRequire } from 'node:module'
import { presence } from './presence.mjs'

const require = createRequire(new URL('../../../server/tests/sync/package.json', import.meta.url))
const { WebSocket } = require('ws')

const [origin, proposal, count, ...tokens] = process.argv.slice(2)
const MOVE_MS = 5000

for (const token of tokens) {
  for (let n = 0; n < Number(count); n++) {
    const socket = new WebSocket(`${origin.replace(/^http/, 'ws')}/sync/${proposal}?presence=1&token=${token}`)
    const client = Math.floor(Math.random() * 2 ** 31)
    let clock = 0
    const move = () => socket.send(presence(client, ++clock, { section: `Section ${clock}` }))
    socket.on('close', (code) => {
      throw new Error(`closed with ${code}`)
    })
    await new Promise((resolve) => socket.once('open', resolve))
    move()
    setTimeout(() => setInterval(move, MOVE_MS), Math.random() * MOVE_MS)
  }
}
console.log('reading')
