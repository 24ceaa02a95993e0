// Signing in and out: passwords, sessions and single-use links.
import type { Locator, Page, Request } from '@playwright/test'
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { endSession } from '../fixtures/network/disruptions.ts'
import { openAccountMenu } from '../fixtures/pages/account-menu.ts'
import { expect, PASSWORD, signIn, test, type Role, type TestTeam, type Visitor } from '../fixtures/quorum.ts'
import { createDesign, hydrated, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { createInvitation, startSession } from '../fixtures/clients/rpc.ts'

const NEW_PASSWORD = 'another horse, another staple'

/** Rejected forms show up as console errors. */
const REJECTED = /status of (401|403|404|422|503)/

test('signing in returns to the original page, also after a wrong password, and never to another site', { tag: '@main' }, async ({ team }) => {
  team.allowErrors(REJECTED)
  const email = team.addMember('Ann')
  const { page } = await team.visit()
  await page.goto(`/teams/${team.slug}?q=ledger&mine=1#content`)
  await expect(page).toHaveURL(/\/sign-in\?next=/)
  await hydrated(page)
  await trySignIn(page, email, 'not the password')
  await expect(page.getByRole('alert')).toHaveText('Incorrect e-mail address or password.')
  await expect(page.getByLabel('E-mail')).toHaveValue(email)
  await signIn(page, email)
  await expect(page).toHaveURL(`${team.url}/teams/${team.slug}?q=ledger&mine=1#content`)
  await expect(page.getByRole('searchbox', { name: 'Search designs' })).toHaveValue('ledger')

  const foreign = `/sign-in?next=${encodeURIComponent('//evil.example')}`
  // The server redirects signed-in users immediately.
  await page.goto(foreign)
  await expect(page).toHaveURL(`${team.url}/`)
  // The form redirects everyone else.
  const other = await team.visit()
  await other.page.goto(foreign)
  await hydrated(other.page)
  await signIn(other.page, email)
  await expect(other.page).toHaveURL(`${team.url}/`)
})

test('signing out completes when a request for review arrives at the same time', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(team.addMember('Ben'))
  const design = await api.createDesign('Ledger', '# Ledger\n')
  await page.goto('/')
  await hydrated(page)
  // Slow down the device's check for unsent changes.
  await page.evaluate(() => {
    const { quorum } = window as unknown as { quorum: { unsent: (account: string) => Promise<number> } }
    const { unsent } = quorum
    quorum.unsent = async (account) => {
      await new Promise((resolve) => addEventListener('go on', resolve))
      return await unsent(account)
    }
  })
  await openAccountMenu(page)
  await page.getByRole('button', { name: 'Sign out' }).click()
  await api.send(design.proposal, email)
  await expect(page.getByRole('link', { name: /Home 1 waiting/ })).toBeVisible()
  await page.evaluate(() => dispatchEvent(new Event('go on')))
  await page.waitForURL('**/sign-in')
})

test('signing out removes all of the account’s data from the device', async ({ team }) => {
  const { page } = await team.signInAs('Ann')
  await createDesign(page, team.slug, 'Secret plans')
  await typeAtEnd(page, 'Nobody else may read this.\n')
  await saved(page)
  await expect.poll(() => storedCopies(page)).not.toEqual([])
  // Background work reads the copies after their removal, and the next page is prevented from cleaning up.
  await page.evaluate(() => {
    const { quorum } = window as unknown as { quorum: Record<'unsent' | 'wipe', (account: string) => Promise<unknown>> }
    const { wipe } = quorum
    quorum.wipe = async (account) => await wipe(account).then(async () => await quorum.unsent(account))
  })
  await page.route('**/sign-in', async (route) => await route.fulfill({ contentType: 'text/html', body: '' }), { times: 1 })
  await page.getByRole('button', { name: 'Menu' }).click()
  await openAccountMenu(page)
  await page.getByRole('button', { name: 'Sign out' }).click()
  await page.waitForURL(/\/sign-in$/)
  expect(await storedCopies(page)).toEqual([])
  await page.goBack()
  await expect(page).toHaveURL(/\/sign-in/)
  await expect(page.getByText('Secret plans')).toHaveCount(0)
})

