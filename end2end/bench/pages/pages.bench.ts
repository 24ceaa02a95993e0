// Times the proposal page with long texts: until it is editable, until it is readable, and from key press to paint.
import { execFileSync, spawn, type ChildProcess } from 'node:child_process'
import path from 'node:path'
import type { BrowserContext, CDPSession, Page } from '@playwright/test'
import { test, type TestTeam } from '../../fixtures/quorum.ts'
import { hydrated, saved } from '../../fixtures/pages/proposal.ts'
import { call, inNewContext, longText, printRow, repeat, RUNS } from './common.ts'

const KEYS = 60

test('key press to paint', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const design = await team.restClient(ann.email).createDesign('Long', longText(1000))
  await ann.page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await ann.page.locator('.cm-content[contenteditable="true"]').waitFor()
  const writers = [await startWriter(team, design.proposal.id, 2, 20), await startWriter(team, design.proposal.id, 2, 20)]
  for (const place of ['start', 'middle', 'end'] as const) {
    const { dispatched, painted } = await timeTyping(ann.page, place)
    printRow(`a key, 1 MB, two others write, ${place}: until painted`, painted)
    printRow('  editor only', dispatched)
  }
  for (const other of writers) other.kill()
})

test('key press to paint in one large block', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const rows = Array.from({ length: 3000 }, (_, n) => `| host-${n} | eu-${n % 3} | **${n}** | \`ok\` |\n`).join('')
  const blocks = {
    'a table of 3,000 rows': `# Hosts\n\n| Host | Zone | Cores | State |\n|---|---|---|---|\n${rows}`,
    'a paragraph of 400 KB': `# Words\n\n${'The ledger writes every entry **twice** and reads it once, by its `key`, as they say. '.repeat(4700)}`,
    'the same in lines': `# Words\n\n${'The ledger writes every entry **twice** and reads it once, by its `key`, as they say.\n'.repeat(4700)}`,
  }
  for (const [name, text] of Object.entries(blocks)) {
    const { number } = await team.restClient(ann.email).createDesign(name, text)
    await ann.page.goto(`/teams/${team.slug}/designs/${number}/proposals/1/write`)
    await ann.page.locator('.cm-content[contenteditable="true"]').waitFor()
    const { dispatched, painted } = await timeTyping(ann.page, 'middle')
    printRow(`a key, ${name}: until painted`, painted)
    printRow('  editor only', dispatched)
  }
})

// The baseline for this machine and browser. The targets were set where it took 5.9 and 11.5 ms.
test('key press to paint in plain CodeMirror', async ({ team }) => {
  const { page } = await team.visit()
  const editor = path.resolve(import.meta.dirname, '../../../app/editor')
  const script = execFileSync(path.join(editor, 'node_modules/.bin/esbuild'), [path.join(import.meta.dirname, 'plain.mjs'), '--bundle', '--minify', '--log-level=error'], {
    env: { ...process.env, NODE_PATH: path.join(editor, 'node_modules') }, maxBuffer: 1e8, encoding: 'utf8' })
  await page.setContent('<!DOCTYPE html><style>.cm-editor { height: 100vh } .cm-scroller { overflow: auto }</style>')
  await page.addScriptTag({ content: script })
  await page.evaluate((text) => (window as unknown as { plain: (text: string) => void }).plain(text), longText(1000))
  for (const place of ['start', 'middle', 'end'] as const) {
    const { dispatched, painted } = await timeTyping(page, place)
    printRow(`a key in CodeMirror alone, 1 MB, ${place}: until painted`, painted)
    printRow('  editor only', dispatched)
  }
})

test('key press to paint in a text with a long history', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const design = await team.restClient(ann.email).createDesign('Long', longText(1000))
  const [said, child] = await runScript('history.mjs', team, design.proposal.id, '100000')
  child.kill()
  await ann.page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await ann.page.locator('.cm-content[contenteditable="true"]').waitFor()
  for (const place of ['start', 'middle', 'end'] as const) {
    const { dispatched, painted } = await timeTyping(ann.page, place)
    printRow(`a key, 1 MB, ${said.replace('written', '').trim()} items of Yjs, ${place}: until painted`, painted)
    printRow('  editor only', dispatched)
  }
})

