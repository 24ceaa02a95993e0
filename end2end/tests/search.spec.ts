// A search result opens at its place: a passage, a thread or a review. A draft meets what was decided before.
import { audit, expect, test } from '../fixtures/quorum.ts'
import { hydrated, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'

const PASSAGE = '订单服务使用消息队列保存数据。使用Redis集群'
const TEXT = `# Orders\n\n${'Filler.\n\n'.repeat(60)}## Storage\n\n${PASSAGE}\n`
const SUMMARY = 'Fine, as long as the backlog is watched.'
const OBJECTION = 'Redis loses data in a failover.'

test('a word leads to its passage and to its thread, before and after the merge', { tag: '@main' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const { proposal } = await api.createDesign('Orders', TEXT)
  await api.send(proposal)
  const thread = { proposal: proposal.id, place: 'whole', quote: '', kind: 'nit', body: OBJECTION }
  await expect(await page.request.post('/rpc/threads/start', { data: { thread }, headers: { origin: team.url } })).toBeOK()
  const comment = page.getByRole('main').getByText(OBJECTION, { exact: true }).filter({ visible: true }).first()

  await page.goto(`/teams/${team.slug}?q=消息队列`)
  await hydrated(page)
  await expect(page.locator('.snippet mark')).toHaveText('消息队列')
  await page.getByRole('main').getByRole('link', { name: 'Orders' }).click()
  await expect(page.locator('.prose p', { hasText: PASSAGE })).toBeInViewport()

  await page.goto(`/teams/${team.slug}?q=redis`)
  await hydrated(page)
  await expect(page.locator('.results mark')).toHaveText(['Redis', 'Redis'])
  await page.getByRole('link', { name: `“${OBJECTION}”` }).click()
  await expect(page).toHaveURL(/\/designs\/\d+/)
  await expect(comment).toBeInViewport()

  await team.restClient(team.addMember('Rita', 'commenter')).review(proposal, 1, 'approve', SUMMARY)
  await api.merge(proposal, 1)
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: /^Search designs/ }).fill('failover')
  await page.getByRole('option', { name: `“${OBJECTION}” D-1 · Ann Comment on the whole text of “Orders”` }).click()
  await expect(page).toHaveURL(/\/designs\/1#thread-/)
  await expect(comment).toBeInViewport()

  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('backlog')
  await page.getByRole('option', { name: /Summary of a review of “Orders”/ }).click()
  await expect(page.getByRole('region', { name: 'Reviews' }).getByText(SUMMARY)).toBeInViewport()
})

test('a search that stops at a limit says so, in the list and in the palette', async ({ team }) => {
  const { page } = await team.signInAs('Ann')
  const words = Array.from({ length: 25 }, (_, number) => `w${number}`).join(' ')
  const message = 'The last words of this search were left out. Use fewer words.'
  await page.goto(`/teams/${team.slug}?q=${words}`)
  await hydrated(page)
  await expect(page.locator('.incomplete')).toHaveText(message)

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: /^Search designs/ }).fill(words)
  await expect(page.getByRole('dialog').getByText(message)).toBeVisible()
})

test('a draft meets what was decided before, but nothing changes under the pointer', { tag: '@prove' }, async ({ team }) => {
  const { page, email } = await team.signInAs('Ann')
  const api = team.restClient(email)
  const links = 'Merchants refund a payment through a link in an e-mail. The link refunds the payment at once, without signing in.'
  const zones = 'Cache replicas live in three zones. A zone that fails loses its cache replica, and traffic moves to the warm replicas.'
  const reject = async (title: string, text: string, reason: string): Promise<void> => {
    const { proposal } = await api.createDesign(title, `# ${title}\n\n${text}\n`)
    await api.close(proposal, reason, 'rejected')
    await expect
      .poll(async () => await (await page.request.get(`/teams/${team.slug}?q=${reason.split(' ')[1]}`)).text())
      .toContain('1 result')
  }
  await reject('Refunds by e-mail link', links, 'A forwarded link would let anybody move money.')
  await reject('Cache replicas', zones, 'Too costly for what it saves.')
  const { proposal } = await api.createDesign('Untitled idea', '# Untitled idea\n\nNothing yet.\n')
  const before = page.getByRole('region', { name: 'Decided before' })
  const rows = before.getByRole('listitem')
  const answered = async (): Promise<unknown> => await (await page.waitForResponse('**/rpc/search/related')).finished()
  await Promise.all([answered(), page.goto(`/teams/${team.slug}/designs/3/write`)])
  await saved(page)
  await expect(before).toHaveCount(0)
  const similar = page.getByRole('link', { name: 'Search for similar designs' })
  await expect(similar).toHaveAttribute('href', `/teams/${team.slug}?q=Untitled%20idea`)

  await typeAtEnd(page, links)
  await expect(rows).toHaveText([/^Refunds by e-mail link.*Rejected\s*\d{4}\s*A forwarded link would let anybody move money\.$/])
  await expect(rows.getByRole('link')).toHaveAttribute('target', '_blank')
  await expect(similar).toHaveCount(0)
  await audit(page)

  await rows.hover()
  const hasBoth = page.waitForResponse(
    async (response) => response.url().endsWith('/search/related') && (await response.text()).includes('Cache replicas'),
  )
  await page.keyboard.insertText(` ${zones}`)
  await hasBoth
  await saved(page)
  await expect(rows).toHaveCount(1)
  await page.mouse.move(600, 300)
  await expect(rows).toHaveCount(2)

  await api.comment(proposal, 'Nothing yet', 'Still true?')
  await expect(rows).toHaveCount(0)
  await expect(before.getByRole('button')).toContainText(/Refunds by e-mail link|Cache replicas/)
  await before.getByRole('button', { name: 'Decided before 2', expanded: false }).click()
  await expect(rows).toHaveCount(2)

  await page.setViewportSize({ width: 390, height: 844 })
  await page.getByRole('button', { name: /2 decided before$/ }).click()
  await expect(rows.first()).toBeInViewport()
})
