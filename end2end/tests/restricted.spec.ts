// Share, and what restricting a design does to the open pages and the device of a member who is not among its readers.
import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { takeAccess } from '../fixtures/network/disruptions.ts'
import { storedCopies, writeUrl } from '../fixtures/pages/device.ts'
import { Hands } from '../fixtures/browser/hands.ts'
import { editor, hydrated, saved, status, typeAtEnd, writable } from '../fixtures/pages/proposal.ts'
import { audit, expect, test, type TestTeam } from '../fixtures/quorum.ts'
import { participant, restrictToListed, share } from '../fixtures/pages/share.ts'
import { callAs } from '../fixtures/clients/rpc.ts'

const SECRET = /zanzibar/i
const TEXT = '# Zanzibar merger\n\nThe takeover of Zanzibar builds on D-1.\n\n```architecture\nservice zanzibar "Zanzibar"\n```\n'

test('a writer who loses access far down a long text is shown the unsaved changes', async ({ team }) => {
  const [ann, bo] = [team.addMember('Ann'), await team.signInAs('Bo')]
  const api = team.restClient(ann)
  await api.createDesign('Ledger', '# Ledger\n')
  await bo.page.goto(writeUrl(team, await api.createDesign('Zanzibar merger', TEXT + '\nMore.\n'.repeat(100))))
  await hydrated(bo.page)
  await writable(bo.page)
  await saved(bo.page)
  await bo.context.setOffline(true)
  await typeAtEnd(bo.page, 'Last words')
  await expect(status(bo.page)).toContainText(/Offline, \d+ changes? kept on this device/)
  await takeAccess(bo.context, () => callAs(team, ann, 'sharing/restrict', { team: team.slug, number: 2 }))
  await bo.context.setOffline(false)
  const warning = bo.page.getByRole('region', { name: 'Unsaved changes' })
  await expect(warning).toBeFocused()
  await expect(warning.getByText('This text is no longer available to you.')).toBeInViewport()
})

test('Share restricts a design under an open editor, lets its writer back in by asking, and asks before it opens the design', async ({ team }) => {
  const [ann, bo] = [await team.signInAs('Ann'), await team.signInAs('Bo')]
  team.addMember('Bob Other')
  team.addMember('Rosalie')
  const api = team.restClient(ann.email)
  await api.createDesign('Ledger', '# Ledger\n')
  const design = await api.createDesign('Zanzibar merger', TEXT + '\nMore.\n'.repeat(100))
  await bo.page.goto(writeUrl(team, design))
  await writable(bo.page)
  const giveBack = await takeAccess(bo.context, () => restrict(ann.page, team))
  await expect(status(bo.page)).toContainText('You no longer have access')
  await expect(editor(bo.page)).toHaveAttribute('contenteditable', 'false')

  const [hands, button] = [new Hands(ann.page), ann.page.getByRole('button', { name: 'Share' })]
  await hands.press('Escape')
  await expect(button).toBeFocused()
  await hands.wheel(900)
  await hands.press('Enter')
  await hands.type('b')
  await expect(share(ann.page).getByRole('option')).toHaveText([/Bo .*Will get access/, /Bob Other/])
  await audit(ann.page)
  for (const key of ['ArrowDown', 'ArrowUp', 'Enter']) await hands.press(key)
  const ask = share(ann.page).getByRole('button', { name: 'Ask', exact: true })
  await hands.click(ask)
  await expect(participant(ann.page, 'Bo')).toContainText('Asked to take a look')
  await enterBeforeNames(ann.page, 'ali')
  await expect(share(ann.page).getByRole('option')).toHaveText([/Rosalie .*Will get access/])
  await enterBeforeNames(ann.page, 'bob other')
  await hands.click(ask)
  await expect(participant(ann.page, 'Bob Other')).toContainText('Asked to take a look')
  await expect(participant(ann.page, 'Rosalie')).toBeHidden()
  await hands.click(share(ann.page).getByRole('button', { name: 'Remove Bob Other' }))
  await expect(participant(ann.page, 'Bob Other')).toBeHidden()
  await share(ann.page).getByRole('combobox').fill('sam@example.com')
  await expect(share(ann.page)).toContainText('to invite them')

  await bo.page.goto('/')
  await giveBack()
  await expect(bo.page.getByRole('main')).toContainText('Ann asked you to take a look')
  await bo.page.getByRole('main').getByRole('link', { name: 'Zanzibar merger' }).click()
  await expect(participant(ann.page, 'Bo')).toContainText('Took a look')
  await bo.page.goto('/')
  await expect(bo.page.getByRole('main')).not.toContainText('take a look')

  await hands.click(share(ann.page).getByRole('button', { name: 'Remove Bo' }))
  await expect(participant(ann.page, 'Bo')).toBeHidden()
  await hands.click(share(ann.page).getByRole('switch'))
  await expect(share(ann.page).getByRole('switch')).toBeChecked()
  await hands.click(share(ann.page).getByRole('button', { name: 'Open to the team' }))
  await expect(share(ann.page)).toContainText(/Everyone in .* can see it/)
})

