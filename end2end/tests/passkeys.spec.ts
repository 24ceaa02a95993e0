// A passkey as the second factor, with Chromium's virtual authenticator.
import type { Page } from '@playwright/test'
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { audit, expect, PASSWORD, signIn, test } from '../fixtures/quorum.ts'

const EMAIL = 'ann@example.org'
const NEW_PASSWORD = 'another horse, another staple'

test('a passkey is added and asked for, and only the operator’s link helps when it is lost', async ({ team, servers }) => {
  team.allowErrors(/status of 401/)
  const { server, mail } = await servers.startWithMail({ host: 'localhost' })
  server.createAccount(EMAIL, 'Ann')
  const { page, context } = await team.visit()
  // Safari 17.5 lacks the converters for JSON, and the methods of a password manager's credential can throw.
  await context.addInitScript(() => {
    if (!('PublicKeyCredential' in window)) return
    for (const name of ['parseCreationOptionsFromJSON', 'parseRequestOptionsFromJSON']) Reflect.deleteProperty(PublicKeyCredential, name)
    const fail = (): never => { throw new TypeError('Illegal invocation') }
    Object.assign(PublicKeyCredential.prototype, { toJSON: fail, getClientExtensionResults: fail })
    Object.assign(AuthenticatorAttestationResponse.prototype, { getTransports: fail, getPublicKey: fail, getAuthenticatorData: fail })
  })
  const browser = await context.newCDPSession(page)
  await browser.send('WebAuthn.enable')
  const options = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true } as const
  const key = await browser.send('WebAuthn.addVirtualAuthenticator', { options })
  const signatures = async (): Promise<number> => (await browser.send('WebAuthn.getCredentials', key)).credentials[0]?.signCount ?? 0
  const openSettings = async (): Promise<void> => {
    await page.goto('about:blank')
    await context.clearCookies()
    await page.goto(`${server.url}/settings/security#passkeys`)
    await hydrated(page)
  }

  await openSettings()
  await signIn(page, EMAIL)
  await hydrated(page)
  const passkeys = page.getByRole('region', { name: 'Passkeys' })
  await openDialog(page, 'Add a passkey')
  await passkeys.getByLabel('Which device is it on?').fill('Laptop')
  await passkeys.getByLabel('Your password').first().fill(PASSWORD)
  await passkeys.getByRole('button', { name: 'Add passkey' }).click()
  await expect(passkeys.getByRole('listitem')).toContainText(['Laptop'])
  await audit(page)

  const before = await signatures()
  await openSettings()
  await signIn(page, EMAIL)
  await expect(passkeys.getByRole('listitem')).toContainText(['Laptop'])
  expect(await signatures()).toBe(before + 1)
  await expect(page).toHaveURL(`${server.url}/settings/security#passkeys`)

  // A mailbox alone must not open the account, so a mailed link leaves the passkey in place.
  await browser.send('WebAuthn.clearCredentials', key)
  await openSettings()
  await page.getByRole('link', { name: 'I forgot my password' }).click()
  await page.getByRole('button', { name: 'Send me a link' }).waitFor()
  await hydrated(page)
  await page.getByLabel('E-mail').fill(EMAIL)
  await page.keyboard.press('Enter')
  await setPassword(page, await mail.take(EMAIL, /http:\S+\/reset\/\S+/))
  await page.getByLabel('E-mail').fill(EMAIL)
  await page.getByLabel('Password', { exact: true }).fill(NEW_PASSWORD)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('alert')).toContainText('This account needs its passkey.')
  await page.goto(`${server.url}/settings`)
  await expect(page).toHaveURL(/\/sign-in\?next=/)

  await setPassword(page, server.command('account', 'reset', '--email', EMAIL, '--public-url', server.url))
  await openSettings()
  await signIn(page, EMAIL, NEW_PASSWORD)
  await expect(passkeys).toContainText('No passkeys yet.')

  // Once a second factor is required, the password leads to adding one, and then on to the page that was asked for.
  await page.goto('about:blank')
  server.command('sign-in', 'second-factor', 'required', '--public-url', server.url)
  await openSettings()
  await page.getByLabel('E-mail').fill(EMAIL)
  await page.getByLabel('Password', { exact: true }).fill(NEW_PASSWORD)
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: 'Add a passkey' }).waitFor()
  await hydrated(page)
  await audit(page)
  await page.getByLabel('Which device will keep it?').fill('Phone')
  await page.keyboard.press('Enter')
  await expect(passkeys.getByRole('listitem')).toContainText(['Phone'])
})

test('on an IP address, where browsers refuse passkeys, none is offered', async ({ team }) => {
  const { page } = await team.signInAs('Ann')
  await page.goto('/settings/security')
  await expect(page.getByText('Passkeys need a host name')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Add a passkey' })).toHaveCount(0)
})

async function setPassword (page: Page, link: string): Promise<void> {
  await page.goto(link)
  await hydrated(page)
  await page.getByLabel('New password').fill(NEW_PASSWORD)
  await page.getByRole('button', { name: 'Set password' }).click()
  await page.waitForURL(/\/sign-in$/)
  await hydrated(page)
}
