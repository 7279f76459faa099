/** Compares the verdict of psephos with what the people chose, and with the clerks' own notes. */
import { strict as assert } from 'node:assert'
import { addFigures, recordFigures } from '../../../client/index.ts'
import { type DecidedElection, decide } from '../../../client/verdict/index.ts'
import { CHOICES, lastVotes, MIN_ONLINE_BALLOTS, type PersonVote, plainVerdict, sums } from './people.ts'
import type { TownModel } from './types.ts'
import { wronglyStruck } from './voting.ts'
import { boxOf, type TownWard } from './ward.ts'

/** Reads the decision as an observer does. Undefined if a ward has no result. */
export function decisionOf({ wards, network, setting }: TownModel): DecidedElection | undefined {
  const all = wards.map(({ uuid }) => recordFigures(network.record(uuid)))
  if (all.some(({ result }) => result === undefined)) return undefined
  const sum = all.length > 1 ? addFigures(all)! : all[0]!
  const figures = setting.hasQuorumByStrikes ? ({ ...sum, hasQuorumByStrikes: true } as const) : sum
  return decide(figures)
}

/** Writes a verdict in the words of `plainVerdict`, or as `withheld`. */
export function verdictOf({ questions }: DecidedElection): string {
  const { verdict } = questions[0]!
  if (verdict.status !== 'elected') return verdict.status
  if (verdict.kind === 'seats') return `elected ${verdict.elected}`
  assert.equal(verdict.kind, 'count')
  return `elected ${verdict.counted.outcome.winners}`
}

function peoplesVotes(wards: readonly TownWard[]): readonly PersonVote[] {
  return wards.flatMap(({ people, offRoll }) => [...lastVotes(people), ...offRoll])
}

export function peoplesVerdict({ wards, setting }: TownModel, lot?: readonly number[]): string {
  const votes = peoplesVotes(wards)
  return votes.length < setting.quorum ? 'no-quorum' : plainVerdict(setting.contest, votes, lot)
}

/** Counts the ballots as the clerks stated them, with all mistakes. Sealed ones count only for the quorum. */
export function countedVerdict({ wards, setting }: TownModel, lot: readonly number[]): string {
  const online = wards.map(onlineVotes)
  const onPaper = wards.flatMap(({ stated = [] }) => stated)
  if (online.flat().length + onPaper.length < setting.quorum) return 'no-quorum'
  const decrypted = online.filter(({ length }) => length >= MIN_ONLINE_BALLOTS).flat()
  return plainVerdict(setting.contest, [...decrypted, ...onPaper], lot)
}

function onlineVotes({ people, struck }: TownWard): readonly PersonVote[] {
  return lastVotes(people.filter((one) => !struck.has(one)).map((one) => ({ ...one, paper: undefined })))
}

/** What the figures of the wards can show. */
export function visibleCauses(wards: readonly TownWard[]): {
  surplus: number
  missing: number
  sealed: number
} {
  const causes = { surplus: 0, missing: 0, sealed: 0 }
  for (const ward of wards) {
    const { struck, stated = [] } = ward
    const online = onlineVotes(ward).length
    causes.surplus += Math.max(0, stated.length - struck.size)
    causes.missing += Math.max(0, struck.size - stated.length)
    causes.sealed += online < MIN_ONLINE_BALLOTS ? online : 0
  }
  return causes
}

/** Names a mistake in a ward that no program can see, because the figures are those of a correct count. */
export function invisibleError(ward: TownWard): string | undefined {
  const { people, struck, offRoll, stated = [] } = ward
  const box = boxOf(ward)
  if (stated.length === box.length && JSON.stringify(stated) !== JSON.stringify(box))
    return 'a ballot on the wrong pile'
  const lacksStrikes = offRoll.length > 0 || people.some((one) => one.paper && !struck.has(one))
  const addsBallots = stated.length > box.length || lacksStrikes
  const dropsBallots = stated.length < box.length || wronglyStruck(ward).length > 0
  return addsBallots && dropsBallots ? 'opposite mistakes in one ward' : undefined
}

/**
 * Fails unless a decision states the true numbers of uncertain ballots, whether its verdict stands or not.
 */
export function checkCauses({ wards }: TownModel, { uncertain }: DecidedElection): void {
  const { surplus = 0, missing = 0, sealed = 0 } = uncertain ?? {}
  assert.deepEqual({ surplus, missing, sealed }, visibleCauses(wards), 'false numbers of uncertain ballots')
}

/** Fails unless a withheld verdict names its true cause, and that cause is large enough to matter. */
export function checkWithheld(town: TownModel, decision: DecidedElection): void {
  const { wards, setting } = town
  const { surplus, missing, sealed } = visibleCauses(wards)
  const { verdict } = decision.questions[0]!
  assert.ok(verdict.kind === 'withheld' && verdict.gap === 'uncertain', 'withheld with a false cause')
  assert.ok(surplus + missing + sealed > 0 || wards.some(invisibleError), 'withheld without a cause')
  if (setting.weights !== 'equal' || setting.contest === 'ranking' || wards.some(invisibleError)) return
  const votes = peoplesVotes(wards)
  if (setting.quorum > 0 && Math.abs(votes.length - setting.quorum) <= surplus + missing) return
  const [first, second] = sums(votes, CHOICES[setting.contest].flat()).toSorted((a, b) => b - a)
  assert.ok(first! - second! <= 2 * (surplus + missing + sealed), 'needlessly withheld: the lead is clear')
}
