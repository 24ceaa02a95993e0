// Table rows stay rows when they are moved.
import type { Page } from '@playwright/test'
import { boxOf, chooseText, editor, exportedText, openForTwo, saved } from '../fixtures/pages/proposal.ts'
import { expect, test, type TestTeam } from '../fixtures/quorum.ts'
import { open } from '../fixtures/setups/review.ts'

const table = (...jobs: string[]): string => ['# Jobs', '', '| Job | Retries |', '| --- | --- |', ...jobs.map((job) => `| ${job} |`), ''].join('\n')
const TEXT = table('sync | 1', 'report | 2', 'purge | 3')
const MOVED = table('sync | 1', 'purge | 3', 'report | 2')

async function press (page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

/** Opens the table in its author's editor. */
async function openTable (team: TestTeam): Promise<Page> {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', TEXT)
  await open(page, team, 'write')
  await page.locator('.cm-content[contenteditable="true"]').waitFor()
  return page
}

/** Shows the source and selects the last row with its line end. */
async function selectLastRow (page: Page): Promise<void> {
  await chooseText(page, 'Source')
  await editor(page).click()
  // The table's handles come with the editing plugins.
  await page.locator('.cm-grid-tools').waitFor({ state: 'attached' })
  await press(page, 'ControlOrMeta+End', 'ArrowUp', 'Shift+ArrowDown')
}

test('a row that is cut and pasted stays a row, at the start of another or inside it', async ({ team }) => {
  const page = await openTable(team)
  await selectLastRow(page)
  await press(page, 'ControlOrMeta+x', 'ArrowUp', 'ControlOrMeta+v')
  await expect.poll(() => exportedText(page)).toBe(MOVED)
  await press(page, 'ControlOrMeta+z')
  await expect.poll(() => exportedText(page)).toBe(table('sync | 1', 'report | 2'))
  await press(page, 'ArrowUp', 'End', 'ArrowLeft', 'ArrowLeft', 'ControlOrMeta+v')
  await expect.poll(() => exportedText(page)).toBe(MOVED)
})

test('a dragged row moves', async ({ team }) => {
  const page = await openTable(team)
  await selectLastRow(page)
  const [from, to] = [await boxOf(page, 'purge'), await boxOf(page, 'sync')]
  await page.mouse.move(from.x + from.width / 2, from.y + from.height / 2)
  await page.mouse.down()
  await page.mouse.move(to.x + to.width, to.y + to.height / 2, { steps: 10 })
  await page.mouse.up()
  await expect.poll(() => exportedText(page)).toBe(MOVED)
})

test('a suggester moves a row too', { tag: '@prove' }, async ({ team }) => {
  const { ann, bo } = await openForTwo(team, TEXT, 'commenter')
  await selectLastRow(bo.page)
  await press(bo.page, 'ControlOrMeta+c', 'ArrowLeft', 'ArrowUp', 'ControlOrMeta+v')
  await saved(bo.page)
  await ann.page.getByRole('article', { name: 'Suggestion by Bo' }).getByRole('button', { name: 'Accept' }).click()
  await expect.poll(() => exportedText(ann.page)).toBe(`${MOVED}| purge | 3 |\n`)
})
