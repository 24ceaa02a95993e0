// Times real key presses beside 20 diagrams of 50 boxes, while those are still being drawn.
import type { Page } from '@playwright/test'
import { compose } from '../../fixtures/pages/points.ts'
import { hydrated, writable } from '../../fixtures/pages/proposal.ts'
import { test } from '../../fixtures/quorum.ts'
import { printRow } from './common.ts'

const KEYS = 60
/** Between two keys of a quick typist. */
const PAUSE_MS = 130

function design(language: string): string {
  const arrows = (part: number): string => Array.from({ length: 49 }, (_, n) => `n${n >> 1} --> n${n + 1}[Step ${part}.${n}]\n`).join('')
  return `First words.\n\n${Array.from({ length: 20 }, (_, part) => `## Part ${part}\n\n~~~${language}\nflowchart LR\n${arrows(part)}~~~\n\n`).join('')}`
}

test('key press to paint beside diagrams', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  for (const language of ['text', 'mermaid']) {
    const { number } = await team.restClient(email).createDesign(language, design(language))
    const open = async (view: string): Promise<void> => {
      await page.goto(`/teams/${team.slug}/designs/${number}/proposals/1/${view}`)
      await hydrated(page)
      if (language === 'mermaid') await page.locator('.diagram img').first().waitFor()
    }
    await open('read')
    await compose(page, 'First words.')
    await timeKeys(page, `a key in a comment, 20 blocks of ${language}`)
    await open('write')
    await (await writable(page)).getByText('First words.').click()
    await timeKeys(page, '  in the text')
    if (language === 'mermaid') await page.locator('.diagram img').first().click()
    await page.locator('.cm-line', { hasText: '[Step 0.1]' }).click()
    await page.keyboard.press('ArrowLeft')
    await timeKeys(page, '  in a label')
  }
})

/** An event's time stamp is from before the event waited for the page. */
async function timeKeys(page: Page, what: string): Promise<void> {
  const recorded = await page.evaluateHandle(() => {
    const times: number[] = []
    addEventListener('keydown', ({ timeStamp }) => requestAnimationFrame(() => setTimeout(() => times.push(performance.now() - timeStamp))))
    return times
  })
  await page.keyboard.type('word '.repeat(KEYS / 5), { delay: PAUSE_MS })
  printRow(what, await recorded.jsonValue())
}
