// Decisions add up: the merge, amendments, a retired risk and a newcomer who finds them. And saying no.
import type { Locator, Page } from '@playwright/test'
import { decision, mergeDialog, SUMMARY } from '../fixtures/pages/merge.ts'
import { button } from '../fixtures/pages/points.ts'
import type { Proposal, RestClient } from '../fixtures/clients/program.ts'
import { callAs } from '../fixtures/clients/rpc.ts'
import { takeAccess } from '../fixtures/network/disruptions.ts'
import { act, hydrated, openDetails } from '../fixtures/pages/proposal.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { LEDGER, open } from '../fixtures/setups/review.ts'

const TEXT = `${LEDGER}\n${'Filler.\n\n'.repeat(30)}## Retries\n\nA repeated payment is harmless for three days.\n`
const WEEKEND = 'After a long weekend a batch came back on day five.'
const [SIZE, DISK] = ['Entries have no size limit', `The disk fills twice as fast, see https://example.org/${'disk_'.repeat(12)}`]

test('a design is decided with risks and amended twice, and a newcomer learns what holds and why', { tag: '@prove' }, async ({ team }) => {
  const [ann, fay] = [await team.signInAs('Ann'), await team.signInAs('Fay', 'commenter')]
  const [api, reviewer] = [team.restClient(ann.email), team.restClient(fay.email)]
  const { page } = ann

  await test.step('the merge asks about each point, and takes another risk', async () => {
    const { proposal } = await api.createDesign('Ledger', TEXT)
    await api.send(proposal, fay.email, team.addMember('Tomas', 'commenter'))
    const asFay = async (path: string, data: object): Promise<unknown> => {
      const response = await fay.context.request.post(`/rpc/threads/${path}`, { data, headers: { origin: team.url } })
      await expect(response).toBeOK()
      return path === 'start' ? response.json() : null
    }
    const start = (kind: string, body: string): Promise<unknown> =>
      asFay('start', { thread: { proposal: proposal.id, place: 'whole', quote: '', kind, body } })
    for (const [kind, body] of [
      ['question', 'Should entries have a size limit?'],
      ['question', 'Has anyone measured the extra write?'],
      ['question', 'Is this the old table?'],
      ['nit', 'The names could be shorter.'],
    ] as const) {
      await start(kind, body)
    }
    await reviewer.review(proposal, 1, 'approve')
    await open(page, team, 'read?text=1')
    await act(page, 'Merge')
    await sortPoints(page)
    await mergeAmidChanges(page, start, asFay)
    await expect(decision(page).getByRole('listitem')).toContainText([
      `${SIZE}Raised by Fay, accepted by Ann`,
      DISK,
      'Fay · by 12 June 2099',
    ])
  })

  await test.step('the follow-up is ticked off on the design', async () => {
    await fay.page.goto(`/teams/${team.slug}/designs/1`)
    await hydrated(fay.page)
    const tick = fay.page.getByRole('checkbox', { name: 'Load test at the peak' })
    await tick.click()
    await expect(tick).toBeChecked()
    await expect(page.getByRole('checkbox', { name: 'Load test at the peak' })).toBeChecked()
    await expect(fay.page.getByRole('button', { name: /^Retire/ })).toHaveCount(0)
  })

  await test.step('after amendments by REST the newest leads, until an editor confirms the summary', async () => {
    await api.merge(await propose(api, reviewer, ['Keep keys for seven days', WEEKEND], ['three days', 'seven days']), 1)
    await api.merge(
      await propose(api, reviewer, ['Limit entries to 64 KB', 'One entry had 40 MB.'], ['the entries', 'entries of 64 KB']),
      1,
    )
    await page.reload()
    await hydrated(page)
    await expect(decision(page)).toContainText(new RegExp(`One entry had 40 MB.*${SUMMARY}`))
    await button(decision(page), 'Update summary…').click()
    await button(page.getByRole('dialog'), 'Still holds').click()
    await page.getByRole('dialog').locator('[type=submit]').click()
    await expect(decision(page)).toContainText(new RegExp(`Decision as of.*${SUMMARY}.*One entry had 40 MB`))
  })

  await test.step('an editor retires a risk, which adds to the record', async () => {
    await decision(page).getByText(SIZE).hover()
    await button(decision(page), `Retire “${SIZE}”`).click()
    await expect(page.getByLabel('Why does it no longer apply?')).toBeFocused()
    await page.keyboard.type('They have one now.')
    await audit(page)
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(button(decision(page), '1 retired')).toBeFocused()
    await expect(button(decision(fay.page), '1 retired')).toBeVisible()
    await expect(button(decision(fay.page), '1 retired')).not.toBeFocused()
    await decision(page).getByRole('link', { name: 'First decision' }).click()
    await expect(page.getByRole('region', { name: 'Risks' }).getByRole('listitem')).toHaveText([
      /Should entries have a size limit\?\s*Retired later by Ann.*They have one now\./,
      /twice as fast, see \S+\s*Added at the merge by Ann/,
    ])
    const followUp = page.getByRole('region', { name: 'Follow-ups' }).getByRole('listitem')
    await expect(followUp).toHaveText(/^\s*Load test at the peak\s*Fay, due 12 June 2099 · Comment by Fay/)
    await expect(page.locator('.facts time')).toHaveText(/^\d+\s[A-Z][a-z]+\s\d{4}, \d\d:\d\d\s\S+$/)
    const resolved = page.getByRole('region', { name: 'Resolved comments' }).getByRole('listitem')
    await expect(resolved).toContainText(['old table', 'could be shorter'])
  })

  const vera = await team.signInAs('Vera', 'viewer')
  await test.step('somebody new asks one half-remembered question', async () => {
    await askAsNewcomer(vera.page)
  })

  await test.step('her page stays as it was when she loses the design', async () => {
    const refused = vera.page.waitForResponse((response) => response.url().includes('/rpc/') && response.status() === 404)
    await takeAccess(vera.context, () => callAs(team, ann.email, 'sharing/restrict', { team: team.slug, number: 1 }))
    await refused
    await expect(decision(vera.page)).toContainText(SUMMARY)
  })
})

