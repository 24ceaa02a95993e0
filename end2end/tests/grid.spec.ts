// A table is typed in its grid: by two people, with an input method, by keyboard alone, on a phone and as suggestions.
import type { Locator, Page } from '@playwright/test'
import { audit } from '../fixtures/browser/accessibility.ts'
import { Hands } from '../fixtures/browser/hands.ts'
import { chooseMode, editor, exportedText, openForTwo } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'

const text = (...rows: string[]): string => `# Limits\n\n${rows.join('\n')}\n\nThe end.\n`
const [HEAD, RULE] = ['| Role | Limit | Above it |', '|---|--:|---|']

const cell = (page: Page, row: number, column: number): Locator => editor(page).locator('.cm-row').nth(row).locator('.cm-cell').nth(column)
const tool = (page: Page, name: string): Locator => page.getByRole('toolbar', { name: 'Table' }).getByRole('button', { name, exact: true })
const widths = (page: Page): Promise<number[]> =>
  editor(page)
    .getByRole('columnheader')
    .evaluateAll((cells) => cells.map((each) => each.clientWidth))

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

/** Holds a handle over a cell. */
async function drag(page: Page, handle: 'Row' | 'Column', to: Locator): Promise<void> {
  await tool(page, handle).hover()
  await page.mouse.down()
  const { x, y, width, height } = (await to.boundingBox())!
  await page.mouse.move(x + width / 2, y + height / 2, { steps: 2 })
  await expect(page.locator('.cm-grid-drop')).toBeVisible()
}

async function compose(page: Page, word: string): Promise<void> {
  const session = await page.context().newCDPSession(page)
  for (const text of ['n', 'に', 'にほ'])
    await session.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length })
  await session.send('Input.insertText', { text: word })
}

test('two people type in a table’s grid, and the Markdown changes only in their cells', async ({ team }) => {
  const { ann, bo } = await openForTwo(team, text(HEAD, RULE, '| Owner | 20 | Support calls |', '| Staff |'), 'editor')
  const { page } = ann
  const hands = new Hands(page)
  const expectRows = (...rows: string[]): Promise<void> => expect.poll(() => exportedText(page)).toBe(text(...rows))
  const long = 'Our Support calls back within two days, by phone \\| mail, and asks for a reason'

  await test.step('both type in one cell, which wraps while the columns keep their widths', async () => {
    const before = await widths(page)
    await hands.clickAfter('Support calls')
    await expect(tool(page, 'Row')).toBeVisible()
    await cell(bo.page, 1, 2).click({ position: { x: 4, y: 14 } })
    await Promise.all([page.keyboard.type(' back within two days, by phone | mail, and asks for a reason'), bo.page.keyboard.type('Our ')])
    await expectRows(HEAD, RULE, `| Owner | 20 | ${long} |`, '| Staff |')
    await expect(cell(page, 1, 2).locator('.cm-other-name')).toHaveText('Bo')
    expect(await widths(page)).toEqual(before)
  })

  await test.step('an input method writes a cell that the row left out, and arrows cross the edges', async () => {
    await hands.click(cell(page, 2, 2))
    await compose(page, '日本')
    await expect(cell(page, 2, 2)).toHaveText('日本')
    await press(
      page,
      'Home',
      'Backspace',
      'ArrowLeft',
      '5',
      'ArrowUp',
      '0',
      'ArrowDown',
      'ArrowDown',
      'ArrowDown',
      'ArrowUp',
      'ArrowUp',
      'Home',
      'x',
    )
    await expectRows(HEAD, RULE, `| Owner | 200 | ${long} |`, '| xStaff | 5 | 日本 |')
    await hands.press('ControlOrMeta+z')
  })

  await test.step('the keyboard reaches the handles, and moves a column', async () => {
    await press(page, 'Alt+F10', 'ArrowRight')
    await expect(tool(page, 'Column')).toBeFocused()
    await hands.press('Enter')
    await expect(tool(page, 'Insert left')).toBeFocused()
    await audit(page, ['target-size'])
    await press(page, 'ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter')
    await expectRows('| Limit | Role | Above it |', '|--:|---|---|', `| 200 | Owner | ${long} |`, '| 5 | Staff | 日本 |')
    await hands.press('ControlOrMeta+z')
  })

  await test.step('a handle drags its column or row while a colleague types there, and Escape cancels', async () => {
    await hands.clickAfter('Owner')
    await drag(page, 'Column', cell(page, 0, 2))
    await cell(bo.page, 2, 0).click()
    await press(bo.page, 'End', 's')
    await page.mouse.up()
    const moved = ['| Limit | Above it | Role |', '|--:|---|---|', `| 200 | ${long} | Owner |`, '| 5 | 日本 | Staffs |']
    await expectRows(...moved)
    await drag(page, 'Row', cell(page, 2, 0))
    await page.keyboard.press('Escape')
    await expect(page.locator('.cm-grid-drop')).toBeHidden()
    await page.mouse.up()
    await drag(page, 'Row', cell(page, 2, 0))
    await page.mouse.up()
    await expectRows(moved[0]!, moved[1]!, moved[3]!, moved[2]!)
    await hands.press('ControlOrMeta+z')
    await expectRows(...moved)
    await expect(cell(bo.page, 2, 2)).toContainText('Staffs')
    await bo.page.keyboard.press('Backspace')
    await expect(cell(page, 2, 2)).not.toContainText('Staffs')
    await drag(page, 'Column', cell(page, 0, 0))
    await page.mouse.up()
    await expectRows(HEAD, RULE, `| Owner | 200 | ${long} |`, '| Staff | 5 | 日本 |')
  })

  await test.step('two cells are pasted over two cells, and a strip adds a row', async () => {
    await hands.clickAfter('Staff')
    await press(page, 'Shift+ArrowRight', 'ControlOrMeta+c')
    await hands.clickAfter('Owner')
    await press(page, 'Shift+ArrowRight', 'ControlOrMeta+v')
    await hands.click(tool(page, 'Add a row'))
    await hands.type('Key')
    await expectRows(HEAD, RULE, `| Staff | 5 | ${long} |`, '| Staff | 5 | 日本 |', '| Key |  |  |')
  })

  await test.step('on a phone the table scrolls by itself, and the handles are a row at the bottom', async () => {
    await page.setViewportSize({ width: 320, height: 640 })
    for (let step = 0; step < 2; step++) await tool(page, 'Next cell').click()
    await expect(cell(page, 3, 2)).toBeInViewport({ ratio: 0.95 })
    expect(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth)).toBe(true)
    await tool(page, 'Row').click()
    await tool(page, 'Delete row').click()
    await expectRows(HEAD, RULE, `| Staff | 5 | ${long} |`, '| Staff | 5 | 日本 |')
  })

  await test.step('a suggestion shows in its cell, and a suggested row as cells', async () => {
    await chooseMode(bo.page, 'Suggest')
    await expect(editor(bo.page)).toHaveAttribute('aria-label', /suggestions/)
    await cell(bo.page, 2, 1).click()
    await press(bo.page, 'End', '0')
    await expect(cell(page, 2, 1).locator('ins')).toHaveText(/0$/)
    await cell(bo.page, 1, 0).click()
    await tool(bo.page, 'Row').click()
    await tool(bo.page, 'Insert above').click()
    await bo.page.keyboard.type('Guest')
    await expect(editor(page).locator('.cm-ghost-rows ins')).toHaveText(['Guest', '', ''])
    await expect(editor(page).locator('ins', { hasText: '|' })).toBeHidden()
    await expect(editor(page).locator('.cm-cell')).toHaveCount(9)
  })
})
