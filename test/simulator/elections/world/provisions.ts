/** The elections of a run whose plans change. */
import type { Provisions } from '../../../../core/election/rules/index.ts'
import { type ElectionDraft, memberUuid, pollDrafts, seriesId } from '../../../../core/ledger/index.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { keyOf } from '../../../support/ledger/ledger-builders.ts'
import type { Dice } from '../../types.ts'
import type { Plan } from '../types.ts'
import { ADMINISTRATOR, SPARES } from './cast.ts'

/** Picks one of a few sets of provisions. More sets would be slower, because runs share their ballots. */
export function provisionsFor({ opensAt, closesAt }: ElectionDraft, plan: Plan, dice: Dice): Provisions {
  const closing = { earliest: opensAt + 6000, latest: closesAt + 90_000, reopenMs: 8000, leastVoters: 3 }
  const usual: Provisions = { closing, spares: SPARES.length, withdrawals: true }
  if (plan.hasReturnCodes) return { ...usual, oneBallot: true, returnCodes: true }
  return dice.pick<Provisions>([
    ...Array<Provisions>(4).fill(usual),
    { ...usual, oneBallot: true },
    { ...usual, opensByHand: true },
    { closing: { ...closing, reopenMs: 0 }, spares: SPARES.length },
    { oneBallot: true },
  ])
}

/**
 * Returns one draft, or two that are counted together. These are ballot papers if the seed is odd and they
 * open by the clock, and otherwise electorates.
 */
export function draftsWith(
  provisions: Provisions,
  bare: ElectionDraft,
  { kind, seed }: Plan,
  networkId: Uint8Array,
): readonly ElectionDraft[] {
  const draft = aDraftWith({ provisions }, bare)
  if (kind !== 'poll') return [draft]
  const [administrator, names] = [keyOf(ADMINISTRATOR), ['Athens', 'Piraeus']]
  if (seed % 2 === 0 || provisions.opensByHand)
    return pollDrafts(networkId, administrator, { poll: bare.name, electorates: names }, [draft, draft])
      .drafts
  const series = { kind: 'papers', name: bare.name, nonce: bare.uuid, papers: names } as const
  const id = seriesId(networkId, administrator, bare, series)
  return names.map((name, i) =>
    aDraftWith({ provisions, series }, { ...bare, name, uuid: memberUuid(id, i) }),
  )
}
