// The parts of import.sh that need JSON or many files: `write FOLDER COUNT` and `post FOLDER`.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'

const [command, folder, count] = process.argv.slice(2)
const BYTES = 50_000

if (command === 'write') {
  // The manual is prose with headings, tables and code, as designs are. Each design starts at another paragraph of it.
  const paragraphs = ['using', 'rules', 'operations', 'internals']
    .flatMap((page) => readFileSync(`docs/${page}.md`, 'utf8').split('\n\n'))
    .filter((text) => !text.startsWith('!['))
  for (let number = 1; number <= Number(count); number++) {
    let text = `# Design number ${number}\n\nStatus: Accepted\n`
    for (let at = number; text.length < BYTES; at++) text += `\n${paragraphs[at % paragraphs.length]}\n`
    writeFileSync(path.join(folder, `${number}-design.md`), text)
  }
} else {
  const headers = { authorization: `Bearer ${process.env.QUORUM_TOKEN}`, 'content-type': 'application/json' }
  for (const file of readdirSync(folder)) {
    const body = JSON.stringify({ markdown: readFileSync(path.join(folder, file), 'utf8') })
    const answer = await fetch(`${process.env.QUORUM_SERVER}/api/v1/teams/bench/designs`, { method: 'POST', headers, body })
    const said = await answer.text()
    if (!answer.ok) throw new Error(said)
  }
}
