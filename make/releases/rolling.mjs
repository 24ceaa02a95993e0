// Migrates with a new binary while an old one serves people at work. No request may fail and no edit may be lost.
// If the upgrade stops older processes, the new binary must refuse until the old one has ended.
// node rolling.mjs OLD_BINARY NEW_BINARY, with an empty database at DATABASE_URL
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { TEAM, attempt, command, serve, setUp, until } from './quorum.mjs'

const [oldBinary, newBinary] = process.argv.slice(2)
const { server, people } = await setUp(oldBinary)
const [ines, jon, kim] = people
const accepted = new Map()
let isWorking = true
let slowest = 0

/** Takes one design from a file to its merge. Repeating it reuses the statements that the old process has prepared. */
async function decide (author, reviewer) {
  const began = Date.now()
  const markdown = `# Design\n\n${`Written by ${author.name} at ${began}.\n`.repeat(200)}`
  const { number, proposal: { id } } = await author.json(`/teams/${TEAM}/designs`, { title: 'Design', markdown })
  await author.json(`/proposals/${id}/revisions`, { reviewers: [reviewer.email] })
  await reviewer.comment(id, 'A small thing.')
  await reviewer.json(`/proposals/${id}/reviews`, { revision: 1, verdict: 'approve', summary: '' })
  await author.json(`/proposals/${id}/merge`, { revision: 1 })
  await reviewer.rpc('reviews/board', { proposal: id })
  await author.json(`/teams/${TEAM}/designs`)
  accepted.set(`/teams/${TEAM}/designs/${number}/text`, markdown)
  slowest = Math.max(slowest, Date.now() - began)
}

async function repeat (pause, step) {
  for (; isWorking; await sleep(pause)) await step()
}

async function moreWork () {
  const goal = accepted.size + 20
  await until('twenty more designs are merged', () => accepted.size >= goal)
}

const live = (await kim.json(`/teams/${TEAM}/designs`, { title: 'Live', markdown: '# Live\n' })).proposal.id
const { text, provider, saved } = await kim.edit(live)
let disconnects = 0
provider.on('connection-close', () => disconnects++)
// A rejection ends this process with the failed request.
const work = Promise.all([
  repeat(100, () => decide(ines, jon)),
  repeat(100, () => decide(jon, kim)),
  repeat(1000, () => ines.signIn()),
  repeat(20, () => text.insert(text.length, 'x'))
])
await moreWork()

const plan = await command(newBinary, ['migrate', '--plan'])
const mustStop = plan.includes('must stop')
const { code, out, err } = await attempt(newBinary, ['migrate'])
console.log(`${plan}\n${out}${err}`)
assert.equal(code, mustStop ? 2 : 0)
if (mustStop) {
  assert.match(err, /Quorum .* still runs at 127\.0\.0\.1/)
  assert.equal(await command(newBinary, ['migrate', '--plan']), plan, 'the refusal changed nothing')
}
await moreWork()

isWorking = false
await work
await saved()
assert.equal(disconnects, 0, 'the socket stayed open')
provider.destroy()
await server.stop()

const next = await serve(newBinary)
for (const person of people) person.url = next.url
for (const [path, markdown] of accepted) assert.equal(await ines.text(path), markdown)
assert.equal(await kim.text(`/proposals/${live}/text`), text.toString())
await decide(ines, jon)
await next.stop()
await command(newBinary, ['audit', 'verify'])
console.log(`${mustStop ? 'Told to stop' : 'Rolling'}: ${accepted.size} designs and ${text.length} letters kept; the slowest design took ${slowest} ms.`)
process.exit(0)
