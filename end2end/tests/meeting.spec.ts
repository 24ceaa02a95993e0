// A meeting: one person presents, and the others follow from another server process and from screens of other widths.
import type { Locator, Page } from '@playwright/test'
import { button, card, comment } from '../fixtures/pages/points.ts'
import { RestClient } from '../fixtures/clients/program.ts'
import { act, bar, boxOf, chooseMode, chooseText, hydrated } from '../fixtures/pages/proposal.ts'
import { audit, collectErrors, expect, PASSWORD, test } from '../fixtures/quorum.ts'
import type { QuorumServer } from '../fixtures/servers/server.ts'
import type { Servers } from '../fixtures/servers/servers.ts'

const FILLER = `${'The ledger keeps every entry for ten years, and nobody may change one after it is written. '.repeat(4)}\n\n`.repeat(8)
const POINTS = [
  { quote: 'a second index', kind: 'question', body: 'Has anyone measured the extra write?' },
  { quote: 'after 60 seconds', kind: 'blocking', body: 'Is **60** too early?' },
  { quote: 'old partitions', kind: 'question', body: 'Who drops them?' },
]
const TEXT = `# Keys\n\n${FILLER}## Storage\n\nIt needs a second index.\n\n${FILLER}## Failures\n\nA key is released after 60 seconds.\n\n${FILLER}## Cleaning\n\nA job drops old partitions.\n\n${FILLER}`
const PROPOSAL = '/teams/pay/designs/1/proposals/1'

test('three people hold a meeting across two server processes', { tag: '@prove' }, async ({ servers }) => {
  const [first, second] = await servers.startTwo()
  const errors: string[] = []
  const proposal = await sendDesign(first)
  const mira = await signIn(servers, first, 'mira', { width: 1440, height: 900 }, errors)
  const jonas = await signIn(servers, second, 'jonas', { width: 1120, height: 700 }, errors)
  const fay = await signIn(servers, second, 'fay', { width: 390, height: 844 }, errors)
  await raisePoints(jonas, second, proposal)
  const published: string[] = []
  jonas.on('websocket', (socket) => socket.on('framesent', ({ payload }) => published.push(payload.toString())))
  for (const [page, view] of [
    [mira, 'write'],
    [jonas, 'read?text=1'],
    [fay, 'read?text=live'],
  ] as const) {
    await page.goto(`${PROPOSAL}/${view}`)
    await hydrated(page)
  }
  await comment(jonas, 'A job drops', 'A private thought.', { draft: true })
  await expect(button(bar(mira), '2 other people are here')).toBeVisible()

  await act(mira, 'Present')
  const agenda = mira.getByRole('list', { name: 'Agenda' }).getByRole('listitem')
  await expect(agenda).toContainText(['Is 60 too early?', 'Has anyone measured', 'Who drops them?'])
  for (const page of [jonas, fay]) await button(bar(page), 'Follow Mira').click()
  await expect(bar(mira)).toContainText('2 following')
  for (const page of [mira, fay]) await expect(page).toHaveURL(/read\?text=1$/)
  await expectAt([mira, jonas, fay], 'after 60 seconds', 'Is 60 too early?')
  await expect(bar(fay).getByText('Following Mira · comment 1 of 3')).toBeInViewport({ ratio: 1 })
  await expect(fay.locator('.rail-steps')).toBeHidden()
  await audit(mira)

  await outcome(mira).fill('Ask the processor first.')
  for (const page of [jonas, fay]) {
    const typed = card(page, 'Is 60 too early?').locator('.meeting-outcome')
    await expect(typed).toHaveText('Mira is writing the outcomeAsk the processor first.')
    await expect(typed).toBeInViewport({ ratio: 1 })
  }
  await button(bar(mira), 'End meeting').click()
  await expect(mira.getByText('This outcome is not posted yet.').first()).toBeVisible()
  await button(mira, 'Settled').click()
  await expectAt([mira, jonas, fay], 'a second index', 'Has anyone measured')
  await expect(card(mira, 'Is 60 too early?')).toContainText('Settled, but still blocking')

  await jonas.mouse.move(400, 400)
  await jonas.mouse.wheel(0, 900)
  await expect(bar(mira)).toContainText('1 following')
  // More than a state has room for.
  await outcome(mira).fill(`${'負荷 '.repeat(900)}The end.`)
  await expect(fay.locator('.meeting-outcome')).toContainText(/….*The end\.$/)
  await outcome(mira).fill('Measure it under load.')
  await button(mira, 'Follow-up…').click()
  await mira.getByLabel('Person', { exact: true }).selectOption({ label: 'Fay' })
  await mira.getByLabel('Due', { exact: true }).fill('2099-06-12')
  await button(mira.getByRole('form', { name: 'Conclude this comment' }), 'Add follow-up').click()
  await expectAt([mira, fay], 'old partitions', 'Who drops them?')
  await expect(card(jonas, 'Has anyone measured')).toHaveAttribute('data-active', 'true')
  await button(bar(jonas), 'Back to Mira').click()
  await expectAt([jonas], 'old partitions', 'Who drops them?')
  await expect(fay.locator('.meeting-outcome')).toHaveCount(0)
  await outcome(mira).fill('Old partitions may pile up')
  await button(mira.getByRole('form', { name: 'Conclude this comment' }), 'Next').click()
  await expect(mira.getByText('That was the last comment.').first()).toBeVisible()
  await agenda.last().getByRole('button').click()
  await button(mira, 'Risk').click()
  await expect(agenda).toContainText(['Settled', 'Follow-up · Fay, 12 June 2099', 'Risk'])

  // Jonas takes over, and opens his draft on the way.
  await act(jonas, 'Present')
  await expect(bar(mira)).toContainText('Following Jonas')
  await card(jonas, 'A private thought.').click({ position: { x: 60, y: 4 } })
  const draft = (await card(jonas, 'A private thought.').getAttribute('id'))?.replace('thread-', '') ?? ''
  await chooseMode(jonas, 'Suggest')
  await expect(mira).toHaveURL(/\/write$/)
  await expect.poll(() => isInView(mira, 'old partitions')).toBe(true)
  expect(published.filter((frame) => frame.includes('"view":{'))).not.toEqual([])
  expect(published.filter((frame) => frame.includes(draft))).toEqual([])

  // Only the newest revision can be given a verdict, and the end of a meeting replaces nobody's text.
  await expect(fay).toHaveURL(/\/write/)
  await expect(fay.locator('.cm-content')).toBeVisible()
  await chooseText(jonas, 'Revision 1')
  for (const page of [jonas, fay]) await expect(page.locator('.desk-text > .prose')).toBeVisible()
  await button(bar(jonas), 'End meeting').click()
  for (const page of [jonas, fay]) await expect(page.getByRole('region', { name: 'Your review', exact: true })).toBeVisible()
  await expect(agenda).toHaveCount(0)
  await act(mira, 'Merge')
  const concluded = mira.getByRole('dialog').getByRole('list', { name: /^From the meeting on / })
  await expect(concluded.getByRole('button', { pressed: true })).toHaveText(['Follow-up', 'Settled', 'Risk'])
  await expect(concluded).toContainText('“Ask the processor first.”')
  await expect(concluded.getByLabel('What is to be done')).toHaveValue('Measure it under load.')
  await expect(concluded.getByLabel('The risk, in your words')).toHaveValue('Old partitions may pile up')
  await servers.closePages()
  expect(errors).toEqual([])
})

