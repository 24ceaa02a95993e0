import { defineConfig } from '@playwright/test'
import { EVERY_VARIANT } from './fixtures/accessibility.ts'

// Debian's Chromium without its windows, which saves a fifth of the time. As root it needs --no-sandbox, and without the rest it keeps asking hosts that
// may not be reachable.
const args = ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync']
if (process.getuid?.() === 0) args.unshift('--no-sandbox')
// A page of a test lives for seconds: too short for optimised code, or for processes of their own that draw and fetch, to pay.
args.push('--in-process-gpu', '--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2', '--js-flags=--no-opt --no-maglev --liftoff-only --single-threaded-gc --min-semi-space-size=16')

export default defineConfig({
  testDir: 'tests',
  // One server and database per worker; a third worker fills the time that two spend waiting.
  workers: 3,
  fullyParallel: false,
  forbidOnly: true,
  grepInvert: EVERY_VARIANT ? [] : /@prove/,
  // When this many fail the product is broken, and each further one only waits out its time.
  maxFailures: 10,
  timeout: 120_000,
  expect: { timeout: 30_000 },
  reporter: [['list']],
  use: {
    launchOptions: { executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell', args },
    viewport: { width: 1280, height: 800 },
    // What a worker asks for does not come by the routes of tests; the tests of the worker itself allow it.
    serviceWorkers: 'block',
    // What never appears fails at its own line, long before the test's limit.
    actionTimeout: 30_000,
  },
})
