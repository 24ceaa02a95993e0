// The servers that can be measured. run.sh installs the others and sets the variables that are read here.
import path from 'node:path'

/** How to start a server and find its rooms. */
export interface Peer {
  command: (folder: string, port: number) => [string, ...string[]]
  /** A room's URL path, or a script that creates the rooms and prints their paths. */
  rooms: ((room: string) => string) | string
  /** Whether documents outlive the process. */
  isDurable: boolean
  /** A PostgreSQL whose write-ahead log is measured. */
  database?: string
  /** A file that starts with the id of another process to measure with it. */
  pidFile?: string
}

const here = path.resolve('end2end/bench/sync')
const installed = path.resolve('target/bench-sync')

const quorum: Peer = {
  command: (folder, port) => ['bash', `${here}/serve.sh`, folder, String(port)],
  rooms: `${here}/rooms.mjs`,
  isDurable: true,
  database: process.env.BENCH_DATABASE_URL,
}

/** The servers, by their names in `--peers`. */
export const peers: Record<string, Peer> = {
  quorum,
  'quorum-pg': { ...quorum, pidFile: process.env.BENCH_POSTMASTER },
  ysweet: {
    command: (folder, port) => [
      'env',
      'RUST_LOG=error',
      `${installed}/bin/y-sweet`,
      'serve',
      '--host',
      '127.0.0.1',
      '--port',
      String(port),
      `${folder}/store`,
    ],
    rooms: (room) => `/d/${room}/ws/${room}`,
    isDurable: true,
  },
  yws: {
    command: (_, port) => [
      'env',
      'NODE_ENV=production',
      'HOST=127.0.0.1',
      `PORT=${port}`,
      'node',
      `${installed}/node_modules/@y/websocket-server/src/server.js`,
    ],
    rooms: (room) => `/${room}`,
    isDurable: false,
  },
}
