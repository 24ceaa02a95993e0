// Live preview: diagrams beside their source, and clicks that land where they point.
import type { Locator, Page } from '@playwright/test'
import { expect, test, type Person, type TestTeam } from '../fixtures/quorum.ts'
import { boxOf, editor, exportedText, saved } from '../fixtures/pages/proposal.ts'

test('a diagram and a formula preview during typing and keep their last valid rendering', async ({ team }) => {
  const diagram = (last: string): string => `\`\`\`mermaid\nflowchart LR\n  first --> ${last}\n\`\`\`\n`
  const page = await openInEditor(team, `Above.\n\n${diagram('second')}\n${diagram('third')}\n$$\nx\n$$\n\nBelow.\n`)
  const drawing = editor(page).locator('.cm-diagram').last()
  await drawing.locator('img').waitFor()
  const above = await top(line(page, 'Above.'))
  await drawing.click()
  await expect(editor(page)).toContainText('first --> third')
  await expect(drawing.locator('img')).toBeVisible()
  const below = await top(line(page, 'Below.'))
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('End')
  await page.keyboard.type(' -->')
  await expect(drawing).toContainText('Line 2 cannot be drawn')
  // It shows its own diagram, not the nearly identical one above.
  expect(await diagramSource(drawing)).toContain('third')
  expect([await top(line(page, 'Above.')), await top(line(page, 'Below.'))]).toEqual([above, below])
  await page.keyboard.type(' fourth')
  await expect.poll(() => diagramSource(drawing)).toContain('fourth')
  await expect(drawing).not.toContainText('cannot be drawn')

  const formula = editor(page).locator('.cm-maths-block')
  await formula.click()
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('End')
  await page.keyboard.type('+\\frac{1}{')
  await expect(formula.locator('.maths-reason')).toContainText("expected '}'")
  await expect(formula.locator('.katex')).toContainText('x')
  await page.keyboard.type('2}')
  await expect(formula.locator('.mfrac')).toBeVisible()
  await expect(formula.locator('.maths-reason')).toHaveCount(0)
})

test('markers stay hidden around the caret, and the text does not move', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const { page } = ann

  await test.step('text under the pointer does not move when it is clicked', async () => {
    await openText(team, ann, '## The second heading\n\nSome **bold** words.\n')
    await editor(page).click()
    await page.keyboard.press('ControlOrMeta+End')
    const bold = await centreOf(page, 'bold')
    await page.mouse.move(bold.x, bold.y)
    await page.mouse.down()
    await page.mouse.move(bold.x + 1, bold.y)
    await expect(line(page, 'Some')).toHaveText('Some bold words.')
    await page.mouse.up()
    await expect(line(page, 'Some')).toHaveText('Some bold words.')
    expect(await selectedText(page)).toBe('')

    const second = await centreOf(page, 'second')
    await page.mouse.dblclick(second.x, second.y)
    await expect(line(page, 'heading')).toHaveText('The second heading')
    expect(await selectedText(page)).toBe('second')
  })

  await test.step('a heading is closer to the text below it, and nothing shifts as the caret passes', async () => {
    await openText(team, ann, 'Above.\n\n## Goals\n\nBelow.\n')
    const places = async (): Promise<number[]> => await Promise.all(['Above.', 'Goals', 'Below.'].map(async (words) => { const { y, height } = await boxOf(page, words); return y + height / 2 }))
    const [above, goals, below] = await places() as [number, number, number]
    expect(below - goals).toBeLessThan(0.8 * (goals - above))
    await editor(page).focus()
    await page.keyboard.press('ControlOrMeta+Home')
    for (const there of ['Above.', '', 'Goals', '', 'Below.']) {
      await expect.poll(() => lineAtCaret(page)).toBe(there)
      // Too small to be visible.
      for (const [n, place] of (await places()).entries()) expect(Math.abs(place - [above, goals, below][n]!)).toBeLessThan(0.5)
      await page.keyboard.press('ArrowDown')
    }
  })

  await test.step('typing at either end of a line lands outside inline marks and after list and heading markers', async () => {
    await openText(team, ann, 'So **bold**\n\nSee [it](https://example.com)\n\n- [ ] task\n\n## Goals\n')
    await editor(page).focus()
    await page.keyboard.press('ControlOrMeta+Home')
    for (let line = 0; line < 4; line++) {
      await page.keyboard.press('End')
      await page.keyboard.type('.')
      await page.keyboard.press('Home')
      await page.keyboard.type('1 ')
      await page.keyboard.press('ArrowDown')
      await page.keyboard.press('ArrowDown')
    }
    await saved(page)
    expect(await exportedText(page)).toBe('1 So **bold**.\n\n1 See [it](https://example.com).\n\n- [ ] 1 task.\n\n## 1 Goals.\n')
  })

  await test.step('the source shows under a caret that was placed while the text changed', async () => {
    await openText(team, ann, 'Above.\n\n<table><td>one</td></table>\n')
    await editor(page).locator('.cm-table').waitFor()
    await page.evaluate(() => {
      interface View { dispatch: (...specs: object[]) => void, focus: () => void }
      const { view } = (document.querySelector('.cm-content') as unknown as { cmTile: { root: { view: View } } }).cmTile.root
      view.focus()
      view.dispatch({ selection: { anchor: 'Above.\n\n<table><td>one'.length } })
      view.dispatch({ changes: { from: 0, insert: 'From ' } })
    })
    await page.keyboard.type('!')
    await expect(line(page, '<td>one!</td>')).toBeVisible()
  })
})

