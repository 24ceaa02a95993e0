// Two proposals that collide: the later one keeps its words, a person resolves the conflicts, and both are merged.
import type { Locator, Page } from '@playwright/test'
import { audit, expect, test, type Person, type TestTeam } from '../fixtures/quorum.ts'
import type { Proposal, RestClient } from '../fixtures/clients/program.ts'
import { chooseMode, chooseText, editor, exportedText, hydrated, replaceWords, saved, status } from '../fixtures/pages/proposal.ts'

const TEXT = '# Calls\n\nThe timeout is 30 seconds.\n\n## Retries\n\nWait 5 minutes.\n\n## Jobs\n\n| Job | Days |\n|---|---|\n| purge | 2 |\n\nOne table holds them.\n'

const cards = (page: Page): Locator => page.getByRole('article', { name: 'Conflict with amendment v2' })

/** Has the text accepted, starts a proposal each for Ann and Bo, and opens hers in the editor. */
async function twoProposals (team: TestTeam, text = TEXT): Promise<{ ann: Person, annsApi: RestClient, bosApi: RestClient, anns: Proposal, bos: Proposal, mergeBos: (...changes: Array<[string, string]>) => Promise<void> }> {
  const ann = await team.signInAs('Ann')
  const [annsApi, bosApi] = [team.restClient(ann.email), team.restClient(team.addMember('Bo'))]
  const merge = async (proposal: Proposal, author: typeof annsApi, reviewer: typeof annsApi): Promise<void> => {
    await reviewer.review(proposal, await author.send(proposal), 'approve')
    await author.merge(proposal, 1)
  }
  await merge((await annsApi.createDesign('Calls', text)).proposal, annsApi, bosApi)
  const [anns, bos] = [await annsApi.propose(1, 'Patient'), await bosApi.propose(1, 'Quick')]
  await ann.page.goto(`/teams/${team.slug}/designs/1/proposals/${anns.number}/write`)
  await hydrated(ann.page)
  await saved(ann.page)
  const mergeBos = async (...changes: Array<[string, string]>): Promise<void> => {
    for (const [old, words] of changes) await bosApi.edit(bos, old, words)
    await merge(bos, bosApi, annsApi)
  }
  return { ann, annsApi, bosApi, anns, bos, mergeBos }
}

async function edit (page: Page, ...changes: Array<[string, string]>): Promise<void> {
  for (const [old, words] of changes) await replaceWords(page, old, words)
  await saved(page)
}

test('conflicts appear beside their passages, and the proposal merges once they are resolved and approved', async ({ team }) => {
  const { ann: { page }, annsApi, bosApi, anns, mergeBos } = await twoProposals(team)
  await edit(page, ['30', '60'], ['5', '9'], ['2', '4'])
  await mergeBos(['30', '10'], ['5', '7'], ['2', '8'], ['One table', 'A log'])

  await expect(page.locator('.notices')).toContainText('3 passages conflict with the accepted text.')
  await expect(cards(page)).toHaveCount(3)
  await expect(editor(page)).toContainText('A log holds them.')
  await expect(editor(page).locator('.cm-thread').first()).toHaveText('The timeout is 60 seconds.')
  await expect(cards(page).first().locator('mark')).toHaveText(['60', '10'])
  await expect(cards(page).first()).toHaveAttribute('data-placed', 'true')
  await audit(page)

  await cards(page).first().getByRole('button', { name: 'Keep mine' }).click()
  await expect(cards(page)).toHaveCount(2)
  await cards(page).first().getByRole('button', { name: 'Take theirs' }).click()
  await expect(editor(page)).toContainText('Wait 7 minutes.')

  await page.setViewportSize({ width: 390, height: 800 })
  // From another text, the link leads to the editor.
  await chooseText(page, 'Accepted text')
  await expect(page.locator('.desk-text .prose')).toContainText('The timeout is 10 seconds.')
  await page.getByRole('link', { name: 'Show it' }).click()
  await page.waitForURL(/\/write$/)
  await cards(page).getByRole('button', { name: 'Write it anew' }).click()
  await expect(page.getByLabel('New text')).toBeFocused()
  await page.getByLabel('New text').fill('60*60*24 or a | b')
  await page.reload()
  await hydrated(page)
  await saved(page)
  await page.getByRole('link', { name: 'Show it' }).click()
  await expect(page.getByLabel('New text')).toHaveValue('60*60*24 or a | b')
  await page.getByRole('button', { name: 'Use this text' }).click()
  await expect(page.getByText('with the accepted text.')).toHaveCount(0)
  const resolved = TEXT.replace('| 2 |', '| 60*60\\*24 or a \\| b |').replace('30', '60').replace('5', '7').replace('One table', 'A log')
  expect(await exportedText(page)).toBe(resolved)

  await bosApi.review(anns, await annsApi.send(anns), 'approve')
  await annsApi.merge(anns, 1)
})

