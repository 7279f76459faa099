/** Plays the days of voting: ballots online and on paper, stolen and lost letters, and corrected papers. */
import { strict as assert } from 'node:assert'
import { closingOf, madeChanges } from '../../../core/ledger/record/course.ts'
import { accept } from './acceptances.ts'
import { MINUTE_MS } from './network.ts'
import { CHOICES, type PersonChoice, paperVotes, type Townsperson } from './people.ts'
import type { TownModel } from './types.ts'
import { ballotOf, draftCopy, listEligible, listWronglyStruck, type TownWard } from './ward.ts'

/** The chances that a person votes online and on paper, in each half of the voting. */
const HABITS = [
  { online: 0.5, paper: 0.15 },
  { online: 0.5, paper: 0.05 },
  { online: 0.3, paper: 0.25 },
  { online: 0.1, paper: 0.5 },
  { online: 0.4, paper: 0 },
] as const

/** Lets the people vote until all wards have closed. */
export async function vote(town: TownModel): Promise<void> {
  const { dice, network, wards, clerks } = town
  const habits = wards.map(() => dice.pick(HABITS))
  awaitOpening(town)
  for (const [i, ward] of wards.entries()) {
    await clerks.strike(ward, tickOff(town, ward, goToPolls(town, ward, habits[i]!)))
    if (dice.chance(0.15)) await stealLetter(town, ward)
    if (dice.chance(0.15)) await removeVoter(town, ward)
  }
  if (town.happens('a corrected paper', 0.2)) await correct(town, dice.between(0, wards.length - 1))
  if (town.happens('an outage', 0.1)) network.outage(12 * MINUTE_MS)
  // A wrongly struck voter is refused, and calls the office.
  for (const ward of wards) if (dice.chance(0.3)) await clerks.takeBack(ward, listWronglyStruck(ward))
  const lastWard = wards.at(-1)!
  const asker = dice.pick(listEligible(lastWard))
  const hasAsked =
    town.happens('a new code that is signed too late', 0.08) &&
    (await clerks.revoke(lastWard, asker, 'replace', [0]))
  const lists = wards.map((ward, i) => tickOff(town, ward, goToPolls(town, ward, habits[i]!)))
  town.trustee.mayRotateBefore('the closing')
  const closing = Math.max(...wards.map(({ uuid }) => closingOf(network.record(uuid))))
  if (town.happens('an outage', 0.1)) network.outage(closing + 20 * MINUTE_MS - network.time)
  network.runUntil(closing)
  if (hasAsked) await clerks.revoke(lastWard, asker, 'replace', [1])
  for (const [i, ward] of wards.entries()) await clerks.strike(ward, lists[i]!)
  admitStrangers(town, dice.pick(wards))
  if (dice.chance(0.1)) await removeVoter(town, dice.pick(wards))
}

/** Lets people outside the roll vote on paper. */
function admitStrangers({ dice, setting, happens }: TownModel, ward: TownWard): void {
  // The draft states no further eligible voters, so the ledger takes no more paper ballots than the roll has.
  const hasRoom = paperVotes(ward.people).length <= ward.people.length / 2 && ward.offRoll.length === 0
  if (hasRoom && happens('voters outside the roll', 0.15))
    for (let left = dice.between(1, 3); left > 0; left--)
      ward.offRoll.push({ choice: dice.pick(CHOICES[setting.contest]), weight: 1 })
}

/** Removes an online voter who was not eligible. */
async function removeVoter({ clerks, network, happens }: TownModel, ward: TownWard): Promise<void> {
  const person = ward.people.findLast((one) => one.online && !one.paper && !ward.struck.has(one))
  if (person === undefined) return
  happens('a removed voter', 1)
  const countRemovals = (): number =>
    madeChanges(network.record(ward.uuid)).filter(({ request }) => request.change.kind === 'remove').length
  const before = countRemovals()
  // If the cheat has asked for the same removal, the first clerk's signature makes it, and the second is refused.
  await clerks.revoke(ward, person, 'remove')
  assert.ok(countRemovals() > before, 'a voter cannot be removed before the count')
  Object.assign(person, { online: undefined, isRemoved: true })
}

function awaitOpening({ network, wards }: TownModel): void {
  network.runUntil(Math.max(...wards.map(({ uuid }) => network.record(uuid).draft.opensAt)))
}

export function choose({ dice, setting, mood }: TownModel): PersonChoice {
  return dice.chance(mood.lead) ? mood.favourite : dice.pick(CHOICES[setting.contest])
}

