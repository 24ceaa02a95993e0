// Guests read and answer one revision by a link, and the link opens nothing else.
import type { Locator, Page } from '@playwright/test'
import { takeAccess } from '../fixtures/network/disruptions.ts'
import { REFUSED, test } from '../fixtures/servers/company.ts'
import type { MailServer } from '../fixtures/servers/mail.ts'
import type { Proposal, RestClient } from '../fixtures/clients/program.ts'
import { chooseMode, hydrated, openChecks, saved, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { audit, expect, type TestTeam } from '../fixtures/quorum.ts'
import { openShare } from '../fixtures/pages/share.ts'
import { callAs } from '../fixtures/clients/rpc.ts'

const WORDS = 'Every payment is written twice.'
const LINK = /http:\S+\/shared\/\S+/
const ENDED = 'This link has expired or was revoked.'

test('a named guest is asked again about a newer revision and signs off, and the link opens nothing for someone it is forwarded to', async ({ team, mail }) => {
  team.allowErrors(REFUSED)
  const { page } = await team.signInAs('Ada Admin', 'admin')
  await page.goto(`/teams/${team.slug}/settings/access`)
  await hydrated(page)
  await page.getByRole('switch', { name: /guests$/ }).click()
  await page.getByRole('button', { name: 'Allow guests' }).click()
  await expect(page.getByText('Saved', { exact: true })).toBeVisible()
  const { rita, api, proposal } = await openReview(team, page)
  await shareWithRita(page, rita)
  await audit(page)
  const guest = await enter(team, mail, await mail.take(rita, LINK), rita)
  await chooseMode(page, 'Edit')
  await typeAtEnd(page, 'And read once.')
  await saved(page)
  await api.send(proposal)

  await guest.getByLabel('Your reasons').fill('Too late.')
  await guest.getByRole('button', { name: 'Approve' }).click()
  await expect(guest.getByRole('alert')).toContainText('This revision is no longer under review.')
  await expect(guest.getByLabel('What you typed')).toHaveValue('Too late.')
  await expect(guest.getByRole('article')).not.toContainText('And read once.')

  await openShare(page)
  await guests(page).getByRole('button', { name: 'Ask again about revision 2' }).click()
  const link = await mail.take(rita, LINK)
  await guest.goto(link)
  await expect(guest.getByRole('article')).toContainText('And read once.')
  await guest.getByRole('textbox', { name: 'Your comment' }).fill('Why twice?')
  await guest.getByRole('button', { name: 'Comment', exact: true }).click()
  await expect(guest.getByRole('region', { name: 'Your comments' })).toContainText('Why twice?')
  await audit(guest)
  await guest.setViewportSize({ width: 390, height: 800 })
  expect(await guest.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
  await guest.getByLabel('Your reasons').fill('Fine for the bank.')
  await guest.getByRole('button', { name: 'Approve' }).click()
  await expect(guest.getByRole('status')).toHaveText('You approved revision 2.')
  await expect(guests(page)).toContainText(`Guest Rita Ray, ${rita}, approved revision 2`)
  await page.keyboard.press('Escape')
  await expect((await openChecks(page)).getByRole('region', { name: 'Guests' })).toContainText('Fine for the bank.')
  await expect(page.getByRole('region', { name: 'Things left' }).getByText('Not met:')).toHaveCount(1)
  await guest.goto(`/teams/${team.slug}/designs/1`)
  await expect(guest).toHaveURL(/\/sign-in\?next=/)

  const { page: other } = await team.visit()
  await other.goto(link)
  await other.getByRole('button', { name: 'Send me a code' }).click()
  // The code goes to Rita, so the other person can only guess.
  await other.getByLabel('Code').fill(await mail.takeCode(rita) === '000000' ? '111111' : '000000')
  await other.getByRole('button', { name: 'Open the design' }).click()
  await expect(other.getByRole('alert')).toContainText('incorrect')
  expect(await other.content()).not.toMatch(/Ledger|written twice/)
  await audit(other)
})

test('a read link works for anyone until it is revoked', async ({ team }) => {
  const { page } = await team.signInAs('Ada Admin', 'admin')
  await callAs(team, team.admin, 'teams/guests', { team: team.slug, allowed: true })
  await openReview(team, page)
  const { page: guest } = await team.visit()
  await guests(page).getByText('Share revision 1').click()
  await guests(page).getByRole('radio', { name: 'Anyone with the link can read' }).check()
  await guests(page).getByRole('button', { name: 'Create guest link' }).click()
  await guest.goto(await page.getByRole('textbox', { name: 'Guest link' }).inputValue())
  await expect(guest.getByRole('article')).toContainText(WORDS)
  await expect(guest.getByRole('button')).toHaveCount(0)
  const copyButtons = page.getByRole('button', { name: /^Copy/ })
  await expect(copyButtons, 'the link to send is the only one to copy').toHaveText(['Copy'])
  await guests(page).getByRole('button', { name: 'Done' }).click()
  await expect(copyButtons).toHaveText(['Copy link'])
  await takeAccess(guest.context(), () => guests(page).getByRole('button', { name: 'Revoke' }).click())
  await expect(guests(page)).toContainText('revoked by Ada Admin')
  await guest.reload()
  await expect(guest.getByRole('alert')).toContainText(ENDED)
  expect(await guest.content()).not.toContain(WORDS)
})

/** The list of guest links in Share. */
const guests = (page: Page): Locator => page.getByRole('region', { name: 'Guest links' })

/** Sends a design for review and opens Share on the admin's page. */
async function openReview (team: TestTeam, page: Page): Promise<{ rita: string, api: RestClient, proposal: Proposal }> {
  const api = team.restClient(team.admin)
  const { proposal } = await api.createDesign('Ledger', `# Ledger\n\n${WORDS}\n`)
  await api.send(proposal)
  await page.goto(`/teams/${team.slug}/designs/1/proposals/1/review`)
  await hydrated(page)
  await openShare(page)
  return { rita: `rita@${team.slug}.bank.example`, api, proposal }
}

async function shareWithRita (page: Page, email: string): Promise<void> {
  await guests(page).getByText('Share revision 1').click()
  await guests(page).getByRole('radio', { name: 'One guest can sign off' }).check()
  await guests(page).getByLabel('Guest’s name').fill('Rita Ray')
  await guests(page).getByLabel('Guest’s e-mail').fill(email)
  await guests(page).getByRole('button', { name: 'Create guest link' }).click()
  await expect(guests(page)).toContainText('E-mail queued.')
}

/** Opens a named link in a new browser, with the code that is mailed to its guest. */
async function enter (team: TestTeam, mail: MailServer, link: string, email: string): Promise<Page> {
  const { page } = await team.visit()
  await page.goto(link)
  await page.getByRole('button', { name: 'Send me a code' }).click()
  await page.getByLabel('Code').fill(await mail.takeCode(email))
  await page.getByRole('button', { name: 'Open the design' }).click()
  await expect(page.getByRole('article')).toContainText(WORDS)
  return page
}
