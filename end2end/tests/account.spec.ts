// Account settings and a team's People pages: rows that save themselves, dialogs, old addresses, and all that without scripts.
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { expect, PASSWORD, signIn, test } from '../fixtures/quorum.ts'

const NEW_PASSWORD = 'another horse, another staple'

test('a row saves itself, a dialog starts in its first field, and a group’s mention leads to the groups', async ({ team }) => {
  team.allowErrors(/status of 422/)
  const { page } = await team.signInAs('Ann', 'admin')
  await page.goto('/settings')
  await hydrated(page)
  const [you, name] = [page.getByRole('region', { name: 'You', exact: true }), page.getByLabel('Name', { exact: true })]
  await name.fill('Ann Other')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('navigation', { name: 'Main' })).toContainText('Ann Other')
  await expect(you.getByRole('status')).toHaveText('Saved')
  await expect(name).toBeFocused()
  await name.fill(' ')
  await page.keyboard.press('Enter')
  await expect(you.getByRole('alert')).toBeVisible()
  await expect(name).toHaveValue('Ann Other')

  await page.getByRole('link', { name: 'Security' }).click()
  await expect(page.getByRole('region', { name: 'Signing in' })).toBeVisible()
  await expect(page.locator('input[type=password]')).toHaveCount(0)
  const current = (await openDialog(page, 'Change password')).getByLabel('Current password')
  await expect(current).toBeFocused()
  await page.keyboard.type('half a pass')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'Change password' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(current).toHaveValue('')

  await page.goto('/settings/security?dialog=password')
  await expect(current).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(page).toHaveURL('/settings/security')

  const people = `/teams/${team.slug}/people`
  const anchor = `#group-${crypto.randomUUID()}`
  await page.goto(people + anchor)
  await expect(page).toHaveURL(`${people}/groups${anchor}`)
  await expect(page.locator('#groups')).toBeInViewport()
})

test('names, passwords, roles and groups are changed without scripts', { tag: '@prove' }, async ({ team, servers }) => {
  const ada = await team.signInAs('Ada', 'admin')
  const bo = team.addMember('Bo', 'viewer')
  const context = await servers.newContext({ baseURL: team.url, javaScriptEnabled: false, storageState: await ada.context.storageState() })
  const page = await context.newPage()
  await page.goto('/settings')
  await page.getByLabel('Name', { exact: true }).fill('Ada King')
  await page.getByRole('button', { name: 'Save' }).click()
  await expect(page.getByRole('navigation', { name: 'Main' })).toContainText('Ada King')

  await page.goto(`/teams/${team.slug}/people`)
  await page.getByLabel('Role of Bo').selectOption('Editor')
  await page.getByRole('listitem').filter({ hasText: bo }).getByRole('button', { name: 'Save' }).click()
  await page.getByRole('link', { name: 'Groups' }).click()
  const creation = await openDialog(page, 'Add a group')
  await creation.getByLabel('Name').fill('security')
  await creation.getByRole('button', { name: 'Create group' }).click()
  const group = await openDialog(page, 'Edit @security')
  // Only someone who can review joins a group, so this also shows that the role was saved.
  await group.getByLabel('Add a member').fill(bo)
  await group.getByRole('button', { name: 'Add', exact: true }).click()
  await expect(page.getByRole('region', { name: 'Groups' }).locator('.detail')).toHaveText('Bo')
  await (await openDialog(page, 'Add a group')).getByRole('link', { name: 'Close' }).click()
  await expect(page.getByRole('dialog')).toHaveCount(0)

  await page.goto('/settings/security')
  const form = await openDialog(page, 'Change password')
  const change = async (current: string): Promise<void> => {
    await form.getByLabel('Current password').fill(current)
    await form.getByLabel('New password').fill(NEW_PASSWORD)
    await form.getByRole('button', { name: 'Change password' }).click()
  }
  await change('not the password')
  await expect(form).toContainText('Your current password is incorrect.')
  await change(PASSWORD)
  await expect(page).toHaveURL('/settings/security')
  const { page: elsewhere } = await team.visit()
  await elsewhere.goto('/sign-in')
  await signIn(elsewhere, ada.email, NEW_PASSWORD)
})
