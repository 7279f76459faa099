/** Compares the warnings and acceptances of each honest signature with what the signature has done. */
import { strict as assert } from 'node:assert'
import type { Problem } from '../../../apps/office/base/diagnostics/problem.ts'
import type { PaperTotals } from '../../../core/ledger/index.ts'
import {
  type CountingSlip,
  indexOfChoice,
  type LearnedVote,
  type ObservedBallot,
  TownObserver,
} from './observer.ts'
import { CHOICES, type PersonChoice, type PersonVote, type TownContest } from './people.ts'
import type { TownSetting } from './setting.ts'
import { type DraftingContext, marksOf, type TownWard } from './ward.ts'

/** From so many ballots on, a unanimous box is a result like any other. */
const LARGE_BOX = 10
const DISCARDING = ['ballots-struck', 'has-ballot', 'ballots-cancelled', 'ballots-too-few']

export interface ClerkSignature {
  readonly act: string
  /** The problems that the clerk saw. */
  readonly problems: readonly Problem[]
  /** The elections in which the clerk has accepted a disclosure by name. */
  readonly accepted: readonly string[]
}

/** Whether there are signatures, and each has accepted a disclosure in this election. */
export function isAccepted(signatures: readonly ClerkSignature[], uuid: string): boolean {
  return signatures.length > 0 && signatures.every(({ accepted }) => accepted.includes(uuid))
}

export class WarningChecker {
  readonly #context: DraftingContext
  readonly #tell: (line: string) => void
  readonly #observer = new TownObserver()
  readonly #acceptances = new Set<string>()
  readonly #findings: string[] = []

  constructor(context: DraftingContext, tell: (line: string) => void) {
    this.#context = context
    this.#tell = tell
  }

  /** Notes a signature. Fails if it takes online ballots out of the count without a warning. */
  note(signature: ClerkSignature, discardsBallots: boolean): void {
    const { act, problems, accepted } = signature
    const codes = problems.map(({ code }) => code)
    if (accepted.length > 0) this.#acceptances.add(act.startsWith('release') ? 'a release' : 'paper totals')
    if (accepted.length > 0) this.#tell('  accepted a disclosure')
    if (codes.length > 0) this.#tell(`  warned of ${codes.join(', ')}`)
    if (!discardsBallots) return

    this.#findings.push('signatures that discard online ballots')
    const isWarned = codes.some((code) => DISCARDING.includes(code))
    assert.ok(isWarned, `unannounced: ballots stop counting when the clerks ${act.split(' ')[0]}`)
  }

  /** Shows the observer paper totals. They are public from their first signature. */
  readTotals(
    signature: ClerkSignature,
    { uuid, box, people, offRoll }: TownWard,
    { ballots: size, counts, details }: PaperTotals,
    slip: CountingSlip | undefined,
  ): void {
    const { setting } = this.#context
    if (size === 0) return
    const ballots = [
      ...people.flatMap(({ name, weight, paper }) =>
        paper ? observe(setting, `${name}'s paper in ${box}`, { weight, choice: paper }) : [],
      ),
      ...offRoll.map((vote, i) => observe(setting, `stranger ${i + 1}'s paper in ${box}`, vote)),
    ]
    const rankings = details!.numbers[0]!.flatMap(({ numbers, count }) => Array(count).fill(numbers))
    const sums = sumUp(setting.contest, counts[0]!, rankings)
    const learned = this.#observer.read({ ballots, sums, slip })
    if (ballots.length >= LARGE_BOX && learned.some(({ source }) => source === 'a unanimous count'))
      this.#noteLearned(learned, 'in a large box')
    else this.#requireAcceptance(learned, isAccepted([signature], uuid))
  }

  /** Shows the observer a decrypted result. `isDisclosed` says that the clerks or the operator have accepted that. */
  readResult({ uuid, people, struck }: TownWard, isDisclosed: boolean): void {
    const { setting, network } = this.#context
    const { result = [], mixing } = network.record(uuid)
    const marks = [...(mixing?.votes ?? [])]
    const rankings = Array.from({ length: marks.length / 3 }, (_, i) => marks.slice(3 * i, 3 * i + 3))
    const sums = sumUp(setting.contest, result[0] ?? [], rankings)
    if (sums.every((sum) => sum === 0)) return

    const ballots = people
      .filter((person) => !struck.has(person))
      .flatMap(({ name, weight, online }) =>
        online ? observe(setting, `${name}'s online ballot in ${uuid}`, { weight, choice: online }) : [],
      )
    const learned = this.#observer.read({ ballots, sums })

    // No plan can foresee that encrypted ballots are unanimous.
    if (!isDisclosed && learned.some(({ source }) => source === 'a unanimous count'))
      this.#noteLearned(learned, 'online, which no plan can foresee')
    else this.#requireAcceptance(learned, isDisclosed)
  }

  /** Notes that the trustee's operator allows a count that has begun without a signature. */
  noteAllowed(): void {
    this.#tell('The operator allows the count.')
    this.#acceptances.add('a count that the operator allowed')
  }

  #requireAcceptance(learned: readonly LearnedVote[], isDisclosed: boolean): void {
    this.#noteLearned(learned, isDisclosed ? 'after an accepted disclosure' : 'without an acceptance')
    assert.ok(isDisclosed || learned.length === 0, `revealed: a vote is learned from ${learned[0]?.source}`)
  }

  #noteLearned(learned: readonly LearnedVote[], circumstance: string): void {
    for (const { id, source } of learned) {
      this.#tell(`  The observer reads ${id} from ${source}.`)
      this.#findings.push(`votes learned from ${source}, ${circumstance}`)
    }
  }

  /** Returns a line for each thing to count. */
  listFindings(): readonly string[] {
    return this.#findings
  }

  /** Lists the kinds of figures that needed an accepted disclosure. */
  listAcceptances(): readonly string[] {
    return [...this.#acceptances]
  }
}

function observe({ contest }: TownSetting, id: string, { weight, choice }: PersonVote): ObservedBallot {
  return { id, weight, truth: indexOfChoice(CHOICES[contest], choice) }
}

/** Returns the votes for each possible choice, from the published counts or rankings. */
function sumUp(
  contest: TownContest,
  counts: readonly bigint[],
  rankings: readonly (readonly number[])[],
): readonly number[] {
  if (contest !== 'ranking') return counts.map(Number)
  const countRanking = (choice: PersonChoice): number =>
    rankings.filter((numbers) => numbers.join() === marksOf(contest, choice).join()).length
  return CHOICES.ranking.map(countRanking)
}
