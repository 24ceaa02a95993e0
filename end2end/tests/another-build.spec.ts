// The server is replaced by another build while pages are open. They ask for a reload, and no typed word is lost.
import type { Locator, Page } from '@playwright/test'
import { RestClient } from '../fixtures/clients/program.ts'
import { startSession } from '../fixtures/clients/rpc.ts'
import { button, card, compose, confirmed } from '../fixtures/pages/points.ts'
import { bar, chooseMode, editor, hydrated, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { audit, collectErrors, expect, test } from '../fixtures/quorum.ts'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n\nA job compares both copies.\n'
const PROPOSAL = '/teams/payments/designs/1/proposals/1'

const notice = (page: Page): Locator => page.getByRole('alert').filter({ hasText: 'Reload this page' })
const buildOf = (page: Page): Promise<string | null> => page.locator('html').getAttribute('data-build')

async function reload(page: Page): Promise<void> {
  const before = await buildOf(page)
  await Promise.all([page.waitForEvent('load'), button(notice(page), 'Reload').click()])
  await hydrated(page)
  expect(await buildOf(page)).not.toBe(before)
}

// Nothing of a restricted design is stored on the device, so its words must reach the new server from the old page.
for (const isRestricted of [false, true]) {
  test(`unsent work in ${isRestricted ? 'a restricted' : 'an open'} design survives a server of another build`, {
    tag: isRestricted ? '@prove' : [],
  }, async ({ servers }) => {
    const { server, gateway } = await servers.startBehindGateway()
    server.insertAccount('ann@example.org', 'Ann')
    server.command('team', 'create', '--slug', 'payments', '--name', 'Payments', '--admin', 'ann@example.org')
    server.insertMember('payments', 'rita@example.org', 'Rita', 'editor')
    const api = new RestClient(gateway.url, 'payments', server.insertToken('payments', 'ann@example.org'))
    const { proposal } = await api.createDesign('Ledger', TEXT)
    await api.send(proposal, 'rita@example.org')
    const errors: string[] = []
    const open = async (email: string): Promise<Page> => {
      const context = await servers.newContext({ baseURL: gateway.url, viewport: { width: 1280, height: 800 } })
      await startSession(context, gateway.url, email)
      context.on('page', (page) => collectErrors(page, errors))
      return await context.newPage()
    }
    const [ann, rita] = [await open('ann@example.org'), await open('rita@example.org')]
    if (isRestricted) {
      const restrict = { headers: { origin: gateway.url }, data: { team: 'payments', number: 1 } }
      await expect(await ann.request.post('/rpc/sharing/restrict', restrict)).toBeOK()
    }
    await ann.goto(`${PROPOSAL}/write`)
    await saved(ann)
    await rita.goto(`${PROPOSAL}/review`)
    await hydrated(rita)
    const first = await compose(rita, 'written twice')
    await first.getByLabel('Your comment').fill('Why twice?')

    await test.step('both go on while the server is away', async () => {
      gateway.isServerDown = true
      await server.stop()
      await typeAtEnd(ann, 'Typed in the gap.')
      await button(first, 'Post now').click()
      await expect(rita.getByRole('form', { name: 'Your comment was not saved' })).toBeVisible()
    })

    await test.step('the old pages ask for a reload, and still save what is typed', async () => {
      gateway.servesNextRelease = true
      await server.start()
      gateway.isServerDown = false
      for (const page of [ann, rita]) await expect(notice(page)).toBeVisible()
      await audit(rita)
      await typeAtEnd(ann, ' Typed on the old page.')
      await saved(ann)
      await button(rita, 'Try again').click()
      await expect(rita.getByRole('form', { name: 'Your comment was not saved' })).toContainText('Quorum has been updated')
      await (await compose(rita, 'both copies')).getByLabel('Your comment').pressSequentially('How often does it')
    })

    await test.step('the new pages have every word', async () => {
      await reload(ann)
      await expect(editor(ann)).toContainText('Typed in the gap. Typed on the old page.')
      await reload(rita)
      await expect(rita.getByLabel('Your comment', { exact: true })).toHaveValue('How often does it')
      await button(rita, 'Try again').click()
      await confirmed(rita)
      await expect(card(ann, 'Why twice?')).toHaveCount(1)
      for (const page of [ann, rita]) await expect(notice(page)).toHaveCount(0)
    })

    await test.step('after the next update, a suggestion is saved, a link loads the new build, and a form keeps its words', async () => {
      await chooseMode(ann, 'Suggest')
      await saved(ann)
      await rita.goto('/teams/payments/designs/new?from=file')
      await hydrated(rita)
      await rita.getByLabel('Title').fill('Refunds')
      gateway.isServerDown = true
      await server.stop()
      gateway.servesNextRelease = false
      await server.start()
      gateway.isServerDown = false

      await expect(notice(ann)).toBeVisible()
      await typeAtEnd(ann, ' Suggested.')
      await saved(ann)
      await Promise.all([ann.waitForEvent('load'), bar(ann).getByRole('link', { name: 'Payments' }).click()])
      await ann.goto(`${PROPOSAL}/write`)
      await expect(card(ann, 'Suggested.')).toBeVisible()

      await button(notice(rita), 'Reload').click()
      const [tab] = await Promise.all([rita.context().waitForEvent('page'), rita.getByRole('link', { name: 'Go on in a new tab' }).click()])
      await hydrated(tab)
      expect(await buildOf(tab)).not.toBe(await buildOf(rita))
      await expect(rita.getByLabel('Title')).toHaveValue('Refunds')
    })

    // The proxy answers 502 while the server is away, and the new server has neither the old pages’ operations nor their scripts.
    expect(errors.filter((error) => !/status of 50[23]|status of 404 .*\/pkg\/|WebSocket connection/.test(error))).toEqual([])
  })
}
