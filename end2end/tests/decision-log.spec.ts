// The log of decisions, and time zones.
import { hydrated } from '../fixtures/proposal.ts'
import { audit, expect, signIn, test, type Visitor } from '../fixtures/quorum.ts'

async function moveToTokyo({ page, context }: Visitor): Promise<void> {
  await (await context.newCDPSession(page)).send('Emulation.setTimezoneOverride', { timezoneId: 'Asia/Tokyo' })
}

test('the log opens with a chart, and leads to a record in the reader’s time zone', async ({ team }) => {
  const vera = await team.signInAs('Vera', 'viewer')
  const { page } = vera
  await moveToTokyo(vera)
  await page.goto('/decisions')
  await expect(page.getByRole('heading', { name: 'No decisions yet' })).toBeVisible()

  const [api, reviewer] = [team.restClient(team.addMember('Ann')), team.restClient(team.addMember('Rita'))]
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n')
  await reviewer.review(proposal, await api.send(proposal), 'approve')
  await api.merge(proposal, 1)
  await page.reload()
  await hydrated(page)
  await expect(page.getByRole('img', { name: /1 in the last 12 weeks/ })).toBeVisible()
  await page.getByText('Show as a table').click()
  await expect(page.getByRole('row', { name: /1 0 0 (Under a|[1-9]) minutes?$/ })).toHaveCount(1)
  await page.getByRole('list', { name: 'Decisions' }).getByRole('link', { name: 'Ledger' }).click()
  await page.waitForURL(/\/decisions\/1$/)
  await expect(page.getByRole('main').locator('time').first()).toContainText('GMT+9')
})

test('a new team is in its creator’s time zone, which an admin can change', async ({ team }) => {
  const operator = await team.visit()
  const { page } = operator
  await moveToTokyo(operator)
  await page.goto('/sign-in')
  await signIn(page, 'operator@example.org')
  await page.goto('/operator/teams')
  await hydrated(page)
  await page.getByRole('button', { name: 'New team' }).click()
  await page.getByLabel('Team name').fill('Far east')
  await page.getByLabel('Name in URLs').fill(`${team.slug}-east`)
  await page.getByRole('button', { name: 'Create team' }).click()
  await expect(page.getByText('Team created.')).toBeVisible()

  await page.goto(`/teams/${team.slug}-east/settings/time-zone`)
  await hydrated(page)
  const section = page.getByRole('region', { name: 'Time zone' })
  await expect(section).toContainText('counted in Asia/Tokyo')
  await section.getByRole('combobox').selectOption('America/Los_Angeles')
  await section.getByRole('button', { name: 'Save' }).click()
  await expect(section).toContainText('counted in America/Los_Angeles')
  await expect(section.getByRole('combobox')).toHaveValue('America/Los_Angeles')
  await audit(page)
})
