// What the commands say on machines that lack something.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import fs from 'node:fs'
import net from 'node:net'
import test from 'node:test'
import { findChromium } from '../machine/chromium.mjs'
import { machine, ROOT } from './machine.mjs'

const LINUX = { uname: 'echo Linux', id: 'echo 1000' }
const MAC = { uname: 'echo Darwin' }
const TOOLS = { rustc: 'echo rustc 1.100.0', cargo: '', cc: '', git: '', npm: 'mkdir -p node_modules' }

test('everything that is missing or too old is named at once, with the command of this system', (context) => {
  const systems = [
    [{ ...LINUX, 'apt-get': '' }, 'nvm install 26', 'sudo apt-get install gcc libc6-dev', 'sudo apt-get install postgresql'],
    [{ ...LINUX, 'apt-get': '', 'apt-cache': 'echo Version: 14+238' }, 'offers only version 14', 'apt.postgresql.org.sh'],
    [{ ...LINUX, ls: 'echo drwxrwxrwx' }, 'with your package manager', 'keeps no file permissions'],
    [{ ...LINUX, dnf: '' }, 'nvm install 26', 'sudo dnf install gcc', 'sudo dnf install postgresql-server'],
    [MAC, 'brew install node', 'xcode-select --install', 'brew install postgresql@18'],
  ]
  for (const [system, ...commands] of systems) {
    const { run, bin } = machine(context, { ...system, node: 'echo v24.9.0', rustc: 'echo rustc 1.99.0' })
    const { status, stderr } = run('make test', { POSTGRES_BIN: bin, CHROMIUM: '/no/chrome' })
    assert.notEqual(status, 0)
    const causes = ['Node.js 24.9 is too old', 'Rust 1.99 is too old', 'npm is missing', 'git is missing', "CHROMIUM names '/no/chrome'"]
    for (const words of [...causes, ...commands]) assert.ok(stderr.includes(words), `${words} in ${stderr}`)
    assert.doesNotMatch(stderr, /nats|pgbouncer|building the tests|not found/)
  }
})

test('make run names a port that is in use and an old PostgreSQL, and warns of little memory and disk', async (context) => {
  const other = net.createServer().listen(0, '127.0.0.1').unref()
  await once(other, 'listening')
  const small = { sysctl: 'echo 4294967296', df: 'echo; echo my disk 9000000 6000000 3000000 67% /' }
  const { run, bin } = machine(context, { ...MAC, ...TOOLS, ...small, postgres: 'echo "postgres (PostgreSQL) 14.9 (Homebrew)"' })
  const { stderr } = run(`make run PORT=${other.address().port}`, { POSTGRES_BIN: bin })
  assert.match(stderr, /memory, and there are 4\..*disk, and 3 are free.*PostgreSQL 14 is too old.*Port \d+ is in use.*PORT=4000/s)

  const withOwnDatabase = run('make run PORT=http', { POSTGRES_BIN: bin, DATABASE_URL: 'postgres:///quorum' }).stderr
  assert.match(withOwnDatabase, /PORT is 'http'/)
  assert.doesNotMatch(withOwnDatabase, /PostgreSQL|first build/)
})

test('on a Mac, a Rust without rust-lld is named before the build', (context) => {
  const rustc = 'case $1 in --version) echo rustc 1.100.0 ;; *) echo "$(dirname "$0")/../rust" ;; esac'
  const said = (more) => machine(context, { ...MAC, ...TOOLS, rustc, ...more }).run('make run PORT=http').stderr
  assert.match(said({}), /has no rust-lld.*\n +brew uninstall rust && curl/)
  assert.doesNotMatch(said({ 'rust/lib/rustlib/aarch64-apple-darwin/bin/rust-lld': '' }), /rust-lld/)
})

test('the jobs of a build fit the memory and the cores', (context) => {
  const { run } = machine(context, { ...MAC, getconf: 'echo 10', sysctl: 'echo "$BYTES"' })
  const jobs = (gigabytes) =>
    run('source make/machine/install.sh; source make/machine/check.sh; build_jobs', { BYTES: `${gigabytes * 2 ** 30}` })
  assert.deepEqual(
    [1, 4, 6, 8, 64].map((gigabytes) => Number(jobs(gigabytes).stdout)),
    [1, 1, 2, 3, 10],
  )
})

