/**
 * The administrator drafts the elections of a run. A faulty one also drafts others, on which its tricks work.
 */
import { base58Digits } from '../../../../../core/election/voters/base58.ts'
import { type AccompaniedDraft, draftBody } from '../../../../../core/ledger/record/companion.ts'
import { hasEndedWithoutResult, isUpcoming } from '../../../../../core/ledger/record/status.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { ElectionDraft } from '../../../../../core/ledger/types.ts'
import { aDraft, keyOf } from '../../../../support/ledger/ledger-builders.ts'
import { heldBy } from '../../../../support/trustees/material.ts'
import type { Dice } from '../../types.ts'
import type { PartyStep, SimulatedContest } from '../types.ts'
import { ADMINISTRATOR, CEREMONY_MS, TRUSTEES } from '../world/cast.ts'
import { exchangesIn, withRules } from '../world/contests.ts'
import type { ElectionWorld } from '../world/world.ts'

const MAX_SIDE_DRAFTS = 3
const SIDE_DRAFT_MS = 60_000

export function startAdministrator(world: ElectionWorld, dice: Dice): PartyStep {
  for (const contest of world.contests)
    for (const draft of [...exchangesIn(contest), contest.draft])
      world.start(async () => {
        while (!isDue(world, contest)) await world.nextBlock()
        // An administrator that spoils its own draft only has no election, so tricks leave these drafts
        // alone.
        await world.deliver(ADMINISTRATOR, signedDraft(world, draft))
        if (isLater(contest)) world.stayAwake()
      })
  let sent = 0
  return async () => {
    if (!world.isFaulty(ADMINISTRATOR) || !world.isUnderAttack) return
    if (sent < MAX_SIDE_DRAFTS && dice.chance(0.3))
      await world.send(ADMINISTRATOR, signedDraft(world, withRules(aSideDraft(world, sent++))))
  }
}

function isLater({ original, part }: SimulatedContest): boolean {
  return original !== undefined || part === 'motion'
}

/**
 * Whether it is time to draft an election: a copy once its original is void, and a motion once the roster is
 * there or the motion before it has opened. Both need time for their ceremony.
 */
export function isDue(world: ElectionWorld, contest: SimulatedContest): boolean {
  if (!isLater(contest)) return true
  if (world.clock.now() + CEREMONY_MS > contest.draft.opensAt) return false
  const earlier = contest.original ?? world.contests[world.contests.indexOf(contest) - 1]!
  const record = world.record(earlier.draft.uuid)
  if (contest.original !== undefined) return hasEndedWithoutResult(record)
  return record !== undefined && (earlier.part === 'roster' || !isUpcoming(record))
}

/** Returns the elections that are drafted, or about to be. */
export function heldContests(world: ElectionWorld): readonly SimulatedContest[] {
  return world.contests.filter((one) => world.record(one.draft.uuid) !== undefined || isDue(world, one))
}

/** Returns a draft in which no person wants to vote. An honest trustee makes its key. */
export function aSideDraft(
  world: ElectionWorld,
  number: number,
  changes: Partial<ElectionDraft> = {},
): ElectionDraft {
  const opensAt = world.clock.now() + SIDE_DRAFT_MS
  return aDraft({
    ...heldBy(0, [], TRUSTEES.slice(0, 1)),
    uuid: sideUuid(number),
    opensAt,
    closesAt: opensAt + SIDE_DRAFT_MS,
    ...changes,
  })
}

export function sideUuid(number: number): string {
  return base58Digits(BigInt(number), 14)
}

export function signedDraft(world: ElectionWorld, draft: AccompaniedDraft): Transaction {
  return world.sign(ADMINISTRATOR, draftBody(draft, keyOf(ADMINISTRATOR)))
}
