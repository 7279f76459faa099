/** Casts ballots of 100 projects on the voters' page, with the processor slowed fourfold, with and without a spending limit. */
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { tabulate } from '../../../core/base/lists.ts'
import { startChromium } from '../../support/browser/chromium.ts'
import { anHourAgo, openAllAtPresent } from '../../support/browser/past.ts'
import { aTownWithPages } from '../../support/browser/town.ts'
import { DRAFT } from '../../support/processes/town.ts'
import { type BenchOptions, type BenchReporter, median } from './report.ts'

const QUESTION = {
  question: 'Which projects?',
  answers: tabulate(100, (i) => `Project ${i + 1}`),
  costs: tabulate(100, (i) => 10_000 + 997 * i),
  ...{ budget: 900_000, currency: 'EUR', tooCostly: 'skip', blank: true, min: 1, max: 10 },
}

type Timings = Readonly<Record<'tick' | 'encrypt' | 'cast', number>>

export function run(report: BenchReporter, { rounds }: BenchOptions): Promise<void> {
  return anHourAgo(async (directory, skipTo) => {
    const [town, browser] = await Promise.all([aTownWithPages(join(directory, 'town'), 1), startChromium()])
    try {
      const drafts = [QUESTION, { ...QUESTION, spending: 300_000 }].map((one) => ({
        ...DRAFT,
        questions: [one],
      }))
      const elections = await openAllAtPresent(town, skipTo, rounds, drafts)
      const timings: Timings[][] = [[], []]
      for (let round = 0; round < rounds; round++)
        for (const [i, { uuid, credentials }] of elections.entries())
          timings[i]!.push(
            await vote(await browser.newPage(), letterLink(town.pages[0]!, uuid, credentials[round]!)),
          )

      for (const step of ['tick', 'encrypt', 'cast'] as const) {
        const [plain, limited] = timings.map((all) => median(all.map((one) => one[step])))
        report(`budget-page.${step}`, limited!, 'ms', { against: ['no limit', plain!] })
      }
    } finally {
      await browser.close()
      await town.close()
    }
  })
}

async function vote(page: Page, link: string): Promise<Timings> {
  await page.goto(link)
  for (const name of ['Start', 'Continue']) await page.getByRole('button', { name }).click()
  await page.locator('#basket').waitFor()
  await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 })
  return page.evaluate(timeSteps).finally(() => page.close())
}

/** Runs in the page. `encrypt` and `cast` both count from Continue. */
async function timeSteps(): Promise<Timings> {
  const timeClick = async (target: string, outcome: string): Promise<number> => {
    const start = performance.now()
    document.querySelector<HTMLElement>(target)!.click()
    while (document.querySelector(outcome) === null) await new Promise((resolve) => setTimeout(resolve, 5))
    return performance.now() - start
  }
  let tick = 0
  for (const project of [1, 40, 80]) tick = await timeClick(`#answer-${project}`, '.is-chosen')
  const encrypt = await timeClick('.basket > :last-child', 'details button:enabled')
  return { tick, encrypt, cast: encrypt + (await timeClick('#cast', '.done')) }
}
