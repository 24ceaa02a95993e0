// A reload, Back and Forward return to the passage that was being read.
import { Hands } from '../fixtures/browser/hands.ts'
import { longDesign } from '../fixtures/setups/long-design.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { delayRequests, expect, test } from '../fixtures/quorum.ts'
import { open } from '../fixtures/setups/review.ts'
import { LINE } from '../fixtures/browser/screen.ts'

const DESIGN = longDesign(() => undefined, true)

test('a reload, Back and Forward return to the same paragraph, and a link opens at the first point', async ({ team }) => {
  const [{ page, email }, rita] = [await team.signInAs('Ann'), team.addMember('Rita')]
  const [api, hands] = [team.restClient(email), new Hands(page)]
  const { proposal } = await api.createDesign('Payments', DESIGN)
  await api.send(proposal, rita)
  const thread = await team.restClient(rita).comment(proposal, 'Note 9 third', 'Why?')
  const row = page.getByRole('main').getByRole('link', { name: 'Payments', exact: true })
  /** Notes where some words stand, and returns a check that they stand there again. */
  const notePlace = async (words: string): Promise<(after: string) => Promise<void>> => {
    const { y } = (await hands.screen.boxOf(words))!
    const distance = async (): Promise<number> => {
      await hands.screen.atRest()
      return Math.abs(((await hands.screen.boxOf(words))?.y ?? Infinity) - y)
    }
    return async (after) => {
      await expect(page.locator('.pins > [data-placed]')).toHaveCount(1)
      await expect.poll(distance, { message: `px that ${after} moves the passage in ${page.url()}` }).toBeLessThanOrEqual(LINE)
    }
  }

  for (const view of [`read?thread=${thread}`, 'write']) {
    await open(page, team, view)
    await hands.screen.expectPassage('Note 9 third')
    await hands.wheelToWords('Note 14 second', 200)
    const expectPlace = await notePlace('Note 14 second')

    await page.reload()
    await hydrated(page)
    await expectPlace('a reload')
    await hands.click(page.locator('.crumbs a').first(), { moves: true })
    await expect(page).not.toHaveURL(/designs\/1/)
    await expect(page.locator('.review-bar')).toHaveCount(0)
    await page.goBack()
    await expectPlace('Back')
    await page.goForward()
    await expect(page.locator('.review-bar')).toHaveCount(0)
    await page.goBack()
    await expectPlace('Forward and Back')
  }

  // A diagram that is drawn after the last turn of the wheel pushes the words below it down.
  await hands.wheelToWords('That ends step 17.', 200)
  const draw = await delayRequests(page, '**/mermaid-frame*')
  await page.reload()
  await hands.screen.expectPassage('That ends step 17.')
  await expect(page.locator('.cm-diagram[data-source*=Gateway17]')).toBeVisible()
  const stored = (): Promise<string> => page.evaluate(() => JSON.stringify(sessionStorage))
  const before = await stored()
  await page.mouse.wheel(0, 20)
  await expect.poll(stored).not.toBe(before)
  draw()
  await hands.screen.atRest()
  const expectPushed = await notePlace('That ends step 17.')
  await page.goForward()
  await expect(page.locator('.review-bar')).toHaveCount(0)
  await page.goBack()
  await expectPushed('Back after a late diagram')

  await page.goForward()
  await row.click()
  await expect(page.locator('.pins > [data-placed]')).toHaveCount(1)
  await hands.screen.expectPassage('Note 9 third')
})

test('the outline reaches a late heading of a long text, although the heights above it were estimates', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const section = (name: string): string => `## ${name}\n\n${'It is booked once and checked twice. '.repeat(1000)}\n\n`
  await team.restClient(email).createDesign('Payments', ['One', 'Two', 'Three', 'Four', 'Last'].map(section).join(''))
  await open(page, team, 'read')
  await expect(page.locator('.prose.long')).toBeVisible()
  const hands = new Hands(page)
  await hands.click(page.locator('.outline-list').getByRole('link', { name: 'Last' }), { moves: true })
  expect((await hands.screen.expectSeen(page.getByRole('heading', { name: 'Last' }))).y).toBeLessThan(200)
})

test('an unfinished review opens where its reviewer stopped, and a search hit at the line that it quoted', { tag: '@prove' }, async ({
  team,
}) => {
  const [ann, { page, email, context }] = [team.restClient(team.addMember('Ann')), await team.signInAs('Rita')]
  const code = `retry(${'argument, '.repeat(30)})\n${'retry()\n'.repeat(80)}retry until the ledger answers`
  const { proposal } = await ann.createDesign('Payments', `${DESIGN}\n\`\`\`\n${code}\n\`\`\`\n`)
  await ann.send(proposal, email)
  await ann.edit(proposal, 'Part 1 describes', 'Part 1 explains')
  await ann.send(proposal)
  await open(page, team, '')
  const hands = new Hands(page)
  await hands.wheelToWords('Note 14 second', 200)
  const { y } = (await hands.screen.boxOf('Note 14 second'))!
  await page.close()

  const later = await context.newPage()
  const { screen } = new Hands(later)
  const distance = async (): Promise<number> => Math.abs(((await screen.boxOf('Note 14 second'))?.y ?? Infinity) - y)
  await open(later, team, '')
  await expect.poll(distance).toBeLessThanOrEqual(LINE)
  await later.locator('.crumbs a').first().click()
  await later.getByRole('main').getByRole('link', { name: 'Payments', exact: true }).click()
  await expect(later.locator('.desk-text')).toBeVisible()
  await expect.poll(distance).toBeLessThanOrEqual(LINE)

  await test.step('also where the changes have folded that text', async () => {
    await open(later, team, 'review?from=1&to=2')
    await expect(later.locator('.desk-text > .diff')).toBeVisible()
    await expect.poll(distance).toBeLessThanOrEqual(LINE)
    await expect(later.getByText('Part 15 describes')).toBeVisible()
  })

  await open(later, team, 'read?text=live#found=retry&near=retry+until+the+ledger+answers')
  await screen.expectPassage('until the ledger answers')
  const overflow = await later.locator('.prose pre', { hasText: 'argument' }).evaluate((pre) => pre.scrollWidth - pre.clientWidth)
  expect(overflow, 'long lines of code wrap').toBe(0)
})
