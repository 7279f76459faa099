/** Measures the screens of a scenario as the browser draws them, and can save pictures of them. */
import { basename, join } from 'node:path'
import { errors, type Page, type Request } from 'playwright-core'
import { faultsOf } from '../browser/vote/screen.ts'

const COMPUTER = { width: 1366, height: 768 }
export const TELEPHONE = { width: 375, height: 667 }

export class Screens {
  /** The rules that screens have broken. They are collected, so that one run shows them all. */
  readonly faults: string[] = []
  /** For each signing page and step of a draft, the desk's visible words, and the words of its whole text. */
  readonly words = new Map<string, readonly [number, number]>()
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
        this.#requests.set(page, request)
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

  /** Checks a voter's screen. */
  async onTelephone(page: Page): Promise<void> {
    const name = await this.#measure(page, 'voter')
    if (name === undefined || this.#out === undefined) return
    for (const language of ['ja', 'en']) {
      await page.locator('#language').selectOption(language)
      await this.#save(page, name, language)
    }
  }

  /** Returns a name for the screen; undefined if an earlier one had the same text. */
  async #measure(page: Page, kind: string): Promise<string | undefined> {
    await page.waitForLoadState()
    const { text, words, boxes, hasBudget } = await page.evaluate(measure)
    if (this.#seen.has(text)) return undefined
    this.#seen.add(text)
    const name = `${String(this.count).padStart(3, '0')}-${kind}`
    if (hasBudget) this.words.set(name, [words.length, text.match(/\S*\p{L}\S*/gu)!.length])
    if (boxes.length > 1) this.faults.push(`${name} has several boxes above its button: ${boxes.join(' | ')}`)
    return name
  }

  async #save(page: Page, name: string, language: string): Promise<void> {
    await page.locator(`html[lang=${language}]`).waitFor()
    const own = page.viewportSize()!
    const faults = [...(await faultsOf(page))]
    for (const size of [TELEPHONE, COMPUTER]) {
      await page.setViewportSize(size)
      const path = join(this.#out!, `${name}-${language}-${size.width}.png`)
      await photograph(page, path)
      const width = await page.evaluate(() => document.documentElement.scrollWidth)
      if (width > size.width) faults.push(`${width} px wide in a window of ${size.width} px`)
    }
    await page.setViewportSize(own)
    this.faults.push(...faults.map((fault) => `${name} in ${language}: ${fault}`))
  }
}

/** Saves a picture. On a busy machine, Chromium can leave such a request unanswered. */
async function photograph(page: Page, path: string, attempts = 5): Promise<void> {
  try {
    await page.bringToFront()
    await page.screenshot({ path, fullPage: true, caret: 'initial', timeout: 10_000 })
  } catch (error) {
    if (attempts === 1 || !(error instanceof errors.TimeoutError)) throw error
    await photograph(page, path, attempts - 1)
  }
}

/** Runs in a page. The words leave out numbers and the election's own texts, which stand in `bdi` or in fields. */
function measure(): { text: string; words: string[]; boxes: string[]; hasBudget: boolean } {
  const main = document.querySelector('main')!
  const shown = [...main.querySelectorAll<HTMLElement>('*')].filter(
    (one) => one.checkVisibility() && !one.closest('.heard'),
  )
  const words = shown
    .filter((one) => !one.closest('bdi, textarea, option'))
    .flatMap((one): Node[] =>
      one instanceof HTMLSelectElement
        ? [...one.selectedOptions]
        : [...one.childNodes].filter((node) => node instanceof Text),
    )
    .flatMap((node) => node.textContent!.split(/\s+/))
    .filter((word) => /\p{L}/u.test(word))
  const button = shown.findIndex((one) => one.matches(':is(button, .button):not(.secondary, .plain)'))
  const boxes = (button < 0 ? shown : shown.slice(0, button))
    .filter((one) => one.matches('.panel, .notice, .reminder, .warning'))
    .map((one) => one.innerText)
  const hasBudget = main.querySelector('[name=plan], .draft-steps') !== null
  return { text: main.innerText, words, boxes, hasBudget }
}