test('browser tests press Command where a Mac has it for Control', () => {
  const files = ['tests', 'fixtures'].flatMap((folder) =>
    fs.readdirSync(`${ROOT}/end2end/${folder}`, { recursive: true }).map((name) => `end2end/${folder}/${name}`),
  )
  // A Mac moves by words with Option and redoes with Shift, so only the tests that need Linux may press those keys.
  const keysOf = (text) => (text.includes('@main') ? /['`]Control['+].*/ : /['`]Control(?!\+((Shift\+)?Arrow|Backspace|y'))['+].*/)
  for (const file of files.filter((name) => name.endsWith('.ts'))) {
    const text = fs.readFileSync(`${ROOT}/${file}`, 'utf8')
    assert.equal(keysOf(file.includes('/fixtures/') ? '@main' : text).exec(text)?.[0], undefined, file)
  }
})

test('no profile strips procedural macros, which macOS 27 could not load', () => {
  for (const [file, profile] of [
    ['Cargo.toml', 'release'],
    ['.cargo/config.toml', 'dev'],
  ]) {
    assert.ok(fs.readFileSync(`${ROOT}/${file}`, 'utf8').includes(`[profile.${profile}.build-override]\nstrip = "none"`), file)
  }
})

test('make format needs no browser, database or server', (context) => {
  const { run, bin, checkout } = machine(context, { ...LINUX, ...TOOLS, dnf: '' })
  fs.mkdirSync(`${checkout}/end2end/node_modules/.bin`, { recursive: true })
  fs.writeFileSync(`${checkout}/end2end/node_modules/.bin/biome`, '#!/bin/sh\necho formatted', { mode: 0o755 })
  const { status, stdout, stderr } = run('make format', { POSTGRES_BIN: bin })
  assert.deepEqual([status, stdout], [0, 'formatted\n'], stderr)
})

test('make test-slow says first that it needs Linux', (context) => {
  assert.match(machine(context, MAC).run('make test-slow').stderr, /^These tests need Linux/)
})

test('the browser is the named one, then an installed one that is no snap, then Playwright’s own', (context) => {
  const chrome = 'Applications/Google Chrome.app/Contents/MacOS/Google Chrome'
  const ubuntu = machine(context, { chromium: 'echo Chromium 140.0 snap', 'chromium-browser': 'exit 1', [chrome]: '' })
  assert.equal(findChromium({ PATH: ubuntu.bin }, []), undefined)
  assert.equal(findChromium({ PATH: ubuntu.bin }, [`${ubuntu.folder}/Applications`]), `${ubuntu.folder}/${chrome}`)

  const { bin } = machine(context, { 'chromium-browser': 'echo Chromium 140.0 Fedora Project', mine: '' })
  assert.equal(findChromium({ PATH: bin }, []), `${bin}/chromium-browser`)
  for (const CHROMIUM of ['mine', `${bin}/mine`]) assert.equal(findChromium({ PATH: bin, CHROMIUM }, []), `${bin}/mine`)
})

test('on Ubuntu without a browser, Playwright is asked once for its own', (context) => {
  const node = 'case "$*" in --version) echo v26.0.0 ;; *launch*) test -e fetched ;; *) exit 1 ;; esac'
  const apt = { sudo: '', 'apt-get': '', 'apt-cache': 'exit 100' }
  const { run, checkout } = machine(context, { ...LINUX, ...TOOLS, ...apt, node, npx: 'echo "$@"; touch fetched' })
  fs.mkdirSync(`${checkout}/end2end`)
  const { status, stdout, stderr } = run('bash make/needs.sh browser && bash make/needs.sh browser')
  assert.deepEqual([status, stdout], [0, 'playwright install --only-shell --with-deps chromium\n'], stderr)
})

test('the scripts of make run and make test use nothing that came after Bash 3.2', () => {
  const newer =
    /\b(mapfile|readarray|coproc|globstar|BASHPID|wait -n|(declare|local) -[Agnlu])\b|\[-\d+\]|\$\{\w+(,|\^|@[A-Z])|&>>|\|&|;&|\[ -v |\{\w+\}[<>]/
  // On macOS, Bash takes the first byte of a sign such as · for a letter of the variable before it.
  const runOn = /\$\w+\P{ASCII}/u
  for (const name of 'lib run serve test needs database tests/summary machine/check machine/install machine/postgres'.split(' ')) {
    const script = fs.readFileSync(`${ROOT}/make/${name}.sh`, 'utf8')
    assert.equal((newer.exec(script) ?? runOn.exec(script))?.[0], undefined, `make/${name}.sh`)
  }
})

test('the Dockerfile has the Rust of rust-toolchain.toml', () => {
  const [, version] = /channel = "(.*)"/.exec(fs.readFileSync(`${ROOT}/rust-toolchain.toml`, 'utf8'))
  assert.ok(fs.readFileSync(`${ROOT}/Dockerfile`, 'utf8').includes(`/rust:${version}-`))
})
