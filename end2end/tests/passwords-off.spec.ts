// With passwords switched off, only company sign-in and operators get in.
import { endSession } from '../fixtures/disruptions.ts'
import { arrive, call, hire, OPERATOR, REFUSED, signInWithAcme, test, tokenStatus } from '../fixtures/company.ts'
import { hydrated } from '../fixtures/proposal.ts'
import { audit, expect, PASSWORD, signIn } from '../fixtures/quorum.ts'

const OFF = 'Passwords are switched off on this Quorum.'
const NEW_PASSWORD = 'another horse, another staple'

test('every use of a password is refused, the operator enters, and the command switches them on again', async ({ team, quorum, provider, mail }) => {
  team.allowErrors(REFUSED)
  const ann = await team.signInAs('Ann')
  const invited = await call(team, await team.signInAs('Ada Admin', 'admin'), 'teams/invite', { team: team.slug, email: '', role: 'editor' })
  const { link: invitation } = await invited.json() as { link: string }
  const reset = (): string => quorum.command('account', 'reset', '--email', ann.email, '--public-url', quorum.url)
  const earlierLink = reset()
  await endSession(ann.context, () => expect(quorum.command('sign-in', 'passwords', 'operators')).toContain(ann.email))

  const visitor = await team.visit()
  const { page } = visitor
  for (const path of ['/sign-in', invitation]) {
    await page.goto(path)
    await expect(page.getByRole('link', { name: 'Continue with Acme' })).toBeVisible()
    await expect(page.getByLabel('Password', { exact: true })).toHaveCount(0)
  }
  await hydrated(page)
  await audit(page)
  await page.goto('/sign-in?password')
  await hydrated(page)
  await page.getByLabel('E-mail').fill(ann.email)
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('alert')).toContainText(OFF)

  // A page that was opened earlier can still send these forms.
  const secret = (link: string): string => link.split('/').at(-1) ?? ''
  const refusals = [
    await call(team, visitor, 'accounts/sign_up', { invitation: secret(invitation), name: 'Nia', email: `nia@${team.slug}.example.org`, password: PASSWORD }),
    await call(team, visitor, 'accounts/reset_password', { link: secret(earlierLink), password: NEW_PASSWORD }),
  ]
  for (const refusal of refusals) expect(await refusal.text(), refusal.url()).toContain(OFF)
  expect(reset).toThrow(OFF)
  // Her session began with a password, so it has ended.
  expect((await call(team, ann, 'accounts/change_password', { current: PASSWORD, new: NEW_PASSWORD })).status()).toBe(401)
  // Ann asks first, so her link would have come by the time the operator's has.
  for (const email of [ann.email, OPERATOR]) await expect(await call(team, visitor, 'accounts/forget_password', { email })).toBeOK()
  await mail.take(OPERATOR, /\/reset\//)
  expect(mail.mails.filter(({ to, text }) => to === ann.email && text.includes('/reset/'))).toEqual([])

  await signIn(page, OPERATOR)
  await expect(page.getByRole('heading', { name: 'Home' })).toBeVisible()
  hire(provider, team, 'Nia')
  const nia = await team.visit()
  await nia.page.goto(invitation)
  await signInWithAcme(nia.page, 'Nia')
  await expect(nia.page.getByRole('navigation', { name: 'Main' })).toContainText(team.slug)

  quorum.command('sign-in', 'passwords', 'everybody')
  const again = await team.visit()
  await again.page.goto('/sign-in')
  await signIn(again.page, ann.email)
  await expect(again.page.getByRole('heading', { name: 'Home' })).toBeVisible()
})

test('a token sleeps seven days after its owner’s last company sign-in, and wakes with the next', async ({ team, quorum, provider }) => {
  const email = hire(provider, team, 'Ann')
  await arrive(team, 'Ann')
  quorum.command('team', 'add', '--team', team.slug, '--account', email, '--role', 'editor')
  const { token } = team.restClient(email)
  quorum.command('sign-in', 'passwords', 'operators')
  quorum.sql("update identities set proved_at = now() - interval '6 days'")
  expect(await tokenStatus(team.url, token)).toBe(200)
  quorum.sql("update identities set proved_at = now() - interval '8 days'")
  expect(await tokenStatus(team.url, token)).toBe(401)
  await arrive(team, 'Ann')
  expect(await tokenStatus(team.url, token)).toBe(200)
})
