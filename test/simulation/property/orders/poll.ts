/**
 * Sets up the poll from which all orders start: a motion in Harbour and Hill, with one trustee, and three
 * registrars of whom two must sign. Ann has voted in Harbour, and Cy and Di in Hill. Ben of Harbour has not.
 */
import { toHex } from '../../../../core/base/bytes.ts'
import { ballotId } from '../../../../core/election/ballots/tracker.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { pollDrafts } from '../../../../core/ledger/record/verify-poll.ts'
import type { State } from '../../../../core/ledger/state/state.ts'
import type { Transaction } from '../../../../core/ledger/transactions/transaction.ts'
import { frozenPoll } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import * as b from '../../../support/ledger/ledger-builders.ts'

/** The longest gap between two blocks of a running network. All closings and deadlines are at full hours. */
export const HOUR_MS = 3_600_000
export const atHour = (hour: number): number => b.GENESIS_TIME + hour * HOUR_MS
export const hourOf = (time: number): number => Math.round((time - b.GENESIS_TIME) / HOUR_MS)

export const CLOSING_HOUR = 2
/** The hour to which the registrars can move Harbour's closing. */
export const LATER_HOUR = 4
export const RELEASE_HOURS = 2
/** Minimum number of ballots that are decrypted in an electorate, unless the draft is plain. */
export const LEAST_BALLOTS = 2

export const ELECTORATES = ['Harbour', 'Hill'] as const
export type TestElectorate = (typeof ELECTORATES)[number]
export const TRUSTEE = 'validator 1'

/** The test voters whose codes are on Harbour's roll. Hill has a roll of its own with the same numbers. */
export const CODES = { ann: 0, ben: 1, spare: 2 } as const

export const BALLOTS = {
  'Ann votes': { person: 'Ann', electorate: 'Harbour', code: CODES.ann, isYes: true },
  'Ann votes again': { person: 'Ann', electorate: 'Harbour', code: CODES.ann, isYes: false },
  'Ann votes with the spare code': { person: 'Ann', electorate: 'Harbour', code: CODES.spare, isYes: true },
  'Ben votes': { person: 'Ben', electorate: 'Harbour', code: CODES.ben, isYes: true },
  'Cy votes': { person: 'Cy', electorate: 'Hill', code: 0, isYes: true },
  'Di votes': { person: 'Di', electorate: 'Hill', code: 1, isYes: false },
} as const
export type TestBallotName = keyof typeof BALLOTS
export const FIRST_BALLOTS: readonly TestBallotName[] = ['Ann votes', 'Cy votes', 'Di votes']

/**
 * A `plain` draft is counted at its closing. A `careful` one waits for a release, needs two ballots in each
 * electorate and their paper totals, and gives an hour to reopen it after a standstill. A `reconciled` one
 * is careful, too, but has no deadline, and its release needs the totals.
 */
export type DraftKind = 'plain' | 'careful' | 'reconciled'

export interface OrderPoll {
  readonly version: number
  readonly draft: DraftKind
  readonly uuids: Readonly<Record<TestElectorate, string>>
  readonly start: State
  readonly chain: b.TestChain
  readonly ballots: Readonly<Record<TestBallotName, Transaction>>
  /** The trustee's decryptions so far, by election and tally. */
  readonly decryptions: Map<string, Transaction>
}

function provisionsOf(version: number, draft: DraftKind): Provisions {
  const reopenMs = draft === 'plain' ? 0 : HOUR_MS
  return {
    closing: { earliest: atHour(CLOSING_HOUR), latest: atHour(24), reopenMs, leastVoters: 3 },
    spares: 5,
    ...(draft === 'reconciled'
      ? { reconcile: true }
      : version >= 5 && { releaseMs: RELEASE_HOURS * HOUR_MS }),
    ...(draft !== 'plain' && { release: true, leastBallots: LEAST_BALLOTS, paper: true }),
  }
}

export function anOpenPoll(version: number, draft: DraftKind): OrderPoll {
  // A heartbeat and a round's timeout make an hour, and a second for the blocks that acts take.
  const chain = b.aChain(
    b.aGenesis({ protocolVersion: version, noticeBlocks: 2, heartbeatMs: HOUR_MS - 2000 }),
  )
  const half = { comparison: 'more-than', numerator: 1, denominator: 2, base: 'valid' } as const
  const rules = { questions: [{ kind: 'motion', yes: 0, no: 1, majorities: [half] }] } as const
  const { drafts } = pollDrafts(
    chain.networkId,
    b.keyOf('administrator 1'),
    { poll: 'The bridge', electorates: ELECTORATES },
    ELECTORATES.map(() =>
      aDraftWith(
        { rules, provisions: provisionsOf(version, draft) },
        { mandatoryTrustees: [b.aTrustee(TRUSTEE)], opensAt: atHour(1), closesAt: atHour(CLOSING_HOUR) },
      ),
    ),
  )
  const [Harbour, Hill] = frozenPoll(chain, drafts, [2, 3, 4, 5, 6]) as [string, string]
  const uuids = { Harbour, Hill }
  b.extend(chain, [], atHour(1))
  const ballots = {} as Record<TestBallotName, Transaction>
  for (const [name, { electorate, code, isYes }] of Object.entries(BALLOTS)) {
    const ballot = b.aBallot(b.beleniosOf(chain, uuids[electorate]), code, [isYes ? [1, 0] : [0, 1]], name)
    chain.ballots.set(toHex(ballotId(ballot)), ballot)
    ballots[name as TestBallotName] = b.cast(ballot)
  }
  b.extend(
    chain,
    FIRST_BALLOTS.map((name) => ballots[name]),
  )
  return { version, draft, uuids, start: chain.state, chain, ballots, decryptions: new Map() }
}
