// Two review rounds on diagrams in Firefox and WebKit.
import type { WebDriver } from 'selenium-webdriver'
import { playDiagramRounds } from '../fixtures/stories/diagram-rounds.ts'
import type { TestTeam } from '../fixtures/quorum.ts'
import { signIn, test } from './drivers.ts'
import { DriverUser } from './user.ts'

test('two rounds on diagrams, in Firefox', ({ team, firefox }) => play(team, firefox))
test('two rounds on diagrams, in WebKit', ({ team, webkit }) => play(team, webkit))

async function play(team: TestTeam, rita: WebDriver): Promise<void> {
  const email = team.addMember('Rita', 'commenter')
  await signIn(rita, team, email)
  await playDiagramRounds(team, email, new DriverUser(rita, team.url))
}