test('changing the password ends every other session', async ({ team }) => {
  team.allowErrors(/status of 422/)
  const ann = await team.signInAs('Ann')
  const elsewhere = await signInElsewhere(team, ann.email)

  const [hints] = await Promise.all([ann.page.waitForEvent('websocket'), ann.page.goto('/settings/security')])
  await hydrated(ann.page)
  const form = await openDialog(ann.page, 'Change password')
  await changePassword(form, 'not the password', NEW_PASSWORD)
  await expect(form.getByText('Your current password is incorrect.')).toBeVisible()
  await expect(form.getByLabel('Current password')).toHaveAttribute('aria-invalid', 'true')
  await changePassword(form, PASSWORD, 'short')
  await expect(form.getByText(/Use at least 12 characters\. A few unrelated words/)).toBeVisible()
  await expect(form.getByLabel('New password')).toHaveAttribute('aria-invalid', 'true')
  await changePassword(form, PASSWORD, 'password1234')
  await expect(form.getByText('This password is too easy to guess.')).toBeVisible()
  await form.getByLabel('Also revoke all my API tokens').check()
  // The hint about the change overtakes the new cookie, and must cause no request with the old one.
  const meanwhile: string[] = []
  await ann.page.route('**/change_password', async (route) => {
    const note = (request: Request): number => meanwhile.push(request.url())
    ann.page.on('request', note)
    const [response] = await Promise.all([route.fetch(), hints.waitForEvent('framereceived', ({ payload }) => /"(access|all)"/.test(String(payload)))])
    await ann.page.evaluate(async () => await new Promise((resolve) => requestIdleCallback(resolve)))
    ann.page.off('request', note)
    await route.fulfill({ response })
  })
  await endSession(elsewhere.context, () => changePassword(form, PASSWORD, NEW_PASSWORD))
  await expect(ann.page.getByText('Password changed. Your other sessions have ended.')).toBeVisible()
  expect(meanwhile.filter((url) => url.includes('/rpc/'))).toEqual([])

  await ann.page.reload()
  await expect(ann.page.getByRole('heading', { name: 'Your account' })).toBeVisible()
  await elsewhere.page.reload()
  await elsewhere.page.waitForURL(/\/sign-in/)
  await signIn(elsewhere.page, ann.email, NEW_PASSWORD)
})

test('sessions are listed and can be ended', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const elsewhere = await signInElsewhere(team, ann.email)
  await ann.page.goto('/settings/security')
  await hydrated(ann.page)
  const sessions = ann.page.getByRole('region', { name: 'Where you are signed in' }).getByRole('listitem')
  await expect(sessions).toHaveCount(2)
  await expect(sessions.filter({ hasText: 'This browser' })).toHaveCount(1)
  await expect(sessions.first()).toContainText(/Chrome on Linux/)
  const other = sessions.filter({ hasNotText: 'This browser' })
  await endSession(elsewhere.context, () => other.getByRole('button', { name: 'End session' }).click())
  await expect(sessions).toHaveCount(1)
  await elsewhere.page.goto(`/teams/${team.slug}`)
  await elsewhere.page.waitForURL(/\/sign-in\?next=/)
})

