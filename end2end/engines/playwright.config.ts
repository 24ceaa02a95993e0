import { defineConfig } from '@playwright/test'
import suite from '../playwright.config.ts'

export default defineConfig({ ...suite, testDir: '.', workers: 1 })