test('the next page load removes the copy, the drafts and the recent choices of a design that was restricted', async ({ team }) => {
  const [ann, bo] = [team.addMember('Ann'), await team.signInAs('Bo')]
  const api = team.restClient(ann)
  const designs = [await api.createDesign('Ledger', '# Ledger\n'), await api.createDesign('Zanzibar merger', TEXT)]
  for (const [at, word] of ['Ledger', 'Zanzibar'].entries()) {
    await bo.page.goto(`/teams/${team.slug}/designs/${at + 1}`)
    await hydrated(bo.page)
    await bo.page.keyboard.press('ControlOrMeta+k')
    await bo.page.keyboard.type(word)
    await bo.page.getByRole('dialog').getByRole('option', { name: new RegExp(`${word}.*D-${at + 1}`) }).first().click()
    await bo.page.goto(writeUrl(team, designs[at]!))
    await writable(bo.page)
    await saved(bo.page)
    await expect.poll(async () => (await storedCopies(bo.page)).length).toBe(at + 1)
    await hydrated(bo.page)
    await bo.page.evaluate(`quorum.keepField('review ${designs[at]!.proposal.id}', 'About ${word}')`)
  }
  // One change never reaches the server.
  await bo.context.setOffline(true)
  await typeAtEnd(bo.page, 'Mine.')
  await expect(status(bo.page)).toContainText('Offline, 5 changes kept on this device')
  await bo.page.close()
  await takeAccess(bo.context, () => callAs(team, ann, 'sharing/restrict', { team: team.slug, number: 2 }))
  await bo.context.setOffline(false)

  const page = await bo.context.newPage()
  await page.goto('/readyz')
  expect(await everythingStored(page)).toMatch(/About Zanzibar/)
  await page.goto('/settings')
  await expect.poll(() => everythingStored(page)).not.toMatch(SECRET)
  expect(await storedCopies(page)).toEqual(['Ledger: 0'])
  expect(await everythingStored(page)).toMatch(/About Ledger/)
  expect(await everythingStored(page)).toContain(`/teams/${team.slug}/designs/1`)

  await page.getByRole('button', { name: 'Remove copies from this device' }).click()
  const downloading = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download the texts' }).click()
  expect(await readFile(await (await downloading).path(), 'utf8')).toBe('Mine.')

  // A reader's draft moves to the server.
  await callAs(team, bo.email, 'sharing/restrict', { team: team.slug, number: 1 })
  await page.reload()
  await expect.poll(() => everythingStored(page)).not.toMatch(/About Ledger/)
  expect(await page.evaluate(`quorum.keptField('review ${designs[0]!.proposal.id}', '/teams/${team.slug}')`)).toBe('About Ledger')
})

/** Returns all that the site has in `localStorage` and IndexedDB, as text. */
async function everythingStored (page: Page): Promise<string> {
  return await page.evaluate(async () => {
    const result = async <T>(request: IDBRequest<T>): Promise<T> => await new Promise((resolve) => { request.onsuccess = () => { resolve(request.result) } })
    const found: unknown[] = [{ ...localStorage }]
    for (const { name = '' } of await indexedDB.databases()) {
      const db = await result(indexedDB.open(name))
      for (const store of Array.from(db.objectStoreNames)) found.push(await result(db.transaction(store).objectStore(store).getAll()))
      db.close()
    }
    return JSON.stringify(found, (_, value: unknown) => value instanceof Uint8Array ? new TextDecoder().decode(value) : value)
  })
}

/** Fills Share's field and presses Enter in one task, so that no answer can arrive in between. */
async function enterBeforeNames (page: Page, words: string): Promise<void> {
  await share(page).getByRole('combobox').evaluate((field: HTMLInputElement, value) => {
    field.value = value
    field.dispatchEvent(new InputEvent('input', { bubbles: true }))
    field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }))
  }, words)
}

/** Restricts D-2 on its page. */
async function restrict (page: Page, team: TestTeam): Promise<void> {
  await page.goto(`/teams/${team.slug}/designs/2`)
  await hydrated(page)
  await restrictToListed(page)
}
