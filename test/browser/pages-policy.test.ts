/**
 * The headers of the pages, as Chromium enforces them: the pages work, and foreign code and sites get
 * nothing.
 */
import { strict as assert } from 'node:assert'
import type { Browser, Page } from 'playwright-core'
import { genesisFile } from '../../core/ledger/genesis.ts'
import { NetworkError } from '../../network/network-error.ts'
import { type RunningWeb, startWebServer } from '../../node/web-host/supervisor.ts'
import { startChromium } from '../support/browser/chromium.ts'
import { aGenesis } from '../support/ledger/ledger-builders.ts'
import { requireBuild } from '../support/processes/processes.ts'
import { type LoopbackSite, serve } from './site.ts'

describe('the headers of the pages', () => {
  let browser: Browser
  let web: RunningWeb
  let foreign: LoopbackSite
  let page: Page
  let complaints: string[]

  before(async () => {
    requireBuild()
    browser = await startChromium()
    const genesis = genesisFile(aGenesis())
    const silent = (): void => undefined
    web = await startWebServer({
      directory: '.',
      settings: { listen: '127.0.0.1:0' },
      genesis,
      answer: () => {
        throw new NetworkError('refused', 'there is no block yet')
      },
      logger: { error: silent, warn: silent, info: silent },
    })
    const content = `<!doctype html><title>x</title><iframe src="${web.url}"></iframe>`
    foreign = await serve({ '/': { type: 'text/html', content } }, "default-src * 'unsafe-inline'")
  })
  beforeEach(async () => {
    page = await browser.newPage()
    complaints = []
    page.on('console', (message) => complaints.push(message.text()))
    page.on('pageerror', (error) => complaints.push(error.message))
    await page.goto(web.url)
    await page.locator('h1').first().waitFor()
  })
  afterEach(() => page.close())
  after(async () => {
    await browser?.close()
    await web?.stop()
    await foreign?.close()
  })

  /** Runs code in the page, and returns what part of the policy it violates. */
  const refusalOf = async (code: string): Promise<string> => {
    const violated = page.evaluate<string>(
      `new Promise((resolve) =>
        document.addEventListener('securitypolicyviolation', (event) => resolve(event.violatedDirective), { once: true }))`,
    )
    await page.evaluate(`(async () => { ${code} })().catch(() => undefined)`)
    return violated
  }

  it('let the pages work without a complaint', () => {
    assert.deepEqual(complaints, [])
  })

  it('keep out foreign scripts, styles, pictures and connections', async () => {
    const add = (tag: string, attribute: string): string =>
      `const one = document.createElement('${tag}'); one.${attribute} = '${foreign.origin}/x'; document.head.append(one)`
    assert.equal(await refusalOf(`${add('link', 'href')}; one.rel = 'stylesheet'`), 'style-src-elem')
    assert.equal(await refusalOf(add('img', 'src')), 'img-src')
    assert.equal(await refusalOf(`await fetch('${foreign.origin}/')`), 'connect-src')
    assert.equal(await refusalOf("document.body.setAttribute('style', 'color: red')"), 'style-src-attr')
  })

  it("allow only the page's own style inside it", async () => {
    assert.equal(await page.evaluate("document.querySelector('style').sheet.cssRules.length > 0"), true)
    assert.equal(await refusalOf("document.querySelector('style').append('p{color:red}')"), 'style-src-elem')
  })

  it('leave the page its style if they are still those of an earlier export', async () => {
    const font = 'getComputedStyle(document.body).font'
    const styled = await page.evaluate(font)
    await page.route(web.url, async (route) => {
      const response = await route.fetch()
      const headers = { ...response.headers(), 'content-security-policy': "style-src 'self'" }
      await route.fulfill({ response, headers })
    })
    await page.reload()
    await page.waitForFunction("document.querySelector('link[rel=stylesheet]')?.sheet")
    assert.equal(await page.evaluate(font), styled)
  })

  it('let no text become code', async () => {
    assert.equal(await refusalOf("document.body.innerHTML = '<b>x</b>'"), 'require-trusted-types-for')
    assert.equal(await refusalOf(`new Worker('${web.url}x.js')`), 'require-trusted-types-for')
    assert.equal(await refusalOf("trustedTypes.createPolicy('other', {})"), 'trusted-types')
  })

  it('show the pages in no frame, and give them no camera and no window of another site', async () => {
    const other = await browser.newPage()
    const refused: string[] = []
    other.on('console', (message) => refused.push(message.text()))
    await other.goto(`${foreign.origin}/`)
    assert.match(refused.join(), /frame-ancestors 'none'/)
    const opened = other.waitForEvent('popup')
    await other.evaluate((url) => void window.open(url), web.url)
    const popup = await opened
    await popup.waitForLoadState()
    assert.equal(await popup.evaluate(() => window.opener), null)
    await other.close()
    assert.equal(await page.evaluate("document.featurePolicy.allowsFeature('camera')"), false)
  })
})
