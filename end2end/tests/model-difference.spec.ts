// Architecture changes in a review: the diagram, the summary and the merge requirement.
import { audit, expect, test } from '../fixtures/quorum.ts'
import { hydrated, openChecks } from '../fixtures/pages/proposal.ts'

test('a comparison shows architecture changes, and an error blocks the merge until it is accepted', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\n```architecture\nzone a b\nflow "Book" ledger\ndatabase ledger postgres backup none replicas 2 in a b\n```\n')
  await api.send(proposal)
  const at = `/teams/${team.slug}/designs/1/proposals/1`
  await page.goto(`${at}/review`)
  await hydrated(page)
  const gate = (await openChecks(page)).getByRole('region', { name: 'Things left' })
  await expect(gate.getByText('No backup (ledger).', { exact: true })).toBeVisible()
  await expect(gate).not.toContainText(/F\d{3}/)
  await expect(gate.getByRole('link', { name: 'See the architecture' })).toBeVisible()

  await api.edit(proposal, 'postgres backup none replicas 2 in a b', 'sqlite backup none replicas 2 in b  # accept F104: it can be computed anew')
  await api.send(proposal)
  await page.goto(`${at}/review?from=1&to=2`)
  await hydrated(page)
  await expect(page.getByText('Architecture: 2 changes, 1 new finding, 1 finding accepted')).toBeVisible()
  await expect(page.getByRole('img', { name: '~ component ledger: technology postgres → sqlite' })).toBeVisible()
  await expect(page.getByRole('listitem').filter({ hasText: 'accepted: F104 ledger: it can be computed anew' })).toBeVisible()
  const failures = page.getByRole('group', { name: 'What this changes when something fails' })
  await expect(failures).toContainText('With this change, “Book” stops when zone “b” fails; before, it did not.')
  await audit(page)
  await openChecks(page)
  await expect(gate).toContainText('The architecture has no open errors.')
})
