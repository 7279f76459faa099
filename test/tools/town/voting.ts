/** Plays the days of voting: ballots online and on paper, stolen and lost letters, and a corrected paper. */
import { strict as assert } from 'node:assert'
import { closingOf, madeChanges } from '../../../core/ledger/index.ts'
import { MINUTE_MS } from './network.ts'
import { CHOICES, type PersonChoice, paperVotes, type Townsperson } from './people.ts'
import type { TownModel } from './types.ts'
import { ballotOf, draftCopy, type TownWard } from './ward.ts'

/** The chances that a person votes online and on paper, in each half of the voting. */
const HABITS = [
  { online: 0.5, paper: 0.15 },
  { online: 0.5, paper: 0.05 },
  { online: 0.3, paper: 0.25 },
  { online: 0.1, paper: 0.5 },
] as const

/** Lets the people vote until all wards have closed. */
export async function vote(town: TownModel): Promise<void> {
  const { dice, network, wards, clerks } = town
  const habits = wards.map(() => dice.pick(HABITS))
  awaitOpening(town)
  for (const [i, ward] of wards.entries()) {
    await clerks.strike(ward, listOf(town, ward, goToPolls(town, ward, habits[i]!)))
    if (dice.chance(0.15)) await stealLetter(town, ward)
  }
  if (town.happens('a corrected paper', 0.2)) await correct(town, dice.between(0, wards.length - 1))
  if (town.happens('an outage', 0.1)) network.outage(12 * MINUTE_MS)
  // A wrongly struck voter is refused, and calls the office.
  for (const ward of wards) if (dice.chance(0.3)) await clerks.takeBack(ward, wronglyStruck(ward))
  const lastWard = wards.at(-1)!
  const asker = dice.pick(lastWard.people)
  const hasAsked =
    town.happens('a new code that is signed too late', 0.08) &&
    (await clerks.revoke(lastWard, asker, 'replace', [0]))
  const lists = wards.map((ward, i) => listOf(town, ward, goToPolls(town, ward, habits[i]!)))
  const closing = Math.max(...wards.map(({ uuid }) => closingOf(network.record(uuid))))
  if (town.happens('an outage', 0.1)) network.outage(closing + 20 * MINUTE_MS - network.time)
  network.runUntil(closing)
  if (hasAsked) await clerks.revoke(lastWard, asker, 'replace', [1])
  for (const [i, ward] of wards.entries()) await clerks.strike(ward, lists[i]!)
  await departFromRoll(town)
}

/** Lets people outside the roll vote on paper, and removes an online voter who was not eligible. */
async function departFromRoll(town: TownModel): Promise<void> {
  const dice = town.dice.fork('roll')
  const ward = dice.pick(town.wards)
  // The draft states no further eligible voters, so the ledger takes no more paper ballots than the roll has.
  const hasRoom = paperVotes(ward.people).length <= ward.people.length / 2
  if (dice.chance(0.2) && hasRoom) {
    town.events.add('voters outside the roll')
    for (let left = dice.between(1, 3); left > 0; left--)
      ward.offRoll.push({ choice: dice.pick(CHOICES[town.setting.contest]), weight: 1 })
  }

  const person = ward.people.find((one) => one.online && !one.paper && !ward.struck.has(one))
  if (person === undefined || !dice.chance(0.15)) return
  town.events.add('a removed voter')
  // If the cheat has asked for the same removal, the first clerk's signature makes it, and the second is refused.
  await town.clerks.revoke(ward, person, 'remove')
  const isRemoved = madeChanges(town.network.record(ward.uuid)).some(
    ({ request }) => request.change.kind === 'remove',
  )
  assert.ok(isRemoved, 'a voter cannot be removed before the count')
  person.online = undefined
}

function awaitOpening({ network, wards }: TownModel): void {
  network.runUntil(Math.max(...wards.map(({ uuid }) => network.record(uuid).draft.opensAt)))
}

export function choose({ dice, setting, mood }: TownModel): PersonChoice {
  return dice.chance(mood.lead) ? mood.favourite : dice.pick(CHOICES[setting.contest])
}

/** Lets some people vote. Returns those who have now put a ballot into the box. */
function goToPolls(town: TownModel, ward: TownWard, habit: (typeof HABITS)[number]): readonly Townsperson[] {
  const { dice } = town
  voteOnline(
    town,
    ward,
    ward.people.filter(() => dice.chance(habit.online)),
  )
  const came = ward.people.filter(({ paper }) => paper === undefined && dice.chance(habit.paper))
  for (const person of came) person.paper = choose(town)
  return came
}

function voteOnline(town: TownModel, ward: TownWard, people: readonly Townsperson[]): void {
  const { network } = town
  const ballots = people.flatMap((person) => {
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
function listOf(town: TownModel, { people }: TownWard, came: readonly Townsperson[]): readonly Townsperson[] {
  if (came.length === 0 || town.happens('a late list', 0.1)) return []
  const other = town.dice.pick(people)
  if (town.happens('a forgotten tick', 0.05)) return came.slice(1)
  if (other.paper !== undefined) return came
  if (town.happens('a tick too many', 0.1)) return [...came, other]
  return town.happens('a tick in the wrong line', 0.05) ? came.with(0, other) : came
}

export function wronglyStruck({ struck }: TownWard): readonly Townsperson[] {
  return [...struck].filter(({ paper }) => paper === undefined)
}

/** A thief votes with a person's letter. The person gets a spare letter, and votes with it. */
async function stealLetter(town: TownModel, ward: TownWard): Promise<void> {
  const person = town.dice.pick(ward.people)
  if (ward.struck.has(person)) return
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
    copy.people.filter(() => town.dice.chance(0.6)),
  )
}

/** Puts a copy in the place of a ward's election that has ended. Online ballots must be cast again. */
export async function repeat(town: TownModel, index: number, keepsPaper: boolean): Promise<void> {
  await town.clerks.expectCorrection()
  const copy = await draftCopy(town, town.wards[index]!, keepsPaper)
  for (const person of copy.people) {
    person.online = undefined
    if (!keepsPaper) person.paper = undefined
  }
  assert.ok(await town.clerks.signCopy(copy), 'a copy gets no roll')
  if (keepsPaper) await town.clerks.carry(copy)
  town.wards[index] = copy
}
