// Takes still and moving pictures of a page, and writes them as WebP with libwebp's `cwebp` and `img2webp`.
import { execFileSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, type Locator, type Page } from '@playwright/test'
import type { Box } from '../fixtures/browser/screen.ts'

export const PICTURES = resolve(import.meta.dirname, '../../docs/pictures')
const FRAMES = resolve(import.meta.dirname, '../../target/pictures')

/** The frames in which the pointer travels to its target, and how long each is shown. */
const GLIDE = { frames: 8, ms: 40 }

/** A screenshot has no pointer, so the film draws one. */
const POINTER =
  '<svg width="22" height="26"><path d="M2 2v19l5-4.5 3.4 7.5 3.2-1.4-3.3-7.4h6.7z" fill="#111" stroke="#fff" stroke-width="1.5"/></svg>'

/** Saves a screenshot once two in a row are the same, because parts of a page load late. */
async function captureAtRest(page: Page, path: string, clip?: Box): Promise<void> {
  mkdirSync(FRAMES, { recursive: true })
  let previous = ''
  const isAtRest = async (): Promise<boolean> => {
    const before = previous
    previous = (await page.screenshot({ path, animations: 'disabled', caret: 'hide', ...(clip && { clip }) })).toString('base64')
    return previous === before
  }
  await expect.poll(isAtRest, { intervals: [400] }).toBe(true)
}

export async function takeStill(page: Page, name: string, clip?: Box): Promise<void> {
  await captureAtRest(page, `${FRAMES}/${name}.png`, clip)
  execFileSync('cwebp', ['-quiet', '-near_lossless', '40', '-z', '6', `${FRAMES}/${name}.png`, '-o', `${PICTURES}/${name}.webp`])
}

export class Film {
  readonly #frames: { path: string; ms: number }[] = []
  #at = { x: 640, y: 560 }

  constructor(
    private readonly page: Page,
    private readonly name: string,
  ) {}

  /** Shows the page as it is for so long. */
  async hold(ms: number): Promise<void> {
    await this.#drawPointer()
    await captureAtRest(this.page, this.#addFrame(ms))
  }

  async click(target: Locator): Promise<void> {
    await expect(target).toBeEnabled()
    const [from, { x, y, width, height }] = [this.#at, (await target.boundingBox())!]
    for (let frame = 1; frame <= GLIDE.frames; frame++) {
      const done = 1 - (1 - frame / GLIDE.frames) ** 2
      this.#at = { x: from.x + (x + Math.min(width / 2, 60) - from.x) * done, y: from.y + (y + height / 2 - from.y) * done }
      await this.#drawPointer()
      await this.page.screenshot({ path: this.#addFrame(frame === GLIDE.frames ? 350 : GLIDE.ms), caret: 'hide' })
    }
    await this.page.mouse.click(this.#at.x, this.#at.y)
  }

  save(): void {
    const frames = this.#frames.flatMap(({ path, ms }) => ['-d', String(ms), path])
    execFileSync('img2webp', ['-kmax', '0', '-lossless', '-q', '25', '-m', '2', ...frames, '-o', `${PICTURES}/${this.name}.webp`])
  }

  #addFrame(ms: number): string {
    const path = `${FRAMES}/${this.name}-${this.#frames.length}.png`
    this.#frames.push({ path, ms })
    return path
  }

  /** The pointer is a popover, so that it stays above dialogs. */
  async #drawPointer(): Promise<void> {
    await this.page.evaluate(
      ({ x, y, html }) => {
        document.getElementById('film-pointer')?.remove()
        const pointer = Object.assign(document.createElement('div'), { id: 'film-pointer', popover: 'manual', innerHTML: html })
        pointer.style.cssText = `inset: ${y}px auto auto ${x}px; margin: 0; padding: 0; border: 0; background: none; pointer-events: none`
        document.body.appendChild(pointer).showPopover()
      },
      { ...this.#at, html: POINTER },
    )
  }
}