test('a table renders its cells, and a click puts the caret at the clicked letter', async ({ team }) => {
  const wide = Array.from({ length: 16 }, (_, column) => `Column${column}`)
  const page = await openInEditor(
    team,
    `Above.\n\n| Key | Meaning |\n|---|---|\n| <kbd>Esc</kbd> | one &amp; two<br>*three* [four](https://example.com/4)[^1] |\n\n| ${wide.join(' | ')} |\n${'|---'.repeat(16)}|\n\n[^1]: Note.\n`
  )
  const table = editor(page).getByRole('table').first()
  const cell = table.getByRole('cell').last()
  expect(await cell.innerText()).toBe('one & two\nthree four1')
  await expect(table.locator('.cm-kbd')).toHaveText('Esc')

  const other = page.context().waitForEvent('page')
  await cell.getByText('four').click({ modifiers: ['ControlOrMeta'] })
  await (await other).close()
  await expect(table).toBeVisible()

  // A wide table scrolls by itself.
  const scrolled = editor(page).getByRole('table').last()
  await scrolled.hover()
  await page.mouse.wheel(200, 0)
  await expect.poll(() => scrolled.evaluate((box) => box.scrollLeft)).toBe(200)

  await line(page, 'Above.').click()
  await page.keyboard.press('Home')
  const three = await centreOf(page, 'three')
  await page.keyboard.down('Shift')
  await page.mouse.click(three.x, three.y)
  await page.keyboard.up('Shift')
  await expect.poll(() => selectedText(page)).toMatch(/^Above\.[^]*two\s+\*?th?r?$/)
  await page.keyboard.press('ControlOrMeta+Home')
  await expect(table).toBeVisible()

  const two = await centreOf(page, 'two')
  await page.mouse.dblclick(two.x, two.y)
  await page.keyboard.type('2')
  await saved(page)
  expect(await exportedText(page)).toContain('|---|---|\n| <kbd>Esc</kbd> | one &amp; 2<br>*three*')
})

/** Returns the text of the caret's line. */
const lineAtCaret = async (page: Page): Promise<string> => await page.evaluate(() => {
  const { focusNode } = getSelection()!
  return (focusNode instanceof Element ? focusNode : focusNode?.parentElement)?.closest('.cm-line')?.textContent ?? 'none'
})

/** Creates a design by Ann and opens it in her editor. */
async function openInEditor (team: TestTeam, markdown: string): Promise<Page> {
  return await openText(team, await team.signInAs('Ann'), markdown)
}

/** Creates a design and opens it in its author's editor. */
async function openText (team: TestTeam, { page, email }: Person, markdown: string): Promise<Page> {
  const { number } = await team.restClient(email).createDesign('Preview', markdown)
  await page.goto(`/teams/${team.slug}/designs/${number}/proposals/1/write`)
  await page.locator('.cm-content[contenteditable="true"][aria-autocomplete]').waitFor()
  return page
}

const line = (page: Page, words: string): Locator => editor(page).locator('.cm-line', { hasText: words })

const top = async (element: Locator): Promise<number> => (await element.boundingBox())!.y

/** Returns a diagram's image source as text. */
const diagramSource = async (diagram: Locator): Promise<string> => decodeURIComponent((await diagram.locator('img').getAttribute('src')) ?? '')

const selectedText = async (page: Page): Promise<string> => await page.evaluate(() => getSelection()?.toString() ?? '')

/** Returns the centre of a word on the page. */
async function centreOf (page: Page, word: string): Promise<{ x: number, y: number }> {
  const { x, y, width, height } = await boxOf(page, word)
  return { x: x + width / 2, y: y + height / 2 }
}
