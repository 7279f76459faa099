/** Plays the days after the closing: paper totals, the search for mistakes, the release and the count. */
import { strict as assert } from 'node:assert'
import { isBeforeCount } from '../../../core/ledger/index.ts'
import { choose as chooseSome } from '../simulate/dice.ts'
import type { Refusal } from './clerks.ts'
import { MINUTE_MS } from './network.ts'
import type { CountingSlip } from './observer.ts'
import { CHOICES, MIN_ONLINE_BALLOTS, type PersonVote, type Townsperson } from './people.ts'
import type { TownModel } from './types.ts'
import { choose, repeat, vote, wronglyStruck } from './voting.ts'
import { boxOf, RELEASE_MS, type TownWard } from './ward.ts'
import { isAccepted } from './warnings.ts'

/** Brings all wards to the end of their counts. Returns whether the clerks checked all before the count. */
export async function count(town: TownModel): Promise<boolean> {
  const { network, wards, clerks, setting } = town
  if (!town.events.has('a lost key') && town.happens('a lost key', 0.12))
    assert.ok(await clerks.replaceKey(wards), 'dead end: a lost key gets no successor')
  if (town.happens('an outage', 0.1)) network.outage(5 * 24 * 60 * MINUTE_MS)
  if (setting.temper === 'hasty') await clerks.release(wards)
  for (const ward of wards) {
    const [votes, slip] = typedTotals(town, ward)
    await stateTotals(town, ward, votes, slip)
    // psephos refuses more votes than the roll has, as after counting a large holder twice.
    if (slip && ward.stated === undefined) await stateTotals(town, ward, boxOf(ward))
  }
  for (const ward of wards) await addLateLetters(town, ward)
  if (await correctAfterTotals(town)) return count(town)
  if (town.happens('slow clerks', 0.15)) network.runUntil(network.time + RELEASE_MS + MINUTE_MS)
  const isWaiting = (): boolean => wards.some(({ uuid }) => isBeforeCount(network.record(uuid)))
  const heedsPlan = setting.temper === 'heedful'
  const checks = setting.temper === 'careful' || (heedsPlan && (await clerks.doubtRelease(wards)))
  // A draft file asks for a deadline. At the desk, the clerks have as long as they need.
  const isInTime = checks && (isWaiting() || setting.draftedBy === 'desk')
  if (checks) for (const ward of wards) await putRight(town, ward)
  await clerks.release(wards)
  network.block([])
  if (isWaiting()) network.runUntil(network.time + RELEASE_MS + MINUTE_MS)
  assert.ok(!isWaiting(), 'dead end: the count does not begin')
  for (const ward of wards) await decrypt(town, ward)
  return isInTime
}

/** States totals. If psephos refuses them, the clerks do what its refusal says. */
async function stateTotals(
  town: TownModel,
  ward: TownWard,
  votes: readonly PersonVote[],
  slip?: CountingSlip,
): Promise<void> {
  const { clerks, events } = town
  const state = (): Promise<Refusal | undefined> => clerks.stateTotals(ward, votes, slip)
  let refusal = await state()
  if (refusal !== undefined && listUnstruck(ward).length > 0) {
    await clerks.strike(ward, listUnstruck(ward))
    refusal = await state()
  }
  if (refusal === undefined) return

  // An uncounted ballot is uncertain only if it has its strike, and the earlier totals have no ballot too many.
  const isRight = ward.stated === undefined || isPartOf(ward.stated, boxOf(ward))
  if (refusal === 'refused late' || !isRight || boxOf(ward).length > ward.struck.size) {
    await clerks.accepting(state)
    return
  }

  events.add(ward.stated?.length ? 'paper ballots left out of public totals' : 'a box left uncounted')
  if (ward.stated === undefined) await clerks.stateTotals(ward, [])
  ward.isHeldBack = true
}

function isPartOf(votes: readonly PersonVote[], box: readonly PersonVote[]): boolean {
  const count = (among: readonly PersonVote[], { choice, weight }: PersonVote): number =>
    among.filter((other) => other.choice === choice && other.weight === weight).length
  return votes.every((vote) => count(votes, vote) <= count(box, vote))
}

