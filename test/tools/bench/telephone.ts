/**
 * How soon the voters' page is there on a slow telephone: Chromium with a processor slowed down four times,
 * 1.6 Mbit/s, and 150 ms until an answer begins. A new browser follows the link of a letter to one of four
 * daemons, which run on this machine. A script in the page presses each button as soon as it is there, so the
 * times are those of the page and not of a voter. It alternates between this build and the release.
 */
import { appendFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { findFreePorts } from '../../../apps/cli/ports.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { aCouncil, aCouncilDraft } from '../../support/ledger/appearance.ts'
import { RELEASED_VERSION } from '../../support/releases/released.ts'
import { alternate, type Build, createComparer, programOf } from './builds.ts'
import { withDaemons } from './daemons.ts'
import { type MadeNetworkPlan, withNetwork } from './made-network.ts'
import { type BenchReporter, median } from './report.ts'

const ROUNDS = 5
const SLOWER = 4
const LATENCY_MS = 150
const BYTES_PER_SECOND = 1_600_000 / 8

/** When a part of the page was there, and what had been loaded by then. */
interface Moment {
  readonly ms: number
  readonly bytes: number
  readonly requests: number
}

type Times = Record<'screen' | 'question' | 'pictures', Moment>

/** Measures a yes-or-no question, and then the council. */
export async function run(report: BenchReporter): Promise<void> {
  await measure(report, 'telephone', ['screen', 'question'], { validators: 4, spare: 1 })
  await runCouncil(report)
}

/** Measures an election with a logo and 30 candidates, each with a picture and a statement. */
function runCouncil(report: BenchReporter): Promise<void> {
  return measure(report, 'telephone.council', ['question', 'pictures'], {
    validators: 4,
    abstaining: 1,
    draft: ({ questions: _, ...plain }) => aCouncilDraft(aCouncil(30), plain),
  })
}

async function measure(
  report: BenchReporter,
  bench: string,
  parts: readonly (keyof Times)[],
  plan: MadeNetworkPlan,
): Promise<void> {
  const times = await withLink(plan, 'own', (own) =>
    withLink(plan, 'released', async (released) => {
      const browser = await startChromium()
      const open = (build: Build) => onTelephone<Times>(browser, { own, released }[build], pressOn)
      return alternate(ROUNDS, open).finally(() => browser.close())
    }),
  )

  const compare = createComparer(report, bench, times)
  for (const part of parts) {
    const middle = (key: keyof Moment): number => median(times.own.map((visit) => visit[part][key]))
    const loaded = `${Math.round(middle('bytes') / 1000)} kB in ${middle('requests')} requests`
    compare.figure(part, 'ms', (visit) => visit[part].ms, `after ${loaded}; median of ${ROUNDS}`)
  }
}

/** Runs the daemons of a build, and gives `use` the link in a voter's letter. */
function withLink<T>(plan: MadeNetworkPlan, build: Build, use: (link: string) => Promise<T>): Promise<T> {
  return withNetwork({ ...plan, protocolVersion: RELEASED_VERSION }, async (network) => {
    const [port] = await findFreePorts(1)
    const pages = { listen: `127.0.0.1:${port}`, hosts: [] }
    await appendFile(join(network.nodes[0]!.home, 'node.yaml'), `\npages: ${JSON.stringify(pages)}\n`)
    const link = letterLink(`http://${pages.listen}/`, network.uuid, network.code)
    return withDaemons(network, () => use(link), programOf(build))
  })
}

/**
 * Opens a link on a new slow telephone, and runs `script` in the page. Returns the JSON value that the script
 * passes to the global function `tell`.
 */
async function onTelephone<T>(browser: Browser, link: string, script: () => void): Promise<T> {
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
  const told = new Promise<T>((resolve) => {
    telephone.on('Runtime.bindingCalled', ({ payload }) => resolve(JSON.parse(payload)))
  })
  await page.addInitScript(script)
  await page.goto(link)
  const value = await told
  await context.close()
  return value
}

/**
 * Runs in the page: presses the button of each screen, and notes when the first screen, the first question
 * and all its pictures were there.
 */
function pressOn(): void {
  const times: Partial<Times> = {}
  // A function with a name would not survive the way into the page.
  const timer = setInterval(() => {
    const loaded = performance.getEntriesByType('resource') as PerformanceResourceTiming[]
    const bytes = loaded.reduce((sum, one) => sum + one.transferSize, 0)
    const now = { ms: performance.now(), bytes, requests: loaded.length }
    const button = document.querySelector<HTMLButtonElement>('main button:not([disabled])')
    if (button !== null) times.screen ??= now
    if (document.querySelector('main input[name=answer]') === null) return button?.click()
    times.question ??= now
    if (document.querySelector('canvas:not(.is-painted)') !== null) return
    clearInterval(timer)
    ;(globalThis as unknown as { tell(times: string): void }).tell(
      JSON.stringify({ ...times, pictures: now }),
    )
  }, 20)
}