/** Ctrl Enter goes to whatever is still missing. */
async function sortPoints(page: Page): Promise<void> {
  const dialog = mergeDialog(page)
  const point = (words: string): Locator => dialog.getByRole('listitem').filter({ hasText: words })
  const typeAndSubmit = async (field: Locator, words: string): Promise<void> => {
    await expect(field).toBeFocused()
    await page.keyboard.press('ControlOrMeta+Enter')
    await expect(field).toBeFocused()
    await page.keyboard.type(words)
  }
  await expect(dialog).toContainText(/Approved by Fay \(via command line\)\.\s*Tomas was asked and has not answered\./)
  await expect(dialog.getByRole('listitem').filter({ has: page.getByRole('button', { pressed: true }) })).toContainText(['shorter'])
  await typeAndSubmit(dialog.getByLabel('What was decided, and why?'), SUMMARY)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(button(point('size limit'), 'Settled')).toBeFocused()
  await button(point('size limit'), 'Risk').click()
  await typeAndSubmit(dialog.getByLabel('The risk, in your words'), SIZE)
  await button(point('measured'), 'Follow-up').click()
  await dialog.getByLabel('What is to be done').fill('Load test at the peak')
  await dialog.getByRole('combobox', { name: 'Who' }).selectOption({ label: 'Fay' })
  await dialog.getByLabel('By when').fill('2099-06-12')
  await button(dialog, 'Add a risk').click()
  await typeAndSubmit(dialog.getByLabel('Another risk'), DISK)
  await audit(page)
  await button(dialog, 'Settle the rest').click()
  await expect(dialog).toContainText('The decision will list 2 risks and 1 follow-up.')
}

