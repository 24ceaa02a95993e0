// Sends what proxies tend to lose through the one on 127.0.0.1: `node client.mjs HOST CERTIFICATE socket|picture|import TOKEN`.
import assert from 'node:assert/strict'
import crypto from 'node:crypto'
import { once } from 'node:events'
import fs from 'node:fs'
import https from 'node:https'
import { text } from 'node:stream/consumers'
import zlib from 'node:zlib'

const [host, certificate, what, token] = process.argv.slice(2)

function request (method, path, headers) {
  return https.request({
    host: '127.0.0.1', servername: host, ca: fs.readFileSync(certificate), method, path, signal: AbortSignal.timeout(120_000),
    headers: { host, authorization: `Bearer ${token}`, ...headers }
  })
}

async function create (path, type, body) {
  const [response] = await once(request('POST', `/api/v1/teams/payments/${path}`, { 'content-type': type }).end(body), 'response')
  assert.equal(response.statusCode, 201, await text(response))
}

/** Opens a websocket, and waits for the answer to a ping. */
async function socket () {
  const key = crypto.randomBytes(16).toString('base64')
  const opening = request('GET', '/events', {
    origin: `https://${host}`, connection: 'Upgrade', upgrade: 'websocket', 'sec-websocket-version': 13, 'sec-websocket-key': key
  })
  opening.on('response', (response) => assert.fail(`The upgrade was answered with ${response.statusCode}.`))
  const [, connection] = await once(opening.end(), 'upgrade')
  // A client's frames are masked; a mask of zeros changes nothing.
  connection.write(Buffer.from('\x89\x84\0\0\0\0echo', 'latin1'))
  let received = ''
  for await (const bytes of connection) if ((received += bytes.toString('latin1')).includes('\x8a\x04echo')) return
  assert.fail('The socket closed without an answer.')
}

/** Returns a PNG just under the limit of 5 MB: one pixel, and a chunk that readers skip. */
function picture () {
  const chunk = (type, data) => {
    const body = Buffer.concat([Buffer.from(type), data])
    const whole = Buffer.concat([Buffer.alloc(4), body, Buffer.alloc(4)])
    whole.writeUInt32BE(data.length)
    whole.writeUInt32BE(zlib.crc32(body), whole.length - 4)
    return whole
  }
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', Buffer.from('00000001000000010800000000', 'hex')),
    chunk('fiLl', crypto.randomBytes((5 << 20) - 1000)),
    chunk('IDAT', zlib.deflateSync(Buffer.alloc(2))),
    chunk('IEND', Buffer.alloc(0))
  ])
}

await {
  socket,
  picture: () => create('pictures', 'image/png', picture()),
  // As large as 5 MB of Markdown with every character escaped.
  import: () => create('designs', 'application/json', JSON.stringify({ title: 'Ledger', markdown: '# Ledger\n' }).padEnd(30 << 20))
}[what]()
