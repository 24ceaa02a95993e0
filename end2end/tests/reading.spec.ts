// A rendered text: formulas, footnote previews, glossary terms and enlarged diagrams.
import type { Page } from '@playwright/test'
import { cutRequests } from '../fixtures/network/disruptions.ts'
import { openAccountMenu } from '../fixtures/pages/account-menu.ts'
import { confirmed } from '../fixtures/pages/points.ts'
import { audit, expect, delayRequests, test } from '../fixtures/quorum.ts'
import { boxOf, chooseMode, editor, hydrated } from '../fixtures/pages/proposal.ts'
import { cardsLoaded, CODE_AND_DIAGRAM, openInRead, prepareReading } from '../fixtures/setups/reading.ts'

const TEXT = `# Ledger

It is $a^2 + b$ to the letter[^why].

Pay \u202e001 now, <sub><sub><sub><sub>or never</sub></sub></sub></sub>.

${CODE_AND_DIAGRAM}
[^why]: Because of *accountants*, and $n$.
`

test('a rendered text takes comments and leads on to other pages', async ({ team }) => {
  const { page } = await openInRead(team, TEXT)

  await test.step('a comment on a formula quotes its source and stays attached after rendering', async () => {
    await expect(page.locator('.prose p .katex').first()).toBeVisible()
    await select(page, '.maths .mord')
    await page.getByRole('button', { name: 'Comment', exact: true }).click()
    const composer = page.getByRole('form', { name: 'New comment' })
    await expect(composer.locator('blockquote')).toHaveText('a^2 + b')
    await composer.getByLabel('Your comment').fill('Which letter?')
    await composer.getByRole('button', { name: 'Comment' }).click()
    await confirmed(page)
    await expect(page.getByRole('region', { name: 'Comments' })).toContainText('Which letter?')
    await select(page, 'code.language-rust .tok-keyword')
    await page.getByRole('button', { name: 'Comment', exact: true }).click()
    await composer.getByLabel('Your comment').fill('A function?')
    await composer.getByRole('button', { name: 'Comment' }).click()
    await confirmed(page)
    await expect(page.getByRole('region', { name: 'Comments' })).toContainText('A function?')

    await page.reload()
    await expect(page.locator('.prose p .katex').first()).toBeVisible()
    await expect(page.locator('.prose .tok-keyword')).toHaveText('fn')
    await expect.poll(() => highlightedPassages(page)).toEqual([expect.stringContaining('a^2 + b'), 'fn'])
    // Blocking threads differ from others by more than colour.
    const line = async (kind: string) => await page.locator('.prose').first().evaluate((text, kind) => getComputedStyle(text, `::highlight(thread-${kind})`).textDecorationLine, kind)
    expect([await line('open'), await line('blocking')]).toEqual(['none', 'underline'])
  })

  await test.step('the page reached by a link in the text is interactive', async () => {
    await hydrated(page)
    // The fault can occur only once the text's script is running.
    await select(page, 'p')
    await expect(page.getByRole('button', { name: 'Comment', exact: true })).toBeVisible()
    await page.getByRole('button', { name: 'Menu', exact: true }).click()
    await openAccountMenu(page)
    await page.getByRole('link', { name: 'Settings', exact: true }).click()
    await expect(page.getByRole('heading', { name: 'Your account' })).toBeVisible()
    await page.getByLabel('Name', { exact: true }).fill('Ann Other')
    await page.keyboard.press('Enter')
    await expect(page.getByRole('link', { name: 'Ann Other' }).or(page.getByText('Ann Other')).first()).toBeVisible()
  })
})

