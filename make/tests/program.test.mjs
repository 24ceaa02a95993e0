// The runner of Rust test programs, on a real one.
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import test, { after } from 'node:test'

const SOURCE = `
  #[test] fn quick() { std::process::Command::new("printf").arg("noise").status().unwrap(); }
  #[test] #[ignore = "slow: make test-slow"] fn quick_no_more() {}
  #[test] #[ignore = "a benchmark: make bench"] fn quick_measured() { panic!("too slow") }
  #[test] #[ignore = "make hang"] fn hangs() { std::process::Command::new("sleep").arg("9999").status().unwrap(); }
  #[test] #[ignore = "make crash"] fn crashes() { std::process::abort() }`

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'quorum-tests-'))
after(() => fs.rmSync(folder, { recursive: true }))
const [program, results] = [`${folder}/program`, `${folder}/results`]
execFileSync('rustc', ['--test', '-o', program, '-'], { input: SOURCE })

function run(settings) {
  fs.writeFileSync(results, '')
  const env = { PATH: process.env.PATH, RESULTS: results, ...settings }
  const { status } = spawnSync(process.execPath, [`${import.meta.dirname}/program.mjs`, program], { env, cwd: folder })
  const lines = fs.readFileSync(results, 'utf8').split('\n').filter(Boolean)
  const rows = lines.map((line) => line.split('\t'))
  const ran = rows.filter(([state]) => state !== 'left out').map(([state, name, , cause]) => `${state} ${name} ${cause}`.trim())
  return { status, ran: ran.sort(), leftOut: rows.filter(([state]) => state === 'left out').map(([, , suite]) => suite) }
}

test('each command runs its own tests, and the others are recorded with theirs', () => {
  assert.deepEqual(run({}), { status: 0, ran: ['passed quick'], leftOut: ['make crash', 'make hang', 'make bench', 'make test-slow'] })
  assert.deepEqual(run({ SUITE: 'make test-slow', SHUFFLE: '7' }).ran, ['passed quick_no_more'])
})

test('a name selects slow tests too, but no benchmark', () => {
  assert.deepEqual(run({ ONLY: 'quick' }).ran, ['passed quick', 'passed quick_no_more'])
})

test('a test that fails or crashes is named with the cause', () => {
  const [failed, crashed] = [run({ SUITE: 'make bench' }), run({ SUITE: 'make crash' })]
  assert.deepEqual([failed.status, crashed.status], [1, 1])
  assert.match(failed.ran.join(), /^failed quick_measured panicked at .* too slow$/)
  assert.deepEqual(crashed.ran, ['failed crashes It was running when its program ended with SIGABRT.'])
})

test('a test that hangs is stopped with the programs that it has started, and named', () => {
  // The run ends only once `sleep` has closed the output that it inherited.
  const { status, ran } = run({ SUITE: 'make hang', LIMIT_SECONDS: '1' })
  assert.deepEqual([status, ran], [1, ['failed hangs It was stopped after 1 seconds.']])
})