test('key press to paint with a hundred readers', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const design = await team.restClient(ann.email).createDesign('Long', longText(100))
  await ann.page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await ann.page.locator('.cm-content[contenteditable="true"]').waitFor()
  const alone = await timeTyping(ann.page, 'middle')
  const readers = []
  for (let n = 0; n < 5; n++) readers.push((await runScript('readers.mjs', team, design.proposal.id, '20'))[1])
  await ann.page.getByRole('list', { name: 'Here now' }).getByRole('listitem').nth(4).waitFor()
  const read = await timeTyping(ann.page, 'middle')
  printRow('a key, 100 KB, alone: until painted', alone.painted)
  printRow('  while a hundred read', read.painted)
  for (const reader of readers) reader.kill()
})

test('key press to paint with a thousand readers', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const design = await team.restClient(ann.email).createDesign('Long', longText(100))
  // More accounts than the server lists, so that the page gets as many states as it ever does.
  const tokens = Array.from({ length: 40 }, (_, n) => team.restClient(team.addMember(`Reader ${n}`, 'viewer')).token)
  await ann.page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await ann.page.locator('.cm-content[contenteditable="true"]').waitFor()
  await timeTyping(ann.page, 'middle')
  const [alone, read]: [number[], number[]] = [[], []]
  // In turn, so that a busy machine slows both alike.
  for (let run = 0; run < RUNS; run++) {
    alone.push(...(await timeTyping(ann.page, 'middle')).painted)
    const script = path.join(import.meta.dirname, 'audience.mjs')
    const readers = spawn(process.execPath, [script, team.url, design.proposal.id, '25', ...tokens], { stdio: ['ignore', 'pipe', 'inherit'] })
    const everyone = ann.page.getByRole('button', { name: '40 other people are here' })
    await new Promise((resolve, reject) => {
      readers.stdout.once('data', resolve)
      readers.once('exit', () => reject(new Error('the readers could not connect')))
    })
    await everyone.waitFor()
    read.push(...(await timeTyping(ann.page, 'middle')).painted)
    readers.kill()
    await ann.page.locator('.audience:empty').waitFor({ state: 'attached' })
  }
  printRow('a key, 100 KB, alone: until painted', alone)
  printRow('  while a thousand have the page open', read)
})

test('applying remote edits', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const design = await team.restClient(ann.email).createDesign('Long', longText(1000))
  await ann.page.addInitScript(timeMessages)
  await ann.page.goto(`/teams/${team.slug}/designs/1/proposals/1/write`)
  await ann.page.locator('.cm-content[contenteditable="true"]').waitFor()
  const other = await startWriter(team, design.proposal.id, 5, 1000)
  await ann.page.waitForFunction(() => (window as unknown as { messages: number[] }).messages.length >= 50)
  other.kill()
  printRow('remote edit of 1 KB in 1 MB, until applied', await ann.page.evaluate(() => (window as unknown as { messages: number[] }).messages))
  const session = await ann.context.newCDPSession(ann.page)
  await session.send('HeapProfiler.collectGarbage')
  printRow('heap with 1 MB, MB', [await heap(session)], 1)
})

test('time until editable and readable', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const api = team.restClient(ann.email)
  for (const kilobytes of [100, 1000]) {
    const { number } = await api.createDesign(`${kilobytes} KB`, longText(kilobytes))
    const at = `/teams/${team.slug}/designs/${number}/proposals/1`
    for (const slower of [1, 4]) {
      const write = (context: BrowserContext): Promise<Opening> => timeUntilVisible(context, `${at}/write`, '.cm-content[contenteditable="true"]', slower)
      const first = await repeat(() => inNewContext(team, ann, write))
      printRow(`until editable, ${kilobytes} KB${slower > 1 ? `, processor ${slower} times slower` : ''}`, first.map(({ time }) => time))
      const again = await inNewContext(team, ann, async (context) => {
        // Browsers cache a compiled script after it has run a few times.
        for (let visit = 0; visit < 3; visit++) await write(context)
        return await repeat(() => write(context))
      })
      printRow('  repeat visit', again.map(({ time }) => time))
    }
    const read = await repeat(() => inNewContext(team, ann, (context) => timeUntilVisible(context, `${at}/read`, '.prose > p')))
    printRow(`until readable, ${kilobytes} KB`, read.map(({ time }) => time))
    printRow('  layout shift', read.map(({ shift }) => shift), 3)
  }
})