test('formulas and footnotes are rendered', async ({ team }) => {
  const { page, address } = await prepareReading(team, TEXT)

  await test.step('a formula shows its source until the renderer can be loaded', async () => {
    const reconnect = await cutRequests(page, /\/maths-/)
    const refused = page.waitForEvent('requestfailed', (request) => /\/maths-/.test(request.url()))
    await page.goto(address)
    await refused
    const formula = page.locator('.prose p .maths').first()
    await expect(formula).toHaveText('a^2 + b')
    await expect(formula).toHaveCSS('font-family', /JetBrains Mono/)
    await reconnect()
    await expect(formula.locator('.katex')).toBeVisible()
  })

  await test.step('a footnote previews at its reference on hover and on focus', async () => {
    await hydrated(page)
    const reference = page.locator('.prose sup > a')
    const note = page.getByRole('tooltip')
    // Rendering widens the formula before the reference, which would move it away from the pointer.
    await expect(page.locator('.prose p .katex').first()).toBeVisible()
    await reference.hover()
    await expect(note).toContainText('Because of accountants, and')
    await expect(note.locator('.katex')).toBeVisible()
    await audit(page)
    await note.hover()
    await expect(note).toBeVisible()
    await page.keyboard.press('Escape')
    await expect(note).toBeHidden()
    // A pointer left where the card was would keep the next card open.
    await page.mouse.move(0, 0)
    // Browsers also fire pointer events when an element under a still pointer disappears. That must not close a card opened by keyboard.
    await reference.evaluate((reference: HTMLElement) => {
      reference.focus()
      document.querySelector('.prose p')!.dispatchEvent(new PointerEvent('pointerover', { bubbles: true, pointerType: 'mouse' }))
    })
    await expect(note).toBeVisible()
    await page.keyboard.press('Tab')
    await expect(note).toBeHidden()
  })

  await test.step('an override is drawn instead of obeyed, and nested small text stays readable', async () => {
    const paragraph = page.locator('.prose p', { hasText: 'Pay' })
    await expect(paragraph.locator('.invisible')).toHaveAttribute('data-label', 'U+202E')
    expect((await boxOf(page, '00')).x).toBeLessThan((await boxOf(page, '1 now')).x)
    await expect(paragraph.locator('sub').last()).toHaveCSS('font-size', '11px')
    await chooseMode(page, 'Edit')
    await expect(editor(page).locator('.invisible')).toHaveAttribute('data-label', 'U+202E')
  })
})

test('a footnote requested by focus or hover before its script loads is shown afterwards', { tag: '@prove' }, async ({ team }) => {
  const { page } = await openInRead(team, 'Twice[^1].\n\n[^1]: Because of accountants.\n')
  // Hover comes last, because the pointer stays where it is through a reload.
  for (const way of ['focus', 'hover'] as const) {
    const release = await delayRequests(page, '**/pkg/reader-*.js')
    await page.reload()
    await hydrated(page)
    await page.locator('.prose sup > a')[way]()
    release()
    await expect(page.getByRole('tooltip')).toContainText('Because of accountants.')
  }
})

test('a term shows its definition on hover, on focus and on the first tap', async ({ team, browser }) => {
  const ann = await team.signInAs('Ann')
  await team.restClient(ann.email).createDesign('Ledger', 'Every hold[^1] is in the ledger.\n\n[^1]: on paper too\n\n## Glossary\n\n- **Ledger**: every movement of *money*\n\n| Term | Meaning |\n|---|---|\n| Hold | money set apart |\n')
  const path = `/teams/${team.slug}/designs/1/proposals/1/read`
  const { page } = ann
  await page.goto(path)
  await hydrated(page)
  const [ledger, hold] = ['ledger', 'hold'].map((name) => page.locator('.prose a.term', { hasText: name }))
  const meaning = page.getByRole('tooltip')
  await ledger!.hover()
  await expect(meaning).toHaveText('Ledger: every movement of moneyTap again to go there.')
  await page.keyboard.press('Escape')
  await page.mouse.move(0, 0)
  await hold!.focus()
  await expect(meaning).toContainText('money set apart')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('row', { name: 'Hold' })).toBeInViewport()

  const phone = await browser.newContext({ baseURL: team.url, viewport: { width: 390, height: 800 }, hasTouch: true, isMobile: true, storageState: await ann.context.storageState() })
  const small = await phone.newPage()
  await small.goto(path)
  await hydrated(small)
  await cardsLoaded(small)
  const word = small.locator('.prose a.term', { hasText: 'ledger' })
  await word.tap()
  await expect(small.getByRole('tooltip')).toContainText('every movement of money')
  expect(new URL(small.url()).hash).toBe('')
  await word.tap()
  await small.waitForURL(/#t-1$/)
  // A footnote number is small, so a tap beside it must count.
  const { x, y, width, height } = (await small.locator('.prose sup > a').boundingBox())!
  await small.touchscreen.tap(x + width + 6, y + height / 2)
  await expect(small.getByRole('tooltip')).toContainText('on paper too')
  await phone.close()
})

