/** Brings elections on a test chain to their declaration. */

import { releaseFigures, resultFigures } from '../../../core/ledger/requests/figures.ts'
import type { Lot } from '../../../core/ledger/types.ts'
import { aVote, frozenWith } from '../ledger/changes.ts'
import { aDraftWith } from '../ledger/companions.ts'
import {
  aChain,
  aDecryption,
  anAct,
  anOpenElection,
  aPaperCount,
  aRequestFor,
  aRequestSignature,
  aStrike,
  closeElection,
  extend,
  recordOf,
  runUntil,
  type TestChain,
} from '../ledger/ledger-builders.ts'

const SIGNERS = ['registrar 1', 'registrar 2']

/** Lets registrars declare the results of these elections in one request. */
export function declareAll(
  chain: TestChain,
  uuids: readonly string[],
  { lots = [] as readonly Lot[], reason = '', signers = SIGNERS } = {},
): void {
  const parts = uuids.map((uuid) => {
    return { uuid, act: { kind: 'declare', figures: resultFigures(recordOf(chain, uuid)), lots } as const }
  })
  for (const name of signers)
    extend(chain, [aRequestSignature(chain, name, aRequestFor(chain, name, parts, { reason }))])
}

export function release(chain: TestChain, uuid: string): void {
  const figures = releaseFigures(recordOf(chain, uuid))
  for (const name of SIGNERS) extend(chain, [anAct(chain, uuid, name, { kind: 'release', figures })])
  extend(chain, [])
}

export function decrypt(chain: TestChain, uuid: string): void {
  for (const { name } of recordOf(chain, uuid).draft.mandatoryTrustees)
    extend(chain, [aDecryption(chain, uuid, name)])
}

/** Holds the election of a mayor up to the wait for its release. Ada leads 2:1, and two voters are struck off. */
export function aClosedMayor(
  chain: TestChain = aChain(),
  answers = ['Ada', 'Ben'],
): {
  readonly chain: TestChain
  readonly uuid: string
} {
  const draft = aDraftWith(
    {
      rules: { questions: [{ kind: 'seats', seats: 1 }] },
      timeZone: 'Europe/Athens',
      provisions: { paper: true, release: true },
    },
    {
      name: 'Mayor',
      questions: [{ question: 'Who shall be mayor?', answers, blank: false, min: 1, max: 1 }],
    },
  )
  const uuid = frozenWith(chain, draft)
  extend(chain, [], draft.opensAt)
  extend(chain, [aVote(chain, uuid, 0), aVote(chain, uuid, 1), aVote(chain, uuid, 2, 'No')])
  for (const name of SIGNERS) extend(chain, [aStrike(chain, uuid, name, [3, 4])])
  closeElection(chain, uuid)
  return { chain, uuid }
}

/** Counts {@link aClosedMayor}. Two paper ballots, one of them invalid, make it a tie of 2:2. */
export function countMayor(chain: TestChain, uuid: string): void {
  release(chain, uuid)
  decrypt(chain, uuid)
  const totals = { ballots: 2, counts: [[0n, 1n]], details: { weight: 2n, invalid: [1n], numbers: [[]] } }
  for (const name of SIGNERS) extend(chain, [aPaperCount(chain, uuid, name, totals)])
}

/** Declares that Ben has won the lot. */
export function declareMayor(chain: TestChain, uuid: string): void {
  declareAll(chain, [uuid], { lots: [{ question: 0, order: [1, 0] }], reason: 'One <b>voter</b> was missed' })
}

export function aDeclaredMayor(): { readonly chain: TestChain; readonly uuid: string } {
  const { chain, uuid } = aClosedMayor()
  countMayor(chain, uuid)
  declareMayor(chain, uuid)
  return { chain, uuid }
}

/** Holds an election whose one ballot is too few for a count. */
export function aFailedCount(): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChain()
  const uuid = anOpenElection(chain, {
    draft: aDraftWith({ provisions: { leastBallots: 2, releaseMs: 60_000 } }),
  })
  extend(chain, [aVote(chain, uuid, 0)])
  closeElection(chain, uuid)
  runUntil(chain, recordOf(chain, uuid).course!.heldUntil!)
  return { chain, uuid }
}
