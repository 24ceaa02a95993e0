// How much the browser has to do for a gesture. Elements and requests are counted, because times differ between machines.
import type { Page } from '@playwright/test'
import { cards } from '../fixtures/pages/points.ts'
import { chooseMode, editor, hydrated } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'

const SECTIONS = 60
const section = (number: number): string =>
  `## Part ${number}\n\nStep ${number} is booked.\n\n${'- One [entry](https://example.org)\n'.repeat(20)}`

/** Returns the most elements whose style the browser worked out at one time during the act. */
async function mostRestyled(page: Page, act: () => Promise<unknown>): Promise<number> {
  const browser = page.context().browser()
  await browser?.startTracing(page, { categories: ['devtools.timeline', 'blink.user_timing'] })
  await act()
  const events: Array<{ name: string; ts: number; args: { elementCount?: number } }> = JSON.parse(
    String(await browser?.stopTracing()),
  ).traceEvents
  const [from = 0, to = Infinity] = events.filter(({ name }) => name === 'counted').map(({ ts }) => ts)
  return Math.max(...events.filter(({ ts }) => from <= ts && ts <= to).map(({ args }) => args.elementCount ?? 0))
}

test('a long design is fetched once, and only what changes in it is drawn', async ({ team }) => {
  const [ann, { page, email }] = [team.restClient(team.addMember('Ann')), await team.signInAs('Rita', 'commenter')]
  const { proposal } = await ann.createDesign('Ledger', Array.from({ length: SECTIONS }, (_, index) => section(index)).join('\n'))
  await ann.send(proposal, email)
  for (let index = 0; index < SECTIONS; index++) await ann.comment(proposal, `Step ${index} is`, 'When?')
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)

  await test.step('from a list, with the later cards waiting for a pause in typing', async () => {
    const asked: string[] = []
    page.on('request', (request) => asked.push(new URL(request.url()).pathname))
    // On a clock that stands still, the key stays recent however slow the machine is.
    await page.evaluate(() => Object.assign(performance, { now: Number.bind(null, performance.now()) }))
    await page.keyboard.press('Shift')
    await page.getByRole('main').getByRole('link', { name: 'Ledger' }).click()
    await expect(cards(page).first()).toHaveAttribute('data-placed')
    await page.evaluate(async () => {
      for (let frame = 0; frame < 20; frame++) await new Promise(requestAnimationFrame)
    })
    expect(await cards(page).count()).toBeLessThan(SECTIONS / 2)
    await page.evaluate(() => Reflect.deleteProperty(performance, 'now'))
    await expect(cards(page).and(page.locator('[data-placed]'))).toHaveCount(SECTIONS)
    await expect(page.getByRole('checkbox', { name: /^Viewed: Part/ })).toHaveCount(SECTIONS)
    expect(asked.filter((path) => path === '/rpc/proposals/read' || path === '/icons.svg')).toEqual(['/rpc/proposals/read'])
  })

  await test.step('after a reload, the cards from the server are taken over', async () => {
    await page.reload()
    await expect(cards(page).and(page.locator('[data-placed]'))).toHaveCount(SECTIONS)
    await expect(cards(page)).toHaveCount(SECTIONS)
  })

  await test.step('a new element restyles neither the cards nor the text; see style/index.css', async () => {
    const restyled = await mostRestyled(page, () =>
      page
        .locator('.desk-text p')
        .first()
        .evaluate((paragraph) => {
          paragraph.getBoundingClientRect()
          performance.mark('counted')
          paragraph.appendChild(document.createElement('span')).getBoundingClientRect()
          performance.mark('counted')
        }),
    )
    expect(restyled).toBeGreaterThan(0)
    expect(restyled).toBeLessThan(SECTIONS)
  })

  await test.step('an editor that opens far down draws about a screenful', async () => {
    await page.getByRole('heading', { name: 'Part 40' }).scrollIntoViewIfNeeded()
    const drawn = await page.evaluateHandle(() => {
      const counts: number[] = []
      new MutationObserver(() => counts.push(document.querySelectorAll('.cm-line').length)).observe(document.body, {
        childList: true,
        subtree: true,
      })
      return counts
    })
    await chooseMode(page, 'Suggest')
    await expect(editor(page).getByText('Step 40 is')).toBeInViewport()
    expect(Math.max(...(await drawn.jsonValue()))).toBeLessThan(400)
  })
})
