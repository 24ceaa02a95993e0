// Labels: adding one, filtering by it and giving it merge rules.
import { audit, expect, test } from '../fixtures/quorum.ts'
import { hydrated, openDetails } from '../fixtures/proposal.ts'

test('a label filters designs and applies its merge rules', async ({ team }) => {
  const [ed, ada] = [await team.signInAs('Ed'), await team.signInAs('Ada Admin', 'admin')]
  const api = team.restClient(ed.email)
  for (const title of ['Ledger', 'Cache']) await api.createDesign(title, `# ${title}\n`)
  await ed.page.goto(`/teams/${team.slug}/designs/1`)
  await hydrated(ed.page)
  await openDetails(ed.page)
  const labels = ed.page.getByRole('region', { name: 'Labels' })
  await labels.getByText('Edit labels').click()
  await labels.getByLabel(/^Labels/).fill('billing')
  await labels.getByRole('button', { name: 'Save' }).click()
  await labels.getByRole('link', { name: '#billing' }).click()
  await expect(ed.page.getByRole('main').getByRole('link', { name: 'Ledger' })).toBeVisible()
  await expect(ed.page.getByRole('main').getByRole('link', { name: 'Cache' })).toHaveCount(0)
  await ed.page.getByRole('group', { name: 'Filters' }).getByRole('link', { name: '#billing' }).click()
  await expect(ed.page.getByRole('main').getByRole('link', { name: 'Cache' })).toBeVisible()

  await ada.page.goto(`/teams/${team.slug}/settings/labels`)
  await hydrated(ada.page)
  const rules = ada.page.getByRole('region', { name: 'Labels' })
  await rules.getByText('Set merge rules for a label').click()
  await rules.getByLabel('Label', { exact: true }).first().fill('billing')
  await rules.getByRole('spinbutton', { name: 'Approvals' }).fill('3')
  await audit(ada.page)
  await rules.getByRole('button', { name: 'Save' }).first().click()
  await expect(rules.getByRole('listitem')).toContainText('#billing A merge needs 3 approvals')
  await ada.page.goto(`/teams/${team.slug}/designs/1?details=open`)
  await expect(ada.page.getByRole('region', { name: 'Merging' })).toContainText('Applies to every design labelled #billing.')
})
