/** Checks the screens of a story as the browser draws them, and can save pictures of them. */
import { basename, join } from 'node:path'
import type { Page, Request } from 'playwright-core'
import { axeViolations } from '../../support/browser/screen.ts'

const COMPUTER = { width: 1366, height: 768 }
export const TELEPHONE = { width: 375, height: 667 }

/** JSON, names from the source code, unfilled placeholders, and values that were never worded. */
const INTERNAL = [
  /[{[]\s*"|"\s*:\s*["{[]/g,
  /(?<![\w+/=-])[a-z]{3,}(?:[A-Z][a-z]{2,}|At|Ms|Id|_[a-z]+)+(?![\w+/=-])/g,
  /\b(?:nonce|uuid|companion|undefined|null|NaN)\b|\[object |\{\w+[,}]/g,
]

export class ScreenChecker {
  /** The rules that screens have broken. They are collected, so that one run shows them all. */
  readonly faults: string[] = []
  readonly #out: string | undefined
  readonly #seen = new Set<string>()
  readonly #requests = new WeakMap<Page, Request>()

  /** With a directory `out`, saves four pictures of each screen there, and runs axe in both languages. */
  constructor(out?: string) {
    this.#out = out
  }

  get count(): number {
    return this.#seen.size
  }

  /** Notes the requests of a desk's window, because some screens are the answer to a form. */
  follow(page: Page): void {
    page.on('request', (request) => {
      if (request.isNavigationRequest() && request.frame() === page.mainFrame())
        this.#requests.set(page, (request.url().includes('answer=') && request.redirectedFrom()) || request)
    })
  }

  /** Checks a desk's screen. The Japanese one opens in a second tab, so that the clerk's form stays filled. */
  async atDesk(page: Page): Promise<void> {
    const name = await this.#measure(page, basename(new URL(page.url()).pathname))
    if (name === undefined || this.#out === undefined) return
    await this.#save(page, name, 'en')
    const request = this.#requests.get(page)
    const headers = { ...(await request?.allHeaders()), 'accept-language': 'ja' }
    const response = await page.request.fetch(request ?? page.url(), { headers })
    const tab = await page.context().newPage()
    await tab.setExtraHTTPHeaders({ 'accept-language': 'ja' })
    await tab.route('**', (route) => route.fulfill({ response }), { times: 1 })
    await tab.goto(page.url())
    await this.#save(tab, name, 'ja')
    await tab.close()
  }

  /** Checks a document to print. It has only one language. */
  async onPaper(page: Page): Promise<void> {
    const name = await this.#measure(page, basename(new URL(page.url()).pathname))
    if (name !== undefined && this.#out !== undefined) await this.#save(page, name, 'en')
  }

  /** Checks a voter's or an observer's screen. */
  async onTelephone(page: Page, kind = 'voter'): Promise<void> {
    const name = await this.#measure(page, kind)
    if (name === undefined || this.#out === undefined) return
    for (const language of ['ja', 'en']) {
      await page.locator('#language').selectOption(language)
      await this.#save(page, name, language)
    }
  }

  /** Returns a name for the screen; undefined if an earlier one had the same text. */
  async #measure(page: Page, kind: string): Promise<string | undefined> {
    await page.waitForLoadState()
    const { text, whole, boxes } = await page.evaluate(measure)
    // Voters' screens differ only in their choices.
    const key = kind === 'voter' ? await page.locator('h1').innerText() : text
    if (this.#seen.has(key)) return undefined
    this.#seen.add(key)
    const name = `${String(this.count).padStart(3, '0')}-${kind}`
    this.faults.push(...internalIn(whole).map((fault) => `${name}: ${fault}`))
    if (boxes.length > 1) this.faults.push(`${name} has several boxes above its button: ${boxes.join(' | ')}`)
    return name
  }

  async #save(page: Page, name: string, language: string): Promise<void> {
    await page.locator(`html[lang=${language}]`).waitFor()
    const own = page.viewportSize()!
    const faults = [...(await axeViolations(page))]
    if (language !== 'en') faults.push(...internalIn((await page.evaluate(measure)).whole))
    for (const size of [TELEPHONE, COMPUTER]) {
      await page.setViewportSize(size)
      const path = join(this.#out!, `${name}-${language}-${size.width}.png`)
      await page.bringToFront()
      await page.screenshot({ path, fullPage: true, caret: 'initial' })
      const width = await page.evaluate(() => document.documentElement.scrollWidth)
      if (width > size.width) faults.push(`${width} px wide in a window of ${size.width} px`)
    }
    await page.setViewportSize(own)
    this.faults.push(...faults.map((fault) => `${name} in ${language}: ${fault}`))
  }
}

function internalIn(text: string): readonly string[] {
  // The hint of an e-mail's text explains its placeholders.
  return INTERNAL.flatMap((pattern) => [...text.matchAll(pattern)])
    .filter(([found]) => found !== '{voter}' && found !== '{papers}')
    .map(({ index }) => `JSON or an internal name in "${text.slice(Math.max(0, index - 30), index + 40)}"`)
}

/** Runs in a page. `whole` also has the folded texts, but not the random ids of elections. */
function measure(): { text: string; whole: string; boxes: string[] } {
  const main = document.querySelector('main') ?? document.body
  const shown = [...main.querySelectorAll<HTMLElement>('*')].filter(
    (one) => one.checkVisibility() && !one.closest('.heard, #answers'),
  )
  const ids = new Set(`${location.href} ${main.innerHTML}`.match(/(?<=election=|#)\w{14,}/g))
  const whole = [...document.body.querySelectorAll(':not(script, style)')]
    .flatMap((one) => [...one.childNodes].filter((node) => node instanceof Text).map(({ data }) => data))
    .join(' ')
    .replace(/\w{14,}/g, (word) => (ids.has(word) ? '' : word))
  const button = shown.findIndex((one) => one.matches(':is(button, .button):not(.secondary, .plain)'))
  const boxes = shown
    .slice(0, Math.max(0, button))
    .filter((one) => one.matches('.panel, .notice, .reminder, .warning'))
    .map((one) => one.innerText)
  return { text: main.innerText, whole, boxes }
}
