// What the benchmarks of pages share.
import type { BrowserContext } from '@playwright/test'
import type { Person, TestTeam } from '../../fixtures/quorum.ts'

export const RUNS = Number(process.env.RUNS ?? 5)

/** Generates mixed Markdown of the given size. */
export function longText(kilobytes: number): string {
  const section = (n: number): string =>
    `## Section ${n}\n\nThe ledger writes every entry **twice** and reads it *once*; see [the reason](https://example.org/${n}), \`code\`, and note[^${n}].\n\n` +
    `- one\n- two\n  - [x] three\n\n> [!NOTE]\n> Nothing is lost.\n\n| a | b |\n|---|---|\n| ${n} | x |\n\n\`\`\`rust\nfn book(amount: u64) -> u64 { amount * ${n} }\n\`\`\`\n\n[^${n}]: Because.\n\n`
  let text = '# Ledger\n\n'
  for (let n = 1; text.length < kilobytes * 1000; n++) text += section(n)
  return text
}

/** Calls an operation as the pages do. */
export async function call<T>(team: TestTeam, person: Person, operation: string, data: object): Promise<T> {
  const answer = await person.context.request.post(`/rpc/${operation}`, { data, headers: { origin: team.url } })
  if (!answer.ok()) throw new Error(`${operation}: ${answer.status()} ${await answer.text()}`)
  return (await answer.json()) as T
}

export async function repeat<T>(measure: () => Promise<T>): Promise<T[]> {
  const results: T[] = []
  for (let run = 0; run < RUNS; run++) results.push(await measure())
  return results
}

/** Runs a function in a new browser context for the person, with an empty cache. */
export async function inNewContext<T>(team: TestTeam, person: Person, act: (context: BrowserContext) => Promise<T>): Promise<T> {
  const { context } = await team.visit()
  await context.addCookies(await person.context.cookies())
  const result = await act(context)
  await context.close()
  return result
}

export function printRow(what: string, values: number[], digits = 1): void {
  const sorted = [...values].sort((a, b) => a - b)
  const at = (share: number): string => sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))]!.toFixed(digits).padStart(8)
  console.log(`${what.padEnd(58)} median ${at(0.5)}   p95 ${at(0.95)}   (${values.length})`)
}
