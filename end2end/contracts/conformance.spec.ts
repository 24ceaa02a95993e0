// The scenarios of the MCP conformance suite that need no fixture tools, resources or prompts.
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from '../fixtures/quorum.ts'
import { installed, run } from './tool.ts'

const SCENARIOS = {
  '2025-11-25': ['server-initialize', 'ping', 'tools-list', 'dns-rebinding-protection'],
  '2026-07-28': [
    'server-stateless',
    'tools-list',
    'server-sse-multiple-streams',
    'dns-rebinding-protection',
    'caching',
    'http-header-validation',
  ],
}
/** The checks in those scenarios that need a fixture tool, or prompts and resources, of which Quorum has none. */
const NOT_TESTABLE = /^Not testable: server does not list the diagnostic tool|^(prompts|resources)\/.* -32601/

test('the server conforms to the protocol', async ({ team, quorum }) => {
  const token = quorum.command('token', 'create', '--account', team.addMember('Ann'), '--team', team.slug, '--scope', 'agent')
  // The suite cannot send a token, so this adds it. It also moves the suite's own origin to the server's port.
  const proxy = http.createServer((request, response) => {
    const origin = request.headers.origin?.replace(`:${request.socket.localPort}`, `:${quorum.port}`)
    const headers = { ...request.headers, ...(origin && { origin }), authorization: `Bearer ${token}` }
    const forwarded = http.request(`${team.url}/mcp`, { method: request.method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    )
    request.pipe(forwarded.on('error', () => response.destroy()))
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const suite = [installed('conformance/node_modules/@modelcontextprotocol/conformance/dist/index.js'), 'server']
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/mcp`
  for (const [version, scenarios] of Object.entries(SCENARIOS)) {
    for (const scenario of scenarios) {
      const folder = test.info().outputPath(`${scenario}-${version}`)
      await run(process.execPath, [...suite, '--url', url, '--scenario', scenario, '--spec-version', version, '--output-dir', folder])
      const checks: { status: string; errorMessage?: string }[] = JSON.parse(
        readFileSync(`${folder}/${readdirSync(folder)[0]}/checks.json`, 'utf8'),
      )
      expect
        .soft(
          checks.map(({ status }) => status),
          folder,
        )
        .toContain('SUCCESS')
      expect
        .soft(
          checks.filter(({ status, errorMessage }) => status === 'FAILURE' && !NOT_TESTABLE.test(errorMessage ?? '')),
          folder,
        )
        .toEqual([])
    }
  }
  proxy.close()
})
