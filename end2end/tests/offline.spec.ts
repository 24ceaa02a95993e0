// Offline edits survive the page, and rejected edits leave the device only when the user chooses.
import type { Locator, Page } from '@playwright/test'
import { takeAccess } from '../fixtures/network/disruptions.ts'
import { openAccountMenu } from '../fixtures/pages/account-menu.ts'
import { audit, expect, test, type Person, type Role, type TestTeam } from '../fixtures/quorum.ts'
import type { Design } from '../fixtures/clients/program.ts'
import { bar, chooseMode, createDesign, editor, exportedText, hydrated, replaceWords, saved, status, typeAtEnd, writable } from '../fixtures/pages/proposal.ts'
import { callAs } from '../fixtures/clients/rpc.ts'

const STORED_OFFLINE = /Offline, \d+ changes? kept on this device/
const TEXT = '# Ledger\n\nEvery payment is written twice.\n'

test('offline edits survive a failed reload, and signing out warns about them', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  await openSaved(page, team, await team.restClient(email).createDesign('Ledger', TEXT))

  await test.step('offline edits survive a failed reload and are sent on reconnecting', async () => {
    await context.setOffline(true)
    await typeAtEnd(page, '\nIn the train.')
    // Wait for all of them: an edit that is not stored yet is not counted, and would be lost with the page.
    await expect(status(page)).toContainText('Offline, 14 changes kept on this device')
    const address = page.url()
    await expect(page.reload()).rejects.toThrow(/ERR_INTERNET_DISCONNECTED/)
    await context.setOffline(false)
    await page.goto(address)
    await saved(page)
    await expect(editor(page)).toContainText('In the train.')
    expect(await exportedText(page)).toBe(`${TEXT}\nIn the train.`)
  })

  await test.step('signing out warns about unsent changes first', async () => {
    await context.setOffline(true)
    await typeAtEnd(page, '\n\nKept.')
    await expect(status(page)).toContainText(STORED_OFFLINE)
    const dialog = page.getByRole('dialog', { name: 'Sign out and lose changes?' })
    const signOut = async (): Promise<void> => {
      if (await page.locator('#navigation').isHidden()) await bar(page).getByRole('button', { name: 'Menu' }).click()
      await openAccountMenu(page)
      await page.getByRole('button', { name: 'Sign out', exact: true }).click()
    }
    await signOut()
    await expect(dialog).toContainText(/\d+ changes are only on this device/)
    const [file] = await Promise.all([page.waitForEvent('download'), dialog.getByRole('button', { name: 'Download the texts' }).click()])
    expect(await readStream(file.createReadStream())).toBe(`${TEXT}\nIn the train.\n\nKept.`)
    await dialog.getByRole('button', { name: 'Stay signed in' }).click()
    await context.setOffline(false)
    await saved(page)
    expect(await exportedText(page)).toBe(`${TEXT}\nIn the train.\n\nKept.`)
    await signOut()
    await page.waitForURL(/\/sign-in$/)
  })
})

test('edits survive a tab crash and are sent by the next tab', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  let away = false
  await context.routeWebSocket(/\/sync\//, (socket) => {
    if (away) void socket.close({ code: 4509 })
    else socket.connectToServer()
  })
  await openSaved(page, team, await team.restClient(email).createDesign('Ledger', TEXT))
  await context.setOffline(true)
  await typeAtEnd(page, '\nLost with the tab?')
  await expect(status(page)).toContainText('Offline, 19 changes kept on this device')
  const address = page.url()
  await crash(page)
  await page.close()

  // The page loads but its socket cannot connect, so the text comes from the device.
  away = true
  await context.setOffline(false)
  const next = await context.newPage()
  await next.goto(address)
  await expect(editor(next)).toContainText('Lost with the tab?')
  await expect(status(next)).toContainText(STORED_OFFLINE)
  away = false
  await saved(next)
  expect(await exportedText(next)).toBe(`${TEXT}\nLost with the tab?`)
})

test('offline edits are not reported as stored when browser storage is unavailable', async ({ team }) => {
  const { page, context, email } = await team.signInAs('Ann')
  await context.addInitScript(() => {
    Object.defineProperty(window, 'indexedDB', { value: undefined })
  })
  await openSaved(page, team, await team.restClient(email).createDesign('Ledger', TEXT))
  await context.setOffline(true)
  await typeAtEnd(page, '\nIn the train.')
  await expect(status(page)).toContainText('Offline, 14 changes only in this page')
  await context.setOffline(false)
  await saved(page)
  expect(await exportedText(page)).toBe(`${TEXT}\nIn the train.`)
})

