/**
 * A clerk without a mouse sends e-mails to voters: the page shows how far they are, and the work can be
 * paused and goes on. The network is in memory, the mail server real.
 */
import assert from 'node:assert/strict'
import type { Browser as Chromium, Page } from 'playwright-core'
import { readAsset } from '../../apps/desk/assets.ts'
import { requireChromium, startChromium } from '../support/browser/chromium.ts'
import { newViolationsOf } from '../support/browser/kinds.ts'
import type { DeskBrowser } from '../support/desk/desk.ts'
import { PASSPHRASE } from '../support/desk/desk.ts'
import { ELECTION as election, settingsOf, withMail } from '../support/desk/mail-desk.ts'
import { smtpRejection } from '../support/office/mail-server.ts'
import { withTokenIssuer } from '../support/office/oauth-mail.ts'
import { tabTo } from './vote/keyboard.ts'

const LIST = `Name;E-mail\n${Array.from({ length: 15 }, (_, i) => `Voter ${i + 1};v${i + 1}@athens.example\n`).join('')}`

/** Makes the mail server wait with its answer to one voter. */
interface Gate {
  readonly isOpen: Promise<void>
  open(): void
}

function aGate(): Gate {
  let open = (): void => {}
  const isOpen = new Promise<void>((resolve) => {
    open = resolve
  })
  return { isOpen, open }
}

/** Opens a page of the desk in a real browser. */
async function openPage(
  chromium: Chromium,
  { host, place, cookie }: DeskBrowser,
  path: string,
): Promise<Page> {
  const context = await chromium.newContext()
  const [name = '', value = ''] = cookie.split('=')
  await context.addCookies([{ name, value, domain: '127.0.0.1', path: `/${place}/` }])
  const page = await context.newPage()
  await page.goto(`http://${host}/${place}/unlock?${new URLSearchParams({ next: path })}`)
  for (const field of await page.getByLabel('Passphrase of your key').all()) await field.fill(PASSPHRASE)
  await page.getByRole('button', { name: 'Continue' }).press('Enter')
  await page.waitForURL((url) => !url.pathname.endsWith('/unlock'))
  return page
}

/** Waits for a text, and checks the page that has it. */
async function sees(page: Page, text: string | RegExp): Promise<void> {
  await page.getByText(text).first().waitFor()
  assert.deepEqual(await newViolationsOf(page), [], String(text))
}

describe('e-mails to voters, by keyboard alone', () => {
  let chromium: Chromium
  before(async function () {
    requireChromium(this)
    // Fails if there is no build.
    await readAsset('script.js')
    chromium = await startChromium()
  })
  after(() => chromium?.close())

  it('go out with a key file from Google, and offer "Try now" as soon as a daily limit is reached', () => {
    const gate = aGate()
    let tries = 0
    const reacts = async (): Promise<void> => {
      if (++tries !== 3) return
      await gate.isOpen
      throw smtpRejection(550, '5.4.5 Daily user sending limit exceeded')
    }
    return withTokenIssuer(({ smtp, accounts }) =>
      withMail(LIST, { ...smtp, reacts }, async ({ browser, server }) => {
        await browser.send('mail-server', settingsOf(server))
        const page = await openPage(chromium, browser, `mail-server?election=${election}`)
        const press = (name: string): Promise<void> => page.getByRole('button', { name }).press('Enter')
        await page.getByLabel('Google Workspace').press('Space')
        await sees(page, 'Key file from Google')
        assert.equal(await page.locator('[type=password]:visible').count(), 0)
        const buffer = Buffer.from(accounts['service account'].secret)
        await page
          .getByLabel('Key file')
          .setInputFiles({ name: 'key.json', mimeType: 'application/json', buffer })
        await press('send me a test')
        await page.getByText('has accepted the test').waitFor()
        await page.goto(new URL(`mailing?election=${election}&mailing=notice`, page.url()).href)
        await press('Show me an example')
        await press('Send 15 e-mails')
        await page.getByText('1 of 15 e-mails').waitFor()
        gate.open()
        await press('Try now')
        await page.getByText('There are no voters left').waitFor()
        assert.equal(server.mails.length, 16)
      }),
    )
  })

  it('go out after an example, with a pause, and to everybody once', () => {
    const gates: Readonly<Record<string, Gate>> = {
      'v4@athens.example': aGate(),
      'v7@athens.example': aGate(),
    }
    return withMail(LIST, { reacts: ({ to }) => gates[to]?.isOpen }, async ({ browser, server }) => {
      await browser.send('mail-server', settingsOf(server))
      const page = await openPage(chromium, browser, `mail?election=${election}`)
      await sees(page, 'Voters with an e-mail address')
      await tabTo(page, 'Notice Not sent')
      await page.keyboard.press('Enter')
      await sees(page, 'Show me an example')
      await tabTo(page, 'Show me an example')
      await page.keyboard.press('Enter')
      await sees(page, 'Good day Voter 1,')
      await tabTo(page, 'Send 15 e-mails')
      await page.keyboard.press('Enter')
      await sees(page, '3 of 15 e-mails')
      await tabTo(page, 'Pause')
      gates['v4@athens.example']!.open()
      // The page shows this without a reload, so the focus stays.
      await sees(page, '6 of 15 e-mails')
      assert.equal(await page.evaluate(() => document.activeElement?.textContent), 'Pause')
      const isPaused = page.waitForResponse((response) => response.request().method() === 'POST')
      await page.keyboard.press('Enter')
      await isPaused
      gates['v7@athens.example']!.open()
      await sees(page, 'What happened to the e-mails')
      assert.equal(server.mails.length, 8, 'seven voters and the test')
      await tabTo(page, 'Send 8 e-mails')
      await page.keyboard.press('Enter')
      await sees(page, 'There are no voters left to send this e-mail to.')
      assert.equal(new Set(server.mails.map(({ to }) => to)).size, 16)
      assert.equal(server.mails.length, 16)
    })
  })
})
