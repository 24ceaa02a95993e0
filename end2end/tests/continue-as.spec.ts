// One visitor plays a whole review of a design of their own in the sample team, and then removes the sample.
import { audit } from '../fixtures/browser/accessibility.ts'
import { continueAs, strip } from '../fixtures/pages/continue-as.ts'
import { confirmMerge, openRecord } from '../fixtures/pages/merge.ts'
import { button, card, comment, compose } from '../fixtures/pages/points.ts'
import { bar, createDesign, editor, hydrated, saved, sendForReview, submitReview, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { collectErrors, expect, test } from '../fixtures/quorum.ts'
import { setUp } from '../fixtures/setups/sample.ts'

test('a visitor reviews their own design as Jonas, merges it and removes the sample', { tag: '@prove' }, async ({ servers }) => {
  test.slow()
  const server = await servers.start()
  const context = await servers.newContext({ baseURL: server.url })
  const [page, errors] = [await context.newPage(), [] as string[]]
  collectErrors(page, errors)
  await page.goto(server.setUpLink())
  await hydrated(page)
  await setUp(page, 'Nora Novak', 'nora@example.org')
  await page.waitForURL(/\/teams\/sample\//)

  await createDesign(page, 'sample', 'Nightly export')
  await typeAtEnd(page, '\nEvery payment is exported once. A second run skips it.')
  await saved(page)
  await sendForReview(page, 'Jonas')
  await expect(page.locator('.toast', { hasText: 'To review it, continue as Jonas at the top.' })).toBeVisible()
  const design = page.url().replace(/\/(write|read|review)\b.*/, '')
  const own = await context.newPage()
  await own.goto(`${design}/write`)
  await hydrated(own)

  await continueAs(page, 'Jonas')
  await comment(page, 'exported once', 'What if the run dies halfway?', { blocking: true })
  await expect(card(page, 'dies halfway')).toContainText(/Jonas Weber\s*via Nora Novak/)
  const form = await compose(page, 'A second run')
  await form.getByLabel('Your comment').fill('Only Jonas has typed this')

  // The other tab is still Nora, also when it is loaded again, and has none of his drafts.
  await card(own, 'dies halfway').click()
  await own.reload()
  await hydrated(own)
  await expect(strip(own)).toContainText('You are Nora')
  await typeAtEnd(own, ' It resumes after a crash.')
  await saved(own)
  await expect(own.getByLabel('Your comment')).toHaveCount(0)
  await own.close()
  await continueAs(page, 'Mira')
  await continueAs(page, 'Jonas')
  await expect(page.getByLabel('Your comment')).toHaveValue('Only Jonas has typed this')
  await button(page.getByRole('form', { name: 'New comment' }), 'Cancel').click()
  await submitReview(page, 'Request changes', 'Say what a crash does.')

  // Home and the account stay Nora's in a tab that is Jonas.
  await page.goto('/')
  await hydrated(page)
  await expect(strip(page)).toHaveCount(0)
  await page
    .getByRole('main')
    .getByRole('link', { name: /Nightly export/ })
    .first()
    .click()
  await expect(strip(page)).toContainText('You are Jonas')

  await continueAs(page, 'Nora')
  await expect(editor(page)).toContainText('It resumes after a crash.')
  // The review's summary is the first point.
  const done = button(page.locator('.thread[data-active=true]'), 'Done')
  await expect(done).toBeInViewport()
  expect(await page.evaluate(() => scrollY), 'the passage was in sight').toBe(0)
  await done.click()
  await card(page, 'dies halfway').getByLabel('Your answer').fill('It resumes.')
  await button(card(page, 'dies halfway'), 'Done').click()
  await sendForReview(page)

  // Had Nora's words gone to Jonas, he would be an author and could not approve.
  await continueAs(page, 'Jonas')
  await button(page.locator('.thread[data-active=true]'), 'Satisfied').click()
  await button(card(page, 'dies halfway'), 'Satisfied').click()
  await submitReview(page, 'Approve', 'That will do.')
  await continueAs(page, 'Nora')
  await button(bar(page), 'Merge').click()
  await confirmMerge(page)
  await openRecord(page)
  await expect(page.getByRole('main')).toContainText(/Jonas Weber\s*via Nora Novak/)

  await continueAs(page, 'Mira')
  await strip(page).getByRole('link', { name: 'Remove the sample…' }).click()
  await expect(page.getByRole('main')).toContainText(/Your own design goes with it:\s*D-\d+ Nightly export/)
  await audit(page)
  await button(page, 'Remove the sample').click()
  await page.waitForURL('/')
  await expect(page.getByRole('navigation', { name: 'Main' })).not.toContainText('sample')
  expect(errors).toEqual([])
})
