// A verdict is only ever about the frozen revision on the screen.
import type { Locator, Page } from '@playwright/test'
import { button } from '../fixtures/pages/points.ts'
import { bar, chooseMode, chooseText, editor, hydrated, openChecks, openVerdict } from '../fixtures/pages/proposal.ts'
import { expect, test, type TestTeam } from '../fixtures/quorum.ts'
import { LEDGER, open } from '../fixtures/setups/review.ts'

const text = (page: Page): Locator => page.getByRole('article', { name: 'Text', exact: true })

test('finishing from the editor or the live text first shows the revision, and says that the live text differs', async ({ team }) => {
  const { rita, edit } = await sendToRita(team)
  await open(rita, team, '')
  await edit('twice', 'once')
  for (const leave of [() => chooseMode(rita, 'Suggest'), () => chooseText(rita, 'Latest')]) {
    await leave()
    await expect(rita.locator('.text-column')).toContainText('written once')
    await expect(rita.locator('#judgement')).toBeHidden()
    const form = await openVerdict(rita)
    expect(await text(rita).textContent()).toContain('written twice')
    await expect(editor(rita)).toHaveCount(0)
    await expect(form.getByRole('heading', { name: 'Your review of revision 1' })).toBeVisible()
    await expect(form).toContainText('The text has changed since. Your review is about this revision only.')
  }
  // Going back involves no click that would close the form.
  await rita.goBack()
  await expect(text(rita)).toContainText('written once')
  await expect(rita.locator('#judgement')).toBeHidden()
})

test('a newer revision is announced and not swapped in, and the verdict stays with the one on the screen', async ({ team }) => {
  const { rita, edit, send } = await sendToRita(team)
  await open(rita, team, '')
  const form = await openVerdict(rita)
  await form.getByRole('radio', { name: /^Approve/ }).check()
  await edit('twice', 'once')
  await send()
  await expect(rita.getByRole('link', { name: 'Go to revision 2' })).toBeVisible()
  await expect(form).toContainText(/Your review of revision 1.*This is an older revision\./s)
  await expect(text(rita)).toContainText('written twice')
  await button(form, 'Approve').click()
  await expect(rita.getByText('You approved revision 1.', { exact: true })).toBeVisible()
  await expect(rita.locator('.bar-status')).toHaveText('In review')

  await rita.reload()
  await hydrated(rita)
  await expect(text(rita)).toContainText('written twice')
  await expect(rita.getByRole('main').locator('a, button').first(), 'the first stop of Tab').toHaveText('Go to revision 2')
  await rita.keyboard.press('u')
  await expect(text(rita).locator('del, ins')).toHaveText(['twice', 'once'])
  await expect(button(bar(rita), 'Finish review')).toBeVisible()
  const reviewers = (await openChecks(rita)).getByRole('region', { name: 'Reviewers', exact: true })
  await expect(reviewers).toContainText(/Approval not counted.*This approval does not count: the text has changed since\./s)
})

test('a comparison that skips changes which were not reviewed is named as such', async ({ team }) => {
  const { rita, edit, send, requestChanges } = await sendToRita(team)
  await requestChanges()
  await edit('twice', 'once')
  await send()
  await edit('table', 'log')
  await send()
  await open(rita, team, 'review?from=2&to=3')
  await expect(text(rita).locator('ins')).toHaveText(['log'])
  const form = await openVerdict(rita)
  const warning = form.getByText('This comparison leaves out changes that you have not reviewed.')
  await expect(warning).toBeVisible()
  await form.getByRole('link', { name: 'Show them all' }).click()
  await expect(text(rita).locator('ins')).toHaveText(['once', 'log'])
  await expect(await openVerdict(rita)).toContainText('Your review of revision 3')
  await expect(warning).toHaveCount(0)
})

test('reading and a verdict work without scripts', async ({ team, servers }) => {
  const { rita, edit, send } = await sendToRita(team)
  await edit('twice', 'once')
  await send()
  const context = await servers.newContext({
    baseURL: team.url,
    javaScriptEnabled: false,
    storageState: await rita.context().storageState(),
  })
  const page = await context.newPage()
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1`)
  await expect(text(page)).toContainText('written once')
  await chooseText(page, 'Revision 1')
  await expect(text(page)).toContainText('written twice')
  await page.getByRole('link', { name: 'Go to revision 2' }).click()
  await page.getByRole('switch', { name: 'Changes since revision 1' }).click()
  await expect(text(page).locator('del, ins')).toHaveText(['twice', 'once'])

  await button(bar(page), 'Finish review').click()
  const form = page.getByRole('region', { name: 'Your review', exact: true })
  await form.getByRole('radio', { name: /^Approve/ }).check()
  await form.getByLabel('Summary').fill('Read without scripts.')
  await button(form, 'Submit review').click()
  await expect(button(bar(page), 'You approved revision 2')).toBeVisible()
  await expect(await openChecks(page)).toContainText(/Nothing left to do.*Read without scripts\./s)
})

interface SentReview {
  rita: Page
  edit: (old: string, now: string) => Promise<void>
  send: () => Promise<number>
  requestChanges: () => Promise<void>
}

/** Sends Ann's text to Rita, whose page is still blank. */
async function sendToRita(team: TestTeam): Promise<SentReview> {
  const [ann, { page, email }] = [team.restClient(team.addMember('Ann')), await team.signInAs('Rita', 'commenter')]
  const { proposal } = await ann.createDesign('Ledger', LEDGER)
  await ann.send(proposal, email)
  return {
    rita: page,
    edit: (old, now) => ann.edit(proposal, old, now),
    send: () => ann.send(proposal),
    requestChanges: () => team.restClient(email).review(proposal, 1, 'request_changes', 'Once is enough.'),
  }
}
