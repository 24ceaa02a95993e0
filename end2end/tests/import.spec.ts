// The import page: folders, zips, Word files and Confluence's export, from the table to the designs.
import fs from 'node:fs'
import path from 'node:path'
import type { Locator, Page } from '@playwright/test'
import { cutRequests } from '../fixtures/network/disruptions.ts'
import { audit, expect, type TestTeam, test } from '../fixtures/quorum.ts'

const ARCHIVES = path.join(import.meta.dirname, '../fixtures/archives')
const PICTURE = fs.readFileSync(path.join(ARCHIVES, 'confluence/attachments/65540/65541.png'))

const RETRIES = (name: string): string => `# Retry failed payments

## Context

A payment fails **once in fifty** times, and *most* failures pass.[^1] See [the limits](#limits) and the [status page](https://status.example.org/payments).

## Decision

- Retry in the background
  - after one minute
  - after one hour
- Tell the customer

Each try has these steps:

1. Lock the order
2. Call \`charge\` again
   1. with the same key
   2. with a timeout

### Limits

| Plan | Tries |
| --- | --- |
| Free | 2 |
| Paid | 5 |

The flow: ![${name === 'pandoc' ? 'From the queue to the bank' : ''}](${name}-pictures/1.png)

> Never charge twice.

\`\`\`
retry(order)
  unless paid
\`\`\`

[^1]: Measured in March.
`

const REFUNDS = `---
author: Ann Lee
date: 2019-10-08
---

# Refunds

## Context

Refunds are [booked twice](Ledger_65550.md#double-entry), as [the terms](attachments/65540/65542.pdf) say.

![Flow](attachments/65540/65541.png?width=120)

> [!NOTE]
> Only in euros.

\`\`\`sql
select 1
\`\`\`

- [x] Ask the bank
- [ ] Tell support
`

