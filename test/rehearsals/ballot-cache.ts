/**
 * Makes the ballots of scenarios, and keeps them in a directory for the next run. They fit again if the
 * network has the same genesis file and the election the same id, because the trustees then make the same
 * key.
 */
import { readFile, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { setImmediate as others } from 'node:timers/promises'
import { decodeBallotFile, encodeBallotFile } from '../../apps/cli/load/ballot-file.ts'
import { replaceFileBy } from '../../apps/office/files/read-write.ts'
import { assert, equalBytes } from '../../core/base/index.ts'
import { choiceElectionOf } from '../../core/ledger/index.ts'
import type { OfferedTransaction } from '../../network/index.ts'
import { systemRandom } from '../../node/index.ts'
import type { BenchDaemons } from '../bench/daemons.ts'
import { offer } from '../bench/made-network.ts'
import { progress } from '../bench/report.ts'
import { quickBallots } from '../support/election/quick-ballots.ts'
import { arrayOf } from '../support/programs/ballot-list.ts'

/** Ballots that are made before other work of this process, such as answers to peers. */
const AT_ONCE = 500
const PROGRESS_MS = 10_000

export interface QuickVoter {
  readonly secret: bigint
  readonly credential: Uint8Array
  readonly isForIt: boolean
}

const fileOf = (folder: string, uuid: string): string => join(folder, `${uuid}.ballots`)

/** Whether a directory has ballots of an election. Only {@link ballotsOf} finds out whether they fit. */
export function hasBallots(folder: string, uuid: string): Promise<boolean> {
  return stat(fileOf(folder, uuid)).then(
    () => true,
    () => false,
  )
}

/**
 * Reads the ballots of an election from the directory, or makes them if it has none for the key that the
 * trustees have made.
 */
export async function ballotsOf(
  { client, trust }: Pick<BenchDaemons, 'client' | 'trust'>,
  { uuid, voters }: { readonly uuid: string; readonly voters: readonly QuickVoter[] },
  folder: string | undefined,
): Promise<readonly OfferedTransaction[]> {
  const { record } = await client.election(uuid)
  const election = choiceElectionOf(record)
  const { electionHash } = record
  assert(election !== undefined && electionHash !== undefined, 'a frozen election has its key')
  const kept =
    folder === undefined
      ? undefined
      : decodeBallotFile(new Uint8Array(await readFile(fileOf(folder, uuid)).catch(() => Buffer.of())))
  if (kept?.ok === true && equalBytes(kept.value.electionHash, electionHash))
    return arrayOf(kept.value.ballots)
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
  if (folder !== undefined)
    await replaceFileBy(fileOf(folder, uuid), async ({ write }) => {
      const purpose = { networkId: trust.networkId, uuid, electionHash }
      for await (const piece of encodeBallotFile(purpose, voters.length, batches)) await write(piece)
    })
  return batches.flat()
}
