/**
 * The administrator drafts the elections of a run. A faulty one also drafts others, on which its tricks work.
 */
import { base58Digits } from '../../../../core/election/index.ts'
import {
  type AccompaniedDraft,
  draftBody,
  type ElectionDraft,
  type Transaction,
} from '../../../../core/ledger/index.ts'
import { aDraft, keyOf } from '../../../support/ledger/ledger-builders.ts'
import { heldBy } from '../../../support/trustees/material.ts'
import type { Dice } from '../../types.ts'
import type { Step } from '../types.ts'
import { ADMINISTRATOR, TRUSTEES } from '../world/cast.ts'
import { exchangesIn, withRules } from '../world/contests.ts'
import type { World } from '../world/world.ts'

const MAX_SIDE_DRAFTS = 3
const SIDE_DRAFT_MS = 60_000

export function startAdministrator(world: World, dice: Dice): Step {
  const drafts = world.contests.flatMap((contest) => [...exchangesIn(contest), contest.draft])
  // An administrator that spoils its own draft only has no election, so tricks leave these drafts alone.
  for (const draft of drafts) world.start(() => world.deliver(ADMINISTRATOR, signedDraft(world, draft)))
  let sent = 0
  return async () => {
    if (!world.isFaulty(ADMINISTRATOR) || !world.isUnderAttack) return
    if (sent < MAX_SIDE_DRAFTS && dice.chance(0.3))
      await world.send(ADMINISTRATOR, signedDraft(world, withRules(aSideDraft(world, sent++))))
  }
}

/** Returns a draft in which no person wants to vote. An honest trustee makes its key. */
export function aSideDraft(
  world: World,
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

export function signedDraft(world: World, draft: AccompaniedDraft): Transaction {
  return world.sign(ADMINISTRATOR, draftBody(draft, keyOf(ADMINISTRATOR)))
}
