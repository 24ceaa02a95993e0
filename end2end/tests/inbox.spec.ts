// The inbox: keyboard use, live updates and watching.
import type { Page } from '@playwright/test'
import { audit, expect, signIn, test, type TestTeam } from '../fixtures/quorum.ts'
import { hydrated, openChecks } from '../fixtures/proposal.ts'

/** Creates three proposals that request Rita's review. */
async function requestThreeReviews (team: TestTeam) {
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

/** The inbox row for a design. */
const entry = (page: Page, title: string) => page.getByRole('main').getByRole('link', { name: new RegExp(title) })

async function openList (page: Page, name: string): Promise<void> {
  await page.getByRole('navigation', { name: 'Lists' }).getByRole('link', { name }).click()
  await expect(page.getByRole('navigation', { name: 'Lists' }).getByRole('link', { name })).toHaveAttribute('aria-current', 'page')
}

test('entries are marked as done and restored by keyboard, one after another', async ({ team }) => {
  const { rita: { page } } = await requestThreeReviews(team)
  await page.goto('/')
  await hydrated(page)
  await expect(entry(page, 'Queue')).toBeVisible()
  await page.keyboard.press('j')
  await expect(entry(page, 'Queue')).toBeFocused()
  await page.keyboard.press('e')
  await expect(entry(page, 'Queue')).toHaveCount(0)
  await expect(entry(page, 'Cache')).toBeFocused()
  await page.keyboard.press('e')
  await expect(entry(page, 'Ledger')).toBeFocused()
  await page.keyboard.press('e')
  await expect(page.getByText('Nothing needs you right now')).toBeVisible()
  await expect(page).toHaveTitle(/^Inbox/)
  await audit(page)

  await openList(page, 'Done')
  await expect(entry(page, 'Ledger')).toBeVisible()
  await page.keyboard.press('j')
  await expect(entry(page, 'Ledger')).toBeFocused()
  await page.keyboard.press('u')
  await expect(entry(page, 'Ledger')).toHaveCount(0)
  await expect(entry(page, 'Cache')).toBeFocused()
  await audit(page)
  await openList(page, 'Your turn')
  await expect(entry(page, 'Ledger')).toBeVisible()
  await expect(page).toHaveTitle(/^\(1\) Inbox/)
  await page.keyboard.press('j')
  await expect(entry(page, 'Ledger')).toBeFocused()
  await page.keyboard.press('Enter')
  await page.waitForURL(/\/proposals\/1\/read\?text=1$/)
})

test('the waiting list updates when reviewers act', async ({ team }) => {
  const { rita, designs: [ledger] } = await requestThreeReviews(team)
  const ann = await team.visit()
  await ann.page.goto('/sign-in')
  await signIn(ann.page, `ann@${team.slug}.example.org`)
  await ann.page.goto('/?list=waiting')
  await hydrated(ann.page)
  await expect(entry(ann.page, 'Ledger')).toContainText('Rita has yet to review revision 1')
  await audit(ann.page)
  await team.restClient(rita.email).review(ledger!.proposal, 1, 'approve')
  await expect(entry(ann.page, 'Ledger')).toHaveCount(0)
  await expect(entry(ann.page, 'Cache')).toBeVisible()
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
  const { api, designs: [ledger] } = await requestThreeReviews(team)
  const { page } = await team.signInAs('Vera', 'viewer')
  const design = `/teams/${team.slug}/designs/${ledger!.number}`
  await page.goto(`${design}/proposals/1/review`)
  await hydrated(page)
  await openChecks(page)
  await page.getByRole('button', { name: 'Watch', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Stop watching' })).toBeVisible()
  await page.goto('/?list=watching')
  await hydrated(page)
  await expect(entry(page, 'Ledger')).toContainText('Ann sent revision 1')
  await api.close(ledger!.proposal, 'Later.')
  await expect(page.getByText('You are not watching anything')).toBeVisible()

  await page.goto(`/teams/${team.slug}/designs/2`)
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
