// The first sign-in through a company's provider, and whose account it opens.
import type { Page } from '@playwright/test'
import { endSession } from '../fixtures/disruptions.ts'
import { openAccountMenu } from '../fixtures/account-menu.ts'
import { arrive, call, hire, REFUSED, signInWithAcme, test, tokenStatus } from '../fixtures/company.ts'
import { hydrated } from '../fixtures/proposal.ts'
import { audit, expect, PASSWORD } from '../fixtures/quorum.ts'

test('a mailed link leads through the first company sign-in to the proposal that it names', async ({ team, quorum, provider, mail }) => {
  const rita = team.addMember('Rita', 'commenter')
  hire(provider, team, 'Rita')
  const api = team.restClient(team.addMember('Ann'))
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n')
  await api.send(proposal, rita)
  quorum.sql("update inbox set at = at - interval '3 minutes', untold_since = untold_since - interval '3 minutes'")
  const link = await mail.take(rita, /http:\S+\/proposals\/1\/\S+/)
  const revision = link.replace(/review$/, 'read?text=1')

  const { page } = await team.visit()
  await page.goto(link)
  await hydrated(page)
  await audit(page)
  await signInWithAcme(page, 'Rita')
  await linkByPassword(page, PASSWORD)
  await expect(page).toHaveURL(revision)
  await expect(page.getByRole('article', { name: 'Text' })).toContainText('Every payment is written twice.')

  // A colleague to whom she forwards it has no account yet. He gets one, and a rule lets him in.
  const rule = { team: team.slug, 'rule[provider]': 'acme', 'rule[value]': '*', 'rule[role]': 'viewer', 'rule[group]': '' }
  await expect(await call(team, await team.signInAs('Ada Admin', 'admin'), 'rules/add', rule)).toBeOK()
  hire(provider, team, 'Noah')
  const noah = await arrive(team, 'Noah', link)
  await expect(noah.page).toHaveURL(revision)
  await expect(noah.page.getByRole('article', { name: 'Text' })).toContainText('Every payment is written twice.')
})

test('an existing account is linked by its password, once, and keeps it', async ({ team, provider }) => {
  team.allowErrors(REFUSED)
  const before = await team.signInAs('Ann')
  hire(provider, team, 'Ann')
  const { page } = await arrive(team, 'Ann', `/teams/${team.slug}#content`)
  await linkByPassword(page, 'not the password')
  await expect(page.getByText('This password is incorrect.')).toBeVisible()
  await audit(page)
  await linkByPassword(page, PASSWORD)
  await expect(page).toHaveURL(`/teams/${team.slug}#content`)

  await expect((await arrive(team, 'Ann', `/teams/${team.slug}`)).page).toHaveURL(`/teams/${team.slug}`)
  await before.page.goto('/settings')
  await expect(before.page.getByRole('heading', { name: 'Settings' })).toBeVisible()
  await expect(await call(team, await team.visit(), 'accounts/sign_in', { email: before.email, password: PASSWORD })).toBeOK()
})

test('linking by a mailed code ends the password, sessions and tokens of whoever had the address', async ({ team, provider, mail }) => {
  const before = await team.signInAs('Ann')
  const { token } = team.restClient(before.email)
  expect(await tokenStatus(team.url, token)).toBe(200)
  hire(provider, team, 'Ann')
  const { page } = await arrive(team, 'Ann', `/teams/${team.slug}`)
  await askForCode(page)
  await endSession(before.context, async () => await enterCode(page, await mail.takeCode(before.email)))
  await expect(page).toHaveURL(`/teams/${team.slug}`)

  await before.page.goto('/settings')
  await expect(before.page).toHaveURL(/\/sign-in\?next=/)
  expect(await tokenStatus(team.url, token)).toBe(401)
  const refusal = await call(team, before, 'accounts/sign_in', { email: before.email, password: PASSWORD })
  expect(await refusal.text()).toContain('Incorrect e-mail address or password.')
})

for (const isVerified of [false, true]) {
  test(`someone who comes with Ann’s ${isVerified ? 'verified' : 'unverified'} address does not get her account`, async ({ team, provider }) => {
    team.allowErrors(REFUSED)
    const email = hire(provider, team, 'Ann')
    const ann = await arrive(team, 'Ann', '/settings')
    provider.people.set('Eve', { name: 'Ann', email, email_verified: isVerified })
    const { page } = await arrive(team, 'Eve', '/settings')
    await expect(page.getByRole('alert')).toContainText(`${email} belongs to an earlier Quorum account`)
    await page.goto('/settings')
    await expect(page).toHaveURL(/\/sign-in\?next=/)

    await ann.page.reload()
    await expect(ann.page.getByRole('heading', { name: 'Settings' })).toBeVisible()
  })
}

test('a new address that the provider does not vouch for needs a code, and no address is refused', async ({ team, provider, mail }) => {
  team.allowErrors(REFUSED)
  const email = `bo@${team.slug}.example.org`
  provider.people.set('Bo', { name: 'Bo', email }).set('Dot', { name: 'Dot' })
  const { page } = await arrive(team, 'Bo', '/settings')
  await askForCode(page)
  await enterCode(page, await mail.takeCode(email))
  await expect(page.getByRole('heading', { name: 'Settings' })).toBeVisible()

  const dot = await arrive(team, 'Dot')
  await expect(dot.page.getByRole('alert')).toContainText('Acme did not send your e-mail address (the claim “email”).')
  await audit(dot.page)
})

test('after signing out, the provider asks again who it is', async ({ team, provider }) => {
  hire(provider, team, 'Ann')
  const { page } = await arrive(team, 'Ann')
  await hydrated(page)
  await openAccountMenu(page)
  await page.getByRole('button', { name: 'Sign out', exact: true }).click()
  await page.waitForURL('/sign-in')
  await signInWithAcme(page, 'Ann')
  await expect(page.getByRole('heading', { name: 'Home' })).toBeVisible()
  expect(provider.formsShown).toBe(2)
})

async function linkByPassword (page: Page, password: string): Promise<void> {
  await hydrated(page)
  await page.getByLabel('Your Quorum password').fill(password)
  await page.keyboard.press('Enter')
}

async function askForCode (page: Page): Promise<void> {
  await hydrated(page)
  await page.getByRole('button', { name: 'Send me a code' }).click()
}

async function enterCode (page: Page, code: string): Promise<void> {
  await page.getByLabel('Code', { exact: true }).fill(code)
  await page.keyboard.press('Enter')
}
