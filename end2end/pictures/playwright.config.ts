import { defineConfig } from '@playwright/test'
import looks from '../looks/playwright.config.ts'

export default defineConfig({ ...looks, testMatch: /\.pictures\.ts$/ })
