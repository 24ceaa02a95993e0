// Home: keyboard use, live updates, nudging and watching.
import type { Locator, Page } from '@playwright/test'
import { audit, expect, test, type Person, type TestTeam } from '../fixtures/quorum.ts'
import type { Design, RestClient } from '../fixtures/clients/program.ts'
import { hydrated, openChecks } from '../fixtures/pages/proposal.ts'

/** Creates three proposals that request Rita's review. */
async function requestThreeReviews(team: TestTeam): Promise<{ api: RestClient; rita: Person; designs: Design[] }> {
  const api = team.restClient(team.addMember('Ann'))
  const rita = await team.signInAs('Rita', 'commenter')
  const designs = []
  for (const title of ['Ledger', 'Cache', 'Queue']) {
    const design = await api.createDesign(title, `# ${title}\n\nIt has one replica.\n`)
    await api.send(design.proposal, rita.email)
    designs.push(design)
  }
  return { api, rita, designs }
}

/** A proposal's link in a section. */
const entry = (page: Page, section: string, title: string): Locator =>
  page.getByRole('region', { name: section }).getByRole('link', { name: new RegExp(title) })

/** A proposal's row in a section. */
const row = (page: Page, section: string, title: string): Locator =>
  page.getByRole('region', { name: section }).getByRole('listitem').filter({ hasText: title })

test('turns are marked as done by keyboard, one after another, and that can be undone', async ({ team }) => {
  const {
    rita: { page },
  } = await requestThreeReviews(team)
  await page.goto('/')
  await hydrated(page)
  await page.keyboard.press('j')
  for (const title of ['Queue', 'Cache', 'Ledger']) {
    await expect(entry(page, 'Needs you', title)).toBeFocused()
    await page.keyboard.press('e')
    await expect(entry(page, 'Waiting', title)).toBeVisible()
  }
  await expect(page.getByText('Nothing needs you right now')).toBeVisible()
  await expect(page).toHaveTitle(/^Home/)
  await page.keyboard.press('u')
  await expect(page).toHaveTitle(/^\(1\) Home/)
  await entry(page, 'Needs you', 'Ledger').press('Enter')
  await page.waitForURL(/\/designs\/\d+\/read\?text=1$/)
})

test('a stuck review is nudged, and its row moves to Ready when the reviewer approves', async ({ team, quorum }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const api = team.restClient(ann.email)
  const { proposal } = await api.createDesign('Ledger', 'Words.\n')
  await api.send(proposal, rita.email)
  quorum.sql(`update revisions set created_at = created_at - interval '6 days' where proposal = '${proposal.id}'`)
  // An address of the inbox's lists.
  await ann.page.goto('/?list=waiting')
  await hydrated(ann.page)
  const stuck = ann.page.getByRole('region', { name: 'Stuck' }).getByRole('listitem')
  await expect(stuck).toHaveText([/Ledger.*Waiting for Rita.*In review.*6 days/])
  await stuck.getByRole('button', { name: 'Nudge' }).click()
  await expect(stuck).toContainText('Nudged')
  await rita.page.goto('/')
  await expect(row(rita.page, 'Needs you', 'Ledger')).toContainText('Ann nudged you to review revision 1')
  await team.restClient(rita.email).review(proposal, 1, 'approve')
  await expect(row(ann.page, 'Ready', 'Ledger')).toContainText('Rita approved revision 1 · Next: merge it')
  await expect(stuck).toHaveCount(0)
  await ann.page.getByRole('link', { name: 'Merge…' }).click()
  await expect(ann.page.getByRole('dialog', { name: 'Merge revision 1' })).toBeVisible()
})

test('the focus stays in the navigation when a new entry arrives', async ({ team }) => {
  const api = team.restClient(team.addMember('Ann'))
  const rita = await team.signInAs('Rita', 'commenter')
  const { proposal } = await api.createDesign('Ledger', 'Words.\n')
  await rita.page.goto('/settings')
  await hydrated(rita.page)
  const places = rita.page.getByRole('navigation', { name: 'Main' })
  await places.getByRole('button', { name: 'Search or run a command' }).focus()
  await api.send(proposal, rita.email)
  await expect(places.getByText('1 waiting for you')).toBeAttached()
  await expect(places.getByRole('button', { name: 'Search or run a command' })).toBeFocused()
})

test('a proposal can be watched from its checks and from its design’s page', async ({ team }) => {
  const {
    api,
    designs: [ledger],
  } = await requestThreeReviews(team)
  const { page } = await team.signInAs('Vera', 'viewer')
  const design = `/teams/${team.slug}/designs/${ledger!.number}`
  await page.goto(`${design}/proposals/1/review`)
  await hydrated(page)
  await openChecks(page)
  await page.getByRole('button', { name: 'Watch', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Stop watching' })).toBeVisible()
  await page.goto('/')
  await hydrated(page)
  await expect(row(page, 'Waiting', 'Ledger')).toContainText('Waiting for Rita')
  await api.close(ledger!.proposal, 'Later.')
  await expect(entry(page, 'Waiting', 'Ledger')).toHaveCount(0)

  await page.goto(`/teams/${team.slug}/designs/2?details=open`)
  await hydrated(page)
  await page.getByRole('button', { name: 'Watch', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Stop watching' })).toBeVisible()
})

test('the unsubscribe page needs no account and no JavaScript', async ({ team }) => {
  const { page } = await team.visit()
  await page.goto('/mail/stop/00000000-0000-4000-8000-000000000000')
  await audit(page)
  team.allowErrors(/404/)
  await page.getByRole('button', { name: 'Unsubscribe' }).click()
  await expect(page.getByRole('alert')).toContainText('This unsubscribe link is not valid')
})
