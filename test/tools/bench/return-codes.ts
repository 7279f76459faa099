/**
 * Measures the arithmetic of return codes on one core, for a choice between Yes and No (two lines) and for
 * one of 64 answers. All figures are by processor time. In Node.js they are the best of three runs, and in
 * Chromium the median.
 *
 * - `seal`: different voters that a trustee answers, from the ballot to the bytes. Reference: the same
 *   multiplications by secrets in one call, without hashes, decoding and encoding.
 * - `letters`: the digits of different letters. Reference: their multiplications in one call.
 * - `page`: a new page in Chromium verifies the answers of three trustees and opens them. Its kernels are
 *   loaded, as they are while the voter chooses, but have not run. The time of its main thread is multiplied
 *   by four, for a slow telephone.
 */

import { openingText } from '../../../client/voting/opening-text.ts'
import { toBase64 } from '../../../core/base/bytes.ts'
import { GENERATOR, type Point, precompute } from '../../../core/crypto/group.ts'
import type { SecretSum } from '../../../core/crypto/plain-secrets.ts'
import { randomScalar } from '../../../core/crypto/random.ts'
import { multiplySecrets } from '../../../core/crypto/secrets.ts'
import { computeDigits } from '../../../core/election/return-codes/digits.ts'
import { makeEnvelopes } from '../../../core/election/return-codes/envelopes.ts'
import { callsOf, filesOf } from '../../browser/pages.ts'
import { policyOf, serve } from '../../browser/site.ts'
import { findChromium, startChromium } from '../../support/browser/chromium.ts'
import {
  aDealtKey,
  anEnvelopeSubject,
  NETWORK_ID,
  PRINTERS_SECRET,
  sheetOf,
} from '../../support/election/envelopes.ts'
import { type BenchOptions, type BenchReporter, median } from './report.ts'
import type { EnvelopesPage, ReturnCodeInputs } from './return-codes-page.ts'
import { aBallot, type BallotSample, oneOf, random } from './sample.ts'

const RUNS = 3
const SLOWDOWN = 4

export async function run(report: BenchReporter, { voters }: BenchOptions): Promise<void> {
  const samples = [{ ...oneOf(2), name: 'yes-no' }, oneOf(64)]
  for (const sample of samples) inNode(report, sample, voters)
  if (findChromium() !== undefined) await inChromium(report, samples)
}

/** Measures as many lines as `voters` have in a yes/no election. */
function inNode(report: BenchReporter, sample: BallotSample, voters: number): void {
  const { election, name } = sample
  const lines = sample.answers[0]!.length
  const count = Math.ceil((2 * voters) / lines)
  const all = Array.from({ length: count }, () => ({
    networkId: NETWORK_ID,
    election,
    ballot: aBallot(sample),
  }))
  const rateOf = (work: () => unknown): number =>
    count / Math.min(...Array.from({ length: RUNS }, () => secondsOf(work)))
  const repeated = (times: number, sums: readonly SecretSum[]): SecretSum[] => Array(times).fill(sums).flat()
  const scalar = randomScalar(random)
  const sumOf = (...points: Point[]): SecretSum => points.map((point) => [point, scalar])
  const point = GENERATOR.double()
  const [fixed, given] = [sumOf(GENERATOR, precompute(election.publicKey)), sumOf(point, point, point)]
  const bare = [
    ...repeated(count, [sumOf(GENERATOR), sumOf(GENERATOR)]),
    ...repeated(count * lines, [fixed, fixed, given, given]),
  ]
  const sealing = rateOf(() => all.map((asked) => makeEnvelopes(asked, 1, scalar, random)))
  report(`return-codes.seal.${name}`, sealing, 'voters/s', {
    against: ['the multiplications alone', rateOf(() => multiplySecrets(bare))],
  })
  const printing = rateOf(() => all.map((asked) => computeDigits(scalar, sheetOf(asked))))
  const powers = repeated(count * lines, [sumOf(point)])
  report(`return-codes.letters.${name}`, printing, 'letters/s', {
    against: ['the multiplications alone', rateOf(() => multiplySecrets(powers))],
  })
}

function secondsOf(work: () => unknown): number {
  const before = process.cpuUsage()
  work()
  const { user, system } = process.cpuUsage(before)
  return (user + system) / 1e6
}

async function inChromium(report: BenchReporter, samples: readonly BallotSample[]): Promise<void> {
  const browser = await startChromium()
  const site = await serve(await filesOf('test/tools/bench/return-codes-page.ts'), policyOf([]))
  try {
    for (const sample of samples) {
      const { received, digits } = answersTo(sample)
      const times: number[] = []
      for (let run = 0; run < RUNS; run++) {
        const page = await browser.newPage()
        await page.goto(site.origin)
        const session = await page.context().newCDPSession(page)
        await session.send('Performance.enable')
        const threadMs = async (): Promise<number> => {
          const { metrics } = await session.send('Performance.getMetrics')
          return 1000 * metrics.find(({ name }) => name === 'ThreadTime')!.value
        }
        await callsOf<EnvelopesPage>(page).load()
        const before = await threadMs()
        const shown = await callsOf<EnvelopesPage>(page).open(received)
        times.push(SLOWDOWN * ((await threadMs()) - before))
        if (shown !== digits) throw new Error(`the page shows ${shown}, not ${digits}`)
        await page.close()
      }
      report(`return-codes.page.${sample.name}`, median(times), 'ms', { against: ['the goal', 1000] })
    }
  } finally {
    await browser.close()
    await site.close()
  }
}

/** Returns what a page has when three of four trustees have answered, and the digits that it must show. */
function answersTo({ election, answers }: BallotSample): {
  readonly received: ReturnCodeInputs
  readonly digits: string
} {
  const { key, shares } = aDealtKey(election.uuid, 4, 3)
  const { asked, opening } = anEnvelopeSubject(election, key, answers)
  const received = {
    networkId: toBase64(NETWORK_ID),
    election: election.json,
    opening: openingText(asked.ballot, opening),
    coefficients: key.coefficients.map((point) => toBase64(point)),
    answers: [1, 2, 3].map((index) => toBase64(makeEnvelopes(asked, index, shares[index - 1]!, random))),
  }
  return { received, digits: computeDigits(PRINTERS_SECRET, sheetOf(asked))[answers[0]!.indexOf(1)]! }
}
