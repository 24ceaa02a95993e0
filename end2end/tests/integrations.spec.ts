// An admin connects a webhook to a receiver on loopback.
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { RestClient } from '../fixtures/clients/program.ts'
import { hydrated } from '../fixtures/pages/proposal.ts'
import { audit, collectErrors, expect, PASSWORD, test } from '../fixtures/quorum.ts'

test('an admin adds a webhook, learns why it fails, and sends a delivery again', { tag: '@prove' }, async ({ servers }) => {
  let status = 404
  const ids: unknown[] = []
  const receiver = http.createServer((request, response) => {
    ids.push(request.headers['webhook-id'])
    response.writeHead(status, { connection: 'close' }).end()
  })
  await once(receiver.listen(0, '127.0.0.1').unref(), 'listening')
  const server = await servers.start({ QUORUM_SECRETS_KEY: 'k'.repeat(44), QUORUM_OUTGOING_ALLOW: '127.0.0.1' })
  const email = 'ada@example.org'
  server.createAccount(email, 'Ada')
  server.command('team', 'create', '--slug', 'payments', '--name', 'Payments', '--admin', email)
  const page = await (await servers.newContext({ baseURL: server.url })).newPage()
  const errors: string[] = []
  collectErrors(page, errors)
  await page.request.post('/rpc/accounts/sign_in', { form: { email, password: PASSWORD }, headers: { origin: server.url } })
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()
  await page.goto('/teams/payments/settings/general')
  await hydrated(page)
  await page.getByRole('link', { name: 'Integrations' }).click()

  await press('Add an integration')
  await press('Webhook')
  await page.getByLabel('Receiver’s URL').fill(`http://127.0.0.1:${(receiver.address() as AddressInfo).port}/quorum`)
  await page.getByLabel('design.created').check()
  await page.getByLabel('proposal.merged').check()
  await audit(page)
  // The dialog is closed during the request, and comes back with the secret.
  await page.route(
    '**/rpc/integrations/add',
    async (route) => {
      await page.keyboard.press('Escape')
      await expect(page.getByRole('dialog')).toBeHidden()
      await route.continue()
    },
    { times: 1 },
  )
  await press('Add')
  const secret = page.getByLabel('Secret', { exact: true })
  await expect(secret).toHaveValue(/^whsec_/)
  await expect(page.getByRole('button', { name: 'Copy', exact: true })).toBeFocused()
  await press('Done')
  await expect(secret).toHaveCount(0)
  const card = page.getByRole('region', { name: /^Webhook at 127/ })
  await expect(card).toContainText('Gets design.created, proposal.merged.')

  await press('Send a test')
  await expect(card.getByRole('status')).toContainText('The test failed. It answered 404 Not Found. Check the address.')
  status = 204
  const token = server.command('token', 'create', '--account', email, '--team', 'payments', '--scope', 'write')
  await new RestClient(server.url, 'payments', token).createDesign('Ledger', '# Ledger\n')
  await press('Deliveries')
  const delivery = page.getByRole('dialog').getByRole('listitem').filter({ hasText: 'design.created' })
  await expect(delivery).toContainText('Delivered')
  await audit(page)

  status = 410
  await press('Send again')
  await expect(page.locator('.connection summary .badge')).toHaveText('Off')
  expect(ids).toEqual([ids[0], ids[1], ids[1]])
  await page.goto('/')
  await hydrated(page)
  await page.getByRole('link', { name: 'See why' }).click()
  await expect(card).toContainText('It answered 410 Gone')
  await audit(page)
  status = 204
  await press('Switch on')
  await expect(card.locator('.badge')).toHaveText('On')

  await test.step('she edits it and leaves, and another admin takes it over', async () => {
    await press('Edit…')
    await page.getByRole('dialog').getByLabel('Name').fill('Deploys')
    await page.getByLabel('Authorization header').fill('Bearer sesame')
    await page.getByLabel('design.created').uncheck()
    await page.getByLabel('proposal.merged').uncheck()
    await audit(page)
    await press('Save')
    const named = page.getByRole('region', { name: 'Deploys' })
    await expect(named).toContainText('Added by Ada.')
    await expect(named).toContainText('Gets all events. Requests have an Authorization header.')
    await press('Send a test')
    await expect(named.getByRole('status')).toContainText('The test worked.')
    const other = http.createServer((_, response) => response.writeHead(204, { connection: 'close' }).end())
    await once(other.listen(0, '127.0.0.1').unref(), 'listening')
    await press('Edit…')
    await page.getByLabel('New address').fill(`http://127.0.0.1:${(other.address() as AddressInfo).port}/quorum`)
    await press('Save')
    await expect(named).toContainText('The Authorization header was removed.')
    await expect(named).not.toContainText('The test worked.')
    server.createAccount('bo@example.org', 'Bo')
    server.command('team', 'add', '--team', 'payments', '--account', 'bo@example.org', '--role', 'admin')
    await page.goto('about:blank')
    await page.context().clearCookies()
    await page.request.post('/rpc/accounts/sign_in', {
      form: { email: 'bo@example.org', password: PASSWORD },
      headers: { origin: server.url },
    })
    await page.goto('/teams/payments/people')
    await hydrated(page)
    await press('More about Ada')
    await press('Remove from the team')
    await expect(page.getByRole('dialog')).toContainText('off until an admin takes them over under Integrations: “Deploys” (Webhook at 127')
    await page.getByLabel('Successor').selectOption('Bo')
    await press('Remove')
    await expect(page.getByRole('dialog')).toBeHidden()
    await page.goto('/teams/payments/integrations')
    await hydrated(page)
    await expect(named.locator('.badge')).toHaveText('Off')
    await press('Take over…')
    await audit(page)
    await press('Take over')
    await expect(named).toContainText('Taken over by Bo.')
    await expect(named.locator('.badge')).toHaveText('On')
  })
  expect(errors).toEqual([])
  receiver.close()
})
