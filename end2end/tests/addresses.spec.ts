// Where e-mail is set up, an address is confirmed by a mailed code.
import { REFUSED, test } from '../fixtures/servers/company.ts'
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { expect, PASSWORD } from '../fixtures/quorum.ts'
import { createInvitation } from '../fixtures/clients/rpc.ts'

test('signing up asks for the code that was mailed to the address', async ({ team, mail }) => {
  team.allowErrors(REFUSED)
  const link = await createInvitation(team, 'editor')
  const email = `nia@${team.slug}.example.org`
  const { page } = await team.visit()
  await page.goto(link)
  await hydrated(page)
  await page.getByLabel('Your name').fill('Nia New')
  await page.getByLabel('E-mail').fill(email)
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD)
  await page.getByRole('button', { name: 'Join the team' }).click()
  await expect(page.getByText(`Enter the code that we are sending to ${email}.`)).toBeVisible()
  await page.getByLabel('Code', { exact: true }).fill(await mail.takeCode(email))
  await page.getByRole('button', { name: 'Join the team' }).click()
  await expect(page.getByRole('navigation', { name: 'Main' })).toContainText(team.slug)
})

test('a new address takes the password and a code, and the old address is told', async ({ team, mail }) => {
  const { page, email } = await team.signInAs('Ann')
  const next = `ann.new@${team.slug}.example.org`
  await page.goto('/settings')
  await hydrated(page)
  const [you, address] = [page.getByRole('region', { name: 'You', exact: true }), await openDialog(page, 'Change e-mail address')]
  await address.getByLabel('New address').fill(next)
  await address.getByLabel('Your password').fill(PASSWORD)
  await address.getByRole('button', { name: 'Change address' }).click()
  await expect(address.getByLabel('Code', { exact: true })).toBeFocused()
  // The code is still asked for after the dialog was closed.
  await page.keyboard.press('Escape')
  await expect(you).toContainText(`${email}, `)
  await openDialog(page, 'Change e-mail address')
  await address.getByLabel('Code', { exact: true }).fill(await mail.takeCode(next))
  await address.getByRole('button', { name: 'Confirm address' }).click()
  await expect(you).toContainText(`${next}, confirmed`)
  await mail.take(email, /ann\.new@/)
})
