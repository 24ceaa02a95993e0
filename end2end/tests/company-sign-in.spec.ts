// The first sign-in through a company's provider, and whose account it opens.
import type { Page } from '@playwright/test'
import { arrive, hire, REFUSED, signInWithAcme, test } from '../fixtures/servers/company.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { audit, expect, PASSWORD } from '../fixtures/quorum.ts'
import { callAs } from '../fixtures/clients/rpc.ts'

test('a mailed link leads through the first company sign-in to the proposal that it names', async ({ team, quorum, provider, mail }) => {
  const rita = team.addMember('Rita', 'commenter')
  hire(provider, team, 'Rita')
  const api = team.restClient(team.addMember('Ann'))
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n')
  await api.send(proposal, rita)
  quorum.sql("update inbox set at = at - interval '3 minutes', untold_since = untold_since - interval '3 minutes'")
  const link = await mail.take(rita, /http:\S+\/designs\/1\/\S+/)
  const revision = link.replace(/review$/, 'read?text=1')

  const { page } = await team.visit()
  await page.goto(link)
  await hydrated(page)
  await signInWithAcme(page, 'Rita')
  await linkByPassword(page, PASSWORD)
  await expect(page).toHaveURL(revision)
  await expect(page.getByRole('article', { name: 'Text' })).toContainText('Every payment is written twice.')

  // A colleague to whom she forwards it has no account yet. He gets one, and a rule lets him in.
  const rule = { team: team.slug, 'rule[provider]': 'acme', 'rule[value]': '*', 'rule[role]': 'viewer', 'rule[group]': '' }
  await callAs(team, team.admin, 'rules/add', rule)
  hire(provider, team, 'Noah')
  const noah = await arrive(team, 'Noah', link)
  await expect(noah.page).toHaveURL(revision)
  await expect(noah.page.getByRole('article', { name: 'Text' })).toContainText('Every payment is written twice.')
})

test('an existing account is linked by its password, on the way to a place in a page', async ({ team, provider }) => {
  team.allowErrors(REFUSED)
  team.addMember('Ann')
  hire(provider, team, 'Ann')
  const { page } = await arrive(team, 'Ann', `/teams/${team.slug}#content`)
  await linkByPassword(page, 'not the password')
  await expect(page.getByText('This password is incorrect.')).toBeVisible()
  await audit(page)
  await linkByPassword(page, PASSWORD)
  await expect(page).toHaveURL(`/teams/${team.slug}#content`)
})

test('a new address that the provider does not vouch for needs a code, and no address is refused', async ({ team, provider, mail }) => {
  team.allowErrors(REFUSED)
  const email = `bo@${team.slug}.example.org`
  provider.people.set('Bo', { name: 'Bo', email }).set('Dot', { name: 'Dot' })
  const { page } = await arrive(team, 'Bo', '/settings')
  await askForCode(page)
  await enterCode(page, await mail.takeCode(email))
  await expect(page.getByRole('heading', { name: 'Your account' })).toBeVisible()

  const dot = await arrive(team, 'Dot')
  await expect(dot.page.getByRole('alert')).toContainText('Acme did not send your e-mail address (the claim “email”).')
  await audit(dot.page)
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