test('a folder is corrected and imported with its pictures and links, and a second run duplicates nothing', async ({ team }) => {
  const folder = writeFolder({
    '0001-queues.md':
      '# 1. Use queues\n\nDate: 2017-06-30\n\n## Status\n\nAccepted\n\n![Flow](./img/flow.png)\n\nSee [the retries](0002-retries.md) and [a draft](0003-draft.md).\n\n' +
      'The [costs](costs.pdf), the [risks](#%EF%B8%8F-risks) and their [former anchor](#-risks).\n\n## ⚠️ Risks\n',
    '0002-retries.md': '# 2. Retyr\n\n## Status\n\nPublish\n\nThree times.\n',
    '0003-draft.md': '# 3. Not this one\n\nLater.\n',
    '0004-limits.md': '# 4. Limits\n\nStatus: publish\n\nTen a day.\n',
    'costs.pdf': '%PDF-1.4\n%%EOF\n',
    'template.md': '# Title\n',
    'img/flow.png': PICTURE,
  })
  const page = await openImport(team)
  await choose(page, 'Choose a folder', folder)
  await expect(page.getByLabel('Date of 0001-queues.md')).toHaveValue('2017-06-30')
  await expect(page.getByRole('table', { name: 'Other files' })).toContainText('template.md')
  await expect(page.getByRole('listitem').filter({ hasText: 'No status' })).toContainText('1 fileGuessed')
  const question = page.getByText('Were the files without a status decided?')
  await expect(question).toBeVisible()
  await expect(page.getByLabel('State of 0003-draft.md')).toHaveValue('proposed')
  await page.getByRole('button', { name: 'Confirm the guess: No status' }).click()
  await expect(question).toBeHidden()
  await expect(page.getByRole('listitem').filter({ hasText: 'No status' }).getByText('Guessed')).toBeHidden()
  await page.getByRole('button', { name: 'Show 2 files: “publish”' }).click()
  const guesses = page.getByRole('table', { name: 'Designs' }).getByText(/^Guessed/)
  await expect(guesses).toHaveCount(2)
  await page.getByLabel('State for all: “publish”').selectOption('Accepted')
  await expect(guesses).toHaveCount(0)
  await page.getByLabel('State of 0004-limits.md').selectOption('Rejected')
  await expect(page.getByLabel('State for all: “publish”')).toHaveValue('')
  await expect(page.getByLabel('State of 0002-retries.md')).toHaveValue('accepted')
  await page.getByLabel('Show', { exact: true }).selectOption('All files')
  await page.getByLabel('Import 0003-draft.md').uncheck()
  await page.getByLabel('Title of 0002-retries.md').fill('Retry')
  const number = page.getByLabel('Number of 0002-retries.md')
  await number.fill('1')
  await expect(number).toHaveAccessibleDescription('0001-queues.md has the number 1 too.')
  await page.getByRole('button', { name: 'Import 3 designs' }).click()
  await expect(page.getByLabel('Number of 0001-queues.md')).toBeFocused()
  await audit(page)
  await number.fill('7')

  const reconnect = await cutRequests(page, /\/rpc\/archives\/import$/)
  await page.getByRole('button', { name: 'Import 3 designs' }).click()
  await expect(page.getByRole('alert').filter({ hasText: 'The server cannot be reached' })).toBeFocused()
  await reconnect()
  await page.getByRole('button', { name: 'Continue' }).click()
  await expect(finished(page)).toContainText('3 designs imported')

  await page.getByRole('link', { name: 'Use queues' }).click()
  await expect(page.getByRole('img', { name: 'Flow' })).toHaveJSProperty('naturalWidth', 120)
  await expect(page.getByRole('region', { name: 'Decision' })).toContainText('30 Jun 2017 · Imported without votes')
  await expect(page.locator('.prose a[data-broken]')).toHaveText(['a draft'])
  const costs = await page.getByRole('link', { name: 'costs' }).getAttribute('href')
  expect(await (await page.request.get(`${costs}`)).text()).toMatch(/^%PDF/)
  await page.getByRole('link', { name: 'former anchor' }).click()
  await expect(page).toHaveURL(/#s-%EF%B8%8F-risks$/)
  await page.getByRole('link', { name: 'the retries' }).click()
  await expect(page).toHaveURL(/\/designs\/7$/)
  await expect(page).toHaveTitle(/Retry/)

  fs.appendFileSync(path.join(folder, '0002-retries.md'), 'Then give up.\n')
  await page.goto(`/teams/${team.slug}/import`)
  await choose(page, 'Choose a folder', folder)
  await expect(page.getByText('1 changed design, 2 designs already here, 1 file kept for links, 1 file left out.')).toBeVisible()
  await page.getByRole('button', { name: 'Make it a design: 0003-draft.md' }).click()
  await page.getByRole('button', { name: 'Import 2 designs' }).click()
  await expect(finished(page)).toContainText('1 design imported, 1 proposal opened.')
  await expect(page.getByRole('table').getByRole('link', { name: 'Retry' })).toHaveAttribute('href', /\/designs\/7\/proposals\/2$/)
})

test('a zip with names and encodings from Windows and macOS is imported on a phone', async ({ team }) => {
  const page = await openImport(team)
  await page.setViewportSize({ width: 360, height: 740 })
  await choose(page, 'Choose a zip or files', path.join(ARCHIVES, 'names.zip'))
  await expect(page.getByLabel('Title of 0001-büro.md')).toHaveValue('Büro')
  await expect(page.getByText('Converted from windows-1252.')).toBeVisible()
  await expect(page.getByRole('table', { name: 'Other files' }).getByRole('rowheader')).toHaveText(['../0003-outside.md Left out'])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360)
  await importAll(page, 2)
  expect(await textOf(page, '0001-büro.md')).toContain('Prices are in €.')
  await page.getByRole('link', { name: 'Büro' }).click()
  await page.getByRole('link', { name: 'the café' }).click()
  await expect(page).toHaveURL(/\/designs\/2$/)
})

