// Two browsers editing one text: concurrently, offline and across restarts.
import type { Page } from '@playwright/test'
import { expect, test } from '../fixtures/quorum.ts'
import { editor, exportedText, openForTwo, saved, selectWords, status, typeAtEnd, writable } from '../fixtures/pages/proposal.ts'

test('concurrent and offline edits reach both browsers and the server', { tag: '@main' }, async ({ team }) => {
  const { ann, bo: ben } = await openForTwo(team, 'Begin.\n', 'editor')
  for (const { page } of [ann, ben]) await expect(editor(page)).toContainText('Begin.')

  await test.step('concurrent edits converge in both browsers and on the server', async () => {
    await Promise.all([typeAtEnd(ann.page, 'From Ann, word by word.\n'), typeAtEnd(ben.page, 'From Ben, as fast as he can.\n')])
    await Promise.all([saved(ann.page), saved(ben.page)])
    await expect.poll(async () => await text(ann.page) === await text(ben.page)).toBe(true)
    const onServer = await exportedText(ann.page)
    expect(onServer).toBe(await text(ann.page))
    // Both typed at the same position, so their letters may interleave, but none is lost or duplicated. How many blank lines they get depends on the order.
    const letters = (words: string): string => [...words.replaceAll('\n', '')].sort().join('')
    expect(letters(onServer)).toBe(letters('Begin.\nFrom Ann, word by word.\nFrom Ben, as fast as he can.\n'))
  })

  await test.step('offline edits are stored on the device and sent on reconnecting', async () => {
    await ann.context.setOffline(true)
    // Safari closes the database of a tab in the background.
    await ann.page.evaluate(() => {
      const { transaction } = IDBDatabase.prototype
      IDBDatabase.prototype.transaction = function (...args) {
        IDBDatabase.prototype.transaction = transaction
        this.close()
        return transaction.apply(this, args)
      }
    })
    await typeAtEnd(ann.page, 'In the train.\n')
    await expect(status(ann.page)).toContainText(/Offline, \d+ changes? kept on this device/)
    await typeAtEnd(ben.page, 'At the desk.\n')
    await saved(ben.page)

    await ann.context.setOffline(false)
    await saved(ann.page)
    await expect(editor(ben.page)).toContainText('In the train.')
    await expect(editor(ann.page)).toContainText('At the desk.')
  })
})

test('deletions and ticks that cross a colleague’s edits are put right, or shown', async ({ team }) => {
  const design = (box: string, ...rows: string[]): string => `- [${box}] Ship\n\n| Part | Risk |\n| --- | --- |\n${rows.join('\n')}\n`
  const { ann, bo } = await openForTwo(team, design(' ', '| Cache | not very safe |', '| Queue | low |'), 'editor')
  for (const { page } of [ann, bo]) await expect(page.locator('.cm-content[aria-autocomplete][aria-busy="false"]')).toBeVisible()
  const cross = async (deleted: string, bosEdits: () => Promise<void>): Promise<void> => {
    await ann.context.setOffline(true)
    await expect(status(ann.page)).toContainText('Offline')
    await selectWords(ann.page, deleted)
    await ann.page.keyboard.press('Backspace')
    await bosEdits()
    await saved(bo.page)
    await ann.context.setOffline(false)
  }

  await cross('not ', async () => {
    // A line shows its box while the caret is elsewhere.
    await selectWords(bo.page, 'Queue')
    for (const { page } of [ann, bo]) await page.getByRole('checkbox', { name: 'Ship' }).click()
    await selectWords(bo.page, 'Cache')
    await bo.page.keyboard.press('Alt+ArrowDown')
  })
  await expect.poll(() => exportedText(bo.page)).toBe(design('x', '| Queue | low |', '| Cache | very safe |'))

  await cross('low', async () => {
    await selectWords(bo.page, 'low')
    await bo.page.keyboard.press('ArrowRight')
    await bo.page.keyboard.type(' for now')
    await bo.page.keyboard.press('Alt+ArrowDown')
  })
  await expect.poll(() => exportedText(bo.page)).toMatch(/Cache \| very safe \|\n\| Queue \| +for now \|/)
})

