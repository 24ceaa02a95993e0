// A team's list of designs: search, filters, refreshing, paging and the empty state.
import { cutRequests } from '../fixtures/network/disruptions.ts'
import { audit, expect, test } from '../fixtures/quorum.ts'
import { filterBy, rows } from '../fixtures/pages/design-list.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'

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
  const filters = page.getByRole('navigation', { name: 'Status' })
  await filters.getByRole('link', { name: 'In review' }).click()
  await expect(page).toHaveURL(/\?q=growing&status=in_review$/)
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

  await test.step('the order is in the address, and the menu gives the focus back', async () => {
    const sort = page.getByRole('button', { name: /^Sort by/ })
    await sort.press('Enter')
    await audit(page)
    await page.getByRole('link', { name: 'Title' }).press('Enter')
    await expect(rows(page)).toHaveText([/Cache.*Not sent yet/, /Ledger/, /Webhooks.*Waiting for a reviewer.*In review/])
    await expect(page).toHaveURL(/\?sort=title$/)
    await expect(sort).toBeFocused()
  })

  await test.step('a filter of an older link is shown, and can be removed', async () => {
    await page.goto(`/teams/${team.slug}?proposal=in_review`)
    await expect(rows(page)).toHaveText([/Webhooks/])
    await page.getByRole('link', { name: /^Remove the filter/ }).click()
    await expect(page.locator('.tally b')).toHaveText('3 designs')
  })

  await test.step('on a phone the statuses are under Filter', async () => {
    await page.setViewportSize({ width: 390, height: 800 })
    await expect(filters).toBeHidden()
    await filterBy(page, 'Draft')
    await expect(rows(page)).toHaveCount(2)
  })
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

test('a refresh keeps the focus and the row under the pointer, and one that fails keeps the list, but not for a different query', async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const ledger = await api.createDesign('Ledger', '# Ledger\n')
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  const link = await page.getByRole('main').getByRole('link', { name: 'Ledger' }).elementHandle()
  await link!.focus()
  await api.createDesign('Second', 'Words.\n')
  await expect(rows(page)).toHaveCount(2)
  // It must be the same element, or a key press or click during the swap would be lost.
  expect(await link!.evaluate((element) => element === document.activeElement)).toBe(true)

  await link!.hover()
  await api.send(ledger.proposal)
  await expect(rows(page)).toHaveText([/Second/, /Ledger.*In review/])
  await page.mouse.move(0, 0)
  await expect(rows(page)).toHaveText([/Ledger/, /Second/])
  await expect.poll(() => link!.evaluate((element) => element === document.activeElement)).toBe(true)

  await cutRequests(page, /\/rpc\//)
  // Fail twice: by the second failure the page has handled the first.
  for (const title of ['Third', 'Fourth']) {
    await Promise.all([page.waitForEvent('requestfailed', (request) => request.url().includes('/designs/browse')), api.createDesign(title, 'Words.\n')])
  }
  await expect(rows(page)).toHaveCount(2)
  await filterBy(page, 'Archived')
  await expect(page.getByRole('alert')).toContainText('Quorum could not be reached.')
  await expect(rows(page)).toHaveCount(0)
})

test('a long list is paged and continues where it ended', { tag: '@prove' }, async ({ team, browser }) => {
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
  const numbers = (await rows(page).locator('.row-from').allTextContents()).map((text) => Number(/\d+/.exec(text)))
  expect(numbers).toEqual(Array.from({ length: 53 }, (_, place) => 53 - place))
  // A new design is added at the top between pages.
  await page.mouse.move(0, 0)
  await api.createDesign('The newest', '# The newest\n')
  await expect(rows(page).first()).toContainText('The newest')
  await expect(rows(page)).toHaveCount(54)

  await test.step('without scripts the list goes on on another page', async () => {
    const context = await browser.newContext({ javaScriptEnabled: false, storageState: await ann.context.storageState() })
    const plain = await context.newPage()
    await plain.goto(`${team.url}/teams/${team.slug}`)
    await plain.getByRole('button', { name: /^Sort by/ }).click()
    await plain.getByRole('link', { name: 'Title' }).click()
    await plain.getByRole('link', { name: 'Next page' }).click()
    await expect(rows(plain)).toHaveText([/Design 7/, /Design 8/, /Design 9/, /The newest/])
    await context.close()
  })
})

test('an empty team explains designs and offers to create one', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  await ann.page.goto(`/teams/${team.slug}`)
  await expect(ann.page.getByRole('heading', { name: 'No designs yet' })).toBeVisible()
  await expect(ann.page.getByRole('link', { name: 'Import', exact: true })).toHaveAttribute('href', `/teams/${team.slug}/import`)
  await ann.page.getByRole('button', { name: 'New design' }).click()
  await expect(ann.page.getByRole('heading', { name: 'New design' })).toBeVisible()
  await ann.page.goto(`/teams/${team.slug}?archived=1`)
  await expect(ann.page.getByText('Nothing is archived.')).toBeVisible()
})
