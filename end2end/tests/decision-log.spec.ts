// The log of decisions, and time zones.
import { hydrated } from '../fixtures/pages/proposal.ts'
import { audit, expect, test, type Visitor } from '../fixtures/quorum.ts'
import { startSession } from '../fixtures/clients/rpc.ts'

async function moveToTokyo({ page, context }: Visitor): Promise<void> {
  await (await context.newCDPSession(page)).send('Emulation.setTimezoneOverride', { timezoneId: 'Asia/Tokyo' })
}

test('a team’s decisions are searched and filtered, get a chart at five, and lead to a record in the reader’s time zone', async ({
  team,
}) => {
  const vera = await team.signInAs('Vera', 'viewer')
  const { page } = vera
  await moveToTokyo(vera)
  await page.goto(`/teams/${team.slug}/decisions`)
  await expect(page.getByText('Decisions appear here after a merge or a rejection.')).toBeVisible()

  const [api, reviewer] = [team.restClient(team.addMember('Ann')), team.restClient(team.addMember('Rita'))]
  for (const title of ['Ledger', 'Refunds', 'Retries', 'Keys', 'Reports']) {
    const { proposal } = await api.createDesign(title, `# ${title}\n\nEvery payment is written twice.\n`)
    await reviewer.review(proposal, await api.send(proposal), 'approve')
    await api.merge(proposal, 1)
  }
  await page.reload()
  await hydrated(page)
  await page.getByText('5 in 12 weeks').click()
  await expect(page.getByRole('row', { name: /5 0 0 (under a|[1-9]) minutes?$/ })).toHaveCount(1)
  await audit(page)
  const links = page.getByRole('list', { name: 'Decisions' }).getByRole('link')
  await page.getByLabel('Search the decisions').fill('ledgers')
  await expect(links).toHaveText(['Ledger'])
  await page.getByRole('link', { name: 'Rejected' }).click()
  await page.getByRole('link', { name: 'Clear filters' }).click()
  await expect(links).toHaveText(['Ledger'])

  await page.goto('/decisions')
  await links.filter({ hasText: 'Ledger' }).click()
  await page.getByRole('link', { name: 'Full record' }).click()
  await page.waitForURL(/\/decisions\/1$/)
  await expect(page.getByRole('main').locator('time').first()).toContainText('GMT+9')
  await expect(page.getByRole('region', { name: 'Dissent' }), 'a record without dissent claims no agreement').toHaveCount(0)
})

test('a new team is in its creator’s time zone, which an admin can change', async ({ team, quorum }) => {
  const operator = await team.visit()
  const { page } = operator
  await moveToTokyo(operator)
  await startSession(operator.context, team.url, 'operator@example.org')
  await page.goto('/')
  await hydrated(page)
  await page.getByRole('link', { name: 'New team', exact: true }).click()
  await page.getByLabel('Team name').fill('Far east')
  await page.getByLabel('Name in URLs').fill(`${team.slug}-east`)
  await page.getByRole('button', { name: 'Create team' }).click()
  await page.waitForURL(`/teams/${team.slug}-east`)

  await page.goto(`/teams/${team.slug}-east/settings/general#time-zone`)
  await hydrated(page)
  const section = page.getByRole('region', { name: 'Dates' })
  await expect(section.getByLabel('Time zone')).toHaveValue('Asia/Tokyo')
  quorum.sql(`update teams set time_zone = 'Mars/Olympus' where slug = '${team.slug}-east'`)
  await page.reload()
  await hydrated(page)
  await expect(section.locator('option:checked')).toHaveText('Mars/Olympus (unknown, using UTC)')
  await section.getByLabel('Time zone').selectOption('America/Los_Angeles')
  await expect(section.getByText('Saved', { exact: true })).toBeVisible()
  await page.reload()
  await expect(section.getByLabel('Time zone')).toHaveValue('America/Los_Angeles')
  await audit(page)
})
