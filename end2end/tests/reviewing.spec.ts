// Reviewing a revision: marking sections as viewed and commenting in place.
import { expect, test } from '../fixtures/quorum.ts'
import { button, card, confirmed } from '../fixtures/pages/points.ts'
import { chooseText, hydrated, selectPassage } from '../fixtures/pages/proposal.ts'
import { LONG_PARAGRAPH } from '../fixtures/setups/review.ts'
import type { Page } from '@playwright/test'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n\n## Storage\n\nOne table holds the entries.\n\n## Costs\n\nA disk a year.\n'

test('a section stays marked as viewed until it changes', async ({ team }) => {
  const rita = await team.signInAs('Rita', 'commenter')
  const api = team.restClient(team.addMember('Ann'))
  const { proposal } = await api.createDesign('Ledger', `${TEXT}\n${LONG_PARAGRAPH}`)
  await api.send(proposal, rita.email)
  const at = `/teams/${team.slug}/designs/1/proposals/1`
  await rita.page.goto(at)
  await hydrated(rita.page)
  await expect(rita.page.getByText('0 of 3 viewed')).toBeVisible()
  for (const name of ['Storage', 'Costs']) await rita.page.getByRole('checkbox', { name: `Viewed: ${name}` }).check()
  await expect(rita.page.getByText('2 of 3 viewed')).toBeVisible()
  await confirmed(rita.page)

  await api.edit(proposal, 'entries.', 'entries. For ever.')
  await api.send(proposal, rita.email)
  await rita.page.goto(at)
  await hydrated(rita.page)
  await expect(rita.page.getByRole('checkbox', { name: 'Viewed: Costs' })).toBeChecked()
  await expect(rita.page.getByRole('checkbox', { name: 'Viewed: Storage' })).not.toBeChecked()
  await rita.page.getByRole('link', { name: 'Storage' }).click()
  await expect(rita.page.getByRole('heading', { name: 'Storage' })).toBeInViewport()

  // In a comparison only the changed sections have a tick.
  await rita.page.getByRole('switch', { name: 'Changes since revision 1' }).click()
  await rita.page.getByRole('checkbox', { name: 'Viewed: Storage' }).check()
  await expect(rita.page.getByText('1 of 1 change viewed')).toBeVisible()
  await confirmed(rita.page)
  await expect(rita.page.getByRole('checkbox', { name: /^Viewed/ })).toHaveCount(1)

  // Switch to the source view and back. Each view is fetched on demand.
  await chooseText(rita.page, 'Source')
  await expect(rita.page.locator('.source-diff')).toContainText('For ever.')
  await chooseText(rita.page, 'Rendered')
  await expect(rita.page.locator('.diff.prose ins').filter({ hasText: 'For ever.' }).first()).toBeVisible()
})

test('comments on source lines, even removed ones, on a comparison and on a revision attach to the live text', { tag: '@prove' }, async ({ team }) => {
  const rita = await team.signInAs('Rita', 'commenter')
  const api = team.restClient(team.addMember('Ann'))
  const { proposal } = await api.createDesign('Ledger', TEXT)
  await api.send(proposal, rita.email)
  await api.edit(proposal, 'written twice', 'kept once')
  await api.edit(proposal, 'A disk a year', 'Nothing')
  await api.send(proposal, rita.email)

  const { page } = rita
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/review?from=1&to=2&view=source`)
  await hydrated(page)
  const steps = page.getByRole('group', { name: 'Changes' })
  await expect(steps).toContainText('2 changes')
  await page.keyboard.press('n')
  await page.keyboard.press('n')
  await expect(steps).toContainText('2 of 2')
  await expect(page.locator('.source-diff .current')).toContainText('A disk a year')

  await commentOn(page, 'written twice', 'Why not any more?')
  await commentOn(page, 'kept once', 'Where?')
  for (const [view, passage, comment] of [['review?from=1&to=2', 'Every payment', 'Refunds too?'], ['read?text=1', 'One table', 'Which table?']] as const) {
    await page.goto(`/teams/${team.slug}/designs/1/proposals/1/${view}`)
    await hydrated(page)
    await commentOn(page, passage, comment)
    await expect(page.locator('.margin-cards .thread').filter({ hasText: comment })).toBeVisible()
  }
  await chooseText(page, 'Latest')
  await expect(page.locator('.prose').first()).toContainText('kept once')
  for (const comment of ['Refunds too?', 'Which table?']) await expect(card(page, comment)).toBeVisible()
  // The thread on the removed words stands beside what replaced them.
  const beside = (comment: string) => page.locator('.margin .margin-cards .thread').filter({ hasText: comment })
  await expect(beside('Why not any more?').locator('.thread-note')).toHaveText(/^text changed since/)
  await expect(beside('Where?')).toBeVisible()
  await expect(beside('Where?').locator('.thread-note')).toHaveCount(0)
  await expect(page.getByRole('region', { name: 'Detached' })).toHaveCount(0)
})

/** Selects a passage and starts a thread on it. */
async function commentOn (page: Page, passage: string, comment: string): Promise<void> {
  await selectPassage(page, passage)
  await expect(page.getByRole('button', { name: 'Comment', exact: true })).toBeVisible()
  await page.getByRole('button', { name: 'Comment', exact: true }).click()
  const form = page.getByRole('form', { name: 'New comment' })
  await expect(form.locator('blockquote')).toHaveText(passage)
  await form.getByLabel('Your comment').fill(comment)
  await button(form, 'Post now').click()
  await expect(form).toBeHidden()
  await confirmed(page)
}
