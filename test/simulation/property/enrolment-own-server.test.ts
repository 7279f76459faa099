/**
 * Searches for harm that the report does not show, if voters log in at the one server of three that cheats.
 */
import { strict as assert } from 'node:assert'
import * as fc from 'fast-check'
import { runsByDepth } from '../../support/basics/depth.ts'
import {
  type CheatOutcome,
  type CheatPlan,
  type CheatStep,
  type EnrolmentCheat,
  play,
} from '../../support/enrolment/cheating-enrolment.ts'
import { anEnrolment, type TestEnrolment } from '../../support/enrolment/merged-servers.ts'

const VOTERS = ['ada', 'ben']
/** With a voter's name, the server uses a further log-in of that voter. */
const CHEAT: fc.Arbitrary<EnrolmentCheat> = fc.record({
  does: fc.constantFrom('earlier-token', 'same-nonce', 'other-nonce', 'half-copied', 'replay', 'own'),
  name: fc.constantFrom('ada', 'ada', 'ben', 'eve', 'max', 'max'),
  source: fc.nat(2),
  isStripped: fc.constantFrom(false, false, true),
  to: fc.constantFrom([0, 1], [0, 1], [0], [1], []),
})
const ENROL: fc.Arbitrary<CheatStep> = fc.record({
  does: fc.constant('enrol'),
  name: fc.constantFrom('ada', 'ada', 'ben'),
  isOld: fc.constantFrom(false, false, true),
  first: fc.option(CHEAT, { nil: undefined, freq: 2 }),
  to: fc.constantFrom([0, 1], [0, 1], [0], [1]),
})
const PLANS: fc.Arbitrary<CheatPlan> = fc.record({
  hasExchange: fc.constantFrom(true, true, false),
  hasReserves: fc.constant(true),
  steps: fc
    .tuple(ENROL, fc.array(fc.oneof(ENROL, CHEAT, CHEAT), { minLength: 1, maxLength: 5 }))
    .map(([first, others]) => [first, ...others]),
  file: fc.array(fc.record({ entry: fc.nat(9), at: fc.nat(9000) }), { maxLength: 4 }),
})

const isNamed = ({ faults }: CheatOutcome, name: string): boolean =>
  faults.some(
    ({ code, people }) => !['entries-missing', 'key-shared'].includes(code) && people.includes(name),
  )

/** The last entry that an honest server has stored, for each voter whom the report does not name. */
const unnamed = (outcome: CheatOutcome): CheatOutcome['tries'] =>
  VOTERS.filter((name) => !isNamed(outcome, name)).flatMap(
    (name) => outcome.tries.findLast((one) => one.name === name && one.receipts > 0) ?? [],
  )

const CHECKS: Readonly<Record<string, (outcome: CheatOutcome) => boolean>> = {
  'a vote is lost in silence': (outcome) =>
    unnamed(outcome).every(({ name, keys }) =>
      outcome.roll.some((line) => line.name === name && keys.includes(line.key)),
    ),
  // All tickets of a device give one key, so two exchanges would show whose key that is.
  'a key has another name in silence': (outcome) =>
    unnamed(outcome).every(({ name, keys }) =>
      outcome.roll.every((line) => line.name === name || !keys.includes(line.key)),
    ),
  'a person has two places': ({ places }) =>
    [...places.values()].every((own) => own.length === 1 || ['0,2', '1,3'].includes(`${own.toSorted()}`)),
  'the roll differs from the list': ({ roll, list }) =>
    roll.every(({ name, weight }) => list.get(name) === weight),
}

const broken = (outcome: CheatOutcome): readonly string[] =>
  Object.keys(CHECKS).filter((name) => !CHECKS[name]!(outcome))

describe('the merge after log-ins at the server that cheats', () => {
  let town: TestEnrolment
  before(() => {
    town = anEnrolment()
  })
  const ada: CheatStep = { does: 'enrol', name: 'ada', isOld: false, to: [0, 1] }
  const planOf = (...steps: CheatStep[]): CheatPlan => ({
    hasExchange: true,
    hasReserves: true,
    steps,
    file: [],
  })

  it('names a voter whose ticket for another number of votes gets on a roll', async () => {
    const both = { isStripped: false, to: [0, 1] }
    // Max takes her ticket for five votes. Then a later token of hers replaces the first one at both servers.
    const taken: CheatStep = { does: 'half-copied', name: 'max', source: 2, ...both }
    const later: CheatStep = { does: 'same-nonce', name: 'ada', source: 0, ...both }
    const outcome = await play(town, planOf(ada, taken, later))
    assert.deepEqual([...outcome.places.keys()], ['max'])
    assert.deepEqual(outcome.faults.find(({ code }) => code === 'key-shared')?.people, ['ada', 'max'])
  })

  it('harms no voter in silence, also with groups and reserves', () =>
    fc.assert(
      fc.property(PLANS, async (plan) => assert.deepEqual(broken(await play(town, plan)), [])),
      { numRuns: runsByDepth(20) },
    ))

  it('has checks that each convict a planted fault', async () => {
    const right = await play(town, planOf(ada))
    const line = right.roll[0]!
    const planted: readonly Partial<CheatOutcome>[] = [
      { roll: [] },
      { roll: [line, { ...line, name: 'eve' }] },
      { places: new Map([['ada', [0, 3]]]) },
      { roll: [{ ...line, weight: 5 }] },
    ]
    assert.deepEqual(broken(right), [])
    for (const [i, name] of Object.keys(CHECKS).entries())
      assert.deepEqual(broken({ ...right, ...planted[i] }), [name])
  })
})
