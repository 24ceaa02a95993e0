// Changes made while a page is loading appear without a reload.
import type { Page } from '@playwright/test'
import { expect, test, type TestTeam } from '../fixtures/quorum.ts'
import { chooseText, hydrated, openChecks } from '../fixtures/pages/proposal.ts'

/** Sets up Ann's proposal in review, with a function that approves it as Rita. */
async function setUpReview (team: TestTeam): Promise<{ page: Page, address: string, approve: () => Promise<void> }> {
  const { page, email } = await team.signInAs('Ann')
  const [ann, rita] = [team.restClient(email), team.restClient(team.addMember('Rita'))]
  const { proposal } = await ann.createDesign('Ledger', '# Ledger\n')
  await ann.send(proposal)
  return { page, address: `/teams/${team.slug}/designs/1/proposals/1`, approve: async () => await rita.review(proposal, 1, 'approve') }
}

/** Runs a function after the server has answered the next matching request, but before the page gets the response. */
async function beforeResponse (page: Page, addresses: string, happen: () => Promise<unknown>): Promise<void> {
  let happened = false
  await page.route(addresses, async (route) => {
    if (happened) return await route.continue()
    happened = true
    const response = await route.fetch()
    await happen()
    await route.fulfill({ response })
  })
}

/** Opens a page and returns a function that waits for its next hint about a noun. */
async function openAndListen (page: Page, address: string): Promise<(noun: string) => Promise<unknown>> {
  const [socket] = await Promise.all([page.waitForEvent('websocket', (socket) => socket.url().includes('/events')), page.goto(address)])
  await hydrated(page)
  return async (noun) => await socket.waitForEvent('framereceived', ({ payload }) => payload.includes(`"${noun}"`))
}

test('a review submitted while the page connects slowly is shown', async ({ team }) => {
  const { page, address, approve } = await setUpReview(team)
  await page.routeWebSocket(/\/events/, async (socket) => {
    await approve()
    // Wait until the review is older than the period that the page asked to catch up on.
    const age = Number(new URL(socket.url()).searchParams.get('age'))
    await page.waitForFunction((then) => performance.now() > then, age + await page.evaluate(() => performance.now()))
    socket.connectToServer()
  })
  await page.goto(`${address}/review`)
  await expect((await openChecks(page)).getByRole('region', { name: 'Things left' })).toContainText('Nothing left to do')
})

test('a review submitted while the checks load is shown', async ({ team }) => {
  const { page, address, approve } = await setUpReview(team)
  const told = await openAndListen(page, `/teams/${team.slug}`)
  await beforeResponse(page, '**/rpc/reviews/board', async () => await Promise.all([told('proposal'), approve()]))
  await page.locator(`main a[href="${address.replace('/proposals/1', '')}"]`).first().click()
  await expect((await openChecks(page)).getByRole('region', { name: 'Things left' })).toContainText('Nothing left to do')
})

test('a revision sent while the history loads is shown', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const ann = team.restClient(email)
  const { proposal } = await ann.createDesign('Ledger', '# Ledger\n')
  const told = await openAndListen(page, `/teams/${team.slug}/designs/1/proposals/1/read`)
  await beforeResponse(page, '**/rpc/timeline/list', async () => await Promise.all([told('proposal'), ann.send(proposal)]))
  await chooseText(page, 'History')
  await expect(page.getByRole('region', { name: 'Timeline' })).toContainText('Ann (via command line) sent revision 1')
})

test('a review requested while Home loads is shown', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Rita')
  const ann = team.restClient(team.addMember('Ann'))
  const { proposal } = await ann.createDesign('Ledger', '# Ledger\n')
  const told = await openAndListen(page, `/teams/${team.slug}`)
  await beforeResponse(page, '**/rpc/home/get', async () => await Promise.all([told('inbox'), ann.send(proposal, email)]))
  await page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: /^Home/ }).click()
  await expect(page.getByRole('link', { name: /asked you to review revision 1/ })).toBeVisible()
})
