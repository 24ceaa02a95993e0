// A team's list of designs: search, filters, refreshing, paging and the empty state.
import { cutRequests } from '../fixtures/disruptions.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { rows } from '../fixtures/design-list.ts'
import { hydrated } from '../fixtures/proposal.ts'

test('search updates while typing, highlights matches and is kept in the URL with the filters', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const api = team.restClient(ann.email)
  await api.createDesign('Ledger', '# Ledger\n\nEvery payment is written twice.\n')
  await api.createDesign('Cache', '# Cache\n\nA ledger of <b>hits</b> is kept in memory.\n')
  const sent = await api.createDesign('Webhooks', '# Webhooks\n\nRetries with a growing pause.\n')
  await api.send(sent.proposal)
  const { page } = ann
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await expect(rows(page)).toHaveCount(3)

  const search = page.getByRole('searchbox', { name: 'Search designs' })
  await search.pressSequentially('ledg')
  await expect(rows(page)).toHaveCount(2)
  await expect(page).toHaveURL(/\?q=ledg$/)
  await expect(search).toBeFocused()
  await expect(rows(page).filter({ hasText: 'Cache' }).locator('mark')).toHaveText(['ledger'])
  // The excerpt is shown as plain text.
  await expect(rows(page).filter({ hasText: 'Cache' })).toContainText('hits')
  await expect(rows(page).locator('b')).toHaveCount(0)

  await search.fill('growing')
  await expect(rows(page)).toHaveCount(1)
  const filters = page.getByRole('group', { name: 'Filters' })
  await filters.getByRole('link', { name: 'In review' }).click()
  await expect(page).toHaveURL(/\?q=growing&proposal=in_review$/)
  await page.reload()
  await hydrated(page)
  await expect(search).toHaveValue('growing')
  await expect(filters.getByRole('link', { name: 'In review' })).toHaveAttribute('aria-current', 'true')
  await expect(rows(page)).toHaveText([/Webhooks/])
  await search.fill('payment')
  await expect(page.getByRole('heading', { name: 'Nothing found for “payment”' })).toBeVisible()
  await page.getByRole('link', { name: 'Clear filters' }).click()
  await expect(rows(page)).toHaveText([/Ledger/])
  await expect(search).toHaveValue('payment')
  await search.fill('')
  await expect(rows(page)).toHaveCount(3)
  await filters.getByRole('link', { name: 'Draft' }).click()
  await expect(rows(page)).toHaveCount(2)
  await page.goBack()
  await expect(rows(page)).toHaveCount(3)
})

test('a failed load shows an error and retries with one click', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  await team.restClient(email).createDesign('Ledger', '# Ledger\n')
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  const reconnect = await cutRequests(page, /\/rpc\//)
  await rows(page).getByRole('link').first().click()
  await expect(page.getByRole('alert')).toContainText('Quorum could not be reached.')
  await reconnect()
  await page.getByRole('link', { name: 'Reload the page' }).click()
  await expect(page.getByRole('heading', { name: 'Ledger', exact: true })).toBeVisible()
  await expect(page).toHaveURL(/\/designs\/1\//)
})

test('a refresh keeps a row’s focus, and one that fails keeps the list, but not for a different query', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  await api.createDesign('Ledger', '# Ledger\n')
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  const link = await page.getByRole('main').getByRole('link', { name: 'Ledger' }).elementHandle()
  await link!.focus()
  await api.createDesign('Second', 'Words.\n')
  await expect(rows(page)).toHaveCount(2)
  // It must be the same element, or a key press or click during the swap would be lost.
  expect(await link!.evaluate((element) => element === document.activeElement)).toBe(true)

  await cutRequests(page, /\/rpc\//)
  // Fail twice: by the second failure the page has handled the first.
  for (const title of ['Third', 'Fourth']) {
    await Promise.all([page.waitForEvent('requestfailed', (request) => request.url().includes('/designs/list')), api.createDesign(title, 'Words.\n')])
  }
  await expect(rows(page)).toHaveCount(2)
  await page.getByRole('link', { name: 'Archived' }).click()
  await expect(page.getByRole('alert')).toContainText('Quorum could not be reached.')
  await expect(rows(page)).toHaveCount(0)
})

test('a long list is paged and continues where it ended', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const api = team.restClient(ann.email)
  for (let number = 1; number <= 53; number++) await api.createDesign(`Design ${number}`, `# Design ${number}\n`)
  const { page } = ann
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await expect(rows(page)).toHaveCount(50)
  const more = page.getByRole('button', { name: 'Show more' })
  await more.click()
  await expect(rows(page)).toHaveCount(53)
  await expect(more).toHaveCount(0)
  const numbers = (await rows(page).locator('.number').allTextContents()).map((text) => Number(text.replace('D-', '')))
  expect(numbers).toEqual(Array.from({ length: 53 }, (_, place) => 53 - place))
  // A new design is added at the top between pages.
  await api.createDesign('The newest', '# The newest\n')
  await expect(rows(page).first()).toContainText('The newest')
  await expect(rows(page)).toHaveCount(54)
})

test('an empty team explains designs and offers to create one', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  await ann.page.goto(`/teams/${team.slug}`)
  await expect(ann.page.getByRole('heading', { name: 'No designs yet' })).toBeVisible()
  const ways = /^(New design|Start from a template|Import Markdown)$/
  await expect(ann.page.getByRole('link', { name: ways })).toHaveCount(3)
  await ann.page.getByRole('link', { name: 'Import Markdown' }).click()
  await expect(ann.page.getByRole('heading', { name: 'New design' })).toBeVisible()
  await ann.page.goto(`/teams/${team.slug}?archived=1`)
  await expect(ann.page.getByText('Nothing is archived.')).toBeVisible()
})
