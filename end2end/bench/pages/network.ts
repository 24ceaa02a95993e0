// A network with a fixed round trip, below the browser so that sockets and the service worker have it too.
import { once } from 'node:events'
import net from 'node:net'
import { relay } from '../../fixtures/network/delays.ts'

export const network = { roundTripMs: 0 }

/** Delays the bytes of each direction by half of the round trip. Opening a connection costs nothing, and the bandwidth has no limit. */
export async function forwardWithRoundTrip(port: number, serverPort: number): Promise<() => void> {
  const listener = net.createServer({ noDelay: true }, (browser) => {
    const server = net.connect({ port: serverPort, host: '127.0.0.1', noDelay: true })
    relay(browser, server, () => network.roundTripMs / 2)
    relay(server, browser, () => network.roundTripMs / 2)
  })
  await once(listener.listen(port, '127.0.0.1'), 'listening')
  return () => void listener.close()
}
