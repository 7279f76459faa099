/**
 * Measures how long a voter's device needs to make a ballot with its accelerator, on one core. The figure is
 * the median of several ballots, each of another voter. Runs in Node.js, and also in headless Chromium if it
 * is installed.
 *
 * Reference: the ballot's multiplications by secret scalars, one by one; in Chromium, the same ballot in
 * Node.js.
 */

import { GENERATOR } from '../../../core/crypto/group.ts'
import { deriveScalar } from '../../../core/crypto/hash.ts'
import { multiplySecret } from '../../../core/crypto/secrets.ts'
import { callsOf, filesOf } from '../../browser/pages.ts'
import { policyOf, serve } from '../../browser/site.ts'
import { findChromium, startChromium } from '../../support/browser/chromium.ts'
import type { BallotPage } from './ballot-page.ts'
import { type BenchReporter, fastestMs, median, msOf } from './report.ts'
import { aBallot, type BallotSample, oneOf, random, yesOrNo } from './sample.ts'

const BALLOTS = 30
const WARM_UP = 10
const CHROMIUM_BALLOTS = 20
const MULTIPLICATIONS = 100

/**
 * Prints `ballot.create.*` for the questions yes or no, one of six and one of ten, and for one of ten in
 * Chromium.
 */
export async function run(report: BenchReporter): Promise<void> {
  const scalar = deriveScalar(random(32), 'bench')
  const point = multiplySecret(GENERATOR, scalar)
  const multiplyMs =
    fastestMs(5, () => {
      for (let i = 0; i < MULTIPLICATIONS; i++) multiplySecret(point, scalar)
    }) / MULTIPLICATIONS
  let inNode = Number.NaN
  for (const sample of [yesOrNo(), oneOf(6), oneOf(10)]) {
    const times = Array.from({ length: WARM_UP + BALLOTS }, () => msOf(() => aBallot(sample)))
    inNode = median(times.slice(WARM_UP))
    const count = multiplicationsOf(sample)
    report(`ballot.create.${sample.name}`, inNode, 'ms', {
      against: [`${count} multiplications one by one`, count * multiplyMs],
      note: 'one core',
    })
  }
  if (findChromium() !== undefined) await inChromium(report, inNode)
}

async function inChromium(report: BenchReporter, nodeMs: number): Promise<void> {
  const browser = await startChromium()
  const site = await serve(await filesOf('test/tools/bench/ballot-page.ts'), policyOf([]))
  try {
    const page = await browser.newPage()
    await page.goto(site.origin)
    // A voter makes only one ballot on a page, so a single run warms up the engine.
    const [, ...times] = await callsOf<BallotPage>(page).measure(1 + CHROMIUM_BALLOTS)
    report('ballot.create.one-of-10.chromium', median(times), 'ms', {
      against: ['in Node', nodeMs],
      note: `headless Chromium ${browser.version()}, the slowest of ${times.length}: ${Math.round(Math.max(...times))} ms`,
    })
  } finally {
    await browser.close()
    await site.close()
  }
}

/**
 * Two multiplications for each ciphertext, three for each branch of a proof, and one each for the credential
 * and the signature.
 */
function multiplicationsOf({ election: { questions } }: BallotSample): number {
  const { answers, min, max } = questions[0]!
  return 2 * answers.length + 3 * (2 * answers.length + max - min + 1) + 2
}
