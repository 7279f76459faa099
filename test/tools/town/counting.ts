/** Plays the days after the closing: paper totals, the search for mistakes, the release and the count. */
import { strict as assert } from 'node:assert'
import { isBeforeCount } from '../../../core/ledger/index.ts'
import { MINUTE_MS } from './network.ts'
import { CHOICES, MIN_ONLINE_BALLOTS, type PersonVote } from './people.ts'
import type { TownModel } from './types.ts'
import { wronglyStruck } from './voting.ts'
import { boxOf, RELEASE_MS, type TownWard } from './ward.ts'

/** Brings all wards to the end of their counts. Returns whether the clerks checked all before the count. */
export async function count(town: TownModel): Promise<boolean> {
  const { network, wards, clerks, setting } = town
  if (!town.events.has('a lost key') && town.happens('a lost key', 0.12))
    assert.ok(await clerks.replaceKey(wards), 'dead end: a lost key gets no successor')
  if (town.happens('an outage', 0.1)) network.outage(5 * 24 * 60 * MINUTE_MS)
  if (setting.temper === 'hasty') await clerks.release(wards)
  for (const ward of wards) await clerks.stateTotals(ward, typedTotals(town, ward))
  if (town.happens('slow clerks', 0.15)) network.runUntil(network.time + RELEASE_MS + MINUTE_MS)
  const isWaiting = (): boolean => wards.some(({ uuid }) => isBeforeCount(network.record(uuid)))
  const heedsPlan = setting.temper === 'heedful' && !setting.hasOldRules
  const checks = setting.temper === 'careful' || (heedsPlan && (await clerks.doubtRelease(wards)))
  // A draft file asks for a deadline. At the desk, the clerks have as long as they need.
  const isInTime = checks && (isWaiting() || setting.draftedBy === 'desk')
  if (checks) for (const ward of wards) await putRight(town, ward)
  await clerks.release(wards)
  network.block([])
  if (isWaiting()) network.runUntil(network.time + RELEASE_MS + MINUTE_MS)
  assert.ok(!isWaiting(), 'dead end: the count does not begin')
  for (const ward of wards) decrypt(town, ward)
  return isInTime
}

/** Returns the paper ballots as the clerks type them first. */
function typedTotals(town: TownModel, ward: TownWard): readonly PersonVote[] {
  const votes = boxOf(ward)
  const [first] = votes
  if (first === undefined) return votes
  if (town.happens('a ballot left in the box', 0.04)) return votes.slice(1)
  if (votes.length < ward.people.length / 2 && town.happens('a ballot counted twice', 0.04))
    return [...votes, first]
  const choice = town.dice.pick(CHOICES[town.setting.contest])
  return town.happens('a ballot on the wrong pile', 0.03) ? votes.with(0, { ...first, choice }) : votes
}

/** The clerks fetch the missing lists, compare all lines, and count the box again. */
async function putRight({ clerks }: TownModel, ward: TownWard): Promise<void> {
  await clerks.takeBack(ward, wronglyStruck(ward))
  await clerks.strike(
    ward,
    ward.people.filter((person) => person.paper !== undefined && !ward.struck.has(person)),
  )
  const votes = boxOf(ward)
  if (JSON.stringify(votes) !== JSON.stringify(ward.stated)) await clerks.stateTotals(ward, votes)
}

/** Decrypts a ward, and fails if the result shows anything of too few people. */
function decrypt({ network }: TownModel, { uuid, people, struck }: TownWard): void {
  network.decrypt(uuid)
  const { result = [], mixing } = network.record(uuid)
  const online = people.filter((person) => person.online !== undefined && !struck.has(person)).length
  const showsVotes = result.flat().some((sum) => sum > 0n) || (mixing?.votes?.length ?? 0) > 0
  assert.ok(online >= MIN_ONLINE_BALLOTS || !showsVotes, `revealed: ${online} online ballots are decrypted`)
}
