/** Compares the verdict of psephos with what the people chose, and with the clerks' own notes. */
import { strict as assert } from 'node:assert'
import { addFigures, recordFigures } from '../../../client/queries/record-figures.ts'
import { decide } from '../../../client/verdict/decide.ts'
import type { DecidedElection } from '../../../client/verdict/types.ts'
import { CHOICES, lastVotes, MIN_ONLINE_BALLOTS, type PersonVote, plainVerdict, sums } from './people.ts'
import type { TownModel } from './types.ts'
import { listOnlineVoters, listUnstruck, listWronglyStruck, type TownWard } from './ward.ts'

/** Reads the decision as an observer does. */
export function decisionOf({ wards, network, setting }: TownModel): DecidedElection {
  const all = wards.map(({ uuid }) => recordFigures(network.record(uuid)))
  const sum = all.length > 1 ? addFigures(all)! : all[0]!
  return decide(setting.fault === 'quorum-by-strikes' ? { ...sum, hasQuorumByStrikes: true } : sum)
}

export function isWithheld(town: TownModel): boolean {
  return verdictOf(decisionOf(town)) === 'withheld'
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
export function countedVerdict(town: TownModel, lot: readonly number[]): string {
  const { wards, setting } = town
  const turnout = wards.flatMap((ward) => [...onlineVotes(ward), ...ward.counted!]).length
  if (turnout < setting.quorum) return 'no-quorum'
  const decrypted = wards.filter((ward) => countSealedOnline(town, ward) === 0).flatMap(onlineVotes)
  return plainVerdict(setting.contest, [...decrypted, ...wards.flatMap(({ counted }) => counted!)], lot)
}

function onlineVotes(ward: TownWard): readonly PersonVote[] {
  return listOnlineVoters(ward).map(({ online, weight }) => ({ choice: online!, weight }))
}

/** Counts the online ballots of a ward if its result shows none. */
export function countSealedOnline({ network }: TownModel, ward: TownWard): number {
  return network.record(ward.uuid).voted === 0 ? listOnlineVoters(ward).length : 0
}

/** Fails if a ward seals online ballots that could be public. The observer finds the opposite fault. */
export function checkSealing(town: TownModel, ward: TownWard): void {
  if (countSealedOnline(town, ward) + ward.stated!.length - ward.counted!.length === 0) return
  town.events.add('sealed ballots')
  assert.ok(!ward.countsEveryBallot, 'needlessly sealed: every ballot is to be counted')
  if (countSealedOnline(town, ward) === 0) return

  const least = town.setting.version === 6 ? MIN_ONLINE_BALLOTS : 10
  const classes = [...Map.groupBy(onlineVotes(ward), ({ weight }) => weight).values()]
  assert.ok(
    classes.some(({ length }) => length < least),
    'needlessly sealed: no subtotal is small',
  )
}

/** What the figures of the wards can show. */
export function visibleCauses(
  town: TownModel,
): Record<'surplus' | 'missing' | 'sealed' | 'sealedPaper', number> {
  const causes = { surplus: 0, missing: 0, sealed: 0, sealedPaper: 0 }
  for (const ward of town.wards) {
    const { struck, stated = [], counted = [] } = ward
    causes.surplus += Math.max(0, counted.length - struck.size)
    causes.missing += Math.max(0, struck.size - stated.length)
    causes.sealed += countSealedOnline(town, ward)
    causes.sealedPaper += stated.length - counted.length
  }
  return causes
}

export function countUncertain(town: TownModel): number {
  return Object.values(visibleCauses(town)).reduce((sum, ballots) => sum + ballots)
}

export function hasWrongStrikes(ward: TownWard): boolean {
  return listUnstruck(ward).length + listWronglyStruck(ward).length > 0
}

/**
 * Names a mistake that the clerks have not noticed, and that no program can see, because the figures are those
 * of a correct count.
 */
export function invisibleError(ward: TownWard): string | undefined {
  const { struck, offRoll, typed: { slip } = {} } = ward
  if (slip === 'a ballot on the wrong pile') return slip
  const addsBallots = slip === 'a ballot counted twice' || listUnstruck(ward).length > 0
  const dropsBallots = slip === 'a ballot left in the box' || listWronglyStruck(ward).length > 0
  const isTakenHome = [...struck].some(({ tookHome }) => tookHome)
  const isHidden = (addsBallots && (dropsBallots || isTakenHome)) || (dropsBallots && offRoll.length > 0)
  return isHidden ? 'opposite mistakes in one ward' : undefined
}

/** Fails unless a decision states the true numbers of uncertain ballots, whether its verdict stands or not. */
export function checkCauses(town: TownModel): void {
  const { surplus = 0, missing = 0, sealed = 0, sealedPaper = 0 } = decisionOf(town).uncertain ?? {}
  const stated = { surplus, missing, sealed, sealedPaper }
  assert.deepEqual(stated, visibleCauses(town), 'false numbers of uncertain ballots')
}

/** Fails unless a withheld verdict names its true cause, and that cause is large enough to matter. */
export function checkWithheld(town: TownModel): void {
  const { wards, setting } = town
  const { verdict } = decisionOf(town).questions[0]!
  assert.ok(verdict.kind === 'withheld' && verdict.gap === 'uncertain', 'withheld with a false cause')
  if (setting.weights !== 'equal' || wards.some(invisibleError)) return

  const uncertain = countUncertain(town)
  assert.ok(uncertain > 0, 'withheld without a cause')
  const votes = peoplesVotes(wards)
  if (setting.contest === 'ranking') return
  if (setting.quorum > 0 && Math.abs(votes.length - setting.quorum) <= uncertain) return
  const [first, second] = sums(votes, CHOICES[setting.contest].flat()).toSorted((a, b) => b - a)
  assert.ok(first! - second! <= 2 * uncertain, 'needlessly withheld: the lead is clear')
}
