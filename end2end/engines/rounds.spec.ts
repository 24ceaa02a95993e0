// Two review rounds in Firefox and WebKit.
import type { WebDriver } from 'selenium-webdriver'
import type { TestTeam } from '../fixtures/quorum.ts'
import { playTwoRounds } from '../fixtures/stories/rounds.ts'
import { signIn, test } from './drivers.ts'
import { DriverUser } from './user.ts'

test.slow()

test('two rounds on a long design, in Firefox', ({ team, firefox, secondFirefox }) => play(team, firefox, secondFirefox))

test('two rounds on a long design, in WebKit', ({ team, webkit, secondWebkit }) => play(team, webkit, secondWebkit))

async function play(team: TestTeam, ann: WebDriver, rita: WebDriver): Promise<void> {
  const email = team.addMember('Ann')
  await signIn(ann, team, email)
  await signIn(rita, team, team.addMember('Rita', 'commenter'))
  await playTwoRounds(team, email, new DriverUser(ann, team.url), new DriverUser(rita, team.url))
}