test('time until the changes since a review are visible', async ({ team }) => {
  const [ann, rita] = [await team.signInAs('Ann'), await team.signInAs('Rita', 'commenter')]
  const api = team.restClient(ann.email)
  const [first, again]: [number[], number[]] = [[], []]
  let places = 0
  for (let run = 0; run < RUNS; run++) {
    // Each text is new, because the server keeps the comparisons that it has made.
    const design = await api.createDesign('Long', `${longText(1000)}Run ${run}.\n`)
    await api.send(design.proposal, rita.email)
    await team.restClient(rita.email).review(design.proposal, 1, 'comment')
    const at = `/teams/${team.slug}/designs/${design.number}/proposals/1`
    await ann.page.goto(`${at}/write`)
    await ann.page.locator('.cm-content[contenteditable="true"]').waitFor()
    places = await ann.page.evaluate(() => {
      const view = (document.querySelector('.cm-content') as unknown as { cmTile: { root: { view: { state: { doc: object }, dispatch: (spec: object) => void } } } }).cmTile.root.view
      const changes = [...view.state.doc.toString().matchAll(/ledger|reason/g)].map(({ index }) => ({ from: index, to: index + 6, insert: 'journal' }))
      view.dispatch({ changes })
      return changes.length
    })
    await saved(ann.page)
    await ann.page.goto('about:blank')
    await api.send(design.proposal, rita.email)
    for (const times of [first, again]) times.push((await inNewContext(team, rita, (context) => timeUntilVisible(context, `${at}/review`, '.diff ins'))).time)
  }
  printRow(`until changes since the review show, 1 MB, ${places} places`, again)
  printRow('  for the first person', first)
})

test('the cost of 500 threads', async ({ team }) => {
  const ann = await team.signInAs('Ann')
  const text = longText(1000)
  const passages = [...text.matchAll(/Nothing is lost/g)].filter((_, index) => index % 6 === 0)
  for (const count of [0, 500]) {
    const { number, proposal } = await team.restClient(ann.email).createDesign('Long', text)
    const { seq } = await call<{ seq: number }>(team, ann, 'proposals/read', { proposal: proposal.id, side: 'live' })
    for (const { 0: quote, index } of passages.slice(0, count)) {
      const place = { offsets: { seq, from: index, to: index + quote.length } }
      await call(team, ann, 'threads/start', { thread: { proposal: proposal.id, place, quote, kind: 'question', body: 'Also when the disk is full?' } })
    }
    const at = `/teams/${team.slug}/designs/${number}/proposals/1`
    for (const [what, view, selector] of [['editable', 'write', '.cm-content[contenteditable="true"]'], ['readable', 'read', '.prose > p']]) {
      const opened = await repeat(() => inNewContext(team, ann, (context) => timeUntilVisible(context, `${at}/${view}`, selector!)))
      printRow(`${count} threads in 1 MB: until ${what}`, opened.map(({ time }) => time))
    }
    await ann.page.goto(`${at}/write`)
    await ann.page.locator('.cm-content[contenteditable="true"]').waitFor()
    printRow('  a key in the middle: until painted', (await timeTyping(ann.page, 'middle')).painted)
    await ann.page.goto('about:blank')
  }
})

/** Types characters as CodeMirror transactions and times each until `dispatch` returns and until the next frame ends. */
async function timeTyping (page: Page, place: 'start' | 'middle' | 'end'): Promise<{ dispatched: number[], painted: number[] }> {
  return await page.evaluate(async ([place, keys]) => {
    interface View { state: { doc: { length: number } }, dispatch: (spec: object) => void, focus: () => void }
    const content = document.querySelector('.cm-content') as unknown as { cmTile: { root: { view: View } } }
    const view = content.cmTile.root.view
    const paint = (): Promise<void> => new Promise((resolve) => {
      requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel()
        port1.onmessage = () => resolve()
        port2.postMessage(0)
      })
    })
    view.focus()
    const { length } = view.state.doc
    let at = place === 'start' ? 20 : place === 'end' ? length : Math.floor(length / 2)
    view.dispatch({ selection: { anchor: at }, scrollIntoView: true })
    // Let the parser catch up with this position first, as it would for a real typist.
    await new Promise((resolve) => setTimeout(resolve, 3000))
    const [dispatched, painted]: [number[], number[]] = [[], []]
    for (let key = 0; key < keys; key++) {
      const begin = performance.now()
      document.activeElement!.dispatchEvent(new KeyboardEvent('keydown', { key: 'x', bubbles: true }))
      view.dispatch({ changes: { from: at, insert: 'x' }, selection: { anchor: at + 1 }, userEvent: 'input.type', scrollIntoView: true })
      dispatched.push(performance.now() - begin)
      await paint()
      painted.push(performance.now() - begin)
      at += 1
      await new Promise((resolve) => setTimeout(resolve, 70))
    }
    return { dispatched, painted }
  }, [place, KEYS] as const)
}

