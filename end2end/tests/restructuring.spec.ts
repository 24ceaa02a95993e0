// The editor's random game of moves, on a real server and with comments. It needs no browser.
import { Replica } from '../../app/editor/test/support/replica.ts'
import { FIRST_TEXT, restructure } from '../../app/editor/test/support/restructuring.ts'
import { expect, PASSWORD, test } from '../fixtures/quorum.ts'
import { commenting, connections } from '../fixtures/clients/replicas.ts'

const FIRST_SEED = Number(process.env.QUORUM_SEED ?? 1)
const GAMES = Number(process.env.QUORUM_GAMES ?? 6)
/** A single game prints its steps, for reading a failure. */
const log = GAMES === 1 ? console.log : undefined

test('comments stay on their words while three people restructure a text', async ({ team, request }) => {
  test.setTimeout(60_000 + GAMES * 15_000)
  const clients = [team.admin, team.addMember('Bo'), team.addMember('Cy')].map((email) => team.restClient(email))
  await request.post(`${team.url}/rpc/accounts/sign_in`, { form: { email: team.admin, password: PASSWORD }, headers: { origin: team.url } })
  const [faults, total] = [[] as string[], { comments: 0, detached: 0 }]
  for (let seed = FIRST_SEED; seed < FIRST_SEED + GAMES; seed++) {
    const { proposal } = await clients[0]!.createDesign(`Game ${seed}`, FIRST_TEXT)
    const people = connections(proposal, clients).map((connect, at) => new Replica(at + 2, connect))
    const comments = commenting(request, team.url, proposal, () => people[0]!.text)
    const outcome = await restructure(people, seed, { isRough: seed % 2 === 0, comments, log })
    for (const person of people) await person.disconnect()
    faults.push(...outcome.faults.map((fault) => `QUORUM_SEED=${seed}: ${fault}`))
    total.comments += outcome.comments
    total.detached += outcome.detached
  }
  console.log(`${total.detached} of ${total.comments} comments are listed as detached although some of their words stand`)
  expect(faults).toEqual([])
  expect(total.comments).toBeGreaterThan(0)
})
