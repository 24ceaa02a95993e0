// After a restore from a backup, an operator opens the server, browsers send back the text that the backup lacks, and an admin names its authors.
import { readFile } from 'node:fs/promises'
import { audit, expect, freshServer, test as base } from '../fixtures/quorum.ts'
import { storedCopies, writeUrl } from '../fixtures/pages/device.ts'
import { editor, exportedText, hydrated, openChecks, openVerdict, saved, status, submitReview, typeAtEnd } from '../fixtures/pages/proposal.ts'

// A restore replaces the whole database, so no other test shares this server.
const test = base.extend({ quorum: [freshServer, { scope: 'worker' }] })

test('text written after the backup comes back, and approvals wait until an admin names its authors', async ({ team, quorum, servers }, info) => {
  team.allowErrors(/status of (404|409|503)|response code: 503/)
  const [ann, ben] = [await team.signInAs('Ann'), await team.signInAs('Ben')]
  const [admin, rita] = [await team.signInAs('Ada Admin', 'admin'), await team.signInAs('Rita', 'commenter')]
  quorum.sql(`update accounts set operator = true where email = '${admin.email}'`)
  const leaver = await team.signInAs('Lee')
  const api = team.restClient(ann.email)
  const ledger = await api.createDesign('Ledger', '# Ledger\n\n')
  const [write, review] = [writeUrl(team, ledger), writeUrl(team, ledger).replace(/write$/, 'review')]
  for (const { page } of [ann, ben]) await page.goto(write)
  await typeAtEnd(ann.page, 'In the backup.')
  await saved(ann.page)
  const backup = info.outputPath('quorum.tar')
  quorum.command('backup', backup)

  // Both write on. Ann adds words that Ben never sees, starts a design that the backup lacks, and leaves.
  await expect(editor(ben.page)).toContainText('In the backup.')
  await typeAtEnd(ann.page, ' By Ann.')
  await expect(editor(ben.page)).toContainText('By Ann.')
  await typeAtEnd(ben.page, ' By Ben.')
  await saved(ben.page)
  await expect(editor(ann.page)).toContainText('By Ben.')
  await ben.context.setOffline(true)
  await expect(status(ben.page)).toContainText('Offline')
  await typeAtEnd(ann.page, ' Alone.')
  await saved(ann.page)
  await ann.page.goto(writeUrl(team, await api.createDesign('Cache', '# Cache\n\nIt forgets.\n')))
  await expect.poll(() => storedCopies(ann.page)).toContain('Cache: 0')
  await ann.page.goto('/settings')
  // Rita reads a revision that the backup lacks.
  await api.send(ledger.proposal)
  await rita.page.goto(review)
  await hydrated(rita.page)
  await expect(await openVerdict(rita.page)).toContainText('Your review of revision 1')

  quorum.command('account', 'suspend', '--email', leaver.email)
  await expect.poll(() => quorum.output).toContain('action="suspended"')
  const log = { name: 'quorum.log', mimeType: 'text/plain', buffer: Buffer.from(quorum.output) }
  await servers.interrupt(quorum, 'SIGKILL')
  quorum.emptyDatabase()
  quorum.command('restore', backup)
  await quorum.start()

  // Nobody but the operator comes in, and no browser removes anything meanwhile.
  await ann.page.reload()
  await expect(ann.page.getByRole('heading', { name: 'Quorum is closed for now' })).toBeVisible()
  await audit(ann.page)
  await admin.page.goto('/')
  await admin.page.getByRole('link', { name: 'Open it…' }).click()
  const choosing = admin.page.waitForEvent('filechooser')
  await hydrated(admin.page)
  await admin.page.getByRole('button', { name: 'Choose the log…' }).click()
  await (await choosing).setFiles(log)
  await expect(admin.page.getByRole('list', { name: 'Changes to repeat' }).getByRole('listitem')).toHaveText([new RegExp(`Account suspended.*${leaver.email}`)])
  await admin.page.getByRole('link', { name: /^Accounts/ }).click()
  await expect(admin.page.getByText(leaver.email)).toBeVisible()
  await admin.page.getByRole('link', { name: /^Status/ }).click()
  await admin.page.getByRole('button', { name: 'Open to everybody…' }).click()
  await expect(admin.page.getByRole('dialog', { name: 'Open Quorum, although one change is not ticked?' })).toBeVisible()
  await admin.page.keyboard.press('Escape')
  await admin.page.getByLabel('Repeated').check()
  await admin.page.getByRole('button', { name: 'Admit somebody else…' }).click()
  await admin.page.getByRole('dialog').getByLabel('E-mail').fill(ann.email)
  await admin.page.getByRole('button', { name: 'Admit', exact: true }).click()
  await expect(admin.page.getByText('Admitted', { exact: true })).toBeVisible()
  await audit(admin.page)
  await ann.page.getByRole('link', { name: 'Try again' }).click()
  await admin.page.getByRole('button', { name: 'Open to everybody…' }).click()
  await admin.page.getByRole('dialog', { name: 'Open Quorum to everybody?' }).getByRole('button', { name: 'Open to everybody' }).click()
  await expect(admin.page.getByText('It is open to everybody.')).toBeVisible()
  await expect(admin.page.getByRole('link', { name: 'Open it…' })).toBeHidden()

  // Ben's open page sends back Ann's words too.
  await ben.context.setOffline(false)
  await expect.poll(() => exportedText(ben.page)).toBe('# Ledger\n\nIn the backup. By Ann. By Ben.')

  // The design that the backup lacks is still on Ann's device.
  await ann.page.getByText('Stored texts').click()
  const downloading = ann.page.waitForEvent('download')
  await ann.page.getByRole('button', { name: 'Download “Cache”' }).click()
  expect(await readFile(await (await downloading).path(), 'utf8')).toBe('# Cache\n\nIt forgets.\n')

  // Her stored copy brings back the rest, which the server knows to be hers. Ben writes on in the page that he had open.
  await ann.page.goto(write)
  await expect(editor(ben.page)).toContainText('Alone.')
  await typeAtEnd(ben.page, ' And on.')
  await saved(ben.page)
  expect(await exportedText(ann.page)).toBe('# Ledger\n\nIn the backup. By Ann. By Ben. Alone. And on.')

  // The number of the revision that Rita has read is not given out again.
  await expect(rita.page.locator('.bar-status')).toHaveText('Draft')
  expect(await api.send(ledger.proposal)).toBe(101)
  const verdict = await openVerdict(rita.page)
  await verdict.getByRole('radio', { name: /^Approve/ }).check()
  await verdict.getByRole('button', { name: 'Approve' }).click()
  await expect(verdict).toContainText('was lost when Quorum was restored')
  await rita.page.reload()
  await hydrated(rita.page)
  await rita.page.getByRole('link', { name: 'Go to revision 101' }).click()
  await expect(rita.page.getByText('And on.').first()).toBeVisible()
  await submitReview(rita.page, 'Approve', 'Fine.')
  await expect(await openChecks(rita.page)).toContainText('Rita approved revision 101.')

  await admin.page.goto(review)
  await hydrated(admin.page)
  const gate = (await openChecks(admin.page)).getByRole('region', { name: 'Things left' })
  await expect(gate.getByText('Not met:')).toHaveCount(1)
  await expect(gate).toContainText('the browser of Ben sent back text that the backup lacked')
  await expect(api.merge(ledger.proposal, 101)).rejects.toThrow('gate-not-met')
  await gate.getByText('Name the authors', { exact: true }).click()
  const emails = gate.getByLabel(/^E-mail addresses/)
  await expect(emails).toHaveValue(ben.email)
  await emails.fill(`${ben.email}, ${ann.email}`)
  await audit(admin.page)
  await gate.getByRole('button', { name: 'Record as authors' }).click()
  await expect(gate).toContainText('Nothing left to do')
  await api.merge(ledger.proposal, 101)
  await admin.page.goto(`/teams/${team.slug}/designs/1/history`)
  await expect(admin.page.getByText('recorded that Ann and Ben wrote the text that the backup lacked')).toBeVisible()
})