test('a forgotten password is reset by an e-mailed link that works once', async ({ team, servers }) => {
  team.allowErrors(REJECTED)
  const { server, mail } = await servers.startWithMail()
  server.createAccount('ann@example.org', 'Ann')
  const { page } = await team.visit()
  await page.goto(`${server.url}/sign-in`)
  await page.getByRole('link', { name: 'I forgot my password' }).click()
  await expect(page.getByRole('button', { name: 'Send me a link' })).toBeVisible()
  await hydrated(page)
  // The message is the same whether or not the account exists, but only a real account gets an e-mail.
  for (const address of ['nobody@example.org', 'ann@example.org']) {
    await page.getByLabel('E-mail').fill(address)
    await page.getByRole('button', { name: 'Send me a link' }).click()
    await expect(page.getByText('If an account uses this address')).toBeVisible()
  }
  await expect.poll(() => mail.mails).toHaveLength(1)
  const [{ to, text } = { to: '', text: '' }] = mail.mails
  expect(to).toBe('ann@example.org')
  const link = /http:\S+\/reset\/\S+/.exec(text)?.[0] ?? ''
  expect(link).toContain(server.url)

  await setPassword(page, link, NEW_PASSWORD)
  await page.waitForURL(/\/sign-in$/)
  await signIn(page, 'ann@example.org', NEW_PASSWORD)
  await setPassword(page, link, 'a third horse, a third staple')
  await expect(page.getByRole('alert')).toHaveText('This link has been used or has expired. Request a new one.')
})

test('an invitation creates an account, and its form survives a weak password', async ({ team }) => {
  team.allowErrors(REJECTED)
  const link = await createInvitation(team, 'commenter')
  const { page } = await team.visit()
  await page.goto(link)
  await hydrated(page)
  await expect(page.getByText(`Ada Admin invites you to the team Team ${team.slug} as a commenter.`)).toBeVisible()
  await page.getByLabel('Your name').fill('Nia New')
  await page.getByLabel('E-mail').fill(`nia@${team.slug}.example.org`)
  await page.getByLabel('Password', { exact: true }).fill('12345678')
  await page.getByRole('button', { name: 'Join the team' }).click()
  // The form keeps its input, and the invitation stays valid.
  await expect(page.getByLabel('Password', { exact: true })).toHaveAttribute('aria-invalid', 'true')
  await expect(page.getByLabel('Your name')).toHaveValue('Nia New')
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD)
  await page.getByRole('button', { name: 'Join the team' }).click()
  await page.waitForURL(`${team.url}/`)
  await expect(page.getByRole('navigation', { name: 'Main' })).toContainText(`Team ${team.slug}`)
})

test('an existing account joins by invitation without creating another', async ({ team, quorum }) => {
  const link = await createInvitation(team, 'editor')
  const email = `otto@${team.slug}.example.org`
  quorum.createAccount(email, 'Otto Outside')
  const { page } = await team.visit()
  await page.goto(link)
  await page.getByRole('link', { name: 'sign in with the one you have' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^Sign in/)
  await hydrated(page)
  await signIn(page, email)
  await expect(page.getByText(`You are signed in as Otto Outside (${email}).`)).toBeVisible()
  await hydrated(page)
  await page.getByRole('button', { name: 'Join the team' }).click()
  await page.waitForURL(`${team.url}/teams/${team.slug}`)
  await expect(page.getByRole('link', { name: 'New design' })).toBeVisible()
})

/** Fills in and submits the sign-in form. */
async function trySignIn (page: Page, email: string, password: string): Promise<void> {
  await page.getByLabel('E-mail').fill(email)
  await page.getByLabel('Password', { exact: true }).fill(password)
  await page.getByRole('button', { name: 'Sign in' }).click()
}

/** Signs the same account in from a second browser context, and leaves Home open there. */
async function signInElsewhere (team: TestTeam, email: string): Promise<Visitor> {
  const visitor = await team.visit()
  await startSession(visitor.context, team.url, email)
  await visitor.page.goto('/')
  return visitor
}

async function changePassword (form: Locator, current: string, next: string): Promise<void> {
  await form.getByLabel('Current password').fill(current)
  await form.getByLabel('New password').fill(next)
  await form.getByRole('button', { name: 'Change password' }).click()
}

/** Follows a link that sets a new password. */
async function setPassword (page: Page, link: string, password: string): Promise<void> {
  await page.goto(link)
  await hydrated(page)
  await page.getByLabel('New password').fill(password)
  await page.getByRole('button', { name: 'Set password' }).click()
}

/** Returns the names of the offline copies in this browser. */
const storedCopies = async (page: Page): Promise<Array<string | undefined>> =>
  await page.evaluate(async () => (await indexedDB.databases()).map((database) => database.name))
