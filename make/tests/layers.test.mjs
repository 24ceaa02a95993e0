// The guard of the layers in app/editor/src.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { test } from 'node:test'

/** Runs the guard on a folder with these files, and returns its complaints. */
function check(files) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'quorum-layers-'))
  for (const [file, text] of Object.entries(files)) {
    fs.mkdirSync(path.join(folder, path.dirname(file)), { recursive: true })
    fs.writeFileSync(path.join(folder, file), text)
  }
  const { status, stderr } = spawnSync(process.execPath, [`${import.meta.dirname}/../checks/layers.mjs`, folder], { encoding: 'utf8' })
  fs.rmSync(folder, { recursive: true })
  assert.equal(status, stderr ? 1 : 0)
  return stderr
}

test('imports may point down, one way between rooms, and both ways within a room', () => {
  const files = {
    'editor/table/a.ts': 'import "../../base/dom/a.ts"; import "../preview/a.ts"; import "./deep/a.ts"',
    'editor/table/deep/a.ts': 'import "../a.ts"',
  }
  assert.equal(check(files), '')
})

test('every form of an upward import is refused', () => {
  for (const form of ['import {\n a,\n} from @', 'import type { A } from @', 'export * from @', 'import @', 'await import(@)']) {
    const faults = check({ 'base/dom/a.ts': form.replace('@', '"../../editor/a.ts"') })
    assert.match(faults, /^base\/dom\/a.ts imports editor\/a.ts, which is in a higher layer/)
  }
})

test('a cycle between rooms is named once, also if no file is in a cycle', () => {
  const faults = check({
    'editor/a.ts': 'import "./table/deep/a.ts"',
    'editor/table/b.ts': 'import "../preview/a.ts"',
    'editor/preview/b.ts': 'import "../b.ts"',
  })
  const steps = 'editor/a.ts imports editor/table/deep/a.ts, and editor/preview/b.ts imports editor/b.ts, and editor/table/b.ts imports'
  assert.deepEqual(faults.split('\n').slice(0, -2), [`These imports form a cycle between rooms: ${steps} editor/preview/a.ts.`])
})

test('a file outside the layers is named', () => {
  assert.match(check({ 'new/a.ts': '' }), /new\/a.ts is in no layer/)
})
