// Designs: creating, importing, renaming, archiving and deleting them, proposing and closing changes, and decisions.
import { expect, test } from '../fixtures/quorum.ts'
import { filterBy, rows } from '../fixtures/pages/design-list.ts'
import { bar, editor, exportedText, hydrated, importDesign, openDetails, saved, status, typeAtEnd } from '../fixtures/pages/proposal.ts'
import type { Design, RestClient } from '../fixtures/clients/program.ts'

/** Rejected requests show up as console errors. */
const REJECTED = /status of (403|404|409|422)/

test('a design is created from a template with its own title', async ({ team }) => {
  const { page } = await team.signInAs('Ann')
  await page.goto(`/teams/${team.slug}/designs/new`)
  await hydrated(page)
  await page.getByLabel('Title').fill('One queue less')
  await page.getByRole('radio', { name: /Decision record/ }).check()
  await page.getByRole('switch', { name: /^Restricted/ }).check()
  await page.getByRole('button', { name: 'Create' }).click()
  await page.waitForURL(/\/designs\/1\/write$/)
  await expect(editor(page)).toContainText('One queue less')
  await expect(editor(page)).toContainText('Context')
  await expect(editor(page)).toBeFocused()
  const hint = page.locator('[data-hint^="What exists today"]')
  await expect(hint).toHaveCount(1)
  await page.keyboard.type('Two queues.')
  await expect(hint).toHaveCount(0)
  await page.locator('[data-hint]').first().locator('..').click()
  await page.keyboard.type('In short.')
  await expect.poll(() => exportedText(page)).toContain('In short.\n\n## Context\n\nTwo queues.\n\n## Options')
  expect(await page.getByText('your approval will not count').count()).toBe(0)
  await expect(page.getByRole('heading', { level: 1, name: 'One queue less' })).toBeVisible()
  await expect(page.getByText('Restricted', { exact: true })).toBeVisible()
  await expect(status(page)).toContainText('Saved')
})

test('a design is imported unchanged by paste, file and drop', async ({ team }) => {
  const { page } = await team.signInAs('Ann')
  const exported = async (): Promise<string> => await (await page.request.get(page.url().replace(/write$/, 'export?as=imported'))).text()

  const pasted = '---\ntitle: From the front matter\n---\n\n# A heading\n\nPasted.\n'
  await page.goto(`/teams/${team.slug}/designs/new`)
  await hydrated(page)
  await page.getByRole('button', { name: 'Import a file or folder…' }).click()
  await page.getByLabel('Or paste the text').fill(pasted)
  await page.getByRole('button', { name: 'Import' }).click()
  await page.waitForURL(/\/designs\/1\/write$/)
  await expect(page.getByRole('heading', { level: 1, name: 'From the front matter' })).toBeVisible()
  expect(await exported()).toBe(pasted)

  const file = '\ufeff# Of a file\r\n\r\nWith CRLF — and “quotes”.\r\n'
  await importDesign(page, team.slug, 'file.md', file)
  await expect(page.getByRole('heading', { level: 1, name: 'Of a file' })).toBeVisible()
  expect(Buffer.from(await (await page.request.get(page.url().replace(/write$/, 'export?as=imported'))).body())).toEqual(Buffer.from(file))

  await page.goto(`/teams/${team.slug}/designs/new?from=file`)
  await hydrated(page)
  const dropped = '# Dropped\n\nFrom the desktop.\n'
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer()
    transfer.items.add(new File([text], 'dropped.md', { type: 'text/markdown' }))
    return transfer
  }, dropped)
  await page.locator('.drop').dispatchEvent('drop', { dataTransfer })
  await expect(page.getByRole('status').filter({ hasText: 'dropped.md' })).toBeVisible()
  await page.getByLabel(/^Title/).fill('A title of my own')
  await page.getByRole('button', { name: 'Import' }).click()
  await page.waitForURL(/\/designs\/3\/write$/)
  await expect(page.getByRole('heading', { level: 1, name: 'A title of my own' })).toBeVisible()
  expect(await exported()).toBe(dropped)
})

test('a draft opens in its editor, an accepted design at its accepted text, and each page names its design', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const api = team.restClient(ann.email)
  await api.createDesign('Proposed', '# Proposed\n')
  await createMergedDesign(api, team.restClient(team.addMember('Rita', 'commenter')), 'Decided', '# Decided\n')
  const { page } = ann
  // A narrower bar leaves out the team.
  await page.setViewportSize({ width: 1500, height: 800 })
  for (const [title, address] of [['Proposed', /\/designs\/1\/write$/], ['Decided', /\/designs\/2$/]] as const) {
    await page.goto(`/teams/${team.slug}`)
    await hydrated(page)
    await rows(page).getByRole('link', { name: title, exact: true }).click()
    await page.waitForURL(address)
    const breadcrumb = page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link').first()
    await expect(breadcrumb).toHaveText(`Team ${team.slug}`)
    await expect(breadcrumb).toHaveAttribute('href', `/teams/${team.slug}`)
    await page.getByRole('button', { name: 'Menu', exact: true }).click()
    await expect(page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: `Team ${team.slug}` })).toHaveAttribute('aria-current', 'true')
  }
})