test('the offline edits of two tabs on one document both arrive', async ({ team }) => {
  const { page: one, context } = await team.signInAs('Ann')
  await createWithLine(one, team, 'Middle.')
  const two = await context.newPage()
  await two.goto(one.url())
  await expect(editor(two)).toContainText('Middle.')
  await saved(two)
  await context.setOffline(true)
  await typeAtEnd(one, '\n\nEnd.')
  await typeAtStart(two, 'Start.')
  for (const tab of [one, two]) await expect(status(tab)).toContainText(STORED_OFFLINE)
  await context.setOffline(false)
  for (const tab of [one, two]) {
    await saved(tab)
    await expect(editor(tab)).toContainText(/Start\..*Middle\..*End\./)
  }
  expect(await exportedText(one)).toBe('Start.\n\nMiddle.\n\nEnd.')
  await expect.poll(() => countUnsent(one)).toBe(0)
})

test('offline edits to a merged proposal become a new proposal', async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), team.addMember('Rita', 'commenter')]
  const { page, context } = ann
  const design = await team.restClient(ann.email).createDesign('Ledger', TEXT)
  await openOffline(ann, team, design, 1, '\nMine.')
  await merge(team, ann, rita, design)
  await context.setOffline(false)

  const panel = unsavedPanel(page)
  await expect(panel).toContainText('This text was merged before your changes reached the server.')
  await expect(panel.locator('tr.ins').last()).toContainText('Mine.')
  await expect(panel.locator('tr.del')).toHaveCount(0)
  await audit(page)
  // After a reload everything is still there, and nothing has been sent.
  await page.reload()
  await hydrated(page)
  await expect(panel.locator('tr.ins').last()).toContainText('Mine.')
  expect(await countUnsent(page)).toBeGreaterThan(0)

  await panel.getByRole('button', { name: 'Move to a new proposal' }).click()
  await page.waitForURL(/\/proposals\/2\/write$/)
  await expect(editor(page)).toContainText('Mine.')
  await saved(page)
  await expect.poll(() => countUnsent(page)).toBe(0)
  expect(await exportedText(page)).toBe(`${TEXT}\nMine.`)
  await typeAtEnd(page, '\n\nAnd on.')
  await saved(page)
  await page.goto(writeUrl(team, design, 1))
  await expect(editor(page)).toContainText('written twice')
  await expect(editor(page)).not.toContainText('Mine.')
  await expect(panel).toHaveCount(0)
})

test('offline edits to a closed proposal become a new proposal without its text, or are sent when it reopens', async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), team.addMember('Rita', 'commenter')]
  const { page, context } = ann
  const api = team.restClient(ann.email)
  const design = await api.createDesign('Ledger', TEXT)
  await merge(team, ann, rita, design)
  const second = await api.propose(design.number, 'Width')
  await openOffline(ann, team, design, second.number, '\nMine.')
  await api.close(second, 'Overtaken.')
  await context.setOffline(false)
  const panel = unsavedPanel(page)
  await expect(panel).toContainText('This text was closed before your changes reached the server. They will be sent if it is reopened.')
  await page.getByRole('button', { name: 'Reopen' }).click()
  await saved(page)
  await expect(panel).toHaveCount(0)
  expect(await exportedText(page)).toBe(`${TEXT}\nMine.`)

  await context.setOffline(true)
  await typeAtStart(page, 'Later.')
  await expect(status(page)).toContainText(STORED_OFFLINE)
  await api.close(second, 'For good.')
  await context.setOffline(false)
  await panel.getByRole('button', { name: 'Move to a new proposal' }).click()
  await page.waitForURL(/\/proposals\/3\/write$/)
  await saved(page)
  // "Mine." was dropped with the closed proposal.
  expect(await exportedText(page)).toBe(`Later.\n\n${TEXT}`)
  await expect.poll(() => countUnsent(page)).toBe(0)
})

