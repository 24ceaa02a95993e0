// A collapsed section opens when it holds a change, a thread, a search hit or a link's target.
import type { Page } from '@playwright/test'
import { audit, expect, test, type TestTeam } from '../fixtures/quorum.ts'
import { hydrated, replaceWords, saved, selectPassage } from '../fixtures/proposal.ts'
import { openInRead } from '../fixtures/reading.ts'

const fold = (summary: string, content: string): string => `<details>\n<summary>${summary}</summary>\n\n${content}\n\n</details>\n\n`
const TEXT = '# Ledger\n\nSee [the limits](#limits).\n\n' + 'Filler.\n\n'.repeat(40) + '## Appendix\n\nThe details follow.\n\n' +
  fold('Outer', fold('Inner', '## Limits\n\nThe watchdog waits 20 seconds. Back to [the top](#ledger).')) + fold('Other', 'Nothing of note.')

const hidden = (page: Page) => page.locator('.prose p').filter({ hasText: 'The watchdog waits' })
const other = (page: Page) => page.getByText('Nothing of note.')

test('a link opens the collapsed sections around its target, and no others', async ({ team }) => {
  const page = await withCollapsedText(team)
  await page.getByRole('link', { name: 'the limits' }).click()
  await expect(hidden(page)).toBeInViewport()
  await expect(other(page)).toBeHidden()
})

test('the palette finds a collapsed heading and opens it', async ({ team }) => {
  const page = await withCollapsedText(team)
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: /^Search designs/ }).fill('Limits')
  await page.getByRole('group', { name: 'Headings' }).getByRole('option', { name: 'Limits' }).click()
  await expect(hidden(page)).toBeInViewport()
})

test('an open thread opens the collapsed sections around its passage', async ({ team }) => {
  const page = await withAcceptedText(team)
  await team.restClient(team.addMember('Bo')).propose(1, 'Patience')
  const read = `/teams/${team.slug}/designs/1/proposals/2/read`
  await page.goto(read)
  await hydrated(page)
  await selectPassage(page, '20 seconds')
  await page.getByRole('button', { name: 'Comment', exact: true }).click()
  const form = page.getByRole('form', { name: 'New thread' })
  await form.getByLabel('Your comment').fill('Why so long?')
  await form.getByRole('button', { name: 'Comment' }).click()
  await expect(form).toBeHidden()

  // Only an accepted text starts with its sections collapsed.
  const reader = await team.signInAs('Cora', 'commenter')
  await reader.page.goto(`${read}?text=accepted`)
  await expect(hidden(reader.page)).toBeVisible()
  await expect(other(reader.page)).toBeHidden()
})

test('a search result in the palette opens the collapsed sections with its words', async ({ team }) => {
  const page = await withAcceptedText(team)
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: /^Search designs/ }).fill('watchd')
  await page.getByRole('option').filter({ has: page.locator('mark', { hasText: 'watchdog' }) }).click()
  await expect(hidden(page)).toBeVisible()
  await expect(other(page)).toBeHidden()
})

test('a search result in the list of designs opens the collapsed sections with its words', async ({ team }) => {
  const page = await withAcceptedText(team)
  await page.getByRole('searchbox', { name: 'Search designs' }).fill('watchd')
  await expect(page.locator('.snippet mark')).toHaveText('watchdog')
  await page.getByRole('main').getByRole('link', { name: 'Ledger' }).click()
  await expect(hidden(page)).toBeVisible()
  await expect(other(page)).toBeHidden()
})

test('a change is in sight at once, and a link into the folded unchanged text opens that', async ({ team }) => {
  const page = await withChange(team, '20 seconds', '90 seconds')
  await expect(page.locator('.diff ins').filter({ hasText: '90' })).toBeVisible()
  await expect(other(page)).toBeHidden()
  await audit(page)
  const title = page.locator('.diff h1')
  await expect(title).toBeHidden()
  await page.locator('.diff').getByRole('link', { name: 'the top' }).click()
  await expect(title).toBeInViewport()
})

test('"Next" opens what the reader has closed around a change', async ({ team }) => {
  const page = await withChange(team, '20 seconds', '90 seconds')
  for (const summary of ['Inner', 'Outer']) await page.getByText(summary, { exact: true }).click()
  await expect(hidden(page)).toBeHidden()
  await page.getByRole('button', { name: 'Next' }).click()
  await expect(page.locator('.diff .current')).toBeInViewport()
})

/** Opens the text in Read, where its sections start open, and collapses them. */
async function withCollapsedText (team: TestTeam): Promise<Page> {
  const { page } = await openInRead(team, TEXT)
  for (const content of [hidden, other]) await expect(content(page)).toBeVisible()
  for (const summary of ['Inner', 'Outer', 'Other']) await page.getByText(summary, { exact: true }).click()
  await expect(hidden(page)).toBeHidden()
  await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }))
  return page
}

/** Merges the text and shows the list of designs, once the search has indexed it. */
async function withAcceptedText (team: TestTeam): Promise<Page> {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const { proposal } = await api.createDesign('Ledger', TEXT)
  await api.send(proposal)
  await team.restClient(team.addMember('Rita', 'commenter')).review(proposal, 1, 'approve')
  await api.merge(proposal, 1)
  await expect.poll(async () => await (await page.request.get(`/teams/${team.slug}?q=watchd`)).text()).toContain('<mark>watchdog')
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  return page
}

/** Shows the comparison of the text with a revision that replaces some words. */
async function withChange (team: TestTeam, old: string, words: string): Promise<Page> {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const { proposal } = await api.createDesign('Ledger', TEXT)
  await api.send(proposal)
  const at = `/teams/${team.slug}/designs/1/proposals/1`
  await page.goto(`${at}/write`)
  await replaceWords(page, old, words)
  await saved(page)
  await api.send(proposal)
  await page.goto(`${at}/review?from=1&to=2`)
  await hydrated(page)
  return page
}
