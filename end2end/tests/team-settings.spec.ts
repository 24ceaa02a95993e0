// A team's settings: rows that save themselves, with scripts, before they have loaded, and without them.
import type { Locator, Page } from '@playwright/test'
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { audit, delayRequests, expect, test } from '../fixtures/quorum.ts'

const row = (page: Page, label: string): Locator => page.locator('.setting').filter({ has: page.getByText(label, { exact: true }) })
const saved = (page: Page, label: string): Promise<void> => expect(row(page, label).getByRole('status')).toHaveText('Saved')
const OWNERS = 'Owners approve changes to their sections'
const POINTS = 'No blocking comment is open'
const BROWSER = 'Approvals come from a browser, not from a token'
const OPEN = 'Everyone who can sign in can read this team'

test('a row saves itself, and undoes nothing of another admin', async ({ team }) => {
  team.allowErrors(/status of 422|ERR_FAILED/)
  const [{ page }, { page: other, email }] = [await team.signInAs('Ada', 'admin'), await team.signInAs('Di', 'admin')]
  for (const each of [other, page]) {
    await each.goto(`/teams/${team.slug}/settings/reviews`)
    await hydrated(each)
  }
  const [approvals, owners] = [page.getByLabel('Approvals needed'), page.getByRole('switch', { name: OWNERS })]

  await test.step('the last of quick changes wins, and is not called saved before the answer', async () => {
    await other.getByRole('switch', { name: POINTS }).uncheck()
    await saved(other, POINTS)
    const answer = await delayRequests(page, '**/rpc/teams/change_policy')
    await owners.click({ clickCount: 3 })
    await expect(row(page, OWNERS).getByRole('status')).toBeEmpty()
    await owners.click()
    await owners.click()
    answer()
    await saved(page, OWNERS)
    await expect(owners).toBeFocused()
    await expect(page.getByRole('switch', { name: POINTS })).not.toBeChecked()
  })

  await test.step('arrow keys save nothing on the way', async () => {
    const sent: (string | null)[] = []
    page.on('request', (request) => request.url().endsWith('change_policy') && sent.push(request.postData()))
    await approvals.focus()
    for (const key of ['ArrowDown', 'Escape', 'ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key)
    await saved(page, 'Approvals needed')
    expect(sent).toEqual([expect.stringMatching(/&approvals=3$/)])
    await audit(page)
    await other.reload()
    await expect(other.getByLabel('Approvals needed')).toHaveValue('3')
    await expect(other.getByRole('switch', { name: OWNERS })).not.toBeChecked()
  })

  await test.step('a label with only an owner has no rules of its own, and a failed return to the team’s rules says so', async () => {
    const adding = await openDialog(page, 'Add an owner to a label')
    await adding.getByLabel('Label', { exact: true }).fill('billing')
    await adding.getByLabel('Person or @group').fill(email)
    await page.keyboard.press('Enter')
    await expect(row(page, 'billing').getByText('0 designs · needs Ada Admin', { exact: true })).toBeVisible()
    await (await openDialog(page, 'Edit the label billing')).getByRole('button', { name: 'Save rules' }).click()
    await expect(row(page, 'billing')).toContainText('needs Ada Admin and 3 approvals')
    const editing = await openDialog(page, 'Edit the label billing')
    await page.route('**/rpc/labels/*', (route) => route.abort(), { times: 1 })
    await editing.getByRole('button', { name: 'Use the team’s rules' }).click()
    await expect(editing.getByRole('alert')).toBeVisible()
    await page.keyboard.press('Escape')
  })

  await test.step('a text is saved on leaving, restored by Escape, and put back when it is refused', async () => {
    await page.getByRole('link', { name: 'General' }).click()
    const prefix = page.getByLabel('Prefix')
    await prefix.fill('rfc')
    await page.keyboard.press('Tab')
    await saved(page, 'Prefix')
    await expect(prefix).toHaveValue('RFC')
    await prefix.fill('rfc')
    await expect(row(page, 'Prefix').getByRole('status')).toBeEmpty()
    await page.keyboard.press('Enter')
    await expect(prefix).toHaveValue('RFC')
    await prefix.fill('adr')
    await page.keyboard.press('Escape')
    await expect(prefix).toHaveValue('RFC')
    await prefix.fill('12')
    await page.keyboard.press('Enter')
    await expect(row(page, 'Prefix').getByRole('alert')).toContainText('Use up to ten letters')
    await expect(prefix).toHaveValue('RFC')
    await expect(prefix).toBeFocused()
  })

  await test.step('a late answer does not call newer text saved', async () => {
    const [answer, prefix] = [await delayRequests(page, '**/rpc/**'), page.getByLabel('Prefix')]
    await prefix.fill('adr')
    await page.keyboard.press('Enter')
    await page.keyboard.type('x')
    answer()
    await expect(row(page, 'Prefix')).toContainText('ADR-12')
    expect(await row(page, 'Prefix').getByRole('status').textContent()).toBe('')
    await expect(prefix).toHaveValue('adrx')
    await page.keyboard.press('Escape')
  })

  await test.step('widening access and archiving ask first', async () => {
    await page.getByRole('link', { name: 'Access' }).click()
    const open = page.getByRole('switch', { name: OPEN })
    await open.click()
    await page.getByRole('button', { name: 'Cancel' }).click()
    await expect(open).not.toBeChecked()
    await open.press('Space')
    await page.getByRole('button', { name: 'Open to everyone' }).click()
    await saved(page, OPEN)
    await expect(open).toBeChecked()
    await expect(open).toBeFocused()
    await open.uncheck()
    await saved(page, OPEN)
    await page.getByRole('link', { name: 'General' }).click()
    await page.getByRole('button', { name: 'Archive this team' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Archive this team' }).click()
    await expect(page.getByText('This team is archived', { exact: true })).toBeVisible()
    await expect(row(page, 'Prefix')).toContainText('ADR')
    await expect(page.getByRole('textbox')).toHaveCount(0)
  })
})

test('settings are saved without scripts, and when changed before scripts have loaded', { tag: '@prove' }, async ({ team, servers }) => {
  const { page, context } = await team.signInAs('Ada', 'admin')
  const storageState = await context.storageState()
  const plain = await (await servers.newContext({ baseURL: team.url, javaScriptEnabled: false, storageState })).newPage()
  await plain.goto(`/teams/${team.slug}/settings/reviews`)
  const rules = plain.getByRole('region', { name: 'Before a merge' })
  await rules.getByLabel('Approvals needed').selectOption('2')
  await rules.getByRole('switch', { name: OWNERS }).uncheck()
  await rules.getByRole('switch', { name: BROWSER }).check()
  await rules.getByRole('button', { name: 'Save' }).click()
  await plain.getByRole('button', { name: 'Add rules to a label' }).click()
  await plain.getByRole('textbox', { name: 'Label' }).fill('billing')
  await plain.getByRole('button', { name: 'Save rules' }).click()
  await expect(row(plain, 'billing')).toContainText('0 designs · needs 2 approvals')
  await plain.getByRole('link', { name: 'Access' }).click()
  await expect(plain.getByText('Open this team to everyone? Everyone who can sign in will be able to read')).toBeVisible()
  await plain.getByRole('link', { name: 'Reviews' }).click()

  const load = await delayRequests(page, '**/*.wasm')
  await page.goto(`/teams/${team.slug}/settings/reviews`, { waitUntil: 'commit' })
  await expect(page.getByRole('switch', { name: OWNERS })).not.toBeChecked()
  await expect(page.getByRole('switch', { name: BROWSER })).toBeChecked()
  // Save appears when scripts fail to start. Until then it takes no room.
  const form = page.getByRole('region', { name: 'Before a merge' }).locator('form')
  const save = form.getByRole('button', { name: 'Save' })
  await expect(save).toBeVisible()
  const early = await form.evaluate((element: HTMLElement) => {
    const button = element.querySelector('.save') as HTMLElement
    button.style.animationDelay = '1000s'
    const seen = { height: element.offsetHeight, visibility: getComputedStyle(button).visibility }
    button.style.animationDelay = ''
    return seen
  })
  await page.getByRole('switch', { name: POINTS }).uncheck()
  load()
  await saved(page, POINTS)
  await expect(save).toHaveCount(0)
  expect(early).toEqual({ height: await form.evaluate((element: HTMLElement) => element.offsetHeight), visibility: 'hidden' })
  await plain.reload()
  await expect(rules.getByRole('switch', { name: POINTS })).not.toBeChecked()
})