/** Lets some people vote. Returns those who have now got a paper ballot. */
function goToPolls(town: TownModel, ward: TownWard, habit: (typeof HABITS)[number]): readonly Townsperson[] {
  const { dice } = town
  voteOnline(
    town,
    ward,
    listEligible(ward).filter(() => dice.chance(habit.online)),
  )
  const came = listEligible(ward).filter((one) => !one.paper && !one.tookHome && dice.chance(habit.paper))
  const leaver = came.find(({ online }) => online === undefined)
  if (leaver && town.happens('a ballot taken home', 0.1)) leaver.tookHome = true
  for (const person of came) if (!person.tookHome) person.paper = choose(town)
  return came
}

function voteOnline(town: TownModel, ward: TownWard, people: readonly Townsperson[]): void {
  const { network } = town
  const ballots = people.flatMap((person) => {
    if (person.tookHome) return []
    const choice = choose(town)
    const ballot = ballotOf(town, ward, person, choice)
    const { code, detail } = network.check(ballot)
    assert.equal(code === 'accepted', !ward.struck.has(person), `${person.name}'s ballot: ${code} ${detail}`)
    if (code !== 'accepted') return []
    person.online = choice
    return [ballot]
  })
  assert.deepEqual(network.block(ballots), [])
}

/** Returns the list that a polling station hands in on time. */
function tickOff(town: TownModel, ward: TownWard, came: readonly Townsperson[]): readonly Townsperson[] {
  if (came.length === 0 || town.happens('a late list', 0.1)) return []
  const other = town.dice.pick(listEligible(ward))
  if (town.happens('a forgotten tick', 0.05)) return came.slice(1)
  if (other.paper || other.tookHome) return came
  if (town.happens('a tick too many', 0.1)) return [...came, other]
  return town.happens('a tick in the wrong line', 0.05) ? came.with(0, other) : came
}

/** A thief votes with a person's letter. The person gets a spare letter, and votes with it. */
async function stealLetter(town: TownModel, ward: TownWard): Promise<void> {
  const person = town.dice.pick(listEligible(ward))
  if (ward.struck.has(person) || person.tookHome) return
  town.happens('a stolen letter', 1)
  town.network.block([ballotOf(town, ward, person, town.dice.pick(CHOICES[town.setting.contest]))])
  assert.ok(await town.clerks.revoke(ward, person, 'replace'), 'a stolen code cannot be replaced')
  voteOnline(town, ward, [person])
}

async function correct(town: TownModel, index: number): Promise<void> {
  assert.ok(
    await town.clerks.cancel([town.wards[index]!], 'Correction: Vos → Voss'),
    'a faulty paper cannot be cancelled',
  )
  await repeat(town, index, town.happens('paper ballots that a copy keeps', 0.7))
  awaitOpening(town)
  // All voters are told to vote again.
  const copy = town.wards[index]!
  voteOnline(
    town,
    copy,
    listEligible(copy).filter(() => town.dice.chance(0.6)),
  )
}

/** Puts a copy in the place of a ward's election that has ended. Online ballots must be cast again. */
export async function repeat(town: TownModel, index: number, keepsPaper: boolean): Promise<void> {
  const { clerks, wards, dice } = town
  const original = wards[index]!
  await clerks.expectCorrection()

  // The town's list has no numbers or addresses, so only the clerks know who a new name is.
  const formerNames: Record<string, string> = {}
  const known = original.people.filter((person) => person.isRemoved || original.struck.has(person))
  if (town.happens('respelt names in a copy', 0.5))
    for (const person of known.filter(({ isRemoved }) => dice.chance(isRemoved ? 0.7 : 0.2))) {
      const respelt = person.name.replace('r ', 'rr ')
      formerNames[respelt] = person.name
      person.name = respelt
    }

  const copy = await draftCopy(town, original, keepsPaper, (uuid) =>
    clerks.copyCodes(uuid, original, formerNames),
  )
  assert.deepEqual([...copy.ownCodes.keys()], listEligible(copy), 'a copy has other voters than its original')
  for (const person of copy.people) {
    person.online = undefined
    if (!keepsPaper) Object.assign(person, { paper: undefined, tookHome: false })
  }
  wards[index] = copy
  await signRoll(town, copy)
  if (keepsPaper) await clerks.carry(copy)
}

/** Signs a ward's roll. The town cannot change its wards or weights, so the clerks accept if psephos refuses. */
export async function signRoll(town: TownModel, ward: TownWard): Promise<void> {
  const { clerks, network, setting } = town
  if (await clerks.signRoll(ward)) {
    assert.ok(ward.original === undefined || !ward.countsEveryBallot, 'a copy asks again for an acceptance')
    await accept(
      town,
      () => clerks.signRoll(ward),
      () => 'the roll',
    )
    // Version 6 stores no acceptance of a roll.
    ward.countsEveryBallot ||= setting.version === 7
  }
  assert.ok(network.record(ward.uuid).roll, 'dead end: an election gets no roll')
}
