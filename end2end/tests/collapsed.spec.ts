// A collapsed section opens when it holds a change, a thread, a search hit or a link's target.
import type { Page } from '@playwright/test'
import { expect, test, type TestTeam } from '../fixtures/quorum.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { openInRead } from '../fixtures/setups/reading.ts'

const fold = (summary: string, content: string): string => `<details>\n<summary>${summary}</summary>\n\n${content}\n\n</details>\n\n`
const WIDE = `\n## Wide\n\n\`\`\`\nrun ${'--verbose '.repeat(30)}--retries 3 --quiet\n\`\`\`\n\n${'| Column '.repeat(21)}|\n${'|-'.repeat(21)}|\n${'| none '.repeat(20)}| low |\n`
const TEXT = '# Ledger\n\nSee [the limits](#limits).\n\n' + 'Filler.\n\n'.repeat(40) + '## Appendix\n\nThe details follow.\n\n' +
  fold('Outer', fold('Inner', '## Limits\n\nThe watchdog waits 20 seconds. Back to [the top](#ledger).')) + fold('Other', 'Nothing of note.') + WIDE

const hidden = (page: Page) => page.locator('.prose p').filter({ hasText: 'The watchdog waits' })
const other = (page: Page) => page.getByText('Nothing of note.')

test('a link and the palette open the collapsed sections around their target, and no others', async ({ team }) => {
  const { page } = await openInRead(team, TEXT)
  const read = page.url()
  await collapse(page)
  await page.getByRole('link', { name: 'the limits' }).click()
  await expect(hidden(page)).toBeInViewport()
  await expect(other(page)).toBeHidden()

  await page.goto(read)
  await hydrated(page)
  await collapse(page)
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: /^Search designs/ }).fill('Limits')
  await page.getByRole('group', { name: 'Headings' }).getByRole('option', { name: 'Limits' }).click()
  await expect(hidden(page)).toBeInViewport()
})

test('a search result and an open thread open the collapsed sections of an accepted text around their words', { tag: '@prove' }, async ({ team }) => {
  const page = await withAcceptedText(team)
  await page.getByRole('searchbox', { name: 'Search designs' }).fill('watchd')
  await expect(page.locator('.snippet mark')).toHaveText('watchdog')
  await page.getByRole('main').getByRole('link', { name: 'Ledger' }).click()
  await expect(hidden(page)).toBeVisible()
  await expect(other(page)).toBeHidden()

  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: /^Search designs/ }).fill('watchd')
  await page.getByRole('option').filter({ has: page.locator('mark', { hasText: 'watchdog' }) }).click()
  await expect(hidden(page)).toBeVisible()
  await expect(other(page)).toBeHidden()

  const bo = team.restClient(team.addMember('Bo'))
  await bo.comment(await bo.propose(1, 'Patience'), '20 seconds', 'Why so long?')
  await page.goto(`/teams/${team.slug}/designs/1/proposals/2/read?text=accepted`)
  await expect(hidden(page)).toBeVisible()
  await expect(other(page)).toBeHidden()
})

test('a change is in sight at once, "Next" opens what was closed around it, and a link into the folded unchanged text opens that', async ({ team }) => {
  const page = await withChange(team, ['20 seconds', '90 seconds'], ['--retries 3', '--retries 7'], ['| low |', '| high |'])
  await expect(page.locator('.diff ins').filter({ hasText: '90' })).toBeVisible()
  await expect(other(page)).toBeHidden()
  for (const summary of ['Inner', 'Outer']) await page.getByText(summary, { exact: true }).click()
  await expect(hidden(page)).toBeHidden()
  await page.getByRole('button', { name: 'Next' }).click()
  await expect(page.locator('.diff .current')).toBeInViewport()
  const title = page.locator('.diff h1')
  await expect(title).toBeHidden()
  await page.locator('.diff').getByRole('link', { name: 'the top' }).click()
  await expect(title).toBeInViewport()

  // A block that scrolls sideways has a bar, and "Next" shows both the old and the new word.
  for (const [block, word] of [['pre', '7'], ['.table', 'high']] as const) {
    await expect(page.locator(`.diff > ${block}`)).toHaveCSS('border-left-width', '3px')
    await page.getByRole('button', { name: 'Next' }).click()
    await expect(page.locator(`.diff > ${block} ins`).filter({ hasText: word })).toBeInViewport({ ratio: 1 })
  }
})

/** Collapses the sections, which start open in Read. */
async function collapse (page: Page): Promise<void> {
  for (const content of [hidden, other]) await expect(content(page)).toBeVisible()
  for (const summary of ['Inner', 'Outer', 'Other']) await page.getByText(summary, { exact: true }).click()
  await expect(hidden(page)).toBeHidden()
  await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }))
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
async function withChange (team: TestTeam, ...edits: Array<[string, string]>): Promise<Page> {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const { proposal } = await api.createDesign('Ledger', TEXT)
  await api.send(proposal)
  const at = `/teams/${team.slug}/designs/1/proposals/1`
  for (const [old, words] of edits) await api.edit(proposal, old, words)
  await api.send(proposal)
  await page.goto(`${at}/review?from=1&to=2`)
  await hydrated(page)
  return page
}