/** A colleague raises, resolves and concludes points while the dialog is open. */
async function mergeAmidChanges(
  page: Page,
  start: (kind: string, body: string) => Promise<unknown>,
  asColleague: (path: string, data: object) => Promise<unknown>,
): Promise<void> {
  const dialog = mergeDialog(page)
  const point = (words: string): Locator => dialog.getByRole('listitem').filter({ hasText: words })
  const blocking = await start('blocking', 'Who restores a backup?')
  await button(point('restores a backup'), 'Risk').click()
  await point('restores a backup').getByLabel('The risk, in your words').fill('No restore was tried')
  await expect(button(dialog, 'Merge without Tomas')).toBeDisabled()
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(dialog.getByRole('region', { name: 'Things left' })).toBeFocused()
  await asColleague('resolve', { thread: blocking, resolved: true })
  await expect(dialog.getByLabel('Another risk').last()).toHaveValue('No restore was tried')
  await button(dialog, 'Remove this risk').last().click()

  const thread = await start('question', 'Do old apps pay twice?')
  for (const [outcome, choice] of [
    ['agreed', 'Settled'],
    ['risk', 'Risk'],
    ['agreed', 'Settled'],
  ] as const) {
    await asColleague('conclude', { thread, outcome, body: 'Rarely.' })
    await expect(button(point('old apps'), choice)).toHaveAttribute('aria-pressed', 'true')
  }
  await expect(button(dialog, 'Merge without Tomas')).toBeEnabled()
  await page.keyboard.press('ControlOrMeta+Enter')
}

async function propose(
  api: RestClient,
  reviewer: RestClient,
  [title, why]: [string, string],
  [old, words]: [string, string],
): Promise<Proposal> {
  const proposal = await api.propose(1, title, why)
  await api.edit(proposal, old, words)
  await reviewer.review(proposal, await api.send(proposal), 'approve')
  return proposal
}

async function askAsNewcomer(page: Page): Promise<void> {
  await page.goto('/')
  await hydrated(page)
  await page.keyboard.press('ControlOrMeta+k')
  // The index follows a merge in the background.
  await expect(async () => {
    await page.getByRole('combobox', { name: /^Search designs/ }).fill('')
    await page.keyboard.type('how long is it harmless to repeat a paymnet again?')
    await expect(page.getByRole('option', { selected: true })).toContainText(/^Ledger.*seven days/, { timeout: 3000 })
  }).toPass()
  await page.keyboard.press('Enter')
  await expect(page.locator('.desk-text p', { hasText: 'harmless for seven days' })).toBeInViewport()

  await page.getByRole('button', { name: `Why? ${WEEKEND}` }).click()
  const newest = page.getByRole('region', { name: 'Why?' }).getByRole('listitem').first()
  await expect(newest).toContainText(new RegExp(`Amended by Ann.*${WEEKEND}`))
  await expect(newest.getByRole('group', { name: 'What changed' })).toContainText(/three.*seven/)

  await page.getByRole('navigation', { name: 'Outline' }).getByRole('link', { name: 'Decision' }).click()
  await expect(decision(page).getByText(SUMMARY)).toBeInViewport()
  await expect(decision(page).getByRole('listitem')).toContainText([DISK, 'Limit entries to 64 KB', 'Keep keys for seven days'])
  await expect(decision(page).getByText(SIZE)).toBeHidden()
  await button(decision(page), '1 retired').click()
  await expect(decision(page).getByRole('listitem').filter({ hasText: SIZE })).toContainText(/Retired by Ann.*They have one now\./)
  await button(decision(page), '1 done').click()
  await expect(decision(page).getByText('Fay · done')).toBeVisible()
  await audit(page)
  await page.setViewportSize({ width: 390, height: 844 })
  expect(await decision(page).evaluate((card) => card.scrollWidth - card.clientWidth), 'px of a long risk that are cut off').toBe(0)
}

test('a design leads with its rejection', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', LEDGER)
  await open(page, team, 'read')
  await act(page, 'End…')
  const dialog = page.getByRole('dialog', { name: 'End this design' })
  await dialog.getByLabel('Why?').fill('The bank keeps the ledger.')
  await button(dialog, 'Reject').click()
  await expect(page.getByText('Rejected: The bank keeps the ledger.', { exact: true })).toBeVisible()
  await page.goto(`/teams/${team.slug}/designs/1`)
  await hydrated(page)
  await expect(page.getByText('Rejected: The bank keeps the ledger.', { exact: true })).toBeVisible()
  await expect(page.locator('.bar-status')).toHaveText('Rejected')
  await expect(page.getByRole('article', { name: 'Text' })).toContainText('Ledger')
  await expect((await openDetails(page)).getByRole('region', { name: 'Decision' })).toContainText(
    /Rejected.*by Ann.*The bank keeps the ledger\./,
  )
})
