// Rules turn a provider's groups into roles, and take them away again.
import type { Page } from '@playwright/test'
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { takeAccess } from '../fixtures/network/disruptions.ts'
import { arrive, hire, test, tokenStatus } from '../fixtures/servers/company.ts'
import { writeUrl } from '../fixtures/pages/device.ts'
import { editor, hydrated, saved, status, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { audit, expect, type TestTeam } from '../fixtures/quorum.ts'

test('a group gives a role, another changes it, and losing the last one disconnects an open editor', async ({ team, provider }) => {
  const admin = await openRules(team)
  await addRule(admin, 'engineers', 'Editor')
  await addRule(admin, 'auditors', 'Viewer')
  await audit(admin)
  const design = await team.restClient(team.addMember('Ann')).createDesign('Ledger', '# Ledger\n')
  const email = hire(provider, team, 'Bo', ['auditors', 'engineers'])
  const { page } = await arrive(team, 'Bo', writeUrl(team, design))
  // Rules are applied at each sign-in, here on another device.
  const moveTo = async (...groups: string[]): Promise<void> => {
    hire(provider, team, 'Bo', groups)
    await (await arrive(team, 'Bo')).context.close()
  }

  await typeAtEnd(page, 'By rule.')
  await saved(page)
  const { token } = team.restClient(email)
  await admin.getByRole('link', { name: 'Members' }).click()
  await expect(admin.locator('ul.people > li').filter({ hasText: email })).toContainText('Added by a rule')
  await expect(admin.getByRole('combobox', { name: 'Role of Bo' })).toHaveCount(0)

  await takeAccess(page.context(), () => moveTo('auditors'))
  await expect(editor(page)).toHaveAttribute('contenteditable', 'false')
  expect(await tokenStatus(team.url, token)).toBe(200)

  await moveTo()
  await expect(status(page)).toContainText('You no longer have access')
  await expect(page.getByRole('navigation', { name: 'Main', includeHidden: true })).not.toContainText(team.slug)
  expect(await tokenStatus(team.url, token)).toBe(401)
})

async function openRules (team: TestTeam): Promise<Page> {
  const { page } = await team.signInAs('Ada Admin', 'admin')
  await page.goto(`/teams/${team.slug}/people/rules`)
  await hydrated(page)
  return page
}

async function addRule (page: Page, group: string, role: string): Promise<void> {
  const form = await openDialog(page, 'Add a rule')
  await form.getByLabel('Group at the provider').fill(group)
  await form.getByLabel('Role').selectOption(role)
  await form.getByRole('button', { name: 'Add rule' }).click()
  await expect(page.getByRole('region', { name: 'Rules' }).getByRole('listitem').filter({ hasText: group })).toBeVisible()
}
