// The editor's random game of moves on a real server, with comments, closed tabs and rooms, and restarts. It needs no browser.
import type { APIRequestContext } from '@playwright/test'
import { Replica } from '../../app/editor/test/support/replica.ts'
import { FIRST_TEXT, type Outcome, restructure, wordsOf } from '../../app/editor/test/support/restructuring.ts'
import { expect, PASSWORD, test } from '../fixtures/quorum.ts'
import type { RestClient } from '../fixtures/clients/program.ts'
import { commenting, connections, whoWrote } from '../fixtures/clients/replicas.ts'
import { freePort } from '../fixtures/servers/port.ts'
import type { QuorumServer } from '../fixtures/servers/server.ts'

const FIRST_SEED = Number(process.env.QUORUM_SEED ?? 1)
const GAMES = Number(process.env.QUORUM_GAMES ?? 4)
/** Games run side by side, so that they share a restart. */
const GAMES_AT_ONCE = 20
const NAMES = ['Ada Admin', 'Bo', 'Cy']
/** A single game prints its steps, for reading a failure. */
const log = GAMES === 1 ? console.log : undefined

/** The length of the words whose authors were looked up, and of those among them that are only known to have been moved. */
interface Result extends Outcome {
  units: number
  movedUnits: number
}

test('words, comments and authors keep their places while three people restructure a text', async ({ team, quorum, request }) => {
  test.setTimeout(120_000 + GAMES * 15_000)
  const clients = [team.admin, team.addMember('Bo'), team.addMember('Cy')].map((email) => team.restClient(email))
  await request.post(`${team.url}/rpc/accounts/sign_in`, { form: { email: team.admin, password: PASSWORD }, headers: { origin: team.url } })
  const interruptions = interruptionsOf(quorum)
  const all = Array.from({ length: GAMES }, (_, at) => FIRST_SEED + at)
  const results: Result[] = []
  while (all.length > 0) {
    const seeds = all.splice(0, GAMES_AT_ONCE)
    const [rough, smooth] = [seeds.filter((seed) => seed % 2 === 0), seeds.filter((seed) => seed % 2 === 1)]
    const interrupt = barrier(rough.length, () => interruptions.next())
    results.push(...(await Promise.all(smooth.map((seed) => play(seed, clients, request)))))
    results.push(...(await Promise.all(rough.map((seed) => play(seed, clients, request, interrupt)))))
  }
  const sum = (name: Exclude<keyof Result, 'faults' | 'typists'>): number => results.reduce((total, result) => total + result[name], 0)
  console.log(`${sum('notices')} notices for ${sum('crossings')} crossings in ${GAMES} games`)
  console.log(`${sum('movedUnits')} of ${sum('units')} letters are "moved here by" instead of their writer's`)
  console.log(`${sum('detached')} of ${sum('comments')} comments are listed as detached although some of their words stand`)
  expect(results.flatMap(({ faults }) => faults)).toEqual([])
  expect(sum('comments')).toBeGreaterThan(0)
  expect(sum('movedUnits')).toBeLessThan(sum('units') / 2)
})

async function play(seed: number, clients: RestClient[], session: APIRequestContext, interrupt?: () => Promise<void>): Promise<Result> {
  const { url } = clients[0]!
  const { proposal } = await clients[0]!.createDesign(`Game ${seed}`, FIRST_TEXT)
  const people = connections(proposal, clients).map((connect, at) => new Replica(at + 2, connect))
  const first = people[0]!
  const comments = commenting(session, url, proposal, () => first.text)
  const outcome = await restructure(people, seed, { isRough: interrupt !== undefined, interrupt, comments, log })
  for (const person of people) await person.disconnect()
  const result = { ...outcome, units: 0, movedUnits: 0 }
  const single = wordsOf(first.text).filter((word, _, all) => all.indexOf(word) === all.lastIndexOf(word))
  for (const [at, person] of people.entries()) {
    const written = single.filter((word) => (word.startsWith('a') ? first : outcome.typists.get(word)) === person)
    for (const { who, how, units } of await whoWrote(session, url, proposal, first, written)) {
      result.units += units
      if (how === 'moved') result.movedUnits += units
      else if (who?.name !== NAMES[at]) result.faults.push(`${units} letters by ${NAMES[at]} are given to ${who?.name}`)
    }
  }
  return { ...result, faults: result.faults.map((fault) => `QUORUM_SEED=${seed}: ${fault}`) }
}

/** Takes one step of each kind in turn. A room closes half a minute after its last page has left, which only a long run gets to. */
async function* interruptionsOf(server: QuorumServer): AsyncGenerator<void> {
  for (;;) {
    await server.stop('SIGTERM')
    yield await server.start()
    await server.stop('SIGKILL')
    const metrics = `127.0.0.1:${await freePort()}`
    yield await server.start({ QUORUM_METRICS_LISTEN: metrics })
    const openRooms = async (): Promise<string | undefined> =>
      /^\w*rooms (\d+)$/m.exec(await (await fetch(`http://${metrics}/metrics`)).text())?.[1]
    yield await expect.poll(openRooms, { timeout: 90_000, intervals: [500] }).toBe('0')
  }
}

/** Returns a function that waits until it has been called `count` times, and then for one run of `work`. */
function barrier(count: number, work: () => Promise<unknown>): () => Promise<void> {
  let waiting: Array<(done: Promise<unknown>) => void> = []
  return async () => {
    await new Promise((resolve) => {
      if (waiting.push(resolve) < count) return
      const done = work()
      for (const release of waiting) release(done)
      waiting = []
    })
  }
}
