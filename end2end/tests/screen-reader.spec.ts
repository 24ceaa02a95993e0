// The main story through the accessibility tree: a second round, a merge, a "Why?" and typing.
import { continueAs } from '../fixtures/pages/continue-as.ts'
import { confirmed } from '../fixtures/pages/points.ts'
import { hydrated, saved } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { setUp } from '../fixtures/setups/sample.ts'
import { ScreenReader } from '../fixtures/browser/screen-reader.ts'

test('comments, changes and "Saved" are announced, and each is reached from its passage', async ({ servers }) => {
  const server = await servers.start()
  const context = await servers.newContext({ baseURL: server.url })
  const page = await context.newPage()
  const reader = await ScreenReader.on(page)
  await page.goto(server.setUpLink())
  await hydrated(page)
  await setUp(page, 'Nora New', 'nora@example.org')
  await page.waitForURL(/\/teams\/sample\/designs\/2/)
  await hydrated(page)

  await test.step('a change is read in its passage, which leads to its point and back', async () => {
    await reader.reads(/^heading: Goals/, /^deletion: 24 hours/, /^insertion: three days/, /^link: Comment on “/)
    await reader.activate(/^link: Blocking comment on “/)
    await reader.isAt(/^article: Blocking by Nora New/)
    await page.keyboard.press('Escape')
    await reader.isAt(/^link: Blocking comment on “/)
  })

  await test.step('a new comment is announced', async () => {
    const other = await context.newPage()
    await other.goto('/teams/sample/designs/2')
    await hydrated(other)
    await continueAs(other, 'Jonas')
    await other.getByRole('button', { name: 'Comment on the whole text' }).click()
    await other.getByLabel('Your comment').fill('Who runs the sweeper?')
    await other.getByRole('button', { name: /^(Comment|Post) now|^Comment$/ }).click()
    await reader.hears(/New comment by Jonas Weber: Who runs the sweeper\?/)
    await confirmed(other)
    await continueAs(other, 'Nora')
    await other.close()
  })

  await test.step('checking a point leads to the next', async () => {
    for (const [index, said] of [/^2 to check/, /^1 to check/, /^Done: Check your three answered comments/].entries()) {
      await reader.activate(/^button: Satisfied/)
      await reader.hears(said)
      await expect(page.locator('.point-line')).toHaveCount(index + 1)
    }
  })

  await test.step('the approval and the merge are confirmed', async () => {
    await reader.activate(/^button: Finish review/)
    await reader.activate(/^radio: Approve/)
    await reader.activate(/^button: Approve$/)
    await reader.reads(/^button: Merge$/)
    await reader.hears(/^You approved revision 2/)
    await reader.activate(/^button: Merge$/)
    await reader.isAt(/^textbox: What was decided/)
    await reader.activate(/^button: Settle the rest/)
    await page.keyboard.press('ControlOrMeta+Enter')
    await reader.hears(/^D-2 Idempotency keys/)
  })

  await test.step('a passage leads to its history', async () => {
    await reader.reads(/^link: Why\? The history of “/)
    await reader.activate(/^link: Why\? The history of “/)
    await reader.isAt(/^region: Why\?/)
    await page.keyboard.press('Escape')
    await reader.isAt(/^link: Why\? The history of “/)
  })

  await test.step('the next change is said in words', async () => {
    await page.goto('/teams/sample/designs/5/proposals/2')
    await hydrated(page)
    await reader.activate(/^button: Next/)
    await reader.hears(/^Removed “accepts”\. Added “refuses”\./)
  })

  await test.step('the editor marks a comment, leads to it, and says "Saved"', async () => {
    await page.goto('/teams/sample/designs/9/write?typing=suggesting')
    await saved(page)
    await reader.reads(/^mark: .*\(Has a comment/)
    await page.locator('.cm-thread').first().click()
    await page.keyboard.press('Alt+Enter')
    await reader.isAt(/^article: /)
    await page.keyboard.press('Escape')
    await reader.isAt(/^textbox: Text of the design/)
    await reader.forget()
    await page.keyboard.type(' and more')
    expect(await reader.hears(/^Saved$/)).not.toContain('Saving…')
  })
})
