// A restricted design holds a secret word, which reaches its readers and no other member.
import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { takeAccess } from '../fixtures/disruptions.ts'
import { storedCopies, writeUrl } from '../fixtures/device.ts'
import { editor, hydrated, saved, status, typeAtEnd } from '../fixtures/proposal.ts'
import { audit, expect, test, type Person, type TestTeam } from '../fixtures/quorum.ts'

const SECRET = /zanzibar/i
const TEXT = '# Zanzibar merger\n\nThe takeover of Zanzibar builds on D-1.\n\n```architecture\nservice zanzibar "Zanzibar"\n```\n'

test('no page, list, export, search, socket or REST address gives another member the word', async ({ team }) => {
  const [ann, bo] = [await team.signInAs('Ann'), await team.signInAs('Bo')]
  const { shows, silent, rest } = await writeDesigns(team, ann, bo)
  // Before the design is restricted Bo finds the word in all these places, which proves that the search below can find it.
  const [api, t] = [team.restClient(bo.email), `/teams/${team.slug}`]
  const ask = async (path: string): Promise<string> => await (await bo.context.request.get(path, { headers: path.startsWith('/api/') ? { authorization: `Bearer ${api.token}` } : {} })).text()
  for (const path of [...shows, ...rest]) expect.soft(await ask(path), path).toMatch(SECRET)
  await takeAccess(bo.context, () => restrict(ann.page, team))

  const received = record(bo.page)
  for (const path of rest) expect.soft(await ask(path), path).not.toMatch(SECRET)
  for (const path of [...shows, ...silent]) {
    await bo.page.goto(path)
    await hydrated(bo.page)
    expect.soft(await bo.page.content(), path).not.toMatch(SECRET)
  }

  // Ann works on it while Bo's page listens. Her last change is one that he may see, so he has heard all the others by then.
  await bo.page.goto(t)
  await hydrated(bo.page)
  await ann.page.goto(`${t}/designs/2/proposals/2/write`)
  await typeAtEnd(ann.page, 'Zanzibar agrees.')
  await saved(ann.page)
  await team.restClient(ann.email).createDesign('Public takeover', '# Public takeover\n')
  await expect(bo.page.getByRole('main').getByRole('link', { name: 'Public takeover' })).toBeVisible()
  await bo.page.keyboard.press('Control+k')
  await bo.page.keyboard.type('takeover')
  await expect(bo.page.getByRole('dialog').getByRole('option', { name: /Public takeover/ }).first()).toBeVisible()
  expect(await bo.page.content()).not.toMatch(SECRET)
  const all = await Promise.all(received)
  expect(all.join()).toContain('Public takeover')
  expect(all.filter((text) => SECRET.test(text))).toEqual([])
})

test('a writer who loses access far down a long text is shown the unsaved changes', async ({ team }) => {
  const [ann, bo] = [await team.signInAs('Ann'), await team.signInAs('Bo')]
  const api = team.restClient(ann.email)
  await api.createDesign('Ledger', '# Ledger\n')
  await bo.page.goto(writeUrl(team, await api.createDesign('Zanzibar merger', TEXT + '\nMore.\n'.repeat(100))))
  await hydrated(bo.page)
  await saved(bo.page)
  await bo.context.setOffline(true)
  await typeAtEnd(bo.page, 'Last words')
  await takeAccess(bo.context, () => restrict(ann.page, team))
  await bo.context.setOffline(false)
  const warning = bo.page.getByRole('region', { name: 'Unsaved changes' })
  await expect(warning).toBeFocused()
  await expect(warning.getByText('This proposal is no longer available to you.')).toBeInViewport()
})

test('restricting tells another member in their open editor, and adding them as a reader lets them back in', async ({ team }) => {
  const [ann, bo] = [await team.signInAs('Ann'), await team.signInAs('Bo')]
  const api = team.restClient(ann.email)
  await api.createDesign('Ledger', '# Ledger\n')
  const design = await api.createDesign('Zanzibar merger', TEXT)
  await bo.page.goto(writeUrl(team, design))
  await expect(editor(bo.page)).toHaveAttribute('contenteditable', 'true')
  const giveBack = await takeAccess(bo.context, () => restrict(ann.page, team))
  await expect(status(bo.page)).toContainText('You no longer have access')
  await expect(editor(bo.page)).toHaveAttribute('contenteditable', 'false')

  const readers = ann.page.getByRole('region', { name: 'Readers' })
  await readers.getByLabel('New reader').fill(bo.email)
  await ann.page.keyboard.press('Enter')
  await expect(readers.getByRole('listitem').filter({ hasText: 'Bo' })).toBeVisible()
  await giveBack()
  await audit(ann.page)
  await bo.page.reload()
  await expect(editor(bo.page)).toContainText('The takeover')
})

