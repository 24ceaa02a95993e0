// A Gitea of its own on loopback, which calls nothing but loopback.
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import os from 'node:os'
import { PASSWORD, until } from '../releases/quorum.mjs'

const NOBODY = 65534

const settings = (folder, port) => `
WORK_PATH = ${folder}
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = ${port}
ROOT_URL = http://127.0.0.1:${port}/
DISABLE_SSH = true
OFFLINE_MODE = true
ENABLE_GZIP = true
[git]
MAX_GIT_DIFF_LINES = 100000
[database]
DB_TYPE = sqlite3
[security]
INSTALL_LOCK = true
[webhook]
ALLOWED_HOST_LIST = loopback
[cron.update_checker]
ENABLED = false
[repository]
DISABLE_MIGRATIONS = true
[mirror]
ENABLED = false
[actions]
ENABLED = false
[log]
LEVEL = Error
`

async function freePort() {
  const probe = net.createServer().listen(0, '127.0.0.1')
  await once(probe, 'listening')
  const { port } = probe.address()
  await once(probe.close(), 'close')
  return port
}

/** Starts it with the user `acme`. It ends with this process at the latest. */
export async function startGitea() {
  const [folder, port] = [fs.mkdtempSync(`${os.tmpdir()}/gitea-`), await freePort()]
  const [binary, config, url] = [`${folder}/gitea`, `${folder}/app.ini`, `http://127.0.0.1:${port}`]
  // Gitea refuses to run as root, and another user may not be able to enter the checkout.
  const user = process.getuid() === 0 ? { uid: NOBODY, gid: NOBODY } : {}
  fs.copyFileSync(new URL('../../target/code-hosts/tools/bin/gitea', import.meta.url), binary)
  fs.writeFileSync(config, settings(folder, port))
  for (const path of user.uid ? [folder, config] : []) fs.chownSync(path, NOBODY, NOBODY)
  const options = { ...user, cwd: folder, env: { HOME: folder, PATH: process.env.PATH } }
  const run = (line) => execFileSync(binary, ['--config', config, ...line.split(' ')], options)
  run('migrate')
  run(`admin user create --username acme --email acme@example.org --password ${PASSWORD.replaceAll(' ', '-')} --must-change-password=false`)
  const child = spawn(binary, ['--config', config, 'web'], { ...options, stdio: ['ignore', 'inherit', 'inherit'] })
  process.on('exit', () => {
    child.kill('SIGKILL')
    fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
  })
  await until('Gitea is ready', () => {
    assert.equal(child.exitCode, null, 'Gitea ended')
    return fetch(`${url}/api/healthz`).then(
      (response) => response.ok,
      () => false,
    )
  })
  const authorization = `Basic ${btoa(`acme:${PASSWORD.replaceAll(' ', '-')}`)}`
  const send = (method, path, body) =>
    fetch(`${url}/api/v1${path}`, { method, headers: { authorization, 'content-type': 'application/json' }, body: JSON.stringify(body) })
  async function call(method, path, body) {
    const response = await send(method, path, body)
    const text = await response.text()
    assert(response.ok, `${method} ${path}: ${response.status} ${text}`)
    return text && JSON.parse(text)
  }
  return { url, send, call, password: PASSWORD.replaceAll(' ', '-') }
}
