/** Plays the days after the closing: paper totals, the search for mistakes, the count, and sealed ballots. */
import { strict as assert } from 'node:assert'
import { isDeepStrictEqual } from 'node:util'
import { isBeforeCount } from '../../../core/ledger/record/status.ts'
import { choose as chooseSome } from '../simulate/dice.ts'
import { accept } from './acceptances.ts'
import type { Refusal } from './clerks.ts'
import { checkSealing, countSealedOnline, isWithheld } from './judge.ts'
import { MINUTE_MS } from './network.ts'
import type { PersonVote } from './people.ts'
import { typeTotals } from './totals.ts'
import type { AcceptanceCause, TownModel } from './types.ts'
import { choose, repeat, vote } from './voting.ts'
import {
  boxOf,
  listEligible,
  listUnstruck,
  listWronglyStruck,
  RELEASE_MS,
  type TownWard,
  type TypedTotals,
} from './ward.ts'

/** Brings all wards to a provisional result. Returns whether the clerks checked all before the count. */
export async function count(town: TownModel): Promise<boolean> {
  const { network, wards, clerks, setting, events } = town
  // Clerks who have had to void a result take more care.
  const temper = events.has('a voided result') ? 'careful' : setting.temper
  if (!events.has('a lost key') && town.happens('a lost key', 0.12))
    assert.ok(await clerks.replaceKey(wards), 'dead end: a lost key gets no successor')
  if (town.happens('an outage', 0.1)) network.outage(5 * 24 * 60 * MINUTE_MS)
  if (temper === 'hasty') await release(town)
  for (const ward of wards) await stateFirstTotals(town, ward)
  for (const ward of wards) await addLateLetters(town, ward)
  if (await correctAfterTotals(town)) return count(town)
  if (town.happens('slow clerks', 0.15)) network.runUntil(network.time + RELEASE_MS + MINUTE_MS)

  const isWaiting = (): boolean => wards.some(({ uuid }) => isBeforeCount(network.record(uuid)))
  const checks = temper === 'careful' || (temper === 'heedful' && (await clerks.doubtRelease(wards)))
  // A draft file asks for a deadline. At the desk, the clerks have as long as they need.
  const isInTime = checks && (isWaiting() || setting.draftedBy === 'desk')
  if (checks) for (const ward of wards) await putRight(town, ward)
  await release(town)
  network.block([])
  if (isWaiting()) network.runUntil(network.time + RELEASE_MS + MINUTE_MS)
  assert.ok(!isWaiting(), 'dead end: the count does not begin')
  for (const ward of wards) await decrypt(town, ward)
  for (const ward of wards) checkSealing(town, ward)
  return isInTime
}

/** Releases the counts. Version 6 cannot seal small subtotals, so only an acceptance gives a result there. */
async function release(town: TownModel): Promise<void> {
  const { clerks, wards, setting } = town
  if ((await clerks.release(wards)) === undefined) return
  assert.equal(setting.version, 6, 'a release is refused')
  await accept(
    town,
    () => clerks.release(wards),
    () => 'the release',
  )
}

/** States a box for the first time. The clerks may notice a slip at once. */
async function stateFirstTotals(town: TownModel, ward: TownWard): Promise<void> {
  const typed = typeTotals(town, ward)
  if (typed.slip && town.happens('a slip that the second clerk does not share', 0.25)) {
    await town.clerks.stateTotals(ward, typed, true)
    ward.typed = typed
  } else await stateTotals(town, ward, typed)

  // psephos refuses figures that do not add up, and more votes than the roll has.
  const isNoticed = typed.slip !== 'a lost digit' && town.dice.chance(0.4)
  if (ward.stated === undefined || isNoticed) await recount(town, ward, ward.stated === undefined)
}

/** Counts a box again, and states it if the clerks find another result. */
async function recount(town: TownModel, ward: TownWard, statesAnyway = false): Promise<void> {
  const typed = { votes: boxOf(ward) }
  if (statesAnyway || !isDeepStrictEqual(typed, ward.typed)) await stateTotals(town, ward, typed)
}

/** States totals. If psephos refuses them, the clerks do what its refusal says. */
async function stateTotals(town: TownModel, ward: TownWard, typed: TypedTotals): Promise<void> {
  const { clerks, events, setting } = town
  const state = (): Promise<Refusal | undefined> => clerks.stateTotals(ward, typed)
  let refusal = await state()
  ward.typed = typed
  if (refusal !== undefined && listUnstruck(ward).length > 0) {
    await clerks.strike(ward, listUnstruck(ward))
    refusal = await state()
  }
  if (refusal === undefined) return
  assert.equal(setting.version, 6, 'paper totals are refused')

  // An uncounted ballot is uncertain only if it has its strike, and the earlier totals have no ballot too many.
  const isRight = ward.stated === undefined || isPartOf(ward.stated, typed.votes)
  if (refusal === 'refused late' || !isRight || typed.votes.length > ward.struck.size) {
    await accept(town, state, () => 'paper totals')
    return
  }

  events.add(ward.stated?.length ? 'paper ballots left out of public totals' : 'a box left uncounted')
  if (ward.stated === undefined) await clerks.stateTotals(ward, { votes: [] })
  ward.isHeldBack = true
}

