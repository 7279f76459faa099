/**
 * Searches for ways in which one server of three, with helpers, harms voters who log in at honest servers.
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
import { anEnrolment, SERVERS, type TestEnrolment } from '../../support/enrolment/merged-servers.ts'

const VOTERS = ['ada', 'ben']
const HELPER = fc.constantFrom('eve', 'max')
const TO = fc.constantFrom([0, 1], [0], [1], [])
const CHEAT: fc.Arbitrary<EnrolmentCheat> = fc.record({
  does: fc.constantFrom('same-nonce', 'other-nonce', 'half-copied', 'replay', 'own'),
  name: HELPER,
  source: fc.nat(2),
  isStripped: fc.constantFrom(false, false, true),
  to: TO,
})
const ENROL: fc.Arbitrary<CheatStep> = fc.record({
  does: fc.constant('enrol'),
  name: fc.constantFrom('ada', 'ada', 'ben'),
  isOld: fc.constantFrom(false, false, true),
  first: fc.option(CHEAT, { nil: undefined, freq: 2 }),
  to: fc.constantFrom([0, 1], [0], [1]),
})
const CORRECT: fc.Arbitrary<CheatStep> = fc.record({
  does: fc.constant('correct'),
  name: fc.constantFrom('ada', 'ada', 'ben', 'eve', 'max'),
  weight: fc.constantFrom(5, 1, 0),
})
const STEPS = fc.array(fc.oneof(ENROL, ENROL, CHEAT, CHEAT, CORRECT), { minLength: 2, maxLength: 7 })
const FILE = fc.array(fc.record({ entry: fc.nat(9), at: fc.nat(9000) }), { maxLength: 5 })

const isNamed = ({ faults }: CheatOutcome, name: string, ...codes: readonly string[]): boolean =>
  faults.some(({ code, people }) => codes.includes(code) && people.includes(name))

/** Whether a voter has what "You are enrolled" promises, or the report says what to do. */
function isServed(outcome: CheatOutcome, name: string): boolean {
  const own = outcome.tries.filter((one) => one.name === name)
  const confirmed = own.findLastIndex(({ receipts }) => receipts > 0)
  if (confirmed === -1 || !outcome.list.has(name)) return true
  const line = outcome.roll.find((one) => one.name === name)
  const counting = own.findIndex(({ keys }) => line !== undefined && keys.includes(line.key))
  if (counting >= confirmed) return true
  const { receipts, weight } = own.at(-1)!
  if (receipts === 2 && weight === outcome.list.get(name)) return false
  if (line === undefined) return isNamed(outcome, name, 'entries-disputed', 'entries-unusable')
  // The limit "An earlier key" of the threat model.
  return counting !== -1 && receipts < 2 && isNamed(outcome, name, 'entries-outvoted')
}

function isBlamed({ faults, tries, list }: CheatOutcome): boolean {
  const isCorrected = tries.some(({ name, weight }) => list.get(name) !== weight)
  return faults.some(({ code, desk, people, detail }) => {
    if (code === 'key-shared') return VOTERS.includes(people[0]!)
    if (code === 'ticket-shared' || code === 'log-in-used') return people.some((one) => VOTERS.includes(one))
    if (desk === undefined || desk === SERVERS[2]) return false
    if (code === 'entries-invalid') return !isCorrected && !/no ballot|nobody on the list/.test(detail)
    return code !== 'entries-missing' && code !== 'entries-replaced'
  })
}

/**
 * Returns the voters whose keys have another name in these lines. Without an entry at an honest server, or
 * for a person who is not on the list, no file shows whose key it is.
 */
function renamedIn(lines: CheatOutcome['register'], { tries, list }: CheatOutcome): readonly string[] {
  return tries
    .filter(({ name, isKept }) => isKept && list.has(name))
    .filter(({ name, keys }) => lines.some((line) => line.name !== name && keys.includes(line.key)))
    .map(({ name }) => name)
}

const CHECKS: Readonly<Record<string, (outcome: CheatOutcome) => boolean>> = {
  'a voter is not served': (outcome) => VOTERS.every((name) => isServed(outcome, name)),
  'a person has two keys': ({ roll }) => new Set(roll.map(({ name }) => name)).size === roll.length,
  'a key is there twice': ({ roll }) => new Set(roll.map(({ key }) => key)).size === roll.length,
  'the roll differs from the list': ({ roll, list }) =>
    roll.every(({ name, weight }) => list.get(name) === weight),
  'a key has another name': (outcome) => renamedIn(outcome.roll, outcome).length === 0,
  'another clerk is misled': (outcome) =>
    renamedIn(outcome.register, outcome).every((name) =>
      isNamed({ ...outcome, faults: outcome.otherFaults }, name, 'key-shared'),
    ),
  'an honest party is blamed': (outcome) => !isBlamed(outcome),
}

const broken = (outcome: CheatOutcome): readonly string[] =>
  Object.keys(CHECKS).filter((name) => !CHECKS[name]!(outcome))

describe('the merge of three servers of which one cheats', () => {
  let town: TestEnrolment
  before(() => {
    town = anEnrolment()
  })
  const enrol = (name: string, ...to: number[]): CheatStep => ({ does: 'enrol', name, isOld: false, to })
  const copy: CheatStep = { does: 'same-nonce', name: 'max', source: 0, isStripped: false, to: [0, 1] }
  /** Attacks that the search has found. */
  const found: readonly (readonly CheatStep[])[] = [
    [enrol('ada', 0, 1), enrol('ada', 0), copy],
    [enrol('ada', 0), { does: 'correct', name: 'ada', weight: 5 }, copy],
  ]

  for (const hasExchange of [false, true])
    it(`serves the honest voters ${hasExchange ? 'with' : 'without'} an exchange`, async () => {
      const plans: fc.Arbitrary<CheatPlan> = fc.record({
        hasExchange: fc.constant(hasExchange),
        steps: STEPS,
        file: FILE,
        otherFile: fc.option(FILE, { nil: undefined, freq: 2 }),
      })
      await fc.assert(
        fc.property(plans, async (plan) => assert.deepEqual(broken(await play(town, plan)), [])),
        {
          numRuns: found.length + runsByDepth(hasExchange ? 30 : 60),
          examples: found.map((steps): [CheatPlan] => [{ hasExchange, steps, file: [] }]),
        },
      )
    })

  it('has checks that each convict a planted fault', async () => {
    const steps = [enrol('ada', 0, 1), enrol('ben', 0, 1)]
    const right = await play(town, { hasExchange: false, steps, file: [] })
    const [ada, ben] = [right.roll[0]!, right.roll[1]!]
    const planted: readonly Partial<CheatOutcome>[] = [
      { roll: [ben] },
      { roll: [ada, ben, { ...ada, key: 'other' }] },
      { roll: [ada, { ...ben, key: ada.key }] },
      { roll: [{ ...ada, weight: 5 }, ben] },
      { roll: [{ ...ada, name: 'eve' }, ben] },
      { register: [{ ...ada, name: 'eve' }] },
      { faults: [{ code: 'other-keys', desk: SERVERS[0]!, detail: '', people: [] }] },
    ]
    assert.deepEqual(broken(right), [])
    for (const [i, name] of Object.keys(CHECKS).entries())
      assert.ok(broken({ ...right, ...planted[i] }).includes(name), name)
  })
})
