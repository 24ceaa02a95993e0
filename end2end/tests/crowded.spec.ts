// The review page stays short and readable with a long design, many reviewers and a small window.
import type { Locator, Page } from '@playwright/test'
import { peopleField, pick } from '../fixtures/pages/picker.ts'
import { button, card, comment, openCard } from '../fixtures/pages/points.ts'
import { openChecks, openSendDialog, replaceWords, saved } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { open, openReview } from '../fixtures/setups/review.ts'

const PHONE = { width: 390, height: 844 }
const FILLER = 'Each payment is booked once and checked twice. '.repeat(25)
/** Ten parts, each with three topics of two details. */
const DEEP = Array.from({ length: 30 }, (_, at) => {
  const details = ['a', 'b'].map((letter) => `#### Detail ${at + 1}${letter}\n\nRule ${at + 1}${letter} holds.\n\n${FILLER}\n\n`)
  return `${at % 3 === 0 ? `## Part ${at / 3 + 1}\n\n` : ''}### Topic ${at + 1}\n\n${details.join('')}`
}).join('')

test('the checks take two lines a thing, and fit the window', async ({ team }) => {
  const { page } = await team.signInAs('Ada', 'admin')
  const [api, reviewers] = [team.restClient(team.addMember('Ed')), ['Bo', 'Cy', 'Di', 'Fay', 'Gus'].map((name) => team.addMember(name))]
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\n```architecture\ndatabase ledger backup none\n```\n')
  await api.send(proposal, ...reviewers)
  for (const email of reviewers.slice(0, 3)) await team.restClient(email).review(proposal, 1, 'request_changes', FILLER)
  await page.setViewportSize({ width: 1440, height: 900 })
  await open(page, team, 'review')
  const checks = await openChecks(page)
  await expect(checks.getByRole('heading', { name: '4 things left before the merge' })).toBeVisible()
  const rows = checks.locator('.needs > li')
  await expect(rows).toContainText(['Approval by Bo', 'Approval by Cy', 'Approval by Di', 'architecture error'])
  for (const row of await rows.all()) expect(await linesOf(row)).toBe(2)
  await expect(checks.getByText(/Override/).filter({ visible: true })).toHaveCount(0)
  await expect(checks).toBeInViewport({ ratio: 1 })
  expect(await checks.evaluate((element) => element.scrollHeight - element.clientHeight)).toBe(0)
})

test('Send names each reviewer once, keeps its button in view, and remembers the due date', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const names = ['Bo', 'Cy', 'Di', 'Fay', 'Gus', 'Hal', 'Ivy', 'Jo'].map((name) => `${name} Reviewer`)
  for (const name of names) team.addMember(name)
  await team.restClient(email).createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n\n## Rollout\n')
  await page.setViewportSize({ width: 1280, height: 560 })
  await open(page, team, 'write')
  const dialog = await openSendDialog(page)
  await expect(dialog).toContainText('example: Rollout')
  for (const name of names) await pick(dialog, name)
  await button(dialog, 'Remove Jo Reviewer').click()
  await dialog.getByText('No due date').click()
  await dialog.getByLabel(/^Due date/).fill('2099-01-31')
  for (const name of names.slice(0, -1)) await expect(dialog.getByText(name)).toHaveCount(1)
  await expect(button(dialog, 'Send for review')).toBeInViewport({ ratio: 1 })
  await button(dialog, 'Send for review').click()
  await expect(dialog).toBeHidden()

  await replaceWords(page, 'twice', 'three times')
  await saved(page)
  await openSendDialog(page)
  await expect(dialog).toContainText('Changed: Ledger')
  await expect(dialog.getByText('Due 31 January 2099')).toBeVisible()
  await expect(dialog.locator('.warning')).toHaveText([/Rollout\s*Remove it/])
  await pick(dialog, 'Jo Reviewer')
  await expect(peopleField(dialog)).toBeEmpty()
  for (const name of names) await expect(dialog.getByText(name)).toHaveCount(1)
})

