// Client-side navigation announces the new page and moves the focus, as a full page load would.
import type { Page } from '@playwright/test'
import { expect, delayRequests, test, type TestTeam } from '../fixtures/quorum.ts'
import { bar, editor, hydrated } from '../fixtures/pages/proposal.ts'

test('a new page is announced and focused, also when going back', async ({ team }) => {
  const { page } = await openAsAnn(team, '')
  // Changes of the head delay the announcement, as on a slow machine, until the closed Share panel has its field.
  await page.evaluate(() => {
    const timer = setInterval(() => (document.querySelector('main.proposal [autofocus]') ? clearInterval(timer) : document.head.append(new Comment())), 20)
  })
  await page.getByRole('main').getByRole('link', { name: 'Ledger' }).press('Enter')
  await expect(announcements(page)).toHaveText([/^Ledger · D-1 /])
  await expect(page.locator('#content')).toBeFocused()
  await page.keyboard.press('Tab')
  await expect(bar(page).getByRole('button', { name: 'Menu' })).toBeFocused()
  await page.goBack()
  await expect(announcements(page).last()).toHaveText(/^Designs/)
  await expect(page.locator('#content')).toBeFocused()
})

test('the focus stays in the navigation, or goes where the page puts it', async ({ team }) => {
  const { page } = await openAsAnn(team, '/people')
  const designs = page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: `Team ${team.slug}` })
  await designs.press('Enter')
  await expect(announcements(page)).toHaveText([/^Designs/])
  await expect(designs).toBeFocused()
  await page.getByRole('link', { name: 'New design' }).press('Enter')
  await expect(page.getByLabel('Title')).toBeFocused()
})

test('a team’s tab is announced, keeps the focus and is visible on a phone', async ({ team }) => {
  const { page } = await openAsAnn(team, '/settings/access')
  const tabs = page.getByRole('navigation', { name: 'Team', exact: true })
  await page.setViewportSize({ width: 320, height: 800 })
  await page.reload()
  await hydrated(page)
  await expect(tabs.getByRole('link', { name: 'Settings' })).toBeInViewport({ ratio: 0.9 })
  const before = await tabs.boundingBox()
  await tabs.getByRole('link', { name: 'Designs' }).press('Enter')
  await expect(announcements(page)).toHaveText([/^Designs in /])
  await expect(tabs.getByRole('link', { name: 'Designs' })).toBeFocused()
  expect(await tabs.boundingBox()).toEqual(before)
})

test('a proposal’s mode keeps the focus when it is chosen', async ({ team }) => {
  const { page } = await openAsAnn(team, '/designs/1/proposals/1/history')
  for (const [name, text] of [['Read', page.locator('.desk-text .prose')], ['Edit', editor(page)]] as const) {
    const mode = page.getByRole('navigation', { name: 'Mode' }).getByRole('link', { name })
    await mode.press('Enter')
    await expect(text).toHaveText('Words.')
    await expect(mode).toHaveAttribute('aria-current', 'true')
    await expect(mode).toBeFocused()
  }
})

test('a loading indicator shows while a page’s code loads', async ({ team }) => {
  const { page } = await openAsAnn(team, '/designs/1')
  const release = await delayRequests(page, '**/pkg/*.library.bin')
  await page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link').first().click()
  await expect(page.locator('#content')).toHaveAttribute('aria-busy', 'true')
  release()
  await expect(page.getByRole('main').getByRole('link', { name: 'Ledger' })).toBeVisible()
  await expect(page.locator('#content')).toHaveAttribute('aria-busy', 'false')
})

test('a loading indicator shows during a refetch, and the old content stays', async ({ team }) => {
  const { page } = await openAsAnn(team, '')
  const release = await delayRequests(page, '**/rpc/designs/browse')
  await page.getByRole('link', { name: 'Accepted' }).click()
  await expect(page.locator('#content')).toHaveAttribute('aria-busy', 'true')
  await expect(page.getByRole('main').getByRole('link', { name: 'Ledger' })).toBeVisible()
  release()
  await expect(page.getByRole('main').getByRole('link', { name: 'Ledger' })).toHaveCount(0)
  await expect(page.locator('#content')).toHaveAttribute('aria-busy', 'false')
})

/** Opens a page as Ann, in a team with one design. */
async function openAsAnn (team: TestTeam, path: string): Promise<{ page: Page }> {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', 'Words.\n')
  await page.goto(`/teams/${team.slug}${path}`)
  await hydrated(page)
  return { page }
}

/** Recent screen reader announcements. */
const announcements = (page: Page) => page.locator('.toasts > .aside')