test('Word files, the pages of a Confluence space and Obsidian’s notes become clean Markdown', async ({ team }) => {
  const page = await openImport(team)
  await choose(page, 'Choose a zip or files', [path.join(ARCHIVES, 'libreoffice.docx'), path.join(ARCHIVES, 'pandoc.docx')])
  await expect(page.getByLabel('Date of pandoc.docx')).toHaveValue('2026-12-29')
  await importAll(page, 2)
  for (const name of ['libreoffice', 'pandoc']) expect(await textOf(page, `${name}.docx`)).toBe(RETRIES(name))

  await page.getByRole('button', { name: 'Choose another archive' }).click()
  await choose(page, 'Choose a folder', path.join(ARCHIVES, 'confluence'))
  await expect(page.getByLabel('Authors of Refunds_65540.html')).toHaveValue('Ann Lee')
  await expect(page.getByRole('table', { name: 'Other files' })).toContainText('index.html')
  await importAll(page, 2)
  expect(await textOf(page, 'Refunds_65540.html')).toBe(REFUNDS)
  await page.getByRole('link', { name: 'Refunds' }).click()
  await expect(page.getByRole('img', { name: 'Flow' })).toHaveJSProperty('naturalWidth', 120)
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'the terms' }).click()])
  expect(fs.readFileSync(await download.path(), 'utf8')).toMatch(/^%PDF/)
  await page.getByRole('link', { name: 'booked twice' }).click()
  await expect(page).toHaveURL(/\/designs\/\d+#s-double-entry$/)

  await page.goto(`/teams/${team.slug}/import`)
  const notes = {
    'Depots.md': 'See [[Routes#Tolls]].\n\n:::warning\n![[map.png]]\n:::\n',
    'Routes.md': 'By road. %%Ask about the budget.%%\n\n## Tolls\n',
    'files/map.png': PICTURE,
  }
  await choose(page, 'Choose a folder', writeFolder(notes))
  await expect(page.getByText('Remarks that Obsidian hides between %% and %% were left out: line 1.')).toBeVisible()
  await importAll(page, 2)
  expect(await textOf(page, 'Routes.md')).toBe('By road.\n\n## Tolls\n')
  await page.getByRole('link', { name: 'Depots' }).click()
  await expect(page.locator('.prose .alert img')).toHaveJSProperty('naturalWidth', 120)
  await page.getByRole('link', { name: 'Routes > Tolls' }).click()
  await expect(page).toHaveURL(/\/designs\/\d+#s-tolls$/)
})

test('an archive past a limit is refused with the reason', async ({ team }) => {
  const page = await openImport(team)
  await choose(page, 'Choose a folder', writeFolder({ [`${'a/'.repeat(33)}0001-deep.md`]: '# Deep\n' }))
  await expect(page.getByRole('alert').filter({ hasText: 'folders more than 32 deep' })).toBeFocused()
  await audit(page)
})

function writeFolder(files: Record<string, string | Buffer>): string {
  const folder = test.info().outputPath('decisions')
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    fs.writeFileSync(path.join(folder, name), content)
  }
  return folder
}

async function openImport(team: TestTeam): Promise<Page> {
  const { page } = await team.signInAs('Ada Admin', 'admin')
  await page.goto(`/teams/${team.slug}/import`)
  return page
}

async function choose(page: Page, button: string, files: string | string[]): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByRole('button', { name: button }).click()])
  await chooser.setFiles(files)
}

function finished(page: Page): Locator {
  return page.locator('.notice', { hasText: 'The import is finished.' })
}

/** Imports designs that name no status as accepted. */
async function importAll(page: Page, designs: number): Promise<void> {
  await page.getByLabel('State for all: No status').selectOption('Accepted')
  await page.getByRole('button', { name: `Import ${designs} designs` }).click()
  await expect(finished(page)).toContainText(`${designs} designs imported`)
}

/** Returns the stored text of the design that a file became. */
async function textOf(page: Page, file: string): Promise<string> {
  const design = await page.getByRole('row', { name: file }).getByRole('link').getAttribute('href')
  return await (await page.request.get(`${design}/export`)).text()
}
