/**
 * How soon the slow telephone of `telephone.ts` shows the check numbers of a yes-or-no ballot. Four daemons run
 * on this machine, and one lies about its envelopes. The time begins when a daemon has the ballot final, so it
 * includes the time that the page needs to learn that.
 */
import { setTimeout } from 'node:timers/promises'
import { assert } from '../../core/base/index.ts'
import { startChromium } from '../browser/chromium.ts'
import { withDigitsTown } from '../browser/vote/digits-town.ts'
import { DRAFT, type TownOffices } from '../e2e/town.ts'
import { type BenchReporter, median } from './report.ts'
import { onTelephone, ROUNDS } from './telephone.ts'

const GOAL_MS = 2000
const POLL_MS = 40

/** When the page knew that the ballot had arrived, and when it showed these numbers. */
interface Seen {
  readonly arrivedAt: number
  readonly shownAt: number
  readonly digits: string
}

export function run(report: BenchReporter): Promise<void> {
  return withDigitsTown([[DRAFT, ROUNDS]], async ({ town, liar, votes: [vote] }) => {
    const browser = await startChromium()
    try {
      const times: { readonly final: number; readonly arrived: number }[] = []
      for (let round = 1; round <= ROUNDS; round++) {
        const { link, lines } = vote!.letter()
        const [finalAt, { arrivedAt, shownAt, digits }] = await Promise.all([
          lastMomentWithout(town, vote!.id, round),
          onTelephone<Seen>(browser, link, voteYes),
        ])
        assert(digits === lines[0]![1], 'the page shows the digits of the letter')
        times.push({ final: shownAt - finalAt, arrived: shownAt - arrivedAt })
      }
      const own = Math.round(median(times.map(({ arrived }) => arrived)))
      report('telephone.digits', median(times.map(({ final }) => final)), 'ms', {
        against: ['the goal', GOAL_MS],
        note: `${own} ms of it after the page knew; ${liar.lies()} lies; median of ${ROUNDS}`,
      })
    } finally {
      await browser.close()
    }
  })
}

/** Waits until `count` voters have voted. Returns the last time at which they are known not to have. */
async function lastMomentWithout({ client }: TownOffices, uuid: string, count: number): Promise<number> {
  for (let last = 0; ; await setTimeout(POLL_MS)) {
    const askedAt = performance.timeOrigin + performance.now()
    if ((await client.electionWithoutVotes(uuid)).record.voted >= count) return last
    last = askedAt
  }
}

/** Runs in the page: chooses the first answer, casts the ballot, and notes the times. */
function voteYes(): void {
  let arrivedAt: number | undefined
  const timer = setInterval(() => {
    const now = performance.timeOrigin + performance.now()
    if (document.querySelector('main p.paper') !== null) arrivedAt ??= now
    document.querySelector<HTMLElement>('main input[name=answer]')?.click()
    document.querySelector<HTMLElement>('#start, #cast, main form button:not([type])')?.click()
    const digits = document.querySelector('.digits')?.textContent
    if (digits === undefined) return
    clearInterval(timer)
    ;(globalThis as unknown as { tell(seen: string): void }).tell(
      JSON.stringify({ arrivedAt, shownAt: now, digits }),
    )
  }, 20)
}
