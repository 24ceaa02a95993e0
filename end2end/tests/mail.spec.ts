// What pages say of e-mails that the mail server refuses, or that a restored copy holds back.
import { test } from '../fixtures/servers/company.ts'
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { pick } from '../fixtures/pages/picker.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { expect, PASSWORD } from '../fixtures/quorum.ts'

test('a refusal appears beside the invitation and in the settings, without a reload', async ({ team, mail }) => {
  const { page } = await team.signInAs('Ada Admin', 'admin')
  const typo = `typo@${team.slug}.example.org`
  mail.unknown.add(typo)
  await page.goto(`/teams/${team.slug}/people`)
  await hydrated(page)
  await pick(page, typo)
  await page.getByRole('button', { name: 'Invite', exact: true }).click()
  await expect(page.getByRole('region', { name: 'Open invitations' })).toContainText('The mail server refused the e-mail.')

  await page.goto('/settings')
  await hydrated(page)
  const address = await openDialog(page, 'Change e-mail address')
  await address.getByLabel('New address').fill(typo)
  await address.getByLabel('Your password').fill(PASSWORD)
  await address.getByRole('button', { name: 'Change address' }).click()
  await expect(address).toContainText(`Code for ${typo}: The mail server refused the e-mail.`)
})

test('the operator of a restored copy allows e-mail, and tests it', async ({ team, quorum, mail }) => {
  const { page, email } = await team.signInAs('Olga')
  quorum.sql(`update accounts set operator = true where email = '${email}'; update instance set mail_paused = true`)
  try {
    await page.goto('/operator/mail')
    await hydrated(page)
    await expect(page.getByText('E-mail is paused.')).toBeVisible()
    await page.getByRole('button', { name: 'Allow e-mail' }).click()
    await expect(page.getByText('E-mail is paused.')).toBeHidden()
    await page.getByRole('button', { name: 'Send me a test e-mail' }).click()
    await expect(page.getByText('Test e-mail sent to your address.')).toBeVisible()
    await mail.take(email, /Sending works/)
  } finally {
    // The worker's next test uses the same server.
    quorum.sql(`update accounts set operator = false where email = '${email}'; update instance set mail_paused = false`)
  }
})
