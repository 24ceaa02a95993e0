// Draft comments stay private until they are published with their review.
import type { Page } from '@playwright/test'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { button, card, comment, openCard } from '../fixtures/pages/points.ts'
import { chooseMode, hydrated, openVerdict, replaceWords, submitReview } from '../fixtures/pages/proposal.ts'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n\n## Storage\n\nOne table holds the entries.\n\n## Costs\n\nA disk a year.\n'

/** Adds a comment on a passage to the pending review. */
async function addDraftComment (page: Page, passage: string, words: string): Promise<void> {
  await comment(page, passage, words, { draft: true })
  await expect(card(page, words)).toContainText('Only you see this')
}

test('draft comments are private until the review is submitted', { tag: '@main' }, async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const api = team.restClient(ann.email)
  const { proposal } = await api.createDesign('Ledger', TEXT)
  await api.send(proposal, rita.email)
  const [{ page }, read] = [rita, `/teams/${team.slug}/designs/1/proposals/1/read`]
  await page.goto(read)
  await hydrated(page)
  await addDraftComment(page, 'written twice', 'Why twice?')
  await addDraftComment(page, 'One table', 'Which table?')
  await addDraftComment(page, 'A disk', 'Which disk?')
  await audit(page)

  // Drafts survive a reload and can be edited and discarded.
  await page.reload()
  await hydrated(page)
  await card(page, 'Which table?').getByRole('button', { name: 'Edit' }).click()
  await page.getByLabel('Your comment').fill('Which database?')
  await page.getByRole('button', { name: 'Save' }).click()
  await expect(card(page, 'Which database?')).toBeVisible()
  await button(await openCard(page, 'Which disk?'), 'Discard').click()
  await expect(card(page, 'Which disk?')).toHaveCount(0)

  // A typed suggestion is a draft too.
  await chooseMode(page, 'Suggest')
  await expect(page.getByText('Only you see your suggestions until you finish your review.')).toBeInViewport()
  await replaceWords(page, 'A disk a year', 'Two disks a year')
  const suggestion = (page: Page) => page.getByRole('article', { name: 'Suggestion by Rita' })
  await expect(suggestion(page).getByText('Not sent', { exact: true })).toBeVisible()
  await expect(await openCard(page, 'suggested this')).toContainText('Only you see this')

  await ann.page.goto(read)
  await hydrated(ann.page)
  await expect(ann.page.getByRole('button', { name: 'Comment on the whole text' })).toBeVisible()
  await expect(ann.page.locator('#threads .thread')).toHaveCount(0)

  // The comments give the reasons, so no summary is required.
  const form = await openVerdict(page)
  await expect(form.getByRole('heading', { name: '3 comments go with it' })).toBeVisible()
  const pending = page.locator('.verdict-drafts li')
  await expect(pending).toContainText(['Why twice?', 'Which database?', 'Two disks'])
  await submitReview(page, 'Request changes', '')
  await expect(pending).toHaveCount(0)
  for (const words of ['Why twice?', 'Which database?']) await expect(card(ann.page, words)).toBeVisible()
  await expect(suggestion(ann.page)).toBeVisible()
})

test('an answered thread waits for the person who started it, whose reply passes the turn back', { tag: '@prove' }, async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const { proposal } = await team.restClient(ann.email).createDesign('Ledger', TEXT)
  await team.restClient(ann.email).send(proposal, rita.email)
  for (const { page } of [ann, rita]) {
    await page.goto(`/teams/${team.slug}/designs/1/proposals/1/read`)
    await hydrated(page)
  }
  await addDraftComment(rita.page, 'written twice', 'Why twice?')
  await submitReview(rita.page, 'Comment', '')
  await expect(rita.page.locator('.toast', { hasText: 'You reviewed revision 1.' })).toBeVisible()

  const [asked, asking] = [await openCard(ann.page, 'Why twice?'), card(rita.page, 'Why twice?')]
  await asked.getByLabel('Your answer').fill('For the auditors.')
  await asked.getByRole('button', { name: 'Discuss' }).click()
  await expect(asking).toContainText('For the auditors.')
  const check = asking.locator('.point-check').getByRole('button', { name: 'Satisfied' })
  await expect(check).toBeVisible()
  await expect(asked.getByLabel('Your answer')).toHaveCount(0)
  await openCard(rita.page, 'Why twice?')
  await asking.getByLabel('Your reply').fill('Which auditors?')
  await asking.getByRole('button', { name: 'Reply now' }).click()
  await expect(asked).toContainText('Which auditors?')
  await openCard(ann.page, 'Why twice?')
  await expect(asked.getByLabel('Your answer')).toBeVisible()
  await expect(check).toHaveCount(0)
  await button(asked, 'More about this comment').click()
  await asked.getByText('Follow-up', { exact: true }).click()
  await asked.getByRole('searchbox', { name: 'Who follows up' }).fill('an')
  await asked.getByRole('list', { name: 'People who can answer' }).getByRole('button', { name: 'Ann' }).click()
  await expect(asking).toContainText('Follow-up for Ann')
  await audit(ann.page)
  await asking.getByText('Reply', { exact: true }).click()
  await asking.getByLabel('Your reply').fill('By whom?')
  await asking.getByRole('button', { name: 'Add to my review' }).click()
  await expect(asking).toContainText('Only you see “By whom?”.')
  await asking.getByRole('button', { name: 'Post now' }).click()
  await expect(asked).toContainText('By whom?')
  await asking.getByRole('button', { name: 'Satisfied' }).click()
  await expect(asking).toHaveCount(0)
})
