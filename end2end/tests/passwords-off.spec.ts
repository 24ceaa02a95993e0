// With passwords switched off, only company sign-in and operators get in.
import { hire, OPERATOR, REFUSED, signInWithAcme, test } from '../fixtures/servers/company.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { audit, expect, PASSWORD, signIn } from '../fixtures/quorum.ts'
import { createInvitation } from '../fixtures/clients/rpc.ts'

const OFF = 'Passwords are switched off on this Quorum.'

test('pages offer only company sign-in, and the form for passwords lets only the operator in', async ({ team, quorum, provider }) => {
  team.allowErrors(REFUSED)
  const ann = team.addMember('Ann')
  const invitation = await createInvitation(team, 'editor')
  expect(quorum.command('sign-in', 'passwords', 'operators')).toContain(ann)
  expect(() => quorum.command('account', 'reset', '--email', ann, '--public-url', quorum.url)).toThrow(OFF)

  const { page } = await team.visit()
  for (const path of ['/sign-in', invitation]) {
    await page.goto(path)
    await expect(page.getByRole('link', { name: 'Continue with Acme' })).toBeVisible()
    await expect(page.getByLabel('Password', { exact: true })).toHaveCount(0)
  }
  await hydrated(page)
  await audit(page)
  await page.goto('/sign-in?password')
  await hydrated(page)
  await page.getByLabel('E-mail').fill(ann)
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('alert')).toContainText(OFF)

  await signIn(page, OPERATOR)
  await expect(page.getByRole('heading', { name: 'Home' })).toBeVisible()
  hire(provider, team, 'Nia')
  const nia = await team.visit()
  await nia.page.goto(invitation)
  await signInWithAcme(nia.page, 'Nia')
  await expect(nia.page.getByRole('navigation', { name: 'Main' })).toContainText(team.slug)
})
