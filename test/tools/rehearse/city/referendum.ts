/** Holds a yes-or-no election in which people vote while the rankings are counted. */
import { setTimeout as sleep } from 'node:timers/promises'
import { MIN_EARLY_VOTERS } from '../../../../core/election/rules/limits.ts'
import {
  createCredential,
  credentialSecret,
  publicCredential,
} from '../../../../core/election/voters/credentials.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import type { BenchDaemons } from '../../bench/daemons.ts'
import { YES_OR_NO } from '../../bench/made-network.ts'
import { median } from '../../bench/report.ts'
import type { NewspaperChecks } from '../newspaper.ts'
import { openElection, reached, request, TIMEOUT_S } from './office.ts'

/** In a long count, these voters vote again. */
const VOTERS = 100
const PAUSE_MS = 1000

/** Lets one voter after the other vote until `count` ends, and checks the result. Describes their waiting. */
export type Referendum = (count: Promise<unknown>) => Promise<string>

export async function openReferendum(daemons: BenchDaemons, checks: NewspaperChecks): Promise<Referendum> {
  const codes = Array.from({ length: VOTERS }, () => createCredential(systemRandom))
  const { record } = await openElection(daemons, YES_OR_NO, (uuid) =>
    codes.map((code) => publicCredential(credentialSecret(uuid, code))),
  )
  const { uuid } = record.draft
  return async (count) => {
    let isCounting = true
    void Promise.allSettled([count]).then(() => {
      isCounting = false
    })
    const choices: number[] = []
    const waits: number[] = []
    for (let turn = 0; isCounting || turn < MIN_EARLY_VOTERS; turn++) {
      const [voter, choice, isMeanwhile] = [turn % VOTERS, Number(turn % 3 > 0), isCounting]
      const began = performance.now()
      await daemons.client.vote(uuid, codes[voter]!, [[choice]], 1000 * TIMEOUT_S)
      choices[voter] = choice
      if (isMeanwhile) waits.push((performance.now() - began) / 1000)
      if (isCounting) await sleep(PAUSE_MS)
    }
    await request(daemons, uuid, 'close')
    const { result } = await reached(daemons, uuid, 'tallied')
    checks.equal('the referendum has the result that was cast', result, [[choices.filter(Boolean).length]])
    return `${waits.length} ballots, half final within ${median(waits).toFixed(1)} s, all within ${Math.max(...waits).toFixed(1)} s`
  }
}