test('a long outline shows two levels and the reader’s share, and a thread unfolds only its section', { tag: '@prove' }, async ({
  team,
}) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const api = team.restClient(ann.email)
  const { proposal } = await api.createDesign('Payments', DEEP)
  await open(ann.page, team, 'write')
  const dialog = await openSendDialog(ann.page)
  await pick(dialog, 'Rita')
  await dialog.locator('summary', { hasText: 'Rita' }).click()
  for (const name of ['Topic 2', 'Topic 5']) await dialog.getByRole('checkbox', { name, exact: true }).check()
  await button(dialog, 'Send for review').click()
  await expect(dialog).toBeHidden()

  const { page } = rita
  await page.setViewportSize({ width: 1440, height: 900 })
  await open(page, team, '')
  const [label, rows] = [page.locator('.side-label'), page.getByRole('navigation', { name: 'Outline' }).getByRole('listitem')]
  await expect(label).toHaveText('0 of 2 for you viewed · 4 min')
  await expect(rows).toHaveCount(40)
  await expect(rows.filter({ hasText: 'For you' })).toContainText(['Topic 2', 'Topic 5'])
  await comment(page, 'Rule 20a holds.', 'Does it?')
  await expect(rows.filter({ hasText: 'Topic 20' }), 'a folded row counts what it hides').toContainText('1 open')
  await team.restClient(rita.email).review(proposal, 1, 'request_changes', 'See my point.')
  await api.edit(proposal, 'Rule 2b holds', 'Rule 2b is gone')
  await api.send(proposal)

  await open(page, team, 'review?from=1&to=2')
  await expect(page.getByRole('checkbox', { name: /^Viewed/ })).toHaveCount(0)
  await expect(page.getByRole('region', { name: 'Request' })).toContainText('Topic 5 · 1 min')
  await expect(rows.filter({ hasText: 'Detail' })).toContainText(['Detail 2a', 'Detail 2b'])
  const [folds, details] = [page.locator('.same > summary').filter({ visible: true }), page.locator('.diff h4').filter({ visible: true })]
  await expect(details).toHaveText(['Detail 2b', 'Detail 20a'])
  await expect(folds).toHaveText([/^6 unchanged/, /^58 unchanged sections: Topic 3, /, /^34 unchanged/])
  await folds.last().click()
  await expect(details).toHaveCount(23)
  await expect(folds).toHaveCount(2)
})

test('a comment’s buttons cover none of its words', { tag: '@prove' }, async ({ team }) => {
  const { ann, rita } = await openReview(team)
  await comment(rita, 'written twice', 'I do not see why it is so, as one of the two is of no use to us at all.')
  await open(ann, team, 'review')
  for (const page of [ann, rita]) {
    await page.setViewportSize({ width: 1440, height: 900 })
    for (const layout of ['List', 'Margin']) {
      await page.locator('.rail-filter').click()
      await button(page, layout).click()
      await (await openCard(page, 'I do not see')).locator('li.comment').hover()
      await expect.poll(() => coveredWords(page), layout).toEqual([])
    }
  }
  await expect(button(card(rita, 'I do not see'), 'React')).toBeVisible()
})

test('a phone shows the whole status, and a due date on one line', { tag: '@prove' }, async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const api = team.restClient(ann.email)
  const { proposal } = await api.createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n')
  await open(ann.page, team, 'write')
  const dialog = await openSendDialog(ann.page)
  await pick(dialog, 'Rita')
  await dialog.getByText('No due date').click()
  await dialog.locator('.days button').nth(2).click()
  await button(dialog, 'Send for review').click()
  await expect(dialog).toBeHidden()
  for (const { page } of [ann, rita]) {
    await page.setViewportSize(PHONE)
    await page.goto('/')
    const due = page.locator('.home .row-when')
    await expect(due).toContainText('Due ')
    expect(await linesOf(due)).toBe(1)
    expect(await due.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0)
  }

  const expectStatus = async (page: Page, view: string, words: string): Promise<void> => {
    await open(page, team, view)
    const status = page.locator('.bar-status > .badge')
    await expect(status).toHaveText(words)
    await expect.poll(() => status.evaluate((element) => element.scrollWidth - element.clientWidth), view).toBe(0)
  }
  await expectStatus(rita.page, '', 'In review')
  await comment(rita.page, 'written twice', 'Why twice?', { draft: true })
  await expectStatus(rita.page, 'review?from=accepted&to=1&view=source', 'In review')
  await team.restClient(rita.email).review(proposal, 1, 'request_changes', 'Why twice?')
  await api.edit(proposal, 'twice', 'once')
  await expectStatus(ann.page, 'write', 'Changes requested')
  await expectStatus(rita.page, 'review?from=1&to=live', 'Changes requested')
})

function linesOf(target: Locator): Promise<number> {
  return target.evaluate((element) => Math.round(element.clientHeight / Number.parseFloat(getComputedStyle(element).lineHeight)))
}

/** Returns the texts of a comment that lie under its buttons. */
function coveredWords(page: Page): Promise<string[]> {
  return page.locator('li.comment').evaluate((comment) => {
    const tools = comment.querySelector('.comment-tools')!.getBoundingClientRect()
    const isUnder = (box: DOMRect): boolean => box.right > tools.left + 1 && box.left < tools.right && box.top < tools.bottom - 1
    const [walker, range, covered] = [document.createTreeWalker(comment, NodeFilter.SHOW_TEXT), document.createRange(), [] as string[]]
    while (walker.nextNode()) {
      range.selectNode(walker.currentNode)
      const isShown = !walker.currentNode.parentElement?.closest('.aside')
      if (isShown && [...range.getClientRects()].some(isUnder)) covered.push(walker.currentNode.textContent ?? '')
    }
    return covered
  })
}
