// An empty database: the first visitor needs the code that the server printed, and can load the sample team.
import { expect, collectErrors, test } from '../fixtures/quorum.ts'
import { hydrated } from '../fixtures/proposal.ts'
import { setUp } from '../fixtures/sample.ts'

test('the first account is created with the code from the log and can load the sample team', async ({ servers }) => {
  const empty = await servers.start()
  const context = await servers.newContext({ baseURL: empty.url })
  const page = await context.newPage()
  const consoleErrors: string[] = []
  collectErrors(page, consoleErrors)
  await page.goto('/')
  await page.waitForURL(/\/set-up$/)
  await hydrated(page)

  await setUp(page, 'WRONG-CODE', 'Fay First', 'fay@example.org')
  await expect(page.getByRole('alert').or(page.locator('[aria-invalid=true]')).first()).toBeVisible()
  await setUp(page, empty.setUpCode(), 'Fay First', 'fay@example.org')
  await page.getByRole('button', { name: /Load the sample team/ }).click()
  await page.waitForURL(/\/teams\//)
  await expect(page.getByRole('main').getByRole('listitem')).toHaveCount(6)
  expect(consoleErrors.filter((text) => !/status of (403|422)/.test(text))).toEqual([])
})