test('a picture that both replaced is a conflict that shows the two pictures', async ({ team }) => {
  const drawing = (colour: string): string => `<svg xmlns="http://www.w3.org/2000/svg" width="160" height="90"><circle cx="80" cy="45" r="40" fill="${colour}"/></svg>`
  const { ann: { page }, annsApi, bosApi, anns, bos, mergeBos } = await twoProposals(team, `${TEXT}\n![Flow](img/flow.svg)\n`)
  const mine = await annsApi.replacePicture(1, anns, 'img/flow.svg', drawing('teal'))
  const theirs = await bosApi.replacePicture(1, bos, 'img/flow.svg', drawing('orange'))
  await mergeBos()

  await expect(cards(page)).toContainText('Both replaced the picture img/flow.svg.')
  await expect(cards(page).getByRole('img', { name: 'Mine' })).toHaveAttribute('src', mine)
  await expect(cards(page).getByRole('img', { name: 'Theirs' })).toHaveAttribute('src', theirs)
  await expect(cards(page).getByRole('button')).toHaveText(['Keep mine', 'Take theirs'])
  await expect(cards(page)).toHaveAttribute('data-placed', 'true')
  await cards(page).getByRole('button', { name: 'Take theirs' }).click()
  await expect(cards(page)).toHaveCount(0)
  await expect(editor(page).getByRole('img', { name: 'Flow' })).toHaveAttribute('src', theirs)
})

/** Ann types 60 over 30 offline and leaves, and Bo's 10 is merged into her proposal. Returns her page, online again, and its address. */
async function missMerge (team: TestTeam): Promise<{ page: Page, address: string, api: ReturnType<TestTeam['restClient']>, anns: Proposal }> {
  const { ann: { page, context }, annsApi, anns, mergeBos } = await twoProposals(team)
  await context.setOffline(true)
  await replaceWords(page, '30', '60')
  await expect(status(page)).toContainText('Offline, 2 changes kept on this device')
  const address = page.url()
  await page.goto('about:blank')
  await mergeBos(['30', '10'])
  await context.setOffline(false)
  await expect.poll(async () => await (await page.request.get(address.replace(/write$/, 'export'))).text()).toContain('is 10 seconds')
  return { page, address, api: annsApi, anns }
}

async function expectConflict (page: Page): Promise<void> {
  await expect(cards(page).locator('mark')).toHaveText(['60', '10'])
  await expect(editor(page)).toContainText('The timeout is 60 seconds.')
}

test('an edit made offline before a merge conflicts when it arrives, and every view works when it is opened by its address', async ({ team }) => {
  const { page, address } = await missMerge(team)
  await page.goto(address)
  await expect(cards(page)).toContainText('Mine, written offline')
  await expectConflict(page)
  await saved(page)

  const base = page.url().replace(/\/write$/, '')
  for (const view of ['', '/read', '/review?from=accepted&to=live']) {
    await page.goto(base + view)
    await hydrated(page)
    await expect(page.getByRole('link', { name: 'Show it' })).toBeVisible()
    await expect(cards(page).locator('mark')).toHaveText(['60', '10'])
  }
  for (const view of ['/architecture', '/history']) {
    await page.goto(base + view)
    await hydrated(page)
    await chooseMode(page, 'Edit')
    await expect(cards(page).locator('mark')).toHaveText(['60', '10'])
  }
})

for (const action of ['Reopen', 'Move to a new proposal']) {
  test(`an offline edit that a closed proposal has refused still conflicts after a reload and "${action}"`, { tag: action === 'Reopen' ? [] : '@prove' }, async ({ team }) => {
    const { page, address, api, anns } = await missMerge(team)
    await api.close(anns, 'Overtaken.')
    for (const _ of ['first', 'again']) {
      await page.goto(address)
      await expect(page.locator('.kept tr.ins')).toContainText('The timeout is 60 seconds.')
      await expect(editor(page)).toContainText('The timeout is 60 seconds.')
    }
    await page.getByRole('button', { name: action }).click()
    await expectConflict(page)
  })
}
