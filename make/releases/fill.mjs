// Fills the empty database at DATABASE_URL through a release's binary, and writes what every later release must find in it.
// node fill.mjs BINARY FACTS_FILE
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import { PASSWORD, TEAM, command, createToken, setUp } from './quorum.mjs'

const [binary, factsFile] = process.argv.slice(2)
const PNG = Buffer.from('iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==', 'base64')
const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex')

const { server, people: [ines, jon, kim] } = await setUp(binary)
const facts = { name: ines.name, email: ines.email, password: PASSWORD, cookie: ines.cookie, files: [], votes: [], comments: [], heads: [] }

/** Records the hash of what a path of the REST API returns. */
async function keep (path, token = ines.token) {
  const bytes = await (await ines.rest(path, undefined, token)).arrayBuffer()
  facts.files.push({ path: `/api/v1${path}`, token, sha256: sha256(Buffer.from(bytes)) })
}

/** Types in turns, so that the log has several authors and deletions. */
async function type (proposal, ...turns) {
  for (const [person, words] of turns) {
    const { text, provider, saved } = await person.edit(proposal)
    for (const letter of `${words}??`) text.insert(text.length, letter)
    text.delete(text.length - 2, 2)
    await saved()
    provider.destroy()
  }
}

async function vote (person, proposal, verdict, summary) {
  await person.json(`/proposals/${proposal}/reviews`, { revision: 1, verdict, summary })
  facts.votes.push({ proposal, name: person.name, verdict, summary })
}

const picture = await ines.json(`/teams/${TEAM}/pictures`, PNG)
await keep(picture.address)

const markdown = `# Double entry 💡\n\nÉtienne writes every payment twice.\n\n![A dot](${picture.address})\n`
const merged = (await ines.json(`/teams/${TEAM}/designs`, { title: 'Double entry', markdown })).proposal.id
await type(merged, [ines, '\nThe sums are compared each night.\n'])
await ines.json(`/proposals/${merged}/revisions`, { reviewers: [jon.email, kim.email] })
await vote(jon, merged, 'approve', 'Twice is enough.')
await vote(kim, merged, 'approve', 'The nightly check convinces me.')
await ines.json(`/proposals/${merged}/merge`, { revision: 1 })

const open = (await ines.json(`/teams/${TEAM}/designs/1/proposals`, { title: 'Compare each hour', why: 'A night is long.' })).id
await type(open, [ines, '\nNow each hour 👩‍👩‍👧.\n'])
await ines.json(`/proposals/${open}/revisions`, { reviewers: [jon.email, kim.email] })
await vote(kim, open, 'request_changes', 'Say what an hourly run costs.')
const [question, answer] = ['Which time zone?', 'UTC, as everywhere.']
await ines.rpc('threads/reply', { thread: await jon.comment(open, question), body: answer })
facts.comments.push({ proposal: open, body: question }, { proposal: open, body: answer })
// These edits are in no revision, so only the log has them.
await type(open, [jon, 'A run takes a minute.\n'], [ines, 'Größe: 2 GB.\n'])
for (const path of [`/teams/${TEAM}/designs/1/text`, `/proposals/${merged}/text`, `/proposals/${open}/text`]) await keep(path)

const sample = await ines.rpc('accounts/load_sample')
const sampleToken = await createToken(binary, ines, sample)
for (const design of (await ines.json(`/teams/${sample}/designs`, undefined, sampleToken)).items) {
  if (design.state === 'accepted' || design.state === 'implemented') await keep(`/teams/${sample}/designs/${design.number}/text`, sampleToken)
}

await server.stop()
for (const team of [TEAM, sample]) {
  facts.heads.push({ team, hash: (await command(binary, ['audit', 'head', '--team', team])).match(/[0-9a-f]{64}/)[0] })
}
fs.writeFileSync(factsFile, `${JSON.stringify(facts, null, 2)}\n`)
process.exit(0)
