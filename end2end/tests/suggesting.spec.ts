// Suggestions are shown to editors, and do not change the text until one of them accepts.
import { audit, expect, test } from '../fixtures/quorum.ts'
import { filterThreads, openCard } from '../fixtures/pages/points.ts'
import { bar, chooseMode, chooseText, editor, exportedText, hydrated, openForTwo, replaceWords, saved, selectWords, status, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { open } from '../fixtures/setups/review.ts'

const TEXT = '# Ledger\n\nEvery payment is written twice.\n\nOne table holds the entries.\n'

test('a commenter suggests, undoes and suggests again, an editor accepts, and both see the same text', { tag: '@main' }, async ({ team }) => {
  const { ann, bo } = await openForTwo(team, TEXT, 'commenter')
  await expect(editor(bo.page)).toHaveAttribute('aria-label', /Your edits become suggestions/)
  const card = ann.page.getByRole('article', { name: 'Suggestion by Bo' })

  await test.step('a suggester’s undo survives a visit to another view', async () => {
    // At once, because a pause between two keys would start another undo step.
    await selectWords(bo.page, 'twice')
    await bo.page.keyboard.insertText('thrice')
    await saved(bo.page)
    await expect(card).toBeVisible()
    await chooseText(bo.page, 'History')
    await expect(editor(bo.page)).toHaveCount(0)
    await chooseMode(bo.page, 'Suggest')
    await expect(editor(bo.page)).toContainText('thrice')
    await editor(bo.page).press('ControlOrMeta+z')
    await expect(editor(bo.page)).not.toContainText('thrice')
    await expect(card).toBeHidden()
    await saved(bo.page)
  })

  await replaceWords(bo.page, 'twice', 'three times')
  await saved(bo.page)
  expect(await exportedText(ann.page)).toBe(TEXT)

  // Editors see the suggestion inline, next to the text it replaces, and in the margin.
  await expect(editor(ann.page).locator('.cm-suggest-del')).toHaveText('twice')
  await expect(editor(ann.page).locator('ins')).toHaveText('three times')
  await expect(card.locator('del')).toHaveText('twice')
  await card.getByRole('button', { name: 'Accept' }).click()
  await expect(card).toBeHidden()
  expect(await exportedText(ann.page)).toBe(TEXT.replace('twice', 'three times'))
  await expect(bo.page.locator('.cm-suggest-added')).toHaveCount(0)
  await expect(editor(bo.page)).toContainText('written three times.')

  // The caret has not moved, and further typing starts a new suggestion.
  await bo.page.keyboard.type(', always')
  await expect(ann.page.getByRole('article', { name: 'Suggestion by Bo' }).locator('ins')).toHaveText(', always')
  await saved(bo.page)
  expect(await exportedText(ann.page)).toBe(TEXT.replace('twice', 'three times'))

  await test.step('a suggestion whose passage is deleted keeps its words, and cannot be accepted', async () => {
    await selectWords(ann.page, 'Every payment is written three times.\n\n')
    await ann.page.keyboard.press('Backspace')
    await expect(editor(bo.page)).not.toContainText('always')
    await expect(card).toContainText('The passage is no longer in the text.')
    await expect(card.getByRole('button', { name: 'Accept' })).toBeDisabled()
    await expect(card.locator('ins')).toHaveText(', always')
    await saved(bo.page)
  })
})

test('an editor accepts several suggestions at once and rejects another', { tag: '@prove' }, async ({ team }) => {
  const { ann, bo } = await openForTwo(team, TEXT, 'commenter')

  await test.step('several suggestions are previewed, compared and accepted at once', async () => {
    await replaceWords(bo.page, 'twice', 'once')
    await replaceWords(bo.page, 'One table', 'Two tables')
    await saved(bo.page)
    await chooseMode(ann.page, 'Read')
    await chooseText(ann.page, 'With suggestions')
    await expect(ann.page.locator('.prose').first()).toContainText('Every payment is written once.')
    await expect(ann.page.locator('.prose').first()).toContainText('Two tables hold')
    await ann.page.getByRole('switch', { name: 'Changes from the latest text' }).click()
    await expect(ann.page.locator('.diff del').first()).toHaveText('twice')
    await chooseMode(ann.page, 'Edit')
    await ann.page.getByRole('button', { name: 'Accept all 2 suggestions' }).click()
    await expect.poll(() => exportedText(ann.page)).toBe(TEXT.replace('twice', 'once').replace('One table', 'Two tables'))
  })

  await test.step('a rejected suggestion disappears from the suggester’s text, and its thread says so', async () => {
    await expect(bo.page.locator('.cm-suggest-added')).toHaveCount(0)
    await replaceWords(bo.page, 'entries', 'postings')
    const card = ann.page.getByRole('article', { name: 'Suggestion by Bo' }).filter({ hasText: 'postings' })
    await expect(card.locator('ins')).toContainText('postings')
    await openCard(ann.page, 'postings')
    await card.locator('summary').click()
    await card.getByLabel('Your reply').fill('One is enough.')
    await card.getByRole('button', { name: 'Reply' }).click()
    await card.getByRole('button', { name: 'Reject' }).click()
    await expect(editor(bo.page)).toContainText('holds the entries.')
    await filterThreads(ann.page, 'Resolved')
    await expect(card).toContainText('it was rejected')
    await expect(card).toContainText('One is enough.')
  })
})

for (const later of ['the page', 'the next page']) {
  test(`offline typing on a suggestion that is decided meanwhile becomes a new suggestion: ${later} is online again`, { tag: later === 'the page' ? [] : '@prove' }, async ({ team }) => {
    const { ann, bo } = await openForTwo(team, TEXT, 'commenter')
    await replaceWords(bo.page, 'twice', 'once')
    await replaceWords(bo.page, 'One table', 'Two tables')
    await saved(bo.page)
    await bo.context.setOffline(true)
    await expect(status(bo.page)).toContainText('Offline')
    await replaceWords(bo.page, 'once', 'once or so')
    await replaceWords(bo.page, 'Two tables', 'Two tables here')
    await expect(status(bo.page)).toContainText(/Offline, 2 .* kept on this device/)
    const address = bo.page.url()
    if (later === 'the next page') await bo.page.close()
    const cards = ann.page.getByRole('article', { name: 'Suggestion by Bo' })
    await cards.filter({ hasText: 'twice' }).getByRole('button', { name: 'Reject' }).click()
    await cards.filter({ hasText: 'Two' }).getByRole('button', { name: 'Accept' }).click()
    await expect(cards).toHaveCount(0)
    await bo.context.setOffline(false)
    const page = later === 'the next page' ? await bo.context.newPage() : bo.page
    if (page !== bo.page) await page.goto(address)
    await expect(cards).toHaveCount(2)
    await expect(cards.filter({ hasText: 'twice' }).locator('ins')).toHaveText('once or so')
    await expect(cards.filter({ hasText: 'here' }).locator('ins')).toHaveText(/^\s*here\s*$/)
    await saved(page)
    await expect(editor(page)).toContainText('once or so.Two tables here holds')
    expect(await exportedText(page)).toBe(TEXT.replace('One table', 'Two tables'))
  })
}

test('a suggestion for words that others have since changed is sent by whichever page opens next', { tag: '@prove' }, async ({ team }) => {
  const { ann, bo } = await openForTwo(team, TEXT, 'editor')
  await chooseMode(bo.page, 'Suggest')
  await expect(editor(bo.page)).toHaveAttribute('aria-label', /Your edits become suggestions/)
  await saved(bo.page)
  await bo.context.setOffline(true)
  await replaceWords(bo.page, 'One table', 'Two tables')
  await expect(status(bo.page)).toContainText(/Offline, 1 .* kept on this device/)
  const address = bo.page.url().replace(/\?.*/, '')
  await bo.page.close()
  await replaceWords(ann.page, 'table', 'ledger')
  await saved(ann.page)
  await bo.context.setOffline(false)
  const page = await bo.context.newPage()
  await page.goto(address)
  await hydrated(page)
  await saved(page)
  await expect(ann.page.getByRole('article', { name: 'Suggestion by Bo' }).locator('ins')).toContainText('Two tables')
  expect(await exportedText(page)).toBe(TEXT.replace('One table', 'One ledger'))
})

test('a reloaded page stays in suggesting mode', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', TEXT)
  await open(page, team, 'write')
  await page.locator('.cm-content[contenteditable="true"]').waitFor()
  await chooseMode(page, 'Suggest')
  await chooseText(page, 'History')
  await page.waitForURL(/\/timeline$/)
  await page.goBack()
  await page.reload()
  await hydrated(page)
  await expect(bar(page).getByRole('link', { name: 'Suggest' })).toHaveAttribute('aria-current', 'true')
  await typeAtEnd(page, 'And read once.')
  await saved(page)
  await expect(page.getByRole('article', { name: 'Suggestion by Ann' })).toHaveCount(1)
  expect(await exportedText(page)).toBe(TEXT)
})

