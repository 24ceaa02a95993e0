// A move outlasts its mover's visit, the writer's tab and the server's process.
import type { Locator, Page } from '@playwright/test'
import { audit, expect, type Person, test } from '../fixtures/quorum.ts'
import { editor, exportedText, hydrated, openForTwo, saved, selectWords, status, writable } from '../fixtures/pages/proposal.ts'

const SENTENCE = 'We will not ship on Friday.'
const TEXT = `## Plan\n\n${SENTENCE}\n\n## Risks\n\nThe cache is cold.\n`

test('offline edits follow a move after a closed tab and a restart, and words keep their writer', { tag: '@prove' }, async ({
  team,
  quorum,
}) => {
  const { ann, bo } = await openForTwo(team, TEXT, 'editor')
  const address = ann.page.url()
  await editOfflineAndClose(ann)
  await selectWords(bo.page, SENTENCE)
  await press(bo.page, 'ControlOrMeta+x', 'ControlOrMeta+End', 'ControlOrMeta+v')
  await saved(bo.page)
  await selectWords(bo.page, 'The cache is cold.')
  await press(bo.page, 'Backspace', 'ControlOrMeta+z')
  await saved(bo.page)
  await bo.page.close()
  await quorum.stop()
  await quorum.start()

  const page = await comeBack(ann, address)
  await expect.poll(() => exportedText(page)).toMatch(/^## Plan\s+## Risks\s+The cache is cold\.\s+We will ship on Friday at noon\.\s*$/)
  await writable(page)
  for (const words of ['We will ship on Friday', 'The cache is cold.']) {
    await expect(await whoWrote(page, words)).toHaveText([/^Ann.*, all of it/])
    await page.keyboard.press('Escape')
  }
})

test('what cannot be followed in the background is shown in the next editor', { tag: '@prove' }, async ({ team }) => {
  const { ann, bo } = await openForTwo(team, TEXT, 'editor')
  const address = ann.page.url()
  await editOfflineAndClose(ann)
  const api = team.restClient(bo.email)
  const proposal = await api.newest(1)
  await api.edit(proposal, SENTENCE, '')
  await api.edit(proposal, 'cold.', `cold.\n\n${SENTENCE}`)

  const page = await comeBack(ann, `/teams/${team.slug}`)
  await expect(editor(bo.page)).toContainText('at noon')
  await page.goto(address)
  const notice = page.locator('.notice.versions')
  await expect(notice.getByRole('term')).toHaveText(['You deleted', 'You wrote', 'Their version'])
  await expect(notice.getByRole('definition')).toHaveText(['not', 'at noon', `${SENTENCE} Show`])
  await audit(page)
})

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key)
}

async function editOfflineAndClose({ page, context }: Person): Promise<void> {
  await expect(page.locator('.cm-content[aria-autocomplete][aria-busy="false"]')).toBeVisible()
  await context.setOffline(true)
  await expect(status(page)).toContainText('Offline')
  await selectWords(page, 'not ')
  await press(page, 'Backspace', 'End', 'ArrowLeft')
  await page.keyboard.type(' at noon')
  await expect(status(page)).toContainText('on this device')
  await page.close()
}

async function comeBack({ context }: Person, address: string): Promise<Page> {
  await context.setOffline(false)
  const page = await context.newPage()
  await page.goto(address)
  await hydrated(page)
  return page
}

async function whoWrote(page: Page, words: string): Promise<Locator> {
  await selectWords(page, words)
  const bar = page.getByRole('toolbar', { name: 'Selection' })
  await bar.getByRole('button', { name: 'More' }).click()
  await bar.getByRole('menuitem', { name: 'Who wrote this' }).click()
  return page.getByRole('dialog', { name: 'Who wrote this' }).getByRole('listitem')
}
