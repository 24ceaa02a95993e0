import path from 'node:path'
import { defineConfig } from '@playwright/test'
import { findChromium } from '../make/machine/chromium.mjs'
import { EVERY_VARIANT } from './fixtures/browser/accessibility.ts'

// Chromium needs --no-sandbox as root. The other flags stop it from contacting hosts that may be unreachable.
const args = ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync']
if (process.getuid?.() === 0) args.unshift('--no-sandbox')

export const chromium = { executablePath: findChromium(), args }

/** Test pages live for seconds, too briefly for optimised code or separate GPU and network processes to pay off. */
const SHORT_LIVED = ['--in-process-gpu', '--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2', '--js-flags=--no-opt --no-maglev --liftoff-only --single-threaded-gc --min-semi-space-size=16']

export default defineConfig({
  testDir: 'tests',
  // Each worker has its own server and database. A third worker uses the time that two spend waiting.
  workers: 3,
  fullyParallel: false,
  forbidOnly: true,
  grepInvert: EVERY_VARIANT ? [] : /@prove/,
  // After this many failures the product is broken, and further tests would only wait for their timeouts.
  maxFailures: 10,
  // The longest tests take two minutes while a shared machine is at its slowest.
  timeout: 240_000,
  expect: { timeout: 30_000 },
  // The path is absolute, because configurations in other folders extend this one.
  reporter: [['list'], [path.join(import.meta.dirname, 'fixtures/browser/page-loads-reporter.ts')]],
  use: {
    launchOptions: { ...chromium, args: [...args, ...SHORT_LIVED] },
    viewport: { width: 1280, height: 800 },
    // Requests from a service worker bypass test routes, so only the tests of the worker allow it.
    serviceWorkers: 'block',
    // A missing element fails at its own line, long before the test times out.
    actionTimeout: 30_000,
  },
})