test('offline suggestions for a merged proposal become a new proposal', async ({ team }) => {
  team.allowErrors(/status of 409/)
  const [ann, bo, rita] = [await team.signInAs('Ann'), await team.signInAs('Bo'), team.addMember('Rita', 'commenter')]
  const { page, context } = bo
  const design = await team.restClient(ann.email).createDesign('Ledger', TEXT)
  await page.goto(writeUrl(team, design, 1))
  await hydrated(page)
  await chooseMode(page, 'Suggest')
  await expect(editor(page)).toHaveAttribute('aria-label', /Your edits become suggestions/)
  await writable(page)
  await saved(page)
  await context.setOffline(true)
  await replaceWords(page, 'twice', 'once')
  await expect(status(page)).toContainText(/Offline, 1 .* kept on this device/)
  await merge(team, ann, rita, design)
  await context.setOffline(false)

  const panel = unsavedPanel(page)
  await expect(panel).toContainText('This text was merged before your changes reached the server.')
  await expect(panel.locator('tr.ins')).toContainText('written once.')
  await panel.getByRole('button', { name: 'Move to a new proposal' }).click()
  await page.waitForURL(/\/proposals\/2\/write$/)
  await saved(page)
  expect(await exportedText(page)).toBe(TEXT.replace('twice', 'once'))
  await expect.poll(() => countUnsent(page)).toBe(0)
})

test('offline suggestions for a closed proposal are kept and sent when it reopens', async ({ team }) => {
  team.allowErrors(/status of 409/)
  const [ann, bo] = [await team.signInAs('Ann'), await team.signInAs('Bo', 'commenter')]
  const { page, context } = bo
  const api = team.restClient(ann.email)
  const design = await api.createDesign('Ledger', TEXT)
  await page.goto(writeUrl(team, design, 1))
  await hydrated(page)
  // The code for suggesting can arrive after the text.
  await writable(page)
  await saved(page)
  await context.setOffline(true)
  await replaceWords(page, 'twice', 'once')
  await expect(status(page)).toContainText(/Offline, 1 .* kept on this device/)
  await api.close(design.proposal, 'Overtaken.')
  await context.setOffline(false)

  const panel = unsavedPanel(page)
  await expect(panel).toContainText('This text was closed before your changes reached the server. They will be sent if it is reopened.')
  await expect(panel.locator('tr.ins')).toContainText('written once.')
  await page.reload()
  await expect(panel.locator('tr.ins')).toContainText('written once.')

  await ann.page.goto(writeUrl(team, design, 1))
  await hydrated(ann.page)
  await ann.page.getByRole('button', { name: 'Reopen' }).click()
  await saved(page)
  await expect(panel).toHaveCount(0)
  await expect(ann.page.getByRole('article', { name: 'Suggestion by Bo' }).locator('ins')).toHaveText('once')
  expect(await exportedText(page)).toBe(TEXT)
})

test('offline edits become suggestions after write access is lost', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const { page, context } = ann
  const design = await team.restClient(ann.email).createDesign('Ledger', TEXT)
  await openOffline(ann, team, design, 1, '\nMine.')
  await takeAccess(context, () => setRole(team, ann, 'commenter'))
  await context.setOffline(false)

  const panel = unsavedPanel(page)
  await expect(panel).toContainText('You are now a commenter in this team, so you can no longer edit this text.')
  await expect(panel.getByRole('button', { name: 'Move to a new proposal' })).toHaveCount(0)
  await expect(panel.locator('tr.ins').last()).toContainText('Mine.')
  await panel.getByRole('button', { name: 'Turn into suggestions' }).click()
  await expect(panel).toHaveCount(0)
  const thread = page.locator('.thread')
  await expect(thread).toHaveAccessibleName('Suggestion by Ann')
  await expect(thread).toContainText('Mine.')
  await expect(editor(page)).toContainText('written twice')
  await expect(editor(page).locator('.cm-suggest-added, .cm-suggest-ins')).toContainText('Mine.')
  await saved(page)
  await expect.poll(() => countUnsent(page)).toBe(0)
  expect(await exportedText(page)).toBe(TEXT)
})

