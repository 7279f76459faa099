/** Plays elections whose ballots are sealed and opened, or whose roll accepts disclosures. */
import type { Provisions } from '../../../core/election/rules/provisions.ts'
import { DISCLOSURE_ACCEPTED } from '../../../core/ledger/record/secrecy.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { atSecond, aVote } from './changes.ts'
import { aDraftWith } from './companions.ts'
import * as end from './endings.ts'
import {
  aDraft,
  aPreparation,
  aRequestSignature,
  aRoll,
  cast,
  closeElection,
  extend,
  keyOf,
  restart,
  signed,
  type TestChain,
} from './ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, answersOf, aShuffle } from './mixing-builders.ts'
import { RECONCILING, type ReconciledElection } from './reconciled.ts'

const { uuid } = aDraft()

/** Returns two registrars' signatures under a request that accepts a disclosure. */
export function accepting(
  chain: TestChain,
  uuids: string | readonly string[],
  act: end.RequestedAct = end.RELEASE,
): readonly Transaction[] {
  const request = { ...end.requestOfAct(chain, uuids, act), reason: `${DISCLOSURE_ACCEPTED}They can decide` }
  return end.TWO_REGISTRARS.map((name) => aRequestSignature(chain, name, request))
}

interface Roll {
  readonly weights: readonly bigint[]
  /** Whether registrars 1 and 2 accept disclosures with their signatures. */
  readonly accepts?: readonly [boolean, boolean]
  readonly draft?: Parameters<typeof aDraftWith>[1]
}

/** Opens the election with the uuid of `aDraft`. */
export function openWithRoll(chain: TestChain, provisions: Provisions, roll: Roll): void {
  const { weights, accepts = [false, false], draft } = roll
  const isWeighted = weights.some((weight) => weight !== 1n)
  const entries = aRoll(weights.length, weights)
  const prepared = aPreparation(chain.networkId, aDraftWith({ provisions }, draft), entries, isWeighted)
  extend(chain, [prepared.draft])
  extend(chain, [...prepared.keys, ...prepared.chunks])

  const { rollHash } = prepared.chunks.find((chunk) => chunk.kind === 'rollChunk')!
  const signatures = end.TWO_REGISTRARS.map((name, i) => {
    const signature = { kind: 'rollSignature', uuid, registrar: keyOf(name), rollHash } as const
    const terms = accepts[i] ? ({ spares: [], step: 0, acceptsDisclosure: true } as const) : {}
    return signed(chain.networkId, { ...signature, ...terms }, name)
  })
  extend(chain, signatures)
  extend(chain, [], atSecond(10))
}

/** Voter n weighs 2^n. Voter 3 votes twice, and voter 1 is struck off, so the ballots of 0 and 3 are sealed. */
export function sealWeighted(chain: TestChain): void {
  openWithRoll(chain, RECONCILING, { weights: [1n, 2n, 4n, 8n] })
  end.castVotes(chain, uuid, 0, 1, 3)
  extend(chain, [aVote(chain, uuid, 3, 'No')])
  end.strikeOff(chain, uuid, 1)
  closeElection(chain, uuid)
  end.agreeOn(chain, uuid, end.noOnPaper(1, 2n))
  end.releaseAndCount(chain, uuid)
}

function openWeighted(chain: TestChain): void {
  sealWeighted(chain)
  restart(chain)
  extend(chain, accepting(chain, uuid))
  restart(chain)
  end.decryptBy(chain, uuid)
  end.agreeOn(chain, uuid, end.declaring())
}

function openRankings(chain: TestChain): void {
  const mix = (): void => {
    for (const publish of [aShuffle, aLongDecryption])
      for (const name of ['validator 1', 'validator 2']) extend(chain, publish(chain, uuid, name))
  }
  openWithRoll(chain, RECONCILING, { weights: [1n, 1n, 1n], draft: { questions: ALL_TYPES.slice(2) } })
  for (const voter of [0, 1])
    extend(chain, [cast(anAnyBallot(chain, uuid, voter, answersOf(voter).slice(2)))])
  closeElection(chain, uuid)
  end.agreeOn(chain, uuid, { kind: 'totals', totals: { ballots: 1, counts: [[]] } })
  end.agreeOn(chain, uuid, end.RELEASE)
  extend(chain, [])
  mix()
  extend(chain, accepting(chain, uuid))
  restart(chain)
  mix()
}

function acceptWithRoll(chain: TestChain): void {
  openWithRoll(chain, { leastBallots: 3 }, { weights: [1n, 2n, 4n], accepts: [true, true] })
  end.castVotes(chain, uuid, 2)
  closeElection(chain, uuid)
  end.decryptBy(chain, uuid)
}

export const DISCLOSED: readonly ReconciledElection[] = [
  {
    name: 'sealed weighted ballots are opened after the provisional result',
    play: openWeighted,
    result: [1, 8],
    urn: { ballots: 4, leftOut: 1, struck: 1 },
  },
  {
    name: 'sealed rankings are opened, and shuffled again',
    play: openRankings,
    result: [answersOf(0)[2], answersOf(1)[2]].sort(),
  },
  { name: 'a roll accepts disclosures, so a lone ballot counts', play: acceptWithRoll, result: [4, 0] },
]