test('a reviewer chooses to suggest, which the browser remembers, and is asked again before becoming an author', async ({ team }) => {
  const [ann, cy] = [team.restClient(team.addMember('Ann')), await team.signInAs('Cy')]
  await ann.send((await ann.createDesign('Ledger', TEXT)).proposal, cy.email)
  await open(cy.page, team, 'write')
  const question = cy.page.getByRole('region', { name: 'Suggest, or become an author?' })
  await question.getByRole('link', { name: 'Suggest' }).click()
  await saved(cy.page)
  await open(cy.page, team, 'write')
  await expect(bar(cy.page).getByRole('link', { name: 'Suggest' })).toHaveAttribute('aria-current', 'true')
  await replaceWords(cy.page, 'twice', 'once')
  await saved(cy.page)
  await expect(cy.page.getByRole('article', { name: 'Suggestion by Cy' })).toContainText('Not sent')
  await chooseMode(cy.page, 'Edit')
  await expect(question).toBeVisible()
  await audit(cy.page)
  await cy.page.getByRole('button', { name: 'Become an author' }).click()
  // Their own suggestion now appears like anybody’s, and typing edits the text.
  await expect(editor(cy.page).locator('ins')).toHaveText('once')
  await cy.page.locator('.cm-content[contenteditable="true"]').click()
  await cy.page.keyboard.press('ControlOrMeta+End')
  await cy.page.keyboard.type('\nCy wrote.')
  await saved(cy.page)
  expect(await exportedText(cy.page)).toBe(`${TEXT}\nCy wrote.`)
})
