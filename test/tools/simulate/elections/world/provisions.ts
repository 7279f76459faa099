/** The elections of a run whose plans change. */

import type { Provisions } from '../../../../../core/election/rules/provisions.ts'
import { base58Digits } from '../../../../../core/election/voters/base58.ts'
import { memberUuid, seriesId } from '../../../../../core/ledger/record/series.ts'
import { pollDrafts } from '../../../../../core/ledger/record/verify-poll.ts'
import type { ElectionDraft } from '../../../../../core/ledger/types.ts'
import { aDraftWith } from '../../../../support/ledger/companions.ts'
import { GENESIS_TIME, keyOf } from '../../../../support/ledger/ledger-builders.ts'
import type { Dice } from '../../types.ts'
import type { ElectionRunPlan, SimulatedContest } from '../types.ts'
import { ADMINISTRATOR, CEREMONY_MS, FAILURE_MS, SPARES } from './cast.ts'

/** An election without its voters. */
export type Planned = Pick<SimulatedContest, 'draft' | 'provisions' | 'part'>

/** Deadlines that pass in a few blocks. */
const DEADLINES = { releaseMs: 20_000, countMs: FAILURE_MS }
/**
 * How long after its original a copy opens. Its ceremony fits in if the original ends by its latest closing.
 */
const COPY_MS = CEREMONY_MS + 150_000
const MOTIONS = 2

/** Returns the elections of a run, apart from a copy. */
export function changingElections(
  bare: ElectionDraft,
  plan: ElectionRunPlan,
  networkId: Uint8Array,
  dice: Dice,
): readonly Planned[] {
  if (plan.isMeeting) return meetingOf(bare, networkId)
  const provisions = provisionsFor(bare, plan, dice)
  const draft = aDraftWith({ provisions }, bare)
  if (plan.kind !== 'poll') return [{ draft, provisions }]
  // The two elections are ballot papers if the seed is odd and they open by the clock.
  const [administrator, names] = [keyOf(ADMINISTRATOR), ['Athens', 'Piraeus']]
  if (plan.seed % 2 === 0 || provisions.opensByHand) {
    const { drafts } = pollDrafts(networkId, administrator, { poll: bare.name, electorates: names }, [
      draft,
      draft,
    ])
    return drafts.map((one) => ({ draft: one, provisions, part: 'electorate' }))
  }
  const series = { kind: 'papers', name: bare.name, nonce: bare.uuid, papers: names } as const
  const id = seriesId(networkId, administrator, bare, series)
  return names.map((name, i) => ({
    draft: aDraftWith({ provisions, series }, { ...bare, name, uuid: memberUuid(id, i) }),
    provisions,
    part: 'paper',
  }))
}

function usualFor({ opensAt, closesAt }: ElectionDraft) {
  const closing = { earliest: opensAt + 6000, latest: closesAt + 90_000, reopenMs: 8000, leastVoters: 3 }
  return { closing, spares: SPARES.length, withdrawals: true } as const
}

/**
 * Picks one of a few sets of provisions, each with what it adds from protocol version 5 on. More sets would
 * be slower, because runs share their ballots.
 */
function provisionsFor(bare: ElectionDraft, plan: ElectionRunPlan, dice: Dice): Provisions {
  const { hasEndings, isReconciled, hasReturnCodes } = plan
  const usual = usualFor(bare)
  if (hasReturnCodes)
    return {
      ...usual,
      oneBallot: true,
      returnCodes: true,
      ...(hasEndings && { releaseMs: DEADLINES.releaseMs }),
    }
  const withPaper = { paper: true, release: true, leastBallots: 2 } as const
  const [older, newer] = dice.pick<readonly [Provisions, Provisions]>([
    [usual, {}],
    [usual, {}],
    [usual, withPaper],
    [usual, isReconciled ? { ...withPaper, leastBallots: 3, reconcile: true } : withPaper],
    [{ ...usual, oneBallot: true }, { leastBallots: 3 }],
    [{ ...usual, opensByHand: true }, {}],
    [{ closing: { ...usual.closing, reopenMs: 0 }, spares: SPARES.length }, { paper: false }],
    [{ oneBallot: true }, { release: true }],
  ])
  return hasEndings ? { ...older, ...newer, ...DEADLINES } : older
}

function later(draft: ElectionDraft, ms: number): ElectionDraft {
  return { ...draft, opensAt: draft.opensAt + ms, closesAt: draft.closesAt + ms }
}

function meetingOf(bare: ElectionDraft, networkId: Uint8Array): readonly Planned[] {
  const series = { kind: 'meeting', name: bare.name, nonce: bare.uuid, motions: MOTIONS } as const
  const id = seriesId(networkId, keyOf(ADMINISTRATOR), bare, series)
  return Array.from({ length: 1 + MOTIONS }, (_, number) => {
    const timed = later({ ...bare, uuid: memberUuid(id, number) }, number * CEREMONY_MS)
    const { closing, spares } = usualFor(timed)
    const provisions: Provisions = {
      closing: { ...closing, earliest: GENESIS_TIME },
      opensByHand: true,
      spares,
      paper: false,
      leastBallots: closing.leastVoters,
      ...DEADLINES,
    }
    const draft = aDraftWith({ provisions, series }, timed)
    return { draft, provisions, part: number === 0 ? 'roster' : 'motion' }
  })
}

/** Returns the corrected copy of an election. `bare` is the run's draft without a companion. */
export function aCopyOf({ draft: { uuid }, part }: Planned, bare: ElectionDraft): Planned {
  const timed = later({ ...bare, uuid: `Copy${base58Digits(1n, 10)}` }, COPY_MS)
  const provisions = { ...usualFor(timed), ...DEADLINES }
  return { draft: aDraftWith({ provisions, corrects: uuid }, timed), provisions, ...(part && { part }) }
}
