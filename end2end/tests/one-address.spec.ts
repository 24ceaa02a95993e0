// Until its first merge a design is its first proposal: one address, and one title.
import { bar, editor, hydrated, openForTwo, replaceWords, saved } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'

test("a draft has the design's address and its heading as its title, and its links outlast the merge", async ({ team }) => {
  const { ann, bo } = await openForTwo(team, '# Ledger\n\n## Summary\n\nEvery payment is written twice.\n', 'editor')
  const [design, { page }] = [`/teams/${team.slug}/designs/1`, ann]
  const [api, rita] = [team.restClient(ann.email), team.restClient(team.addMember('Rita', 'commenter'))]
  const proposal = { id: (await page.locator('main').getAttribute('data-id'))!, number: 1 }

  await test.step("the proposal's address becomes the design's, and the title follows the heading", async () => {
    await expect(page).toHaveURL(`${design}/write`)
    await expect(bar(page).getByRole('navigation', { name: 'Breadcrumb' })).toHaveText(`Team ${team.slug}D-1`)
    await expect(page.locator('.text-choice, .things-left, .rail-filter')).toHaveCount(0)
    await replaceWords(page, 'Ledger', 'Books')
    for (const each of [page, bo.page]) {
      await expect(bar(each).getByRole('heading')).toHaveText('Books')
      await expect(each).toHaveTitle(/Books · D-1/)
    }
    await saved(page)
  })

  const thread = await rita.comment(proposal, 'written twice', 'Why twice?')
  const comment = await page.locator('#threads .comment-link').first().getAttribute('href')

  await test.step('an open page stays when somebody merges, and leads to the accepted text', async () => {
    const mounted = await editor(bo.page).elementHandle()
    await rita.review(proposal, await api.send(proposal), 'approve')
    await api.merge(proposal, 1)
    await expect(bo.page).toHaveURL(`${design}/proposals/1/write`)
    expect(await mounted?.evaluate((content) => content.isConnected)).toBe(true)
    await bo.page.getByRole('link', { name: 'Read the accepted text' }).click()
    await expect(bo.page.getByRole('article', { name: 'Accepted text' })).toContainText('written twice')
    await expect(bo.page).toHaveURL(design)
  })

  await test.step('a link to the draft opens the design, and one to a comment or a revision opens that', async () => {
    const record = `${design}/proposals/1`
    for (const [link, address, shown] of [
      ['/write', design, 'main.design'],
      ['/read?text=live#s-summary', `${design}#s-summary`, 'main.design'],
      ['/review', `${record}/read?text=1`, 'main.proposal'],
      ['/timeline', `${record}/history`, 'main.proposal'],
      [`?thread=${thread}`, `${record}/read?text=1&thread=${thread}`, `#thread-${thread}`],
      [`/write${comment}`, `${record}/read?text=1${comment}`, `#thread-${thread}`],
    ] as const) {
      await page.goto(`${design}${link}`)
      await hydrated(page)
      await expect(page, link).toHaveURL(address)
      await expect(page.locator(shown), link).toBeVisible()
    }
  })
})
