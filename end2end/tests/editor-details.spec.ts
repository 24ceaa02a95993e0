// Details of the editor and the reader: drawn tables and diagrams, printing, input methods and times.
import type { Locator, Page } from '@playwright/test'
import { insertFiles } from '../fixtures/pages/picture.ts'
import { confirmed } from '../fixtures/pages/points.ts'
import { boxOf, editor, hydrated, saved, selectPassage } from '../fixtures/pages/proposal.ts'
import { expect, type TestTeam, test } from '../fixtures/quorum.ts'
import { CODE_AND_DIAGRAM, openInRead } from '../fixtures/setups/reading.ts'
import { open } from '../fixtures/setups/review.ts'

const TABLE = 'Intro.\n\n<table><tr><td>The <b>ledger</b></td><td>one replica</td></tr><tr><td>Cache</td><td>no ledger</td></tr></table>\n'

test('a drawn HTML table shows a thread and the matches of Find, which opens its source and a diagram’s', { tag: '@prove' }, async ({
  team,
}) => {
  const { page } = await openInRead(team, `${TABLE}\n${CODE_AND_DIAGRAM}`)
  await selectPassage(page, 'one replica')
  await page.getByRole('toolbar', { name: 'Selection' }).getByRole('button', { name: 'Comment' }).click()
  await post(page, 'Why only one?')
  await openEditor(page)
  await expect.poll(() => painted(page, 'open')).toEqual(['one replica'])

  await editor(page).focus()
  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.type('ledger')
  await expect.poll(() => painted(page, 'found')).toEqual(['ledger', 'ledger'])
  await expect(page.locator('.cm-diagram')).toHaveAttribute('data-marked', 'found')
  await page.keyboard.press('Enter')
  await expect(page.locator('.cm-found-current')).toHaveText('ledger')
  await page.keyboard.press('Enter')
  await page.keyboard.press('Enter')
  await expect(page.locator('.cm-found-current')).toHaveText('Ledger')
  await page.keyboard.press('Escape')
  await expect.poll(() => painted(page, 'found')).toEqual([])

  await page
    .locator('.cm-table')
    .getByText('one replica')
    .click({ position: { x: 30, y: 16 } })
  await expect(card(page, 'Why only one?')).toHaveAttribute('data-active', 'true')
})

test('a diagram can be commented on while reading, and the card tells its age in few letters', async ({ team }) => {
  const { page } = await openInRead(team, `Intro.\n\n${CODE_AND_DIAGRAM}`)
  const frame = page.locator('.diagram-frame')
  await frame.locator('img').hover()
  await frame.getByRole('button', { name: 'Comment on the diagram' }).click()
  await post(page, 'Where is the queue?')
  await expect(frame).toHaveAttribute('data-marked', 'open')
  await expect(frame).toHaveAttribute('data-current')

  await page.clock.setFixedTime(Date.now() + 2.5 * 60 * 60 * 1000)
  await page.reload()
  await expect(card(page, 'Where is the queue?').locator('time')).toHaveText('2 h')
})

test('a picture can be commented on while reading, by keyboard and however small it is', { tag: '@prove' }, async ({ team }) => {
  const page = await openInEditor(team, 'Above.\n\n')
  await editor(page).focus()
  await page.keyboard.press('ControlOrMeta+End')
  await insertFiles(page, [{ name: 'a.png', width: 80, height: 60 }])
  await expect(editor(page).locator('img.cm-picture')).toBeVisible()
  await saved(page)
  await page.goto(page.url().replace(/write.*$/, 'read'))
  await hydrated(page)
  await page.getByRole('button', { name: 'Comment on the picture' }).press('Enter')
  await post(page, 'Is this up to date?')
  await expect(page.locator('.diagram-frame')).toHaveAttribute('data-marked', 'open')
})

test('printing from the editor reaches the end of a long text', async ({ team }) => {
  const page = await openLongText(team)
  // A PDF's text is compressed, but the addresses of its links are not.
  await page.locator('.cm-editor').evaluate((text) => {
    text.after(Object.assign(document.createElement('a'), { href: 'https://example.org/after-the-text', textContent: 'After' }))
    addEventListener('beforeprint', () => document.body.setAttribute('data-printed', text.textContent.slice(-200)))
  })
  const pdf = await page.pdf()
  await expect(page.locator('body')).toHaveAttribute('data-printed', /The last words\./)
  expect(pdf.includes('after-the-text')).toBe(true)
  await expect(editor(page)).not.toContainText('The last words.')
})

test('Escape while composing closes neither a form nor a dialog', async ({ team }) => {
  const { page } = await openInRead(team, TABLE)
  await page.setViewportSize({ width: 900, height: 800 })
  const method = await page.context().newCDPSession(page)
  const cancelComposition = async (field: Locator): Promise<void> => {
    await expect(field).toBeFocused()
    await method.send('Input.imeSetComposition', { text: 'か', selectionStart: 1, selectionEnd: 1 })
    await page.keyboard.press('Escape')
    await method.send('Input.imeSetComposition', { text: '', selectionStart: 0, selectionEnd: 0 })
    await page.keyboard.type('a')
    await expect(field).toBeFocused()
    await expect(field).toHaveValue('a')
  }
  await page.keyboard.press('ControlOrMeta+k')
  const palette = page.getByRole('dialog', { name: 'Command palette' })
  await cancelComposition(palette.getByRole('combobox'))
  await page.keyboard.press('Escape')
  await expect(palette).toBeHidden()
  await page.keyboard.press('c')
  await cancelComposition(page.locator('#new-thread textarea'))
})

async function openEditor(page: Page): Promise<void> {
  await page.goto(page.url().replace(/read.*$/, 'write'))
  await hydrated(page)
  await page.locator('.cm-content[aria-autocomplete][contenteditable="true"]').waitFor()
}

async function openInEditor(team: TestTeam, text: string): Promise<Page> {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', text)
  await open(page, team, 'write')
  await page.locator('.cm-content[aria-autocomplete][contenteditable="true"]').waitFor()
  return page
}

async function openLongText(team: TestTeam): Promise<Page> {
  const sections = Array.from({ length: 150 }, (_, number) => `## Part ${number}\n\n${'Words to print. '.repeat(20)}\n\n${TABLE}\n`)
  const page = await openInEditor(team, `${sections.join('')}The last words.\n`)
  await expect.poll(async () => (await boxOf(page, 'Part 0')).height).toBeGreaterThan(0)
  return page
}

/** Writes in the open form and waits for the card. */
async function post(page: Page, words: string): Promise<void> {
  await page.locator('#new-thread textarea').fill(words)
  await page.keyboard.press('ControlOrMeta+Enter')
  await confirmed(page)
  await expect(card(page, words)).toBeVisible()
}

function card(page: Page, words: string): Locator {
  return page.locator('#threads .thread:not(#new-thread)').filter({ hasText: words })
}

/** The words that have a highlight. */
async function painted(page: Page, look: string): Promise<string[]> {
  return await page.evaluate((name) => [...(CSS.highlights.get(`thread-${name}`) ?? [])].map(String), look)
}