function isPartOf(votes: readonly PersonVote[], box: readonly PersonVote[]): boolean {
  const count = (among: readonly PersonVote[], vote: PersonVote): number =>
    among.filter((other) => isDeepStrictEqual(other, vote)).length
  return votes.every((vote) => count(votes, vote) <= count(box, vote))
}

/** Delivers letters after the totals are signed. The clerks strike the senders off, and count again. */
async function addLateLetters(town: TownModel, ward: TownWard): Promise<void> {
  const { dice, network } = town
  const isCounted = network.record(ward.uuid).result !== undefined
  while (dice.chance(isCounted ? 0.1 : 0.2)) {
    const room = listEligible(ward).length - boxOf(ward).length
    const without = listEligible(ward).filter(({ paper }) => paper === undefined)
    const senders = chooseSome(dice, without, Math.min(room, dice.pick([1, 1, 2, 3, 4, 11])))
    if (senders.length === 0) return

    town.happens(isCounted ? 'letters after the result' : 'late letters', 1)
    if (ward.original) town.events.add('late letters to a copy')
    for (const person of senders) Object.assign(person, { paper: choose(town), tookHome: false })
    ward.hasNewLetters = true
    await town.clerks.strike(
      ward,
      senders.filter((person) => !ward.struck.has(person)),
    )
    await recount(town, ward)
  }
}

/** May cancel the vote after its totals, and hold it again with the same boxes. Says whether it did. */
async function correctAfterTotals(town: TownModel): Promise<boolean> {
  const { network, wards, clerks, events } = town
  const event = 'a copy that keeps counted paper ballots'
  if (events.has(event) || !town.dice.chance(0.1)) return false
  if (!wards.every(({ uuid }) => isBeforeCount(network.record(uuid)))) return false

  events.add(event)
  assert.ok(await clerks.cancel(wards, 'Correction: Vos → Voss'), 'a faulty paper cannot be cancelled')
  for (const index of wards.keys()) await repeat(town, index, true)
  await vote(town)
  return true
}

/** The clerks fetch the missing lists, compare all lines, and count the box again. */
async function putRight(town: TownModel, ward: TownWard): Promise<void> {
  await town.clerks.takeBack(ward, listWronglyStruck(ward))
  await town.clerks.strike(ward, listUnstruck(ward))
  await recount(town, ward)
}

/** Decrypts a ward. Only a count of version 6 that has begun by itself may need the trustee's operator. */
async function decrypt(town: TownModel, ward: TownWard): Promise<void> {
  const { network, clerks, trustee, warnings, setting } = town
  if (await clerks.isHeld(ward)) {
    const isReleased = network.record(ward.uuid).ending?.release !== undefined
    assert.ok(setting.version === 6 && !isReleased, 'dead end: the trustee waits for its operator')
    town.happens("an operator's permission in version 6", 1)
    warnings.accept(ward, 'online')
  }
  trustee.decrypt(ward.uuid)
  assert.ok(network.record(ward.uuid).result, 'lost votes: a ward has no result')
  warnings.readResult(ward)
}

/** Plays the days of the provisional result, in which the clerks notice swapped columns and get more letters. */
export async function reviewResult(town: TownModel): Promise<void> {
  const { wards } = town
  for (const ward of wards) if (ward.typed?.slip === 'swapped columns') await recount(town, ward)
  await followAdvice(town)
  for (const ward of wards) await addLateLetters(town, ward)
  await followAdvice(town)
}

/** Does what the refusal of the declaration says, until the verdict stands or only a difference is left. */
async function followAdvice(town: TownModel): Promise<void> {
  const { wards, clerks } = town
  if (clerks.adviseOnDeclaration(wards) === 'accept-difference') {
    for (const ward of wards) await recount(town, ward)
    for (const ward of wards)
      if (ward.isHeldBack && isWithheld(town))
        await accept(
          town,
          () => clerks.stateTotals(ward, ward.typed!),
          () => 'paper totals',
        )
  }

  if (clerks.adviseOnDeclaration(wards) === 'open-sealed') {
    assert.ok(!(await clerks.declare(wards, [], true)), 'a declaration leaves out ballots that could decide')
    await accept(
      town,
      () => clerks.openSealed(wards),
      (ward) => findCause(town, ward),
    )
    for (const ward of wards) await decrypt(town, ward)
  } else if (clerks.adviseOnDeclaration(wards) !== 'count-opened') return

  for (const ward of wards)
    if (ward.counted!.length < ward.stated!.length) await stateTotals(town, ward, ward.typed!)
  // An opened box may show a slip, and a recount may seal ballots again.
  if (wards.some(({ typed }) => typed!.slip) && clerks.adviseOnDeclaration(wards) === 'accept-difference')
    await followAdvice(town)
  else
    assert.notEqual(
      clerks.adviseOnDeclaration(wards)?.includes('open'),
      true,
      'dead end: ballots stay sealed',
    )
}

/** Blames late letters if the ward would have no sealed ballots without them. */
function findCause(town: TownModel, ward: TownWard): AcceptanceCause {
  const wasPublic =
    ward.counted!.length > 0 || town.network.record(ward.uuid).secrecy?.acceptedPaper !== undefined
  return ward.hasNewLetters && wasPublic && countSealedOnline(town, ward) === 0
    ? 'late letters'
    : 'sealed ballots'
}