test('a design is renamed in place, archived, restored, and deleted unless it has a decision', async ({ team }) => {
  team.allowErrors(REJECTED)
  const { page, email } = await team.signInAs('Ada Admin', 'admin')
  const api = team.restClient(email)
  await api.createDesign('Befor', '# Another heading\n')
  await createMergedDesign(api, team.restClient(team.addMember('Rita', 'commenter')), 'Decided', '# Decided\n\nAfter D-1.\n')
  await page.goto(`/teams/${team.slug}/designs/1`)
  await hydrated(page)
  const title = bar(page).getByRole('heading', { level: 1 })
  for (const [typed, key] of [['Nothing', 'Escape'], [' ', 'Enter'], ['Before', 'Enter']] as const) {
    await title.click()
    await expect(page.getByRole('textbox', { name: 'Title' })).toBeFocused()
    await page.keyboard.type(typed)
    await page.keyboard.press(key)
    await expect(title).toHaveText(typed === 'Before' ? 'Before' : 'Befor')
    await expect(title).toBeFocused()
  }
  await expect(page).toHaveTitle(/Before · D-1/)
  await (await openDetails(page)).getByRole('link', { name: 'Activity' }).click()
  await expect(page.getByRole('main').getByRole('listitem')).toHaveText([/Ada Admin renamed it from “Befor” to “Before”/, /Ada Admin \(via command line\) imported it as “Befor”/])

  await page.goto(`/teams/${team.slug}/designs/1?details=open`)
  const details = page.getByRole('complementary', { name: 'Details' })
  await details.getByRole('button', { name: 'Archive' }).click()
  await expect(page.getByText('The design is archived and read-only.')).toBeVisible()
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await expect(rows(page)).toHaveText([/Decided/])
  await filterBy(page, 'Archived')
  await expect(rows(page)).toHaveText([/Before/])
  await rows(page).getByRole('link', { name: 'Before' }).click()
  await (await openDetails(page)).getByRole('button', { name: 'Unarchive' }).click()
  await expect(page.getByText('The design is archived')).toHaveCount(0)
  await expect(details.getByRole('button', { name: 'Archive', exact: true })).toBeVisible()
  await details.getByRole('button', { name: 'Delete…' }).click()
  const dialog = page.getByRole('dialog', { name: 'Delete this design' })
  await expect(dialog.getByRole('region', { name: 'What depends on it' })).toContainText('D-2 refers to it')
  await dialog.getByRole('textbox').fill('before')
  await dialog.getByRole('button', { name: 'Delete permanently' }).click()
  await expect(dialog.getByRole('alert')).toContainText('To delete this design, type its exact title: Before')
  await dialog.getByRole('textbox').fill('Before')
  await dialog.getByRole('button', { name: 'Delete permanently' }).click()
  await page.waitForURL(new RegExp(`/teams/${team.slug}$`))
  await expect(rows(page)).toHaveText([/Decided/])

  await page.goto(`/teams/${team.slug}/designs/2`)
  await hydrated(page)
  await page.getByRole('button', { name: 'More about this design' }).click()
  await expect(page.getByRole('group', { name: 'More about this design' }).getByRole('button')).toHaveText(['Print or save as PDF', 'Rename', 'Mark as implemented…', 'Set re-check date…', 'End…', 'Archive', 'Move to another team…'])
  await page.getByRole('button', { name: 'Rename' }).click()
  await page.getByRole('textbox', { name: 'Title' }).fill('Settled')
  await page.keyboard.press('Tab')
  await expect(page).toHaveTitle(/D-2 Settled/)
})

test('a change to an accepted design is proposed, closed with a reason and reopened', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const api = team.restClient(ann.email)
  await createMergedDesign(api, team.restClient(team.addMember('Rita', 'commenter')), 'Ledger', '# Ledger\n\nOne replica.\n')
  const { page } = ann
  await page.goto(`/teams/${team.slug}/designs/1`)
  await hydrated(page)
  await page.getByRole('button', { name: 'Propose a change' }).click()
  const propose = page.getByRole('dialog', { name: 'Propose a change' })
  await propose.getByLabel('Title').fill('Three replicas')
  await propose.getByLabel('Why').fill('One is not enough.')
  await propose.getByRole('button', { name: 'Propose', exact: true }).click()
  await page.waitForURL(/\/designs\/1\/proposals\/2\/write$/)
  await expect(editor(page)).toContainText('One replica.')
  await typeAtEnd(page, '\nMake it three.\n')
  await saved(page)

  await page.getByRole('button', { name: 'More about this proposal' }).click()
  await page.getByRole('button', { name: 'Close…' }).click()
  const close = page.getByRole('dialog', { name: 'Close this proposal' })
  await close.getByLabel('Why?').fill('Overtaken by events.')
  await close.getByRole('button', { name: 'Close proposal' }).click()
  await expect(page.getByText('Closed: Overtaken by events.')).toBeVisible()
  await expect(editor(page)).toHaveAttribute('contenteditable', 'false')
  await expect(page.getByRole('button', { name: /Send/ })).toHaveCount(0)

  await page.getByRole('button', { name: 'Reopen' }).click()
  await expect(page.getByText('Closed: Overtaken by events.')).toHaveCount(0)
  await expect(editor(page)).toHaveAttribute('contenteditable', 'true')
  await typeAtEnd(page, 'After all.\n')
  await saved(page)
  await page.goto(`/teams/${team.slug}/designs/1?details=open`)
  await expect(page.getByRole('region', { name: 'Proposals' }).getByRole('listitem')).toHaveText([/Draft.*Three replicas.*One is not enough/])
})

/** Creates a design and merges its first proposal. */
async function createMergedDesign (author: RestClient, reviewer: RestClient, title: string, markdown: string): Promise<Design> {
  const design = await author.createDesign(title, markdown)
  const revision = await author.send(design.proposal)
  await reviewer.review(design.proposal, revision, 'approve')
  await author.merge(design.proposal, revision)
  return design
}