const outcome = (page: Page): Locator => page.getByLabel('Outcome', { exact: true })

/** Waits until each page shows the passage and its thread. */
async function expectAt(pages: Page[], passage: string, words: string): Promise<void> {
  for (const page of pages) {
    await expect(card(page, words)).toHaveAttribute('data-active', 'true')
    await expect(card(page, words)).toBeInViewport()
    await expect.poll(() => isInView(page, passage)).toBe(true)
  }
}

/** Whether the words are on the screen, with neither the bar nor a sheet over them. */
async function isInView(page: Page, words: string): Promise<boolean> {
  const box = await boxOf(page, words).catch(() => null)
  if (!box) return false
  return await page.evaluate(({ x, y }) => Boolean(document.elementFromPoint(x + 4, y + 8)?.closest('.desk-text')), box)
}

/** Creates the team, and returns the id of the proposal that Mira sends to Jonas and Fay. */
async function sendDesign(server: QuorumServer): Promise<string> {
  for (const name of ['Mira', 'Jonas', 'Fay']) server.createAccount(`${name.toLowerCase()}@example.org`, name)
  server.command('team', 'create', '--slug', 'pay', '--name', 'Payments', '--admin', 'mira@example.org')
  const reviewers = ['jonas@example.org', 'fay@example.org']
  for (const email of reviewers) server.command('team', 'add', '--team', 'pay', '--account', email, '--role', 'commenter')
  const api = new RestClient(
    server.url,
    'pay',
    server.command('token', 'create', '--account', 'mira@example.org', '--team', 'pay', '--scope', 'write'),
  )
  const { proposal } = await api.createDesign('Idempotency keys', TEXT)
  await api.send(proposal, ...reviewers)
  return proposal.id
}

async function signIn(
  servers: Servers,
  server: QuorumServer,
  name: string,
  viewport: { width: number; height: number },
  errors: string[],
): Promise<Page> {
  const page = await (await servers.newContext({ baseURL: server.url, viewport })).newPage()
  collectErrors(page, errors)
  await call(page, server, 'accounts/sign_in', { email: `${name}@example.org`, password: PASSWORD })
  return page
}

async function raisePoints(page: Page, server: QuorumServer, proposal: string): Promise<void> {
  for (const point of POINTS) {
    const from = TEXT.indexOf(point.quote)
    const { seq } = (await call(page, server, 'proposals/read', { proposal, side: 'live' })) as { seq: number }
    await call(page, server, 'threads/start', {
      thread: { proposal, place: { offsets: { seq, from, to: from + point.quote.length } }, ...point },
    })
  }
}

async function call(page: Page, server: QuorumServer, operation: string, data: object): Promise<unknown> {
  const answer = await page.request.post(`/rpc/${operation}`, { data, headers: { origin: server.url } })
  expect(answer.ok(), await answer.text()).toBe(true)
  return await answer.json()
}
