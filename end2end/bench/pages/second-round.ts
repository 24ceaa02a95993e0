// A design of 150 KB with 60 comments, in the second round of its review.
import { readFileSync } from 'node:fs'
import type { Person, TestTeam } from '../../fixtures/quorum.ts'
import { call, longText } from './common.ts'

const COMMENTS = 60
export const QUESTION = 'Does this **also** hold while a zone is down, and who is told?'

export interface SecondRound {
  address: string
  author: Person
  /** Has twenty points to check, whose passages have changed. */
  checker: Person
  /** Has not reviewed yet. */
  newcomer: Person
  /** Plain words that occur once and have no comment. */
  freePassages: string[]
}

/** Returns plain words that occur once, evenly spread over the text. */
function passagesOf(text: string, count: number): string[] {
  const prose = text.replace(/<!--.*?-->|```.*?```/gs, '')
  const found = [...prose.matchAll(/^[a-z]+( [a-z0-9]+){4}\b/gim)].map(([words]) => words)
  const unique = found.filter((words) => text.indexOf(words) === text.lastIndexOf(words))
  if (unique.length < count) throw new Error(`The design needs ${count} lines that start with five plain words.`)
  return unique.filter((_, index) => Math.floor((index * count) / unique.length) !== Math.floor(((index - 1) * count) / unique.length))
}

export function designText(): string {
  const file = process.env.DESIGN
  return file ? readFileSync(file, 'utf8') : longText(150).replace(/The ledger/g, (_, offset) => `Ledger ${offset}`)
}

/** Returns the passages of a first review's comments, evenly spread over the text. */
export function commentedPassages(text: string, comments: number): { quote: string; index: number }[] {
  const passages = [...text.matchAll(/<!--.*?-->|```.*?```|\b([a-z]+ [a-z]+ [a-z]+)\b/gs)].filter(([, words]) => words)
  return Array.from({ length: comments }, (_, count) => {
    const { 0: quote, index } = passages[Math.floor((count * passages.length) / comments)]!
    return { quote, index }
  })
}

/** Sends the same text for its first review, spreads comments over the text, and returns the design's address. */
export async function firstRound(team: TestTeam, author: Person, reviewer: Person, comments: number): Promise<string> {
  const [text, api] = [designText(), team.restClient(author.email)]
  const { number, proposal } = await api.createDesign(`${comments} comments`, text)
  await api.send(proposal, reviewer.email)
  const { seq } = await call<{ seq: number }>(team, author, 'proposals/read', { proposal: proposal.id, side: 'live' })
  for (const { quote, index } of commentedPassages(text, comments)) {
    const place = { offsets: { seq, from: index, to: index + quote.length } }
    await call(team, author, 'threads/start', { thread: { proposal: proposal.id, place, quote, kind: 'question', body: QUESTION } })
  }
  return `/teams/${team.slug}/designs/${number}`
}

export async function secondRound(team: TestTeam): Promise<SecondRound> {
  const text = designText()
  const [author, checker, newcomer] = [await team.signInAs('Ann'), await team.signInAs('Rita'), await team.signInAs('Cem')]
  const [ann, rita, bo] = [team.restClient(author.email), team.restClient(checker.email), team.restClient(team.addMember('Bo'))]
  const { number, proposal } = await ann.createDesign('A long design', text)
  await ann.send(proposal, checker.email, newcomer.email)
  const passages = passagesOf(text, 1.5 * COMMENTS)
  const points = new Map<string, string>()
  for (const [index, passage] of passages.filter((_, index) => index % 3 !== 0).entries()) {
    const thread = await (index % 3 === 0 ? rita : bo).comment(proposal, passage, QUESTION)
    if (index % 3 === 0) points.set(thread, passage)
  }
  await rita.review(proposal, 1, 'request_changes', 'See my points.')
  for (const [thread, passage] of points) {
    await ann.edit(proposal, passage, passage.replace(' ', ' now '))
    await call(team, author, 'threads/answer_point', { thread, outcome: 'done', body: 'It does, and the text now says so.' })
  }
  await ann.send(proposal)
  const freePassages = passages.filter((_, index) => index % 3 === 0)
  return { address: `/teams/${team.slug}/designs/${number}`, author, checker, newcomer, freePassages }
}