interface Opening {
  /** Milliseconds until the element was painted. */
  time: number
  /** The cumulative layout shift. */
  shift: number
}

/** Opens a page and times how long an element takes to appear and be painted. */
async function timeUntilVisible (context: BrowserContext, address: string, selector: string, slower = 1): Promise<Opening> {
  const page = await context.newPage()
  if (slower > 1) await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: slower })
  await page.addInitScript((selector) => {
    const found = window as unknown as { found?: number, shift: number }
    found.shift = 0
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) found.shift += (entry as unknown as { value: number }).value
    }).observe({ type: 'layout-shift', buffered: true })
    const look = (): void => {
      if (document.querySelector(selector) === null) {
        requestAnimationFrame(look)
        return
      }
      // Measure before the browser resumes parsing the rest of a long page, which it does after this paint.
      requestAnimationFrame(() => {
        void scheduler.postTask(() => { found.found = performance.now() }, { priority: 'user-blocking' })
      })
    }
    look()
  }, selector)
  await page.goto(address)
  await hydrated(page)
  await page.waitForFunction(() => (window as unknown as { found?: number }).found !== undefined)
  const { found, shift } = await page.evaluate(() => {
    const { found, shift } = window as unknown as { found: number, shift: number }
    return { found, shift }
  })
  await page.close()
  return { time: found, shift }
}

/** Times the handling of each large socket message. Runs in the page before its own scripts. */
function timeMessages (): void {
  const messages: number[] = []
  Object.assign(window, { messages })
  const { set } = Object.getOwnPropertyDescriptor(WebSocket.prototype, 'onmessage')!
  const timed = (listener: (event: MessageEvent) => void) => function (this: WebSocket, event: MessageEvent) {
    const begin = performance.now()
    listener.call(this, event)
    const { byteLength } = event.data as ArrayBuffer
    if (byteLength > 900 && byteLength < 5_000) messages.push(performance.now() - begin)
  }
  Object.defineProperty(WebSocket.prototype, 'onmessage', { set (listener) { set!.call(this, timed(listener)) } })
  const { addEventListener } = WebSocket.prototype
  WebSocket.prototype.addEventListener = function (this: WebSocket, type: string, listener: never, options?: never) {
    addEventListener.call(this, type, type === 'message' ? timed(listener) as never : listener, options)
  } as never
}

async function startWriter (team: TestTeam, proposal: string, rate: number, size: number): Promise<ChildProcess> {
  return (await runScript('writer.mjs', team, proposal, String(rate), String(size)))[1]
}

/** Runs a script from this folder as a new member, waits until it reports that it is ready, and returns its output. */
async function runScript (script: string, team: TestTeam, proposal: string, ...settings: string[]): Promise<[string, ChildProcess]> {
  const { token, url } = team.restClient(team.addMember(`Program ${Math.random().toString(36).slice(2)}`))
  const child = spawn(process.execPath, [path.join(import.meta.dirname, script), url, proposal, token, ...settings], { stdio: ['ignore', 'pipe', 'inherit'] })
  const said = await new Promise<Buffer>((resolve, reject) => {
    child.stdout!.once('data', resolve)
    child.once('exit', () => reject(new Error(`${script} ended before it said anything`)))
  })
  return [said.toString(), child]
}

async function heap (session: CDPSession): Promise<number> {
  await session.send('Performance.enable')
  const { metrics } = await session.send('Performance.getMetrics')
  return metrics.find(({ name }) => name === 'JSHeapUsedSize')!.value / 1e6
}