test('a diagram is enlarged by keyboard, mouse and touch', { tag: '@prove' }, async ({ team }) => {
  const { page } = await openInRead(team, TEXT)

  await test.step('an enlarged diagram can be panned, zoomed and closed by keyboard', async () => {
    await expect(page.locator('.prose .diagram img')).toBeVisible()
    const enlarge = page.getByRole('button', { name: 'Enlarge' })
    await enlarge.focus()
    await page.keyboard.press('Enter')
    const dialog = page.getByRole('dialog')
    const picture = dialog.getByRole('img')
    const small = (await picture.boundingBox())!
    await audit(page)
    await page.keyboard.press('+')
    await dialog.getByRole('button', { name: 'Zoom in' }).click()
    const large = (await picture.boundingBox())!
    expect(large.width).toBeGreaterThan(small.width * 1.5)
    await page.keyboard.press('ArrowRight')
    expect((await picture.boundingBox())!.x).toBe(large.x - 60)
    await picture.hover()
    await page.mouse.down()
    await page.mouse.move(300, 300)
    await page.mouse.move(310, 340)
    await page.mouse.up()
    expect((await picture.boundingBox())!.y).not.toBe(large.y)
    await dialog.getByRole('button', { name: 'Fit to screen' }).click()
    expect(await picture.boundingBox()).toEqual(small)
    await page.keyboard.press('Escape')
    await expect(dialog).toHaveCount(0)
    await expect(enlarge).toBeFocused()
  })

  await test.step('a click beside its parts enlarges a diagram, a double click zooms at the pointer, and a pinch zooms in proportion', async () => {
    await page.locator('.prose .diagram').click({ position: { x: 4, y: 4 } })
    const picture = page.getByRole('dialog').getByRole('img')
    const { width } = (await picture.boundingBox())!
    await picture.dblclick({ position: { x: 300, y: 300 } })
    expect((await picture.boundingBox())!.width).toBeCloseTo(3 * width)
    await picture.dblclick()
    expect((await picture.boundingBox())!.width).toBe(width)

    const device = await page.context().newCDPSession(page)
    const touch = async (type: 'touchStart' | 'touchMove' | 'touchEnd', ...at: number[]): Promise<void> => {
      await device.send('Input.dispatchTouchEvent', { type, touchPoints: at.map((x, id) => ({ x, y: 300, id })) })
    }
    await touch('touchStart', 500, 600)
    for (const further of [20, 40, 60, 80, 100]) await touch('touchMove', 500 - further, 600 + further)
    await touch('touchEnd')
    expect((await picture.boundingBox())!.width / width).toBeGreaterThan(2)
  })
})

test('a text shows its reading time', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', `# Ledger\n\n${'word '.repeat(439)}\n\n\`\`\`\n${'code '.repeat(500)}\n\`\`\`\n`)
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/read`)
  await expect(page.getByText('2 min to read', { exact: true })).toBeVisible()
  await page.goto(`/teams/${team.slug}/designs/1`)
  await expect(page.getByText('2 min to read', { exact: true })).toBeVisible()
})

/** Selects the text of the first matching element. */
async function select (page: Page, kind: string): Promise<void> {
  await page.locator(`.prose ${kind}`).first().evaluate((element) => getSelection()!.selectAllChildren(element))
}

/** Returns the passages highlighted for open threads, in page order. */
async function highlightedPassages (page: Page): Promise<string[]> {
  return await page.evaluate(() => {
    const ranges = [...(CSS.highlights.get('thread-open') ?? [])] as Range[]
    ranges.sort((a, b) => a.compareBoundaryPoints(Range.START_TO_START, b))
    return ranges.map(String)
  })
}
