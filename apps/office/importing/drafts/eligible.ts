/**
 * Checks that a draft states its eligible voters if a rule needs them. A roll that has only the voters who
 * enrol or exchange a ticket would make a quorum or a majority of all voters too easy to reach.
 */

import { dependsOnEligible } from '../../../../client/rules/lines.ts'
import { sumBigInts, sumOf } from '../../../../core/base/collections.ts'
import { type CodedError, ok, type Result } from '../../../../core/base/result.ts'
import type { ElectionRules } from '../../../../core/election/rules/types.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal, type RefusalData, refusal } from '../../base/diagnostics/refusal.ts'
import { draftFault } from './draft-field.ts'
import type { ExchangeFields } from './exchange-field.ts'
import { writtenVotes } from './shares.ts'

/** Returns `eligible` for a list of voters, whose weights are multiplied by `scale`. */
export function eligibleOn(listed: readonly bigint[], scale = 1n): { people: number; weight: unknown } {
  return { people: listed.length, weight: writtenVotes(sumOf(listed, Number), Number(scale)) }
}

/** Returns an election's `eligible` as a draft file has it. */
export function writtenEligible(record: ElectionRecord): ReturnType<typeof eligibleOn> | undefined {
  const { eligible, weightScale } = companionOf(record).rules ?? {}
  return eligible && { ...eligible, weight: writtenVotes(eligible.weight, weightScale) }
}

/**
 * Refuses rules whose `eligible` is missing although voters enrol, or is less than the draft's voters.
 * `exchanges` has an item for each electorate whose voters enrol. `listed` has the weights on the list of voters.
 */
export function checkEligible(
  rules: ElectionRules | undefined,
  exchanges: readonly ExchangeFields[],
  listed: readonly bigint[] = [],
): Result<undefined, CodedError<'draft-invalid'>> {
  if (!rules || !dependsOnEligible(rules) || (!rules.eligible && exchanges.length === 0)) return ok(undefined)
  const { eligible, weightScale } = rules
  if (!eligible)
    return draftFault(
      'a rule refers to all eligible voters, but the roll will only have those who log in or exchange a ticket; ' +
        'say how many may vote, such as eligible: 240, or eligible: {people: 240, weight: 900}',
      say.draft['eligible-missing'],
    )

  const weight = sumOf(listed, Number)
  const people = listed.length
  const votes = `${writtenVotes(weight, weightScale)}`
  if (eligible.people < people || eligible.weight < weight)
    return draftFault(
      `the list has more voters or weight; write eligible: {people: ${people}, weight: ${votes}}`,
      say.publication.errors.fewEligible({ people, votes }),
    )
  if (!weightScale && eligible.weight === eligible.people && exchanges.some(hasWeights))
    return draftFault(
      `the voters have weights, so state their sum: eligible: {people: ${eligible.people}, weight: SUM}`,
      say.publication.errors.noEligibleWeight({ people: eligible.people }),
    )
  return ok(undefined)
}

/**
 * Fails if a rule needs all eligible voters, and the draft has fewer than are known. Call it for a roll that leaves
 * some out. `listed` has the weights on a list of voters in the election's scale, and is empty without a list.
 */
export function requireEligible(
  record: ElectionRecord,
  listed: readonly bigint[] = [],
  error?: Refusal,
): void {
  const { rules } = companionOf(record)
  if (record.roll || !rules || !dependsOnEligible(rules)) return
  const { eligible, questions, quorum } = rules
  const weight = sumBigInts(listed)
  const countsWeight = dependsOnEligible({ questions, ...(quorum?.counts === 'weights' && { quorum }) })
  if (eligible && eligible.people >= listed.length && (!countsWeight || eligible.weight >= weight)) return
  throw error ?? new Refusal('eligible-missing', say.eligibleUnstated)
}

function hasWeights({ weights = [] }: ExchangeFields): boolean {
  return (Array.isArray(weights) ? weights : Object.keys(weights)).some((weight) => Number(weight) !== 1)
}

/** Refuses a fixed quorum that all voters of a roll together cannot reach. Its weight is multiplied by `scale`. */
export function checkQuorum(
  rules: ElectionRules | undefined,
  { voters, totalWeight }: { readonly voters: number; readonly totalWeight: bigint },
  scale = 1n,
): Result<undefined, RefusalData<'draft-invalid'>> {
  const { quorum, weightScale = 1, eligible } = rules ?? {}
  if (typeof quorum?.needs !== 'number') return ok(undefined)
  const isByWeight = quorum.counts === 'weights'
  const total = isByWeight
    ? Math.max(Number((totalWeight * BigInt(weightScale)) / scale), eligible?.weight ?? 0)
    : Math.max(voters, eligible?.people ?? 0)
  if (quorum.needs <= total) return ok(undefined)

  const write = (votes: number): string => `${writtenVotes(votes, isByWeight ? weightScale : 1)}`
  return refusal('draft-invalid', say.publish.highQuorum({ needs: write(quorum.needs), all: write(total) }))
}
