// A program finishes a round of review with a person, by each of its three doors.
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { openDialog } from '../fixtures/pages/dialogs.ts'
import { client, commandLine } from '../fixtures/agents/command-line.ts'
import { generated } from '../fixtures/agents/generated.ts'
import { callTool, mcp } from '../fixtures/agents/mcp.ts'
import { confirmMerge, openRecord } from '../fixtures/pages/merge.ts'
import { button, card, comment, openCard, suggest } from '../fixtures/pages/points.ts'
import { act, chooseMode, hydrated, replaceWords, saved, submitReview, typeAtEnd } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { open } from '../fixtures/setups/review.ts'

const DRAFT =
  '# Ledger\n\nEvery payment is written twice.\n\n## Storage\n\nOne table holds the entries.\n\n## Rollout\n\nIt starts in May.\n\n## Notes\n\n'
const EDITS = [
  { old: '# Ledger\n\n', new: '# Ledger\n\nA lost entry costs more than a disk.\n\n## Approach\n\n' },
  { old: 'written twice.', new: 'written twice, in two zones.' },
  { old: '## Storage', new: '## Where it is kept' },
]
const TYPED = 'The old books stay readable for a year.'
const ACCEPTED = `${EDITS.reduce((text, edit) => text.replace(edit.old, edit.new), DRAFT)}${TYPED}`
  .replace('One table', 'A log')
  .replace('May', 'the autumn')

for (const [door, connect] of Object.entries({ 'the command line': commandLine, MCP: mcp, 'a generated client': generated })) {
  // `make prove ONLY=install` also runs this file with an installed client, which the command line's round must use.
  const tag = connect === commandLine ? [] : ['@prove']
  test(`an agent finishes a round of review by ${door}`, { tag }, async ({ team, quorum }) => {
    const [ann, { page: rita, email }, { page: cy }] = [team.addMember('Ann'), await team.signInAs('Rita'), await team.signInAs('Cy')]
    const token = quorum.command('token', 'create', '--account', ann, '--team', team.slug, '--scope', 'agent', '--name', 'laptop agent')
    const agent = await connect({ url: team.url, team: team.slug, token })
    await agent.draft(DRAFT)
    await agent.send(email)

    await test.step('it wakes for the review, and answers', async () => {
      const waiting = agent.wait()
      await open(rita, team, '')
      await comment(rita, 'written twice', 'Why twice?', { blocking: true, draft: true })
      await suggest(rita, 'One table', 'A log')
      await submitReview(rita, 'Comment', 'Two things.')
      const points = await waiting
      expect(points.map(({ words }) => words)).toEqual([
        expect.stringMatching(/blocking.*(in “Ledger”|"section":"Ledger").*Every payment is written twice.*Why twice\?/s),
        expect.stringContaining('A log'),
      ])
      for (const point of points) await point.settle()
    })

    await test.step('it changes the text while the reviewer and another author type', async () => {
      await open(cy, team, 'write')
      await typeAtEnd(cy, TYPED.slice(0, 8))
      // A reviewer types suggestions, or she would be an author and lose her vote.
      await chooseMode(rita, 'Suggest')
      await replaceWords(rita, 'May', 't')
      await Promise.all([
        cy.keyboard.type(TYPED.slice(8), { delay: 40 }),
        rita.keyboard.type('he autumn', { delay: 120 }),
        agent.change(EDITS),
      ])
      await Promise.all([saved(cy), saved(rita)])
      await button(await openCard(rita, 'the autumn'), 'Post now').click()
      const points = await agent.wait()
      expect(points.map(({ words }) => words)).toEqual([expect.stringContaining('the autumn')])
      await points[0]?.settle()
      await agent.send()
    })

    await test.step('she approves and merges, and it reads that text', async () => {
      const accepted = agent.readAccepted()
      await open(rita, team, 'read?text=2')
      for (const marked of [card(rita, 'Why twice?'), rita.getByRole('region', { name: 'Request' })])
        await expect(marked).toContainText('via laptop agent')
      const threads = await (
        await fetch(`${team.url}/api/v1/proposals/${await rita.locator('[data-proposal]').getAttribute('data-proposal')}/threads`, {
          headers: { authorization: `Bearer ${token}` },
        })
      ).json()
      expect(threads.items[0]).toMatchObject({ passage: 'written twice', line: 7, detached: false, state: 'answered' })
      await submitReview(rita, 'Approve', 'Good.')
      await act(rita, 'Merge')
      await confirmMerge(rita)
      expect(await accepted).toBe(ACCEPTED)
      await openRecord(rita)
      await expect(rita.getByRole('main')).toContainText(/Written by.*Ann, via laptop agent.*Ann, via laptop agent: Done/)
    })
    await agent.close()
  })
}

test('a new token shows how to connect, and works with the tools on standard input', async ({ team }) => {
  const { page } = await team.signInAs('Ann')
  await page.goto('/settings/tokens')
  await hydrated(page)
  await openDialog(page, 'Add a token')
  await page.getByLabel('What is it for?').fill('laptop agent')
  await page.getByLabel('Access', { exact: true }).selectOption('agent')
  await page.getByRole('button', { name: 'Create token' }).click()
  // The list is fetched again behind the dialog, which keeps the token.
  await expect(page.getByRole('region', { name: 'API tokens' }).getByRole('listitem')).toContainText(['laptop agent'])
  const token = await page.getByLabel('Token', { exact: true }).inputValue()
  await expect(page.getByRole('group', { name: 'Claude Code' })).toContainText(
    `--scope user quorum ${team.url}/mcp --header "Authorization: Bearer ${token}"`,
  )

  const tools = new Client({ name: 'laptop', version: '1' })
  await tools.connect(new StdioClientTransport({ command: client, args: ['mcp'], env: { QUORUM_SERVER: team.url, QUORUM_TOKEN: token } }))
  expect((await tools.listTools()).tools).toHaveLength(19)
  expect(await callTool(tools, 'create', { markdown: DRAFT })).toContain('D-1/P-1 “Ledger”: draft.')
  await tools.close()
})
