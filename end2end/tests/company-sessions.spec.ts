// A company session is confirmed by its provider every twelve hours, also when the provider is away.
import { endSession } from '../fixtures/network/disruptions.ts'
import { arrive, hire, passTwelveHours, REFUSED, signInWithAcme, test } from '../fixtures/servers/company.ts'
import { openAndCache, storedCopies, writeUrl } from '../fixtures/pages/device.ts'
import type { Design } from '../fixtures/clients/program.ts'
import { exportedText, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'
import type { OpenIdProvider } from '../fixtures/servers/provider.ts'
import { expect, type Person, type TestTeam } from '../fixtures/quorum.ts'
import type { QuorumServer } from '../fixtures/servers/server.ts'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n'

test.describe('with copies on the device', () => {
  test.use({ serviceWorkers: 'allow' })

  test('twelve hours later there is no form, and the copies stay until the provider refuses', async ({ team, quorum, provider }) => {
    const { page, email, design } = await writeAsAnn(team, quorum, provider)
    await page.goto('about:blank')
    passTwelveHours(quorum, email)
    expect((await page.request.get(`/teams/${team.slug}/designs/1/proposals/1/export`, { maxRedirects: 0 })).ok()).toBe(false)

    await page.goto('/settings')
    await expect(page.getByRole('heading', { name: 'Your account' })).toBeVisible()
    expect(provider.formsShown).toBe(1)
    expect(await storedCopies(page)).toEqual(['Ledger: 0'])

    await page.goto('about:blank')
    provider.endSessions()
    passTwelveHours(quorum, email)
    await page.goto(writeUrl(team, design))
    await expect(page.getByRole('link', { name: 'Continue with Acme' })).toBeVisible()
    await expect.poll(() => storedCopies(page)).toEqual([])
    await signInWithAcme(page, 'Ann')
    await expect(page).toHaveURL(`/teams/${team.slug}/designs/${design.number}/write`)
  })

  test('a page that is open meanwhile comes back by itself, with the text that it had not sent', { tag: '@prove' }, async ({ team, quorum, provider, servers }) => {
    const { page, context, email, design } = await writeAsAnn(team, quorum, provider)
    await context.setOffline(true)
    // The restart closes the sockets, which going offline leaves open.
    await servers.interrupt(quorum)
    await typeAtEnd(page, '\nOvernight')
    await expect.poll(() => storedCopies(page)).toEqual(['Ledger: 10'])
    await endSession(context, () => passTwelveHours(quorum, email))
    await quorum.start()
    const renewed = page.waitForEvent('load')
    await context.setOffline(false)
    await renewed

    await expect(page).toHaveURL(`/teams/${team.slug}/designs/${design.number}/write`)
    await expect.poll(() => exportedText(page)).toBe(`${TEXT}\nOvernight`)
    await saved(page)
    expect(provider.formsShown).toBe(1)
  })
})

test('while the provider is away a session is extended once, and the operator is told', { tag: '@prove' }, async ({ team, quorum, provider }) => {
  team.allowErrors(REFUSED)
  const email = hire(provider, team, 'Ann')
  const { page } = await arrive(team, 'Ann')
  await provider.stop()
  const comeBackLater = async (): Promise<void> => {
    await page.goto('about:blank')
    passTwelveHours(quorum, email)
    await page.goto('/settings')
  }

  await comeBackLater()
  await expect(page.getByRole('heading', { name: 'Your account' })).toBeVisible()
  expect(quorum.command('provider', 'list')).toContain('The provider cannot be reached')
  await comeBackLater()
  await expect(page.getByRole('alert')).toHaveText('Acme cannot be reached. Try again in a few minutes.')

  await provider.start()
  await page.getByRole('link', { name: 'Try again' }).click()
  await expect(page.getByRole('heading', { name: 'Your account' })).toBeVisible()
  expect(provider.formsShown).toBe(1)
})

/** Signs Ann in through the provider, and opens a proposal of hers until the device has a copy. */
async function writeAsAnn (team: TestTeam, quorum: QuorumServer, provider: OpenIdProvider): Promise<Person & { design: Design }> {
  const email = hire(provider, team, 'Ann')
  const ann = await arrive(team, 'Ann')
  quorum.command('team', 'add', '--team', team.slug, '--account', email, '--role', 'editor')
  const design = await team.restClient(email).createDesign('Ledger', TEXT)
  await openAndCache(ann.page, team, design)
  return { ...ann, name: 'Ann', email, design }
}
