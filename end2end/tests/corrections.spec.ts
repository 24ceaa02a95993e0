// An admin corrects an imported design on its page.
import { audit, expect, test } from '../fixtures/quorum.ts'

test('an imported design opens its PDF, is corrected, and its import is undone', { tag: '@prove' }, async ({ team }) => {
  const { page } = await team.signInAs('Ada Admin', 'admin')
  await page.goto(`/teams/${team.slug}/import`)
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByRole('button', { name: /^Choose.* zip/ }).click()])
  await chooser.setFiles([
    { name: '0007-ledger.md', mimeType: 'text/markdown', buffer: Buffer.from('# Ledger\n\nDate: 2018\n\nSee [the paper](raft.pdf).\n') },
    { name: 'raft.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.4\n') },
  ])
  await page.getByLabel('State for all: No status').selectOption('Accepted')
  await page.getByRole('button', { name: 'Import 1 design' }).click()
  await expect(page.locator('.notice', { hasText: 'The import is finished.' })).toBeVisible()
  await page.goto(`/teams/${team.slug}/designs/7`)
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('link', { name: 'the paper' }).click()])
  expect(download.suggestedFilename()).toBe('raft.pdf')

  const dialog = page.getByRole('dialog', { name: 'Correct the import' })
  await page.getByRole('button', { name: 'More about this design' }).click()
  await page.getByText('Correct the import…').click()
  await dialog.getByLabel('Title').fill('One ledger')
  await dialog.getByLabel('State').selectOption('Rejected')
  await dialog.getByLabel('Authors').fill('Owen; Bo')
  await dialog.getByLabel('Date').fill('2018-02-05')
  await audit(page)
  await dialog.getByRole('button', { name: 'Correct', exact: true }).click()
  await expect(page).toHaveTitle(/One ledger/)

  await page.goto(`/teams/${team.slug}/designs/7?details=open`)
  await expect(page.getByText('Written by Owen, Bo')).toBeVisible()
  await page.getByRole('button', { name: 'Correct the import…' }).click()
  await expect(dialog.getByLabel('State')).toHaveValue('Rejected')
  await dialog.getByRole('button', { name: 'Undo the import' }).click()
  await expect(page.getByText(/is archived/)).toBeVisible()
})