test('rejected edits can be downloaded, and are discarded only after confirmation', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const { page, context } = ann
  const design = await team.restClient(ann.email).createDesign('Ledger', TEXT)
  await openOffline(ann, team, design, 1, '\nMine.')
  await takeAccess(context, () => setRole(team, ann, 'viewer'))
  await context.setOffline(false)

  const panel = unsavedPanel(page)
  await expect(panel).toContainText('You are now a viewer in this team')
  await expect(panel.getByRole('button', { name: /new proposal|suggestions/ })).toHaveCount(0)
  const [file] = await Promise.all([page.waitForEvent('download'), panel.getByRole('button', { name: 'Download the text' }).click()])
  expect(file.suggestedFilename()).toBe('D-1.md')
  expect(await readStream(file.createReadStream())).toBe(`${TEXT}\nMine.`)

  const ask = panel.getByRole('button', { name: 'Discard my changes…' })
  const dialog = page.getByRole('dialog', { name: 'Discard your last changes?' })
  await ask.click()
  await dialog.getByRole('button', { name: 'Keep them' }).click()
  await expect(dialog).toBeHidden()
  expect(await countUnsent(page)).toBeGreaterThan(0)
  await ask.click()
  await dialog.getByRole('button', { name: 'Discard them' }).click()
  await expect(panel).toHaveCount(0)
  await expect(editor(page)).not.toContainText('Mine.')
  await expect(editor(page)).toContainText('written twice')
  await expect.poll(() => countUnsent(page)).toBe(0)
})

/** The panel of changes that are not saved. */
const unsavedPanel = (page: Page): Locator => page.getByRole('region', { name: 'Unsaved changes' })

/** Creates a blank design and types a first line. */
async function createWithLine (page: Page, team: TestTeam, line: string): Promise<void> {
  await createDesign(page, team.slug, 'Kept')
  await page.locator('.cm-content[contenteditable="true"]').click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.type(line)
  // The page can also show "Saved" between two keys, so check the server's text.
  await expect.poll(() => exportedText(page)).toBe(line)
  await saved(page)
}

async function typeAtStart (page: Page, text: string): Promise<void> {
  await page.locator('.cm-content[contenteditable="true"]').click()
  // A new paragraph above the title.
  for (const key of ['ControlOrMeta+Home', 'Enter', 'Enter', 'ControlOrMeta+Home']) await page.keyboard.press(key)
  await page.keyboard.type(text)
}

const writeUrl = (team: TestTeam, design: Design, proposal: number): string => `/teams/${team.slug}/designs/${design.number}/proposals/${proposal}/write`

/** Opens a proposal and waits until the device has its text. */
async function openSaved (page: Page, team: TestTeam, design: Design, proposal = 1): Promise<void> {
  await page.goto(writeUrl(team, design, proposal))
  await expect(editor(page)).toContainText('written twice')
  await saved(page)
}

/** Opens a proposal, goes offline and types. */
async function openOffline ({ page, context }: Person, team: TestTeam, design: Design, proposal: number, text: string): Promise<void> {
  await openSaved(page, team, design, proposal)
  await context.setOffline(true)
  await typeAtEnd(page, text)
  await expect(status(page)).toContainText(STORED_OFFLINE)
}

/** Merges a design's first proposal as the server has it. */
async function merge (team: TestTeam, ann: Person, rita: string, { proposal }: Design): Promise<void> {
  const api = team.restClient(ann.email)
  const revision = await api.send(proposal, rita)
  await team.restClient(rita).review(proposal, revision, 'approve')
  await api.merge(proposal, revision)
}

async function setRole (team: TestTeam, { email }: Person, role: Role): Promise<void> {
  const { items } = await callAs<{ items: { account: string, email: string }[] }>(team, team.admin, 'teams/members', { team: team.slug })
  const { account } = items.find((member) => member.email === email)!
  await callAs(team, team.admin, 'teams/change_role', { team: team.slug, account, role })
}

/** Counts the unsent changes of all accounts on this device. */
async function countUnsent (page: Page): Promise<number> {
  return await page.evaluate(async () => {
    const { quorum } = window as unknown as { quorum: { unsent: (account: string) => Promise<number> } }
    let count = 0
    for (const { name = '' } of await indexedDB.databases()) count += await quorum.unsent(name.replace(/^quorum /, ''))
    return count
  })
}

/** Crashes a tab's process without running any of its scripts. */
async function crash (page: Page): Promise<void> {
  const crashed = page.waitForEvent('crash')
  const session = await page.context().newCDPSession(page)
  // The crashed page never responds.
  void session.send('Page.crash').catch(() => undefined)
  await crashed
}

async function readStream (stream: Promise<NodeJS.ReadableStream>): Promise<string> {
  let text = ''
  for await (const piece of await stream) text += String(piece)
  return text
}
