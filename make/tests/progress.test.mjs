// What a build shows, with real runs of Cargo.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import test from 'node:test'

/** Returns the command that builds a workspace with these crates, each given by its files. */
function workspace(context, crates) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'quorum-build-'))
  context.after(() => fs.rmSync(folder, { recursive: true, maxRetries: 5 }))
  fs.writeFileSync(`${folder}/Cargo.toml`, `[workspace]\nresolver = "3"\nmembers = ${JSON.stringify(Object.keys(crates))}`)
  for (const [name, files] of Object.entries(crates)) {
    fs.mkdirSync(`${folder}/${name}/src`, { recursive: true })
    fs.writeFileSync(`${folder}/${name}/Cargo.toml`, `[package]\nname = "${name}"\nedition = "2024"`)
    for (const [file, text] of Object.entries(files)) fs.writeFileSync(`${folder}/${name}/${file}`, text)
  }
  return `cargo build --offline --jobs 2 --manifest-path '${folder}/Cargo.toml' --target-dir '${folder}/target'`
}

const build = (...words) => spawnSync(process.execPath, [`${import.meta.dirname}/../progress.mjs`, ...words], { encoding: 'utf8' })

test('a build that succeeds shows none of Cargo’s own lines', (context) => {
  const { status, stderr } = build('one', workspace(context, { good: { 'src/lib.rs': '' } }), 'two', 'say packing')
  assert.equal(status, 0)
  assert.match(stderr, /^(· \d+:\d\d {2}one: .*\n)*· built one and two in \d+:\d\d\n$/)
})

test('the first error stops every build, and is shown', (context) => {
  const endless = { 'src/lib.rs': '', 'build.rs': 'fn main() { loop { std::thread::park() } }' }
  const command = workspace(context, { endless, faulty: { 'src/lib.rs': 'compile_error!("the cause");' } })
  const { status, stderr } = build('one', 'sleep 9999', 'two', command)
  assert.equal(status, 1)
  assert.match(stderr, /error: the cause[\s\S]*\nBuilding two failed after \d+:\d\d\. The cause is above\.\n$/)
})
