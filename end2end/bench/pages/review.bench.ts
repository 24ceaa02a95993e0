// Times the gestures of a review, on the same machine and over a network.
import type { BrowserContext, Page } from '@playwright/test'
import { button, compose } from '../../fixtures/pages/points.ts'
import { bar, hydrated } from '../../fixtures/pages/proposal.ts'
import { test as base } from '../../fixtures/quorum.ts'
import { QuorumServer } from '../../fixtures/servers/server.ts'
import { inNewContext, printRow, repeat } from './common.ts'
import { forwardWithRoundTrip, network } from './network.ts'
import { firstRound, type SecondRound, secondRound } from './second-round.ts'
import { type Result, timeClick, timeOpening } from './stopwatch.ts'

/** A card counts once it stands beside its passage, or once its pin does. A list's first card is open from the start. */
const IN_MARGIN = '.margin-cards > article:first-of-type[data-placed]'
const IN_LIST = '.pins:has(> [style]) ~ .rail .margin-cards > article:nth-of-type(2)'
const opened = (card: string): Result => ({ css: `${card}[data-active=true]`, pressed: `${card}[data-active=false]` })
const REPLY = { css: '.reply textarea:focus', pressed: `${IN_MARGIN}[data-active=false], ${IN_MARGIN} .reply:not([open]) > summary` }
/** How long a person looks at a page before the next gesture. */
const LOOKING_MS = 1500

const test = base.extend<{ review: SecondRound }>({
  quorum: [
    async ({ browser: _ }, use): Promise<void> => {
      const server = await QuorumServer.fresh({}, { relay: forwardWithRoundTrip })
      server.createAccount('operator@example.org', 'Olive Operator')
      await use(server)
      await server.drop()
    },
    { scope: 'worker' },
  ],
  review: async ({ team }, use): Promise<void> => await use(await secondRound(team)),
})

test.use({ serviceWorkers: 'allow' })

/** Prints a row for each round trip. */
async function measure(what: string, once: (name: string) => Promise<number>): Promise<void> {
  for (const roundTripMs of [0, 80]) {
    const name = `${what}, ${roundTripMs} ms away`
    network.roundTripMs = roundTripMs
    printRow(name, await repeat(() => once(name)), 0)
  }
  network.roundTripMs = 0
}

async function lookAt(page: Page, address: string): Promise<void> {
  await page.goto(address)
  await hydrated(page)
  await page.waitForTimeout(LOOKING_MS)
}

/** Fills the browser's caches, as for somebody who uses Quorum every day. */
async function warmUp(page: Page, address: string): Promise<void> {
  await page.goto(address)
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined))
  await lookAt(page, address)
  await page.goto('about:blank')
}

async function open(name: string, context: BrowserContext, address: string, result = opened(IN_MARGIN)): Promise<number> {
  const page = await context.newPage()
  const measured = await timeOpening(name, page, address, result)
  await hydrated(page)
  await page.close()
  return measured
}

test('opening a design', async ({ team, review: { address, newcomer, checker } }) => {
  for (const { page } of [newcomer, checker]) await warmUp(page, address)
  await measure('opening with empty caches', (name) => inNewContext(team, newcomer, (context) => open(name, context, address)))
  await measure('opening', (name) => open(name, newcomer.context, address))
  await measure('opening the changes', (name) => open(name, checker.context, address, opened(IN_LIST)))
  await measure('until a reply can be typed', (name) => open(name, newcomer.context, address, REPLY))
})

test('what each comment costs', async ({ team }) => {
  const [author, reviewer] = [await team.signInAs('Ann'), await team.signInAs('Rita')]
  for (const comments of [1, 12, 60, 500]) {
    const [name, address] = [`opening with ${comments} comments`, await firstRound(team, author, reviewer, comments)]
    await warmUp(reviewer.page, address)
    printRow(name, await repeat(() => open(name, reviewer.context, address)), 0)
  }
})

test('what a comment costs its readers', async ({ review: { address, freePassages, newcomer, checker, author } }) => {
  await lookAt(newcomer.page, address)
  for (const [who, { page }] of Object.entries({ 'a reviewer': checker, 'the author': author })) {
    await lookAt(page, address)
    const form = await compose(newcomer.page, freePassages.shift() ?? '')
    await form.getByLabel('Your comment').fill('Who pays for this?')
    await page.waitForTimeout(2 * LOOKING_MS)
    const requests: string[] = []
    page.on('request', (request) => requests.push(new URL(request.url()).pathname))
    await button(form, 'Post now').click()
    await page.waitForTimeout(2 * LOOKING_MS)
    console.log(`requests by ${who} for one new comment: ${requests.length} (${requests.join(' ')})`)
    await page.close()
  }
})

test('from a list to a design', async ({
  team,
  review: {
    address,
    newcomer: { page },
  },
}) => {
  await warmUp(page, address)
  await measure('from a list to the design', async (name) => {
    await lookAt(page, `/teams/${team.slug}`)
    return await timeClick(name, page.locator(`main a[href="${address}"]`).first(), { css: '.desk-text > .prose > p' })
  })
})

test('from Read to Edit', async ({
  review: {
    address,
    author: { page },
  },
}) => {
  await warmUp(page, `${address}/read`)
  await measure('from Read to Edit', async (name) => {
    await lookAt(page, `${address}/read`)
    return await timeClick(name, bar(page).getByRole('link', { name: 'Edit', exact: true }), { css: '.cm-content[contenteditable="true"]' })
  })
})

test('acting on a design', async ({
  review: {
    address,
    freePassages,
    newcomer: { page },
    checker,
  },
}) => {
  await warmUp(page, address)
  await lookAt(page, address)
  await measure('posting a comment', async (name) => {
    const [form, words] = [await compose(page, freePassages.shift() ?? ''), `Why, for the ${freePassages.length}th time?`]
    await form.getByLabel('Your comment').fill(words)
    await page.waitForTimeout(LOOKING_MS)
    const measured = await timeClick(name, button(form, 'Post now'), { css: 'article.thread .prose', words })
    await page.waitForTimeout(LOOKING_MS)
    return measured
  })
  await measure('ticking a section', async (name) => {
    const viewed = Number.parseInt(await page.locator('.side-label').innerText(), 10)
    const tick = page.getByRole('checkbox', { name: /^Viewed/ }).nth(1)
    const measured = await timeClick(name, tick, { css: '.side-label', words: `${viewed + ((await tick.isChecked()) ? -1 : 1)} of` })
    await page.waitForTimeout(LOOKING_MS)
    return measured
  })
  await page.close()
  await warmUp(checker.page, address)
  await lookAt(checker.page, address)
  await measure('Satisfied', async (name) => {
    const card = checker.page.locator('.thread[data-active="true"]')
    const measured = await timeClick(name, button(card, 'Satisfied'), { css: `#${await card.getAttribute('id')} > .point-line` })
    await checker.page.waitForTimeout(LOOKING_MS)
    return measured
  })
})
