// Random gestures on a long design, as its reviewer and as its author. The page holds still, and nothing typed is lost or doubled.
import { Colleague } from '../fixtures/clients/colleague.ts'
import { longDesign } from '../fixtures/setups/long-design.ts'
import { exportedText, saved } from '../fixtures/pages/proposal.ts'
import { expect, test } from '../fixtures/quorum.ts'
import { picker } from '../fixtures/random.ts'
import { open } from '../fixtures/setups/review.ts'
import { Walker } from '../fixtures/stories/walk.ts'

/** With this seed, a comment reaches the author just when the cards are the first to ask for the list of threads. */
const SEED = Number(process.env.QUORUM_SEED ?? 501776387)
/** Each person's number of walks. A walk starts anew, because the rail would fill up. */
const WALKS = Number(process.env.QUORUM_WALKS ?? 1)
/** With the gestures that each consists of, some hundred in a walk. */
const STEPS = 45
const IS_SHORT = !process.env.QUORUM_WALKS && !process.env.QUORUM_SEED
/** A short walk ends here, or as soon after as it has left a comment. It has each interruption once, at its end. */
const LEAST_STEPS = IS_SHORT ? 20 : STEPS

for (let seed = SEED; seed < SEED + WALKS; seed++) {
  for (const role of IS_SHORT ? ['author'] : ['reviewer', 'author']) {
    const again = `${IS_SHORT ? '' : `QUORUM_SEED=${seed} `}QUORUM_PAGES=all make browser ONLY=walk`
    test(`the ${role} walks at random (to play it again: ${again})`, { tag: '@prove' }, async ({ team }) => {
      test.slow()
      const [ann, rita, isAuthor] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter'), role === 'author']
      const [api, pick, { page }] = [team.restClient(ann.email), picker(2 * seed + Number(isAuthor)), isAuthor ? ann : rita]
      const { proposal } = await api.createDesign(
        'Payments',
        longDesign(() => undefined, true),
      )
      await api.send(proposal, rita.email)
      const colleague = new Colleague(team.restClient(team.addMember('Carl')), proposal, pick)
      for (let thread = 0; thread < 6; thread++) await colleague.act()
      await open(page, team, isAuthor ? 'write' : '')
      await expect(page.locator('article.thread')).toHaveCount(6)

      const walker = new Walker(page, isAuthor, colleague, pick)
      await walker.arrive()
      for (let step = 1; step <= STEPS; step++) {
        const [name, make] = pick([...walker.gestures, ...(IS_SHORT ? [] : walker.interruptions)])
        await test.step(`${step}: ${name}`, make)
        if (step >= LEAST_STEPS && walker.commented.length > 0) break
      }
      for (const [name, make] of walker.interruptions) await test.step(name, make)

      expect(walker.commented).not.toEqual([])
      if (page.url().includes('/write')) await saved(page)
      await open(page, team, 'write')
      for (const words of walker.commented)
        await expect(page.locator('#threads :is(li.comment, .suggested-edit)', { hasText: words })).toHaveCount(1)
      for (const words of walker.written) expect(await exportedText(page)).toContain(words)
    })
  }
}
