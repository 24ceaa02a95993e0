// A team's map: its empty state, and finding a component across designs and proposals.
import { audit, expect, test } from '../fixtures/quorum.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'

/** Returns the title and Markdown of a design with these architecture lines. */
const designWith = (title: string, ...lines: string[]): [string, string] => [title, ['# ' + title, '', '```architecture', ...lines, '```', ''].join('\n')]

test('a component is found across designs, with its current and proposed dependants', { tag: '@prove' }, async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const { page } = ann
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await page.getByRole('link', { name: 'Map', exact: true }).click()
  await expect(page.getByRole('heading', { name: 'No accepted architecture yet' })).toBeVisible()
  await page.getByRole('link', { name: 'Read the guide' }).click()
  await expect(page.getByRole('heading', { name: 'The architecture in a design' })).toBeVisible()
  await page.getByRole('link', { name: 'Findings', exact: true }).click()
  await expect(page.getByRole('heading', { name: 'Findings about an architecture' })).toBeVisible()

  const [api, reviewer] = [team.restClient(ann.email), team.restClient(team.addMember('Rita', 'commenter'))]
  const shop = designWith('Shop', 'service web "Web shop" replicas 2', 'service orders "Orders API" replicas 2', 'web -> orders https', 'flow "Buy" web -> orders')
  const books = designWith('Books', 'system Books', 'service orders "Orders API"', 'database ledger "Ledger" backup daily', 'orders -> ledger sql')
  for (const design of [shop, books]) {
    const { proposal } = await api.createDesign(...design)
    await api.send(proposal)
    await reviewer.review(proposal, 1, 'approve')
    await api.merge(proposal, 1)
  }
  const reports = await api.createDesign(...designWith('Reports', 'service reports', 'database ledger see Books', 'reports -> ledger sql'))
  await api.send(reports.proposal)

  await page.goto(`/teams/${team.slug}/map`)
  await hydrated(page)
  await expect(page.getByRole('heading', { name: '4 components' })).toBeVisible()
  await expect(page.getByRole('img', { name: /^System / })).toHaveText([/D-1 Shop/, /Books/])
  await expect(page.getByRole('region', { name: 'Flows' })).not.toContainText('%')
  await expect(page.getByRole('region', { name: 'Whose failure hurts most' }).getByRole('link', { name: 'Ledger (Books)' })).toBeVisible()
  await expect(page.getByRole('region', { name: 'Same name, different systems' })).toContainText('2 components have this name.')
  await page.getByRole('link', { name: 'Join all by name' }).click()
  await expect(page.getByRole('heading', { name: '3 components' })).toBeVisible()
  await page.getByRole('group', { name: 'Diagram' }).hover()
  await page.getByRole('button', { name: 'Enlarge' }).click()
  await expect(page.getByRole('dialog')).toContainText('Orders API')
  await page.keyboard.press('Escape')
  await page.getByRole('searchbox', { name: 'Find a component' }).fill('ledger')
  await page.keyboard.press('Enter')
  await expect(page.getByText('Its failure takes down 2 components in 2 designs and stops “Buy”.')).toBeVisible()
  await expect(page.getByRole('region', { name: 'Drafts and proposals that affect it' })).toContainText('Ledger: 3 components in 3 designs')
  await page.getByRole('link', { name: 'Switch off Ledger' }).click()
  await expect(page.getByRole('region', { name: 'Affected flows' })).toContainText('It stops. “Ledger” is off: Web shop -> Orders API -> Ledger.')
  await audit(page)
  await page.getByRole('region', { name: 'Used by' }).getByRole('link', { name: 'Orders API' }).click()
  await expect(page).toHaveURL(/\/map\?component=orders&/)
  await expect(page.getByRole('region', { name: 'Described in' }).getByRole('listitem')).toHaveCount(2)
})
