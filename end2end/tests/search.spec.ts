// A search result opens at its place: a passage, or a thread.
import { expect, test } from '../fixtures/quorum.ts'
import { hydrated } from '../fixtures/proposal.ts'

const PASSAGE = '订单服务使用消息队列保存数据。使用Redis集群'
const TEXT = `# Orders\n\n${'Filler.\n\n'.repeat(60)}## Storage\n\n${PASSAGE}\n`
const OBJECTION = 'Redis loses data in a failover.'

test('a word leads to its passage and to its thread, before and after the merge', async ({ team }) => {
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
  await expect(page.locator('.snippet mark')).toHaveText(['Redis', 'Redis'])
  await page.getByRole('link', { name: `Comment: ${OBJECTION}` }).click()
  await expect(page).toHaveURL(/\/designs\/\d+/)
  await expect(comment).toBeInViewport()

  await team.restClient(team.addMember('Rita', 'commenter')).review(proposal, 1, 'approve')
  await api.merge(proposal, 1)
  await page.goto(`/teams/${team.slug}`)
  await hydrated(page)
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: /^Search designs/ }).fill('failover')
  await page
    .getByRole('option')
    .filter({ hasText: `Comment: ${OBJECTION}` })
    .click()
  await expect(page).toHaveURL(/\/designs\/1#thread-/)
  await expect(comment).toBeInViewport()
})
