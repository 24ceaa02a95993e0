// Merge rules: set for a team, changed for a design, overridden for a revision and recorded in the decision.
import { confirmMerge, mergeDialog, openRecord } from '../fixtures/pages/merge.ts'
import type { Page } from '@playwright/test'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { act, hydrated, openChecks } from '../fixtures/pages/proposal.ts'
import { button, openCard } from '../fixtures/pages/points.ts'
import { callAs } from '../fixtures/clients/rpc.ts'

test('an admin sets the merge rules for the team and for one design', async ({ team }) => {
  const { page } = await team.signInAs('Ada Admin', 'admin')
  await team.restClient(team.addMember('Ed')).createDesign('Ledger', '# Ledger\n')
  await open(page, `/teams/${team.slug}/settings/reviews`)
  const rules = page.getByRole('region', { name: 'Before a merge' })
  await rules.getByLabel('Approvals needed').selectOption('2')
  await expect(rules.getByText('Saved', { exact: true })).toBeVisible()

  const merging = page.getByRole('region', { name: 'Merging' })
  await open(page, `/teams/${team.slug}/designs/1?details=open`)
  await expect(merging).toContainText('These are the team’s rules.')
  await merging.getByText('Edit merge rules').click()
  await merging.getByRole('spinbutton', { name: 'Approvals' }).fill('3')
  await merging.getByRole('button', { name: 'Save' }).click()
  await expect(merging).toContainText('Set for this design.')
  await expect(merging).toContainText('3 approvals')
  await merging.getByRole('button', { name: 'Use the team’s rules' }).click()
  await expect(merging).toContainText('2 approvals')
})

test('an admin overrides an unmet requirement, and the decision records it', async ({ team }) => {
  const { page } = await team.signInAs('Ada Admin', 'admin')
  const reviewer = team.addMember('Rita Reviewer', 'commenter')
  const api = team.restClient(team.addMember('Ed'))
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n')
  await api.send(proposal)
  const review = `/teams/${team.slug}/designs/1/proposals/1/review`
  const judge = (verdict: string, summary: string): Promise<unknown> => callAs(team, reviewer, 'reviews/submit', { proposal: proposal.id, revision: 1, verdict, summary })
  await judge('request_changes', 'Three times.')
  await open(page, review)
  const gate = (await openChecks(page)).getByRole('region', { name: 'Things left' })
  // Rita's approval would meet two requirements, and is one thing.
  await expect(page.locator('.things-left'), 'a reviewer finds them only under the status').toHaveCount(0)
  await expect(gate).toContainText('1 thing left before the merge')
  await expect(gate.getByText('Not met:')).toHaveCount(1)
  const demand = gate.getByRole('listitem').filter({ hasText: 'Rita Reviewer requested changes on revision 1.' })
  const approval = gate.getByRole('listitem').filter({ hasText: 'Nobody has approved revision 1 yet.' })
  for (const [line, words] of [[demand, 'Approval by Rita'], [approval, 'One approval']] as const) {
    await line.getByLabel(`More about “${words}”`).click()
    await line.getByLabel(/^Why can revision 1 merge/).fill('The audit is tomorrow.')
    await line.getByRole('button', { name: 'Override for this revision' }).click()
    await expect(line).toContainText('Overridden by Ada Admin')
  }
  await expect(gate).toContainText('2 things overridden, nothing else left')
  await demand.getByLabel(/^More about/).click()
  await demand.getByRole('button', { name: 'Remove override' }).click()
  await expect(gate.getByText('Not met:')).toHaveCount(1)
  await judge('approve', 'Twice will do.')
  await expect(gate).toContainText('Nothing left to do')

  await team.restClient(reviewer).comment(proposal, 'twice', 'Who pays for the disk?', 'blocking')
  await open(page, review)
  const objection = await openCard(page, 'Who pays for the disk?')
  await objection.getByText('Dismiss', { exact: true }).click()
  await expect(button(objection, 'Resolve')).toHaveCount(0)
  await expect(objection.getByLabel('Mark as')).toHaveCount(0)
  await objection.getByLabel(/^Why can revision 1 merge anyway/).fill('Finance has agreed.')
  await button(objection, 'Dismiss comment').click()
  await expect(objection).toContainText(/Dismissed by Ada Admin.*Finance has agreed/)

  const dismissal = /Rita Reviewer’s blocking comment was dismissed by Ada Admin.*Finance has agreed/
  await act(page, 'Merge')
  await expect(mergeDialog(page)).toContainText(dismissal)
  await confirmMerge(page)
  await openRecord(page)
  await expect(page.getByRole('region', { name: 'Dissent' }))
    .toContainText(/Rita Reviewer objected, and Ada Admin overruled it.*Who pays for the disk.*Finance has agreed/)
  await page.getByRole('region', { name: 'Things left' }).getByText('Everything else').click()
  await expect(page.getByRole('region', { name: 'Things left' })).toContainText('The audit is tomorrow.')
})

async function open (page: Page, path: string): Promise<void> {
  await page.goto(path)
  await hydrated(page)
}