function listUnstruck({ people, struck }: TownWard): readonly Townsperson[] {
  return people.filter((person) => person.paper !== undefined && !struck.has(person))
}

/** Returns the paper ballots as the clerks type them first, and their slip. */
function typedTotals(town: TownModel, ward: TownWard): readonly [readonly PersonVote[], CountingSlip?] {
  const votes = boxOf(ward)
  const [first] = votes
  if (first === undefined) return [votes]
  if (town.happens('a ballot left in the box', 0.04)) return [votes.slice(1), 'a ballot left in the box']
  if (votes.length < ward.people.length / 2 && town.happens('a ballot counted twice', 0.04))
    return [[...votes, first], 'a ballot counted twice']
  const choice = town.dice.pick(CHOICES[town.setting.contest])
  if (town.happens('a ballot on the wrong pile', 0.03) && choice !== first.choice)
    return [votes.with(0, { ...first, choice }), 'a ballot on the wrong pile']
  return [votes]
}

/** Delivers letters after the totals are signed. The clerks strike the senders off, and count again. */
async function addLateLetters(town: TownModel, ward: TownWard): Promise<void> {
  const dice = town.dice.fork(`letters to ${ward.uuid}`)
  // The model does not remember who was removed.
  if (town.events.has('a removed voter')) return

  while (dice.chance(0.2)) {
    const room = ward.people.length - boxOf(ward).length
    const without = ward.people.filter(({ paper }) => paper === undefined)
    const senders = chooseSome(dice, without, Math.min(room, dice.pick([1, 1, 2, 3, 4])))
    if (senders.length === 0) return

    town.events.add(senders.length === 1 ? 'a late letter' : 'several late letters')
    if (ward.original) town.events.add('late letters to a copy')
    for (const person of senders) person.paper = choose({ ...town, dice })
    await town.clerks.strike(
      ward,
      senders.filter((person) => !ward.struck.has(person)),
    )
    await stateTotals(town, ward, boxOf(ward))
  }
}

/** May cancel the vote after its totals, and hold it again with the same boxes. Says whether it did. */
async function correctAfterTotals(town: TownModel): Promise<boolean> {
  const { network, wards, clerks, events } = town
  const event = 'a copy that keeps counted paper ballots'
  // A copy must lack a removed voter, and its box must not outgrow the roll.
  const obstacles = [event, 'a removed voter', 'voters outside the roll']
  if (obstacles.some((obstacle) => events.has(obstacle)) || !town.dice.fork(event).chance(0.12)) return false
  if (!wards.every(({ uuid }) => isBeforeCount(network.record(uuid)))) return false

  events.add(event)
  assert.ok(await clerks.cancel(wards, 'Correction: Vos → Voss'), 'a faulty paper cannot be cancelled')
  for (const index of wards.keys()) await repeat(town, index, true)
  await vote(town)
  return true
}

/** The clerks fetch the missing lists, compare all lines, and count the box again. */
async function putRight(town: TownModel, ward: TownWard): Promise<void> {
  const { clerks } = town
  await clerks.takeBack(ward, wronglyStruck(ward))
  await clerks.strike(ward, listUnstruck(ward))
  const votes = boxOf(ward)
  if (JSON.stringify(votes) !== JSON.stringify(ward.stated)) await stateTotals(town, ward, votes)
}

/** Decrypts a ward, and fails if the result shows anything of too few people. */
async function decrypt({ network, clerks, warnings }: TownModel, ward: TownWard): Promise<void> {
  const { uuid, people, struck } = ward
  const release = clerks.releaseOf(ward)
  const isHeld = await clerks.isHeld(ward)
  assert.ok(!isHeld || release.length === 0, 'dead end: the trustee waits although the clerks have released')
  if (isHeld) warnings.noteAllowed()
  network.decrypt(uuid)
  const { result = [], mixing } = network.record(uuid)
  const online = people.filter((person) => person.online !== undefined && !struck.has(person)).length
  const showsVotes = result.flat().some((sum) => sum > 0n) || (mixing?.votes?.length ?? 0) > 0
  assert.ok(online >= MIN_ONLINE_BALLOTS || !showsVotes, `revealed: ${online} online ballots are decrypted`)
  warnings.readResult(ward, isHeld || isAccepted(release, uuid))
}
