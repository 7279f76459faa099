/** Makes the ballots of a scenario before voting opens. */
import { setImmediate as others } from 'node:timers/promises'
import { assert } from '../../../core/base/assert.ts'
import type { OfferedTransaction } from '../../../network/messages/transactions.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { quickBallots } from '../../support/election/quick-ballots.ts'
import { choiceElectionOf } from '../../support/ledger/whole-state.ts'
import type { BenchDaemons } from '../bench/daemons.ts'
import { offer } from '../bench/made-network.ts'
import { progress } from '../bench/report.ts'

/** Ballots that are made before other work of this process, such as answers to peers. */
const AT_ONCE = 500
const PROGRESS_MS = 10_000

export interface QuickVoter {
  readonly secret: bigint
  readonly credential: Uint8Array
  readonly isForIt: boolean
}

/** Makes these voters' ballots for the key that the trustees have made. */
export async function ballotsOf(
  { client }: Pick<BenchDaemons, 'client'>,
  { uuid, voters }: { readonly uuid: string; readonly voters: readonly QuickVoter[] },
): Promise<readonly OfferedTransaction[]> {
  const { record } = await client.election(uuid)
  const election = choiceElectionOf(record)
  assert(election !== undefined, 'a frozen election has its key')
  const make = quickBallots(election, systemRandom)
  const batches: (readonly OfferedTransaction[])[] = []
  let toldAt = performance.now()
  for (let from = 0; from < voters.length; from += AT_ONCE) {
    const batch = voters.slice(from, from + AT_ONCE)
    batches.push(
      batch.map(({ secret, credential, isForIt }) => offer(election, make(secret, credential, isForIt))),
    )
    await others()
    if (performance.now() - toldAt < PROGRESS_MS) continue
    toldAt = performance.now()
    progress(`${from + batch.length} of ${voters.length} ballots made`)
  }
  return batches.flat()
}
