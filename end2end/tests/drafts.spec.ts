// Draft comments stay private until they are published with their review.
import type { Page } from '@playwright/test'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { hydrated, submitReview, openTab, replaceWords, selectPassage } from '../fixtures/proposal.ts'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n\n## Storage\n\nOne table holds the entries.\n\n## Costs\n\nA disk a year.\n'

/** The thread card that contains the text. */
const card = (page: Page, words: string) => page.locator('.thread').filter({ hasText: words })

/** Adds a comment on a passage to the pending review. */
async function addDraftComment (page: Page, passage: string, words: string): Promise<void> {
  await selectPassage(page, passage)
  await expect(page.getByRole('button', { name: 'Comment', exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'Comment', exact: true }).click()
  const composer = page.getByRole('form', { name: 'New thread' })
  await composer.getByLabel('Your comment').fill(words)
  await composer.getByRole('button', { name: 'Add to my review' }).click()
  await expect(card(page, words)).toContainText('Only you see this')
}

test('draft comments are private until the review is submitted', async ({ team }) => {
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
  await card(page, 'Which disk?').getByRole('button', { name: 'Discard' }).click()
  await expect(card(page, 'Which disk?')).toHaveCount(0)

  // A suggestion made now becomes a draft too.
  await openTab(page, 'Write')
  await replaceWords(page, 'A disk a year', 'Two disks a year')
  const suggestion = (page: Page) => page.getByRole('article', { name: 'Suggestion by Rita' })
  await expect(suggestion(page)).toContainText('Only you see this')

  await ann.page.goto(read)
  await hydrated(ann.page)
  await expect(ann.page.getByText('No threads yet.')).toBeVisible()

  // The comments give the reasons, so no summary is required.
  await openTab(page, 'Review')
  const pending = page.getByRole('region', { name: 'Your review' }).getByText('with 2 comments and 1 suggestion')
  await expect(pending).toBeVisible()
  await submitReview(page, 'Request changes', '')
  await expect(pending).toHaveCount(0)
  for (const words of ['Why twice?', 'Which database?']) await expect(card(ann.page, words)).toBeVisible()
  await expect(suggestion(ann.page)).toBeVisible()
  await ann.page.goto('/')
  await expect(ann.page.getByRole('main').getByRole('link', { name: /requested changes on revision 1 with 2 comments/ })).toBeVisible()
  await expect(ann.page).toHaveTitle(/^\(1\)/)
})

test('an answered thread waits for the person who started it, whose reply passes the turn back', async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const { proposal } = await team.restClient(ann.email).createDesign('Ledger', TEXT)
  await team.restClient(ann.email).send(proposal, rita.email)
  for (const { page } of [ann, rita]) {
    await page.goto(`/teams/${team.slug}/designs/1/proposals/1/read`)
    await hydrated(page)
  }
  await addDraftComment(rita.page, 'written twice', 'Why twice?')
  await openTab(rita.page, 'Review')
  await submitReview(rita.page, 'Comment', '')
  await expect(rita.page.getByText('Review submitted.')).toBeVisible()
  await openTab(rita.page, 'Read')
  await expect(rita.page.getByRole('article', { name: 'Text', exact: true })).toBeVisible()

  const [asked, asking] = [card(ann.page, 'Why twice?'), card(rita.page, 'Why twice?')]
  await asked.getByLabel('Your answer').fill('For the auditors.')
  await asked.getByRole('button', { name: 'Discuss' }).click()
  await expect(asking).toContainText('answered by Ann')
  await expect(asking.getByRole('button', { name: 'Satisfied' })).toBeVisible()
  await expect(asked.getByLabel('Your answer')).toHaveCount(0)
  await asking.getByText('Reply', { exact: true }).click()
  await asking.getByLabel('Your reply').fill('Which auditors?')
  await asking.getByRole('button', { name: 'Reply now' }).click()
  await expect(asked.getByLabel('Your answer')).toBeVisible()
  await expect(asking.getByRole('button', { name: 'Satisfied' })).toHaveCount(0)
  await asked.getByText('Assign', { exact: true }).click()
  await asked.getByRole('searchbox', { name: 'Assign to' }).fill('an')
  await asked.getByRole('list', { name: 'People who can answer' }).getByRole('button', { name: 'Ann' }).click()
  await expect(asking).toContainText('assigned to Ann')
  await audit(ann.page)
  await asking.getByText('Reply', { exact: true }).click()
  await asking.getByLabel('Your reply').fill('By whom?')
  await asking.getByRole('button', { name: 'Add to my review' }).click()
  await expect(asking).toContainText('Only you see “By whom?”.')
  await asking.getByRole('button', { name: 'Send now' }).click()
  await expect(asked).toContainText('By whom?')
  await asking.getByRole('button', { name: 'Resolve' }).click()
  await expect(asking).toHaveCount(0)
})
