// Text typed into a field is stored on the device or the server until it is sent or discarded, or the user signs out.
import type { Page } from '@playwright/test'
import { endSession } from '../fixtures/network/disruptions.ts'
import { openAccountMenu } from '../fixtures/pages/account-menu.ts'
import { confirmed } from '../fixtures/pages/points.ts'
import { delayRequests, expect, signIn, test, type Person, type TestTeam } from '../fixtures/quorum.ts'
import { bar, chooseText, hydrated, openReviews, openVerdict, selectPassage } from '../fixtures/pages/proposal.ts'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n'

const SIGNS = 'Is 60*60*24 in __init__.py **right**?\n>5 ms for a <b> tag in C:\\tmp\\.cache'

const summary = (page: Page) => page.getByRole('region', { name: 'Your review' }).getByLabel(/^Summary/)
const submitButton = (page: Page) => page.getByRole('region', { name: 'Your review' }).getByRole('button', { name: 'Comment', exact: true })
const localDraftKeys = (page: Page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith('draft ')))

/** Opens the proposal as Rita, a requested reviewer. */
async function openAsReviewer (team: TestTeam, view: string): Promise<Person> {
  const [api, rita] = [team.restClient(team.addMember('Ann')), await team.signInAs('Rita', 'commenter')]
  await api.send((await api.createDesign('Ledger', TEXT)).proposal, rita.email)
  await rita.page.goto(`/teams/${team.slug}/designs/1/proposals/1/${view}`)
  await hydrated(rita.page)
  return rita
}

test('an unsent thread, reply and summary survive a reload and a change of text', async ({ team }) => {
  const { page } = await openAsReviewer(team, 'read')
  await selectPassage(page, 'written twice')
  await page.getByRole('button', { name: 'Comment', exact: true }).click()
  const composer = page.getByRole('form', { name: 'New comment' })
  await composer.getByLabel('Your comment').pressSequentially(SIGNS)
  await expect.poll(() => localDraftKeys(page)).toHaveLength(1)
  await page.reload()
  await expect(composer.getByLabel('Your comment')).toHaveValue(SIGNS)
  await composer.getByRole('button', { name: 'Post now' }).click()
  await confirmed(page)
  const card = page.getByRole('article', { name: 'Comment by Rita' })
  await expect(card.locator('.thread-quote')).toHaveText('written twice')

  await test.step('a comment is read as it was typed, also after editing', async () => {
    const words = card.locator('.prose.comment')
    await expect.poll(() => words.innerText()).toBe(SIGNS.replaceAll('**', ''))
    await expect(words.locator('strong')).toHaveText('right')
    await card.getByRole('button', { name: 'Edit', exact: true }).click()
    await expect(card.getByLabel('Your comment')).toHaveValue(SIGNS)
    await card.getByLabel('Your comment').fill(`${SIGNS}\n# of users`)
    await card.getByRole('button', { name: 'Save' }).click()
    await expect.poll(() => words.innerText()).toBe(`${SIGNS.replaceAll('**', '')}\n# of users`)
  })

  await card.getByText('Reply', { exact: true }).click()
  await card.getByRole('textbox').fill('Or is it')
  await openVerdict(page)
  await summary(page).fill('Nearly 2*3*4.')
  // The review waits for the code that writes its Markdown.
  const release = await delayRequests(page, '**/pkg/writer-*.js')
  await page.reload()
  await hydrated(page)
  await openVerdict(page)
  await expect(summary(page)).toHaveValue('Nearly 2*3*4.')
  await page.getByRole('radio', { name: /^Comment/ }).check()
  await submitButton(page).click()
  const sent = page.waitForRequest((request) => request.postData()?.includes('summary=') === true)
  release()
  expect(new URLSearchParams((await sent).postData()!).get('summary')).toMatch(/^Nearly 2\\?\*3\\\*4\.$/)
  await expect(page.locator('.toast', { hasText: 'You reviewed revision 1.' })).toBeVisible()
  await openVerdict(page)
  await expect(summary(page)).toHaveValue('')
  await chooseText(page, 'Latest')
  await page.waitForURL(/text=live$/)
  await expect(card.getByRole('textbox')).toHaveValue('Or is it')
  expect(await localDraftKeys(page)).toHaveLength(1)

  await bar(page).getByRole('button', { name: 'Menu' }).click()
  await openAccountMenu(page)
  await page.getByRole('button', { name: 'Sign out' }).click()
  const warning = page.getByRole('dialog').filter({ hasText: 'only on this device' })
  await warning.getByRole('button', { name: /sign out/i }).click()
  await page.waitForURL(/\/sign-in/)
  expect(await localDraftKeys(page)).toEqual([])
})

test('the server stores unsent text when the team has turned off offline copies', async ({ team }) => {
  const admin = await team.signInAs('Ada Admin', 'admin')
  await admin.page.goto(`/teams/${team.slug}/settings/access#devices`)
  await hydrated(admin.page)
  const devices = admin.page.getByRole('region', { name: 'Offline copies' })
  await devices.getByRole('switch').uncheck()
  await expect(devices.getByText('Saved', { exact: true })).toBeVisible()
  const { page } = await openAsReviewer(team, 'review')
  await openVerdict(page)
  const kept = page.waitForResponse('**/rpc/fields/keep')
  await summary(page).fill('Nearly.')
  await kept
  await page.reload()
  await hydrated(page)
  await openVerdict(page)
  await expect(summary(page)).toHaveValue('Nearly.')
  expect(await localDraftKeys(page)).toEqual([])
})

test('a session that expires during typing is renewed in another tab', async ({ team }) => {
  const { page, context, email } = await openAsReviewer(team, 'review')
  await openVerdict(page)
  await summary(page).fill('Nearly.')
  await page.getByRole('radio', { name: /^Comment/ }).check()
  await endSession(context, () => context.request.post('/rpc/accounts/sign_out', { form: {}, headers: { origin: team.url } }))
  const notice = page.getByRole('alert').filter({ hasText: 'What you typed is still here.' })
  const opened = context.waitForEvent('page')
  await notice.getByRole('link', { name: /^Sign in/ }).click()
  const beside = await opened
  await hydrated(beside)
  await signIn(beside, email)
  await expect(notice).toHaveCount(0)
  await openVerdict(page)
  await submitButton(page).click()
  await expect(page.locator('.toast', { hasText: 'You reviewed revision 1.' })).toBeVisible()
  await expect((await openReviews(page)).locator('.prose', { hasText: 'Nearly.' })).toBeVisible()
})
