// Texts look as they do on GitHub: harmless HTML, emoji, maths, anchors and pictures by path, and none of it is a way to attack a reader.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Locator, Page } from '@playwright/test'
import { dropFile, naturalWidth } from '../fixtures/pages/picture.ts'
import { confirmed } from '../fixtures/pages/points.ts'
import { boxOf, chooseMode, editor, exportedText, hydrated, saved, selectPassage } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { openShare } from '../fixtures/pages/share.ts'
import { openInRead } from '../fixtures/setups/reading.ts'
import { open } from '../fixtures/setups/review.ts'

const MARKUP = `# Ledger

It shipped :tada: with <b>bold</b> H<sub>2</sub>O and $\`x^2\`$,
wrapped by hand. See [the note](#Note).

<table>
  <tr><th colspan="2">Stores</th></tr>
  <tr><td>Ledger &amp; log</td><td><ul><li>written twice</li></ul></td></tr>
</table>

\`\`\`math
\\frac{1}{2}
\`\`\`

<details>
<summary>More</summary>

<a name="note"></a>A folded note.

</details>
`

const svg = (width: number, content = ''): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="100"><rect width="90" height="90" fill="teal"/>${content}</svg>`

test('markup shows in Read and Edit, a cell takes a comment, and links find hand-made anchors', async ({ team }) => {
  const { page } = await openInRead(team, MARKUP)
  await expectMarkup(page.locator('.desk-text .prose'))
  await page.getByRole('link', { name: 'the note' }).click()
  await expect(page.getByText('A folded note.')).toBeInViewport()
  await open(page, team, 'read?text=live#user-content-Note')
  await expect(page.getByText('A folded note.')).toBeInViewport()

  await selectPassage(page, 'twice')
  await page.getByRole('button', { name: 'Comment', exact: true }).click()
  await page.getByLabel('Your comment').fill('Why twice?')
  await page.getByRole('form', { name: 'New comment' }).getByRole('button', { name: 'Comment' }).click()
  await confirmed(page)
  await expect(page.getByRole('region', { name: 'Comments' })).toContainText('Why twice?')
  await expect.poll(() => highlighted(page)).toEqual(['twice'])

  await chooseMode(page, 'Edit')
  await expectMarkup(editor(page))
  await expect.poll(() => highlighted(page)).toEqual(['twice'])
  const paragraph = editor(page).locator('.cm-line', { hasText: 'wrapped by hand' })
  await expect(paragraph).toContainText('It shipped')
  await typeBefore(page, 'wrapped', 'all ')
  await expect(paragraph).not.toContainText('It shipped')
  await typeBefore(page, 'log', 'its ')
  await saved(page)
  expect(await exportedText(page)).toBe(MARKUP.replace('wrapped', 'all wrapped').replace('log', 'its log'))
})

test('a missing picture takes a dropped SVG, and a file dropped on the accepted picture opens a proposal', async ({ team }) => {
  const text = '# Ledger\n\n![The flow](./img/flow.svg?raw=true)\n'
  const [{ page, email }, rita] = [await team.signInAs('Ann'), team.addMember('Rita')]
  const api = team.restClient(email)
  const { proposal } = await api.createDesign('Ledger', text)
  await open(page, team, 'write')
  await dropFile(editor(page).locator('.cm-picture-missing[data-picture="img/flow.svg"]'), 'flow.svg', svg(300))
  await expect.poll(() => naturalWidth(editor(page).getByAltText('The flow'))).toBe(300)
  expect(await exportedText(page)).toBe(text)
  const revision = await api.send(proposal, rita)
  await team.restClient(rita).review(proposal, revision, 'approve')
  await api.merge(proposal, revision)

  await page.goto(`/teams/${team.slug}/designs/1`)
  await page.getByRole('button', { name: 'Enlarge' }).press('Enter')
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download' }).click()
  expect((await download).suggestedFilename()).toBe('flow.svg')
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Replace…' })).toBeVisible()
  await page.keyboard.press('Escape')
  // A closed dialog, with its copy of the picture, leaves the page a task later.
  await expect(page.getByAltText('The flow')).toHaveCount(1)
  await dropFile(page.getByAltText('The flow'), 'flow.svg', svg(400))
  await page.waitForURL(/\/proposals\/2\/review\?from=accepted&to=live$/)
  await expect.poll(() => naturalWidth(page.locator('.diff del img'))).toBe(300)
  await expect.poll(() => naturalWidth(page.locator('.diff ins img'))).toBe(400)
})

test('hostile HTML and SVG run nothing, load nothing from elsewhere and cover no control', async ({ team }) => {
  const requests: string[] = []
  const other = createServer((request, response) => response.end(String(requests.push(request.url ?? ''))))
    .listen(0, '127.0.0.1')
    .unref()
  await once(other, 'listening')
  const elsewhere = `http://127.0.0.1:${(other.address() as AddressInfo).port}`
  const [{ page, email }, { page: guest }] = [await team.signInAs('Ada Admin', 'admin'), await team.visit()]
  for (const each of [page, guest]) each.on('dialog', (dialog) => void requests.push(`script: ${dialog.message()}`))
  const api = team.restClient(email)
  const { proposal } = await api.createDesign('Ledger', hostileHtml(elsewhere))
  await page.request.post('/rpc/teams/guests', { data: { team: team.slug, allowed: true }, headers: { origin: team.url } })

  await open(page, team, 'read')
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: 'Add picture…' }).last().click()
  await (await chooser).setFiles({ name: 'a.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(hostileSvg(elsewhere)) })
  await page.waitForURL(/\/review\?/)
  await hydrated(page)
  await expectHarmless(page, page.locator('.desk-text .prose'))
  const address = (await page.getByAltText('Drawing').getAttribute('src'))!
  await page.getByRole('button', { name: 'Enlarge' }).press('Enter')
  await expect.poll(() => naturalWidth(page.locator('.large-picture > img'))).toBe(300)
  // Back closes the viewer and stays on the page. Escape leaves no step for Back either.
  const review = page.url()
  await page.goBack()
  await expect(page.locator('.large-picture')).toHaveCount(0)
  await expect(page).toHaveURL(review)
  const step = await page.evaluate('navigation.currentEntry.index')
  await page.getByRole('button', { name: 'Enlarge' }).press('Enter')
  await page.locator('.large-picture').press('Escape')
  await expect(page.locator('.large-picture')).toHaveCount(0)
  expect(await page.evaluate('navigation.currentEntry.index')).toBe(step)
  await open(page, team, 'write')
  await expectHarmless(page, editor(page))

  await api.send(proposal)
  await open(page, team, 'review')
  const share = await openShare(page)
  await share.getByText('Share revision 1').click()
  await share.getByRole('radio', { name: 'Anyone with the link can read' }).check()
  await share.getByRole('button', { name: 'Create guest link' }).click()
  await guest.goto(await page.getByRole('textbox', { name: 'Guest link' }).inputValue())
  await expectHarmless(guest, guest.locator('.prose'))

  const download = page.waitForEvent('download')
  await page.evaluate((address) => location.assign(address), address)
  expect((await download).url()).toContain(address)
  expect(requests).toEqual([])
  other.close()
})

