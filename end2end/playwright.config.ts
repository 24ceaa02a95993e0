import { defineConfig } from '@playwright/test'
import { EVERY_VARIANT } from './fixtures/accessibility.ts'

// As root Chromium needs --no-sandbox, and without the rest it keeps asking hosts that may not be reachable.
const args = ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync']
if (process.getuid?.() === 0) args.unshift('--no-sandbox')

/** Debian's Chromium without its windows, which saves a fifth of the time; it runs scripts as it does for people. */
export const chromium = { executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell', args }

/** A test's page lives for seconds, which is too short for optimised code or separate processes for drawing and fetching to pay off. */
const SHORT_LIVED = ['--in-process-gpu', '--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2', '--js-flags=--no-opt --no-maglev --liftoff-only --single-threaded-gc --min-semi-space-size=16']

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
    launchOptions: { ...chromium, args: [...args, ...SHORT_LIVED] },
    viewport: { width: 1280, height: 800 },
    // What a worker asks for does not come by the routes of tests; the tests of the worker itself allow it.
    serviceWorkers: 'block',
    // What never appears fails at its own line, long before the test's limit.
    actionTimeout: 30_000,
  },
})
