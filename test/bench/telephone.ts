/**
 * How soon the voters' page is there on a slow telephone: Chromium with a processor slowed down four times,
 * 1.6 Mbit/s, and 150 ms until an answer begins. A new browser follows the link of a letter to one of four
 * daemons, which run on this machine. A script in the page presses each button as soon as it is there, so the
 * times are those of the page and not of a voter.
 */
import { appendFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { freePorts } from '../../apps/cli/ports.ts'
import { letterLink } from '../../client/index.ts'
import { startChromium } from '../browser/chromium.ts'
import { withDaemons } from './daemons.ts'
import { withNetwork } from './made-network.ts'
import { median, type Options, type Report } from './report.ts'

const ROUNDS = 5
const SLOWER = 4
const LATENCY_MS = 150
const BYTES_PER_SECOND = 1_600_000 / 8
const GOALS_MS = { screen: 2000, question: 5000 }

interface Times {
  readonly screen: number
  readonly question: number
}

/** Prints `telephone.screen` and `telephone.question`. */
export async function run(report: Report, _: Options): Promise<void> {
  await withNetwork({ validators: 4, spare: 1 }, async (network) => {
    const [port] = await freePorts(1)
    const pages = { listen: `127.0.0.1:${port}`, hosts: [] }
    await appendFile(join(network.nodes[0]!.home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
    await withDaemons(network, async () => {
      const browser = await startChromium()
      try {
        const link = letterLink(`http://${pages.listen}/`, network.uuid, network.code)
        const times: Times[] = []
        for (let round = 0; round < ROUNDS; round++) times.push(await visit(browser, link))
        for (const name of ['screen', 'question'] as const)
          report(`telephone.${name}`, median(times.map((one) => one[name])), 'ms', {
            against: ['the goal', GOALS_MS[name]],
            note: `until the first ${name} is there; median of ${ROUNDS}`,
          })
      } finally {
        await browser.close()
      }
    })
  })
}

async function visit(browser: Browser, link: string): Promise<Times> {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 } })
  const page = await context.newPage()
  const telephone = await context.newCDPSession(page)
  await telephone.send('Emulation.setCPUThrottlingRate', { rate: SLOWER })
  await telephone.send('Network.enable')
  await telephone.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: LATENCY_MS,
    downloadThroughput: BYTES_PER_SECOND,
    uploadThroughput: BYTES_PER_SECOND,
  })
  await telephone.send('Runtime.enable')
  await telephone.send('Runtime.addBinding', { name: 'tell' })
  // Waiting for a value in the page would load a large script of Playwright's, which costs this telephone 80
  // ms.
  const told = new Promise<Times>((resolve) => {
    telephone.on('Runtime.bindingCalled', ({ payload }) => resolve(JSON.parse(payload)))
  })
  await page.addInitScript(pressOn)
  await page.goto(link)
  const times = await told
  await context.close()
  return times
}

/**
 * Runs in the page: presses the button of each screen, and notes when the first screen and the first question
 * were there.
 */
function pressOn(): void {
  let screen = 0
  // A function with a name would not survive the way into the page.
  const timer = setInterval(() => {
    const button = document.querySelector<HTMLButtonElement>('main button:not([disabled])')
    if (button !== null && screen === 0) screen = performance.now()
    if (document.querySelector('main input[type=radio], main input[type=checkbox]') === null) button?.click()
    else {
      clearInterval(timer)
      ;(globalThis as unknown as { tell(times: string): void }).tell(
        JSON.stringify({ screen, question: performance.now() }),
      )
    }
  }, 20)
}
