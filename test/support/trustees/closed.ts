/** Builds an election that waits for its only trustee's decryption. */
import { createAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { electionOf } from '../../../core/ledger/record/belenios-election.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import { cast, secretOf, seededRandom } from '../ledger/ledger-builders.ts'
import { ALL_TYPES, answersOf } from '../ledger/mixing-builders.ts'
import { aNodeChain, type NodeChain } from '../node/node-chain.ts'
import { heldBy } from './material.ts'
import {
  aDraftOn,
  electionWithCeremonyOn,
  finaliseWaiting,
  passTo,
  recordOn,
  startTrusteeOn,
} from './on-chain.ts'

/** A closed election whose only trustee wants ten voters, and has done what it may. */
export async function aClosedElection(
  isRanked: boolean,
  voters = [0],
): Promise<{ on: NodeChain; view: ElectionWithCeremony }> {
  const on = await aNodeChain()
  const trustee = startTrusteeOn(on, 'A', { minVoters: 10 })
  const type = isRanked ? 2 : 0
  const { draft, registrars } = await aDraftOn(on, { ...heldBy(0, [], ['A']), questions: [ALL_TYPES[type]!] })
  await on.extend(registrars)
  while (recordOn(on, draft.uuid).phase === 'draft') await finaliseWaiting(on)
  await passTo(on, draft.opensAt)
  const election = electionOf(recordOn(on, draft.uuid))!
  const random = seededRandom('ballots')
  await on.extend(
    voters.map((voter) =>
      cast(createAnyBallot(election, secretOf(voter), [answersOf(voter)[type]!], random)),
    ),
  )
  await passTo(on, draft.closesAt)
  await finaliseWaiting(on)
  await trustee.stop()
  return { on, view: electionWithCeremonyOn(on, draft.uuid) }
}