test('moved text takes a colleague’s edits, caret and comment along', async ({ team }) => {
  const [plan, risks] = ['## Plan\n\nWe will not ship on Friday.\n', '## Risks\n\nThe cache is cold.\n']
  const { ann, bo } = await openForTwo(team, `${plan}\n${risks}`, 'editor')
  for (const { page } of [ann, bo]) await expect(page.locator('.cm-content[aria-autocomplete][aria-busy="false"]')).toBeVisible()
  const api = team.restClient(ann.email)
  const proposal = await api.newest(1)
  await api.comment(proposal, 'ship on Friday', 'Why not?')
  const press = async (page: Page, ...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key)
  }

  await test.step('edits that cross a cut and paste are made again at the new place', async () => {
    await ann.context.setOffline(true)
    await expect(status(ann.page)).toContainText('Offline')
    await selectWords(ann.page, 'not ')
    await press(ann.page, 'Backspace', 'End', 'ArrowLeft')
    await ann.page.keyboard.type(' at noon')
    await selectWords(bo.page, 'We will not ship on Friday.')
    await press(bo.page, 'ControlOrMeta+x', 'ControlOrMeta+End', 'ControlOrMeta+v')
    await saved(bo.page)
    await ann.context.setOffline(false)
    await expect.poll(() => exportedText(bo.page)).toMatch(/^## Plan\s+## Risks\s+The cache is cold\.\s+We will ship on Friday at noon\.\s*$/)
  })

  await test.step('the caret follows Alt+Up, and the mover’s Undo keeps the new words', async () => {
    await api.edit(proposal, 'The cache is cold.', 'The cache is warm.')
    await expect(editor(bo.page)).toContainText('warm')
    await selectWords(bo.page, 'Risks')
    await press(bo.page, 'ArrowRight', 'ControlOrMeta+End', 'Alt+ArrowUp')
    await expect(editor(ann.page)).toContainText(/at noon.*warm/)
    await ann.page.keyboard.type(' sharp')
    await expect(editor(bo.page)).toContainText(/at noon sharp.*warm/)
    await press(bo.page, 'ControlOrMeta+z')
    await expect.poll(() => exportedText(bo.page)).toMatch(/warm\.\s+We will ship on Friday at noon sharp\.\s*$/)
    await ann.page.reload()
    await expect(editor(ann.page).locator('.cm-thread')).toHaveText(['ship on Friday'])
  })

  await test.step('a move by a program is not repaired on a guess: the writer sees both versions', async () => {
    await writable(ann.page)
    await ann.context.setOffline(true)
    await expect(status(ann.page)).toContainText('Offline')
    await selectWords(ann.page, 'cache')
    await ann.page.keyboard.press('ArrowRight')
    await ann.page.keyboard.type(' layer')
    await api.edit(proposal, 'The cache is warm.', '')
    await api.edit(proposal, '## Plan', '## Plan\n\nThe cache is warm.')
    await ann.context.setOffline(false)
    const notice = ann.page.locator('.notice.versions')
    await expect(notice.getByRole('definition')).toHaveText(['layer', 'The cache is warm. Show'])
    await notice.getByRole('button', { name: 'Show' }).click()
    await ann.page.keyboard.type(' Here.')
    await expect(editor(bo.page)).toContainText('The cache is warm. Here.')
    await notice.getByRole('button', { name: 'Close' }).click()
    await expect(notice).toHaveCount(0)
    await expect(editor(ann.page)).toBeFocused()
  })
})

test('people see each other again and keep writing through server restarts', async ({ team, quorum, servers }) => {
  const { ann, bo: ben } = await openForTwo(team, 'Before.\n', 'editor')

  await test.step('people see each other again after a server restart', async () => {
    await typeAtEnd(ann.page, 'Ann.')
    await saved(ann.page)
    await expect(editor(ben.page)).toContainText('Ann.')
    await typeAtEnd(ben.page, ' Ben.')
    for (const { page } of [ann, ben]) await expect(page.locator('.cm-other-caret')).toHaveCount(1)
    await servers.interrupt(quorum, 'SIGTERM')
    for (const { page } of [ann, ben]) await expect(page.locator('.cm-other-caret')).toHaveCount(0)
    await quorum.start()
    for (const { page } of [ann, ben]) await expect(page.locator('.cm-other-caret')).toHaveCount(1)
  })

  await test.step('people keep writing through a server restart', async () => {
    await typeAtEnd(ann.page, '\nOnline.\n')
    await saved(ann.page)
    await servers.interrupt(quorum, 'SIGKILL')
    await typeAtEnd(ann.page, 'Meanwhile.\n')
    await expect(status(ann.page)).not.toContainText('Saved')
    await quorum.start()
    await saved(ann.page)
    await ann.page.reload()
    await expect(editor(ann.page)).toContainText('Meanwhile.')
  })
})

/** Returns the editor's source. The lines on the screen differ from it where a paragraph flows. */
async function text (page: Page): Promise<string> {
  return await editor(page).evaluate((content) => String((content as unknown as { cmTile: { root: { view: { state: { doc: object } } } } }).cmTile.root.view.state.doc))
}
