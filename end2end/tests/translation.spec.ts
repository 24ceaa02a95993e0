// The browser's translation, simulated by replacing text nodes as Chrome does.
import type { Page } from '@playwright/test'
import { Hands } from '../fixtures/browser/hands.ts'
import { confirmed } from '../fixtures/pages/points.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'

const TEXT = '# Ledger\n\nEvery payment is **written** twice.\n\nOne table holds the entries.\n'

/** Lengthens every word by "-ish". The event `original` puts the old nodes back. */
async function translate(page: Page): Promise<void> {
  await page.evaluate(() => {
    const nodes = [...document.body.querySelectorAll(':not(script, style, textarea, code, code *)')]
      .filter((element) => !element.closest('.notranslate, .translate')?.matches('.notranslate'))
      .flatMap((element) => [...element.childNodes].filter((node) => node instanceof Text && node.data.trim() !== ''))
    for (const node of nodes) {
      const font = document.createElement('font')
      font.appendChild(document.createElement('font')).textContent = node.textContent!.replace(/\w+/g, '$&-ish')
      node.replaceWith(font)
      addEventListener('original', () => font.replaceWith(node))
    }
  })
}

function highlighted(page: Page): Promise<string[]> {
  return page.evaluate(() => [...new Set([...CSS.highlights.values()].flatMap((ranges) => [...ranges].map(String)))].sort())
}

test('translation leaves the controls alone, a comment takes the whole block, and Suggest asks for the original', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const [api, hands] = [team.restClient(email), new Hands(page)]
  const { proposal } = await api.createDesign('Ledger', TEXT)
  await api.comment(proposal, 'table', 'Which one?')
  let release = (): void => undefined
  const translated = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.context().route('**/*.wasm', (route) => translated.then(() => route.continue()))
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/read`, { waitUntil: 'domcontentloaded' })
  await translate(page)
  release()
  await hydrated(page)
  await expect(page.getByRole('region', { name: 'Comments' })).toContainText('Which-ish one-ish?')
  await expect(page.locator('.review-bar')).not.toContainText('-ish')
  await expect.poll(() => highlighted(page)).toEqual(['One-ish table-ish holds-ish the-ish entries-ish.'])

  await hands.select('twice-ish')
  await hands.click(page.locator('.selection-bar').getByRole('button', { name: 'Suggest' }))
  await expect(page.getByText('Show the original to suggest a change.')).toBeVisible()
  await hands.click(page.locator('.selection-bar').getByRole('button', { name: 'Comment' }))
  const form = page.getByRole('form', { name: 'New comment' })
  await expect(form.getByLabel('Your comment')).toBeFocused()
  await hands.type('Why?')
  await hands.click(form.getByRole('button', { name: 'Comment' }))
  await confirmed(page)

  await page.evaluate(() => dispatchEvent(new Event('original')))
  await expect.poll(() => highlighted(page)).toEqual(['Every payment is written twice.', 'table'])
})
