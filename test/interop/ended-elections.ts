/**
 * Holds an election whose paper ballot makes a tie, for the verifiers that are not the product's. Voter 0
 * gets a new code, voter 1 also votes on paper, and the first paper totals are a mistake.
 */
import { strict as assert } from 'node:assert'
import type { Provisions } from '../../core/election/rules/provisions.ts'
import { statusOf } from '../../core/ledger/record/status.ts'
import { releaseFigures, resultFigures } from '../../core/ledger/requests/figures.ts'
import type { Act, Lot, PaperTotals } from '../../core/ledger/types.ts'
import { agreed, aVote, published, replacing, rollIndexesOf } from '../support/ledger/changes.ts'
import { aDraftWith } from '../support/ledger/companions.ts'
import { aChange, aMotionFor, anApproval } from '../support/ledger/governance-builders.ts'
import {
  aChainOfVersion,
  aDecryption,
  anAct,
  aPaperCount,
  aStrike,
  closeElection,
  extend,
  keyOf,
  recordOf,
  type TestChain,
} from '../support/ledger/ledger-builders.ts'

export const PAPER: PaperTotals = { ballots: 1, counts: [[0n, 1n]] }
export const LOT: Lot = { question: 0, order: [1, 0] }

const MISTAKE: PaperTotals = { ballots: 1, counts: [[1n, 0n]] }
const SPARES = [4, 5, 6]

interface Election {
  readonly chain: TestChain
  readonly uuid: string
}

function aVotedElection(version: number, provisions: Provisions): Election {
  const chain = aChainOfVersion(version)
  const draft = aDraftWith({ provisions: { spares: SPARES.length, ...provisions } })
  const { uuid } = draft
  const signature = published(chain, draft)
  if (version >= 5) {
    extend(chain, [signature(3, rollIndexesOf(SPARES))])
    extend(chain, [anAct(chain, uuid, 'registrar 3', { kind: 'roll', step: 1 }, true)])
  }
  extend(chain, [signature(1, rollIndexesOf(SPARES)), signature(2, rollIndexesOf(SPARES))])
  extend(chain, [], draft.opensAt)
  extend(chain, [
    aVote(chain, uuid, 0, 'No'),
    aVote(chain, uuid, 1),
    aVote(chain, uuid, 2),
    aVote(chain, uuid, 3, 'No'),
  ])
  extend(chain, agreed(chain, uuid, replacing(0, 4)))
  extend(chain, [aVote(chain, uuid, 4)])
  return { chain, uuid }
}

function count({ chain, uuid }: Election): void {
  for (const name of ['validator 1', 'validator 2']) extend(chain, [aDecryption(chain, uuid, name)])
  const state = (name: string, totals: PaperTotals, number: number): void =>
    void extend(chain, [aPaperCount(chain, uuid, name, totals, number)])
  state('registrar 1', MISTAKE, 1)
  state('registrar 2', MISTAKE, 1)
  state('registrar 2', PAPER, 2)
  state('registrar 3', PAPER, 1)
  // One registrar alone does not bring the mistake back.
  state('registrar 3', MISTAKE, 2)
}

/** Lets another registrar sign an act, and then registrar 1. */
function agree({ chain, uuid }: Election, other: string, act: Act): void {
  for (const name of [other, 'registrar 1']) extend(chain, [anAct(chain, uuid, name, act)])
}

/** Holds the election under protocol version 4. */
export function anOlderElection(): Election {
  const election = aVotedElection(4, {})
  const { chain, uuid } = election
  for (const name of ['registrar 1', 'registrar 2']) extend(chain, [aStrike(chain, uuid, name, [1])])
  closeElection(chain, uuid)
  count(election)
  return election
}

/** Holds the election under protocol version 5 until it is closed, with no voter struck off yet. */
export function aClosedElection(): Election {
  const election = aVotedElection(5, { paper: true, release: true, leastBallots: 3 })
  closeElection(election.chain, election.uuid)
  return election
}

/**
 * Strikes off voter 1, and begins the count. Registrar 3 retracts a strike of voter 2 before another signs
 * it.
 */
export function strikeLateAndRelease(election: Election): void {
  const { chain, uuid } = election
  extend(chain, [aStrike(chain, uuid, 'registrar 3', [2])])
  extend(chain, [aStrike(chain, uuid, 'registrar 3', [2], true)])
  extend(chain, [aStrike(chain, uuid, 'registrar 1', [1, 2])])
  extend(chain, [aStrike(chain, uuid, 'registrar 2', [1])])
  agree(election, 'registrar 2', { kind: 'release', figures: releaseFigures(recordOf(chain, uuid)) })
  extend(chain, [])
}

/** Counts, gives the seat of registrar 3 to registrar 4, and declares the result with a lot. */
export function declare(election: Election): void {
  const { chain, uuid } = election
  count(election)
  const [leaving, joining] = ['registrar 3', 'registrar 4']
  const from = chain.state.head.height + 4
  const changes = [aChange('registrar', { leaving, joining })]
  const motion = aMotionFor(chain, 'validator 1', { kind: 'offices', changes, from })
  extend(chain, [motion, anApproval(chain, 'validator 2', motion)])
  while (chain.state.head.height < from) extend(chain, [])
  const seat = { office: 'registrar', leaving: keyOf(leaving), joining: keyOf(joining) } as const
  agree(election, 'registrar 2', { kind: 'succeed', ...seat })
  agree(election, joining, { kind: 'declare', figures: resultFigures(recordOf(chain, uuid)), lots: [LOT] })
  assert.equal(statusOf(recordOf(chain, uuid)), 'declared')
}

export function aDeclaredElection(): Election {
  const election = aClosedElection()
  strikeLateAndRelease(election)
  declare(election)
  return election
}
