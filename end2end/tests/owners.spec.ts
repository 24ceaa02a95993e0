// Section owners: a group is asked to review a change to its section, and one member approves for it.
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures/quorum.ts'
import { createGroup } from '../fixtures/pages/groups.ts'
import { hydrated, openChecks, sendForReview } from '../fixtures/pages/proposal.ts'

test('a group that owns a section is asked automatically, and one member approves for it', { tag: '@prove' }, async ({ team }) => {
  const { page } = await team.signInAs('Ada Admin', 'admin')
  const rita = { name: 'Rita Reviewer', email: team.addMember('Rita Reviewer', 'commenter') }
  const sam = await team.signInAs('Sam Second', 'commenter')
  const author = await team.signInAs('Ed')
  const { proposal } = await team.restClient(author.email).createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n\n## Storage\n\nOne table.\n')

  await createGroup(page, team.slug, '@security', [rita, sam])

  await open(page, `/teams/${team.slug}/designs/1?details=open`)
  const owners = page.getByRole('region', { name: 'Section owners' })
  await owners.getByText('Add owner').click()
  await owners.getByLabel('Heading').fill('Storage')
  await owners.getByLabel('Person or @group').fill('@security')
  await owners.getByRole('button', { name: 'Save' }).click()
  await expect(owners.getByRole('listitem')).toContainText('@security')

  const review = `/teams/${team.slug}/designs/1/proposals/1/review`
  await open(author.page, review)
  await sendForReview(author.page, '@security')
  const gate = (await openChecks(author.page)).getByRole('region', { name: 'Things left' })
  await expect(gate).toContainText('Not approved yet: “Storage” (owned by @security).')
  const reviewers = author.page.getByRole('region', { name: 'Reviewers', exact: true })
  await expect(reviewers.getByRole('listitem').filter({ hasText: 'Rita' })).toContainText('In @security, which owns “Storage”')

  await open(sam.page, '/')
  await expect(sam.page.getByRole('link', { name: /asked you to review revision 1/ })).toBeVisible()
  await team.restClient(rita.email).review(proposal, 1, 'approve', 'One table will do.')
  await expect(gate).toContainText('Nothing left to do')
  await expect(sam.page.getByRole('link', { name: /asked you to review revision 1/ })).toHaveCount(0)
})

async function open (page: Page, path: string): Promise<void> {
  await page.goto(path)
  await hydrated(page)
}
