// Cargo tells a changed file by its time, and in a new checkout every file is new. `times.mjs save FILE` notes each file's content and time beside
// what was built; `times.mjs restore FILE` gives unchanged files their time back and marks all others as changed.
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { digest } from './lib.mjs'

const [verb, notes] = process.argv.slice(2)
const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { encoding: 'utf8', maxBuffer: Infinity })
const files = listed.split('\0').filter((file) => fs.existsSync(file))
// Cargo watches this folder as a whole, its own time included.
const watched = [...files, 'migrations']

/** The checkout's place is part of it, because tests and the debug server have it compiled in. */
const keyOf = (file) => digest(path.resolve(file), fs.statSync(file).isDirectory() ? fs.readdirSync(file).join('/') : fs.readFileSync(file))

if (verb === 'save') {
  fs.writeFileSync(notes, JSON.stringify(Object.fromEntries(watched.map((file) => [keyOf(file), fs.statSync(file).mtimeMs]))))
} else {
  const times = fs.existsSync(notes) ? JSON.parse(fs.readFileSync(notes, 'utf8')) : {}
  // A run that is killed must leave no notes: it may have built other contents.
  fs.rmSync(notes, { force: true })
  for (const file of watched) {
    const seconds = (times[keyOf(file)] ?? Date.now()) / 1000
    fs.utimesSync(file, seconds, seconds)
  }
}
