// Writing from a template without Markdown, in Firefox and WebKit.
import type { WebDriver } from 'selenium-webdriver'
import type { TestTeam } from '../fixtures/quorum.ts'
import { writeFromTemplate } from '../fixtures/stories/writing.ts'
import { signIn, test } from './drivers.ts'
import { DriverUser } from './user.ts'

test.slow()

test('a design is written from the team’s template, in Firefox', ({ team, firefox }) => write(team, firefox))

test('a design is written from the team’s template, in WebKit', ({ team, webkit }) => write(team, webkit))

async function write(team: TestTeam, driver: WebDriver): Promise<void> {
  await signIn(driver, team, team.addMember('Fay'))
  await writeFromTemplate(team, new DriverUser(driver, team.url), 'pointer')
}
