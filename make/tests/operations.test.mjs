// The guard against operations that nothing calls.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { test } from 'node:test'

const RPC = ', rpc: "/rpc/notes/pin"'
const REST = ', rest: {\n        route: Post("/pins"),\n    }'
const UNCALLED = 'No page, REST endpoint or command calls Pin. Delete the operation.\n'
const UNUSED_ADDRESS = 'No page calls /rpc/notes/pin. Remove `rpc` from Pin.\n'

/**
 * Runs the guard on a repository with these files, in which `Pin` has these addresses and its neighbours are in REST. Returns the complaints.
 * @type {(addresses: string, files?: Record<string, string>) => string}
 */
function check(addresses, files = {}) {
  const operations = [`Before {} -> ()${REST}`, `Pin {\n        note: u32,\n    } -> ()${addresses}`, `After {} -> ()${REST}`]
  const declared = `operations! {\n${operations.map((one) => `    /// Words.\n    ${one};\n`).join('\n')}}\n`
  using folder = fs.mkdtempDisposableSync(path.join(os.tmpdir(), 'quorum-operations-'))
  for (const [file, text] of Object.entries({ 'crates/api/src/notes.rs': declared, ...files })) {
    fs.mkdirSync(path.join(folder.path, path.dirname(file)), { recursive: true })
    fs.writeFileSync(path.join(folder.path, file), text)
  }
  const { status, stderr } = spawnSync(process.execPath, [`${import.meta.dirname}/../checks/operations.mjs`, folder.path], {
    encoding: 'utf8',
  })
  assert.equal(status, stderr ? 1 : 0)
  return stderr
}

test('a page may call an operation from Rust or from TypeScript', () => {
  for (const [file, text] of [
    ['app/src/pages/a.rs', 'use api::notes::Pin;'],
    ['app/src/pages/a.rs', 'use api::notes::{\n    Before, Pin as PinAction,\n};'],
    ['app/src/pages/a.rs', 'call(api::notes::Pin { note: 1 })'],
    ['app/editor/src/base/a.ts', 'rpc("notes/pin", { note: 1 })'],
    ['app/editor/src/base/a.ts', 'fetch("/rpc/notes/pin")'],
  ]) {
    assert.equal(check(RPC, { [file]: text }), '', text)
  }
})

test('REST or a command keeps an operation, but not its address under /rpc', () => {
  const command = { 'server/src/cli/notes.rs': 'use api::notes::Pin;' }
  assert.deepEqual([check(REST), check('', command)], ['', ''])
  assert.deepEqual([check(RPC + REST), check(RPC, command)], [UNUSED_ADDRESS, UNUSED_ADDRESS])
})

test('an operation that nothing calls is refused', () => {
  assert.deepEqual([check(''), check(RPC)], [UNCALLED, UNCALLED])
})

test('lists, tests, comments and namesakes call nothing', () => {
  for (const [file, text] of [
    ['server/src/web/operations/list.rs', 'Entry::of::<api::notes::Pin>(),'],
    ['app/editor/src/base/contract/generated.ts', '"notes/pin": { input: Pin; output: null };'],
    ['crates/service/src/notes.rs', 'use api::notes::Pin;'],
    ['server/src/cli/notes/tests.rs', 'use api::notes::Pin;'],
    ['server/src/cli/notes.rs', '#[cfg(test)]\nmod tests {\n    use api::notes::Pin;\n}\n'],
    ['app/editor/test/a.test.ts', 'rpc("notes/pin", { note: 1 })'],
    ['app/src/pages/a.rs', '/// As in [`api::notes::Pin`].\nfn a() {} // api::notes::Pin'],
    ['app/editor/src/base/a.ts', '/**\n * Like "notes/pin".\n */\nrpc("notes/pin_all", {})'],
    ['app/src/pages/a.rs', 'use api::notes::{After as Pin, PinAll};\nuse std::pin::Pin;'],
  ]) {
    assert.equal(check(RPC, { [file]: text }), UNCALLED, text)
  }
})

test('the guard fails if it finds no operation', () => {
  assert.match(check('', { 'crates/api/src/notes.rs': '' }), /^No operations were found/)
})