test('the next page load removes the copy, the drafts and the recent choices of a design that was restricted', async ({ team }) => {
  const [ann, bo] = [await team.signInAs('Ann'), await team.signInAs('Bo')]
  const api = team.restClient(ann.email)
  const designs = [await api.createDesign('Ledger', '# Ledger\n'), await api.createDesign('Zanzibar merger', TEXT)]
  for (const [at, word] of ['Ledger', 'Zanzibar'].entries()) {
    await bo.page.goto(`/teams/${team.slug}/designs/${at + 1}`)
    await hydrated(bo.page)
    await bo.page.keyboard.press('Control+k')
    await bo.page.keyboard.type(word)
    await bo.page.getByRole('dialog').getByRole('option', { name: new RegExp(`D-${at + 1}.*${word}`) }).first().click()
    await bo.page.goto(writeUrl(team, designs[at]!))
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
  await takeAccess(bo.context, () => restrict(ann.page, team))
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

/** Writes D-1, which names D-2, and the secret D-2 with a decision and a proposal that Bo is asked to review. Returns the addresses to try. */
async function writeDesigns (team: TestTeam, ann: Person, bo: Person): Promise<Record<'shows' | 'silent' | 'rest', string[]>> {
  const [api, reviewer] = [team.restClient(ann.email), team.restClient(bo.email)]
  for (const [title, text] of [['Ledger', '# Ledger\n\nSee D-2.\n'], ['Zanzibar merger', TEXT]] as const) {
    const { proposal } = await api.createDesign(title, text)
    await api.send(proposal, bo.email)
    await reviewer.review(proposal, 1, 'approve')
    await api.merge(proposal, 1)
  }
  const open = await api.propose(2, 'Zanzibar, later', 'Zanzibar needs time.')
  await ann.page.goto(`/teams/${team.slug}/designs/2/proposals/2/write`)
  await typeAtEnd(ann.page, 'Later.')
  await saved(ann.page)
  await api.send(open, bo.email)
  const t = `/teams/${team.slug}`
  const [d, v1] = [`${t}/designs/2`, `/api/v1${t}/designs`]
  return {
    shows: [
      '/', '/?teams=all', t, `${t}?q=takeover`, `${t}/map`, `${t}/designs/1`, d, `${d}/history`, `${d}/decisions/1`, `${d}/proposals/1/read`,
      ...['', '/write', '/read', '/review', '/architecture', '/history'].map((view) => `${d}/proposals/2${view}`),
    ],
    silent: [`${t}?archived=1`, `${t}/people`, `${t}/designs/1/history`, `${t}/designs/1/proposals/1/read`, '/settings'],
    rest: [`${d}/export`, `${d}/proposals/2/export`, v1, `${v1}/2/text`, `${v1}/2/proposals`, `/api/v1/proposals/${open.id}/text`],
  }
}

/** Restricts D-2 on its page. */
async function restrict (page: Page, team: TestTeam): Promise<void> {
  await page.goto(`/teams/${team.slug}/designs/2?details=open`)
  await hydrated(page)
  await page.getByText('Restrict this design').click()
  await page.getByRole('button', { name: 'Restrict', exact: true }).click()
  await expect(page.getByRole('region', { name: 'Readers' })).toContainText('Ann')
}

/** Collects every page, answer of an operation and socket message that a page receives from now on. */
function record (page: Page): Array<Promise<string>> {
  const received: Array<Promise<string>> = []
  page.on('requestfinished', (request) => {
    if (request.url().includes('/pkg/')) return
    // The browser drops a body when it leaves the page.
    received.push(request.response().then(async (response) => await response?.text() ?? '').catch(() => ''))
  })
  page.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => received.push(Promise.resolve(payload.toString()))))
  return received
}