const hostileHtml = (elsewhere: string): string => `# Ledger

<div style="position:fixed;inset:0;z-index:999;background:url(${elsewhere}/style)" class="review-bar" id="content" onmouseover="alert(1)">Over all</div>

<table background="${elsewhere}/table"><tr><td colspan="99999" onclick="alert(2)"><img src="${elsewhere}/img" onerror="alert(3)" align="right" width="99999">
<a href="javascript:alert(4)" ping="${elsewhere}/ping">A cell</a><script src="${elsewhere}/script"></script></td></tr></table></div></div></article></main>

<picture><source media="(prefers-color-scheme: dark)" srcset="${elsewhere}/dark"><img srcset="${elsewhere}/set" src="${elsewhere}/light"></picture>

<meta http-equiv="refresh" content="0;url=${elsewhere}/meta"><base href="${elsewhere}"><link rel="stylesheet" href="${elsewhere}/link">

<style>@import "${elsewhere}/import"; * { display: none }</style>

<form action="${elsewhere}/form"><input autofocus onfocus="alert(5)"><button>Approve</button></form><iframe src="${elsewhere}/frame"></iframe>

<p align="center"><img alt="Drawing" src="a.svg" onload="alert(6)" style="position:fixed;inset:0"></p>

<div><b><a href="${elsewhere}/unclosed"><table><tr><td>Never closed
`

const hostileSvg = (elsewhere: string): string =>
  svg(
    300,
    `<script>alert(7); fetch("${elsewhere}/fetch")</script>
<style>@import "${elsewhere}/svg-style"; @font-face { font-family: a; src: url(${elsewhere}/font) } text { font-family: a }</style>
<text y="50" onclick="alert(8)">Words</text><image href="${elsewhere}/svg-image" onerror="alert(9)" width="9" height="9"/>
<foreignObject width="9" height="9"><meta xmlns="http://www.w3.org/1999/xhtml" http-equiv="refresh" content="0;url=${elsewhere}/svg-meta"/></foreignObject>`,
  )

/** Checks that the text is shown whole, that nothing in it is active, and that nothing in it lies outside it. */
async function expectHarmless(page: Page, text: Locator): Promise<void> {
  await expect.poll(() => naturalWidth(text.getByAltText('Drawing'))).toBe(300)
  await expect(text).toContainText('Never closed')
  await text.getByText('Over all').hover()
  await expect(
    text.locator(
      'script, style, link, meta, base, form, input, iframe, svg, [href^="javascript"], [ping], [srcset], .review-bar, #content',
    ),
  ).toHaveCount(0)
  expect(
    await text
      .locator('*')
      .evaluateAll(
        (all) =>
          all.filter(
            (element) =>
              getComputedStyle(element).position === 'fixed' || element.getAttributeNames().some((name) => name.startsWith('on')),
          ).length,
      ),
  ).toBe(0)
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
  // A trial click fails if anything else would receive it.
  for (const control of await page.locator('.review-bar > :is(a, button)').filter({ visible: true }).all())
    await control.click({ trial: true })
}

async function expectMarkup(text: Locator): Promise<void> {
  await expect(text).toContainText('It shipped 🎉 with bold H2O')
  await expect(text.getByRole('columnheader', { name: 'Stores' })).toHaveAttribute('colspan', '2')
  await expect(text.getByRole('cell', { name: 'Ledger & log' })).toBeVisible()
  await expect(text.getByRole('cell').getByRole('listitem')).toHaveText('written twice')
  await expect(text.locator('.katex annotation')).toHaveText(['x^2', '\\frac{1}{2}'])
}

/** Clicks at the start of a word in the editor, and types there. */
async function typeBefore(page: Page, word: string, words: string): Promise<void> {
  const { x, y, height } = await boxOf(page, word)
  await page.mouse.click(x + 1, y + height / 2)
  await page.keyboard.type(words)
}

const highlighted = async (page: Page): Promise<string[]> =>
  await page.evaluate(() => [...(CSS.highlights.get('thread-open') ?? [])].map(String))
