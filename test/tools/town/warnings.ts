/** Compares the warnings before each honest signature with what the signature has done. */
import { strict as assert } from 'node:assert'
import { type Problem, problemLine } from '../../../apps/office/diagnostics/problem.ts'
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

const REVEALING = ['totals-revealing', 'difference-revealing', 'count-revealing']
const DISCARDING = ['ballots-struck', 'has-ballot', 'ballots-cancelled', 'ballots-too-few']

export interface ClerkSignature {
  readonly act: string
  /** The problems that the clerk saw. */
  readonly problems: readonly Problem[]
  /** The signatures of one act share this list of the votes that the act has revealed. */
  readonly learned: LearnedVote[]
}

/** The only warning about secrecy in release 0.8: totals of one ballot, or unanimous ones. */
export function findOldWarnings(name: string, { ballots, counts, details }: PaperTotals): readonly Problem[] {
  const piles = counts.flat().filter((sum) => sum > 0n).length + details!.numbers.flat().length
  return ballots === 1 || piles === 1
    ? [{ code: 'totals-revealing', message: () => `${name} reveals votes` }]
    : []
}

export class WarningChecker {
  readonly #context: DraftingContext
  readonly #tell: (line: string) => void
  readonly #observer = new TownObserver()
  readonly #signatures: ClerkSignature[] = []
  readonly #findings: string[] = []

  constructor(context: DraftingContext, tell: (line: string) => void) {
    this.#context = context
    this.#tell = tell
  }

  /** Notes a signature. Fails if it takes online ballots out of the count without a warning. */
  note(signature: ClerkSignature, discardsBallots: boolean): void {
    const { act, problems } = signature
    const codes = problems.map(({ code }) => code)
    this.#signatures.push(signature)
    if (codes.length > 0) this.#tell(`  warned of ${codes.join(', ')}`)
    if (!discardsBallots || this.#context.setting.hasOldPlans) return

    this.#findings.push('signatures that discard online ballots')
    const isWarned = codes.some((code) => DISCARDING.includes(code))
    assert.ok(isWarned, `unannounced: ballots stop counting when the clerks ${act.split(' ')[0]}`)
  }

  /** Shows the observer paper totals. They are public from their first signature. */
  readTotals(
    signature: ClerkSignature,
    { uuid, box, people, offRoll }: TownWard,
    { counts, details }: PaperTotals,
    slip: CountingSlip | undefined,
  ): void {
    const { setting } = this.#context
    const ballots = [
      ...people.flatMap(({ name, weight, paper }) =>
        paper ? observe(setting, `${name}'s paper in ${box}`, { weight, choice: paper }) : [],
      ),
      ...offRoll.map((vote, i) => observe(setting, `stranger ${i + 1}'s paper in ${box}`, vote)),
    ]
    const rankings = details!.numbers[0]!.flatMap(({ numbers, count }) => Array(count).fill(numbers))
    const sums = sumUp(setting.contest, counts[0]!, rankings)
    const learned = this.#observer.read({ ballots, sums, slip })
    signature.learned.push(...learned)
    this.#requireWarning(uuid, learned, [signature])
  }

  /** Shows the observer a decrypted result. `release` is empty if the count began at its deadline. */
  readResult({ uuid, people, struck }: TownWard, release: readonly ClerkSignature[]): void {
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
    release[0]?.learned.push(...learned)

    // No plan can foresee that encrypted ballots are unanimous.
    if (learned.some(({ source }) => source === 'a unanimous count'))
      this.#noteLearned(learned, 'online, which no plan can foresee')
    else if (release.length === 0) this.#noteLearned(learned, 'at a deadline, without a signature')
    else this.#requireWarning(uuid, learned, release)
  }

  /** Fails unless each signature had a warning about this very ward, if a vote was learned. */
  #requireWarning(
    uuid: string,
    learned: readonly LearnedVote[],
    signatures: readonly ClerkSignature[],
  ): void {
    if (learned.length === 0) return
    const { name } = this.#context.network.record(uuid).draft
    const isWarning = (problem: Problem): boolean =>
      REVEALING.includes(problem.code) && problemLine(problem).includes(name)
    const isWarned = signatures.every(({ problems }) => problems.some(isWarning))
    this.#noteLearned(learned, isWarned ? 'announced' : 'unannounced')
    assert.ok(isWarned, `unannounced: a vote is learned from ${learned[0]!.source}`)
  }

  #noteLearned(learned: readonly LearnedVote[], circumstance: string): void {
    for (const { id, source } of learned) {
      this.#tell(`  The observer reads ${id} from ${source}.`)
      this.#findings.push(`votes learned from ${source}, ${circumstance}`)
    }
  }

  /** Returns a line for each thing to count. A warning is needless if its act revealed no further vote. */
  listFindings(): readonly string[] {
    const warnings = this.#signatures.flatMap(({ problems, learned }) => {
      const revealing = REVEALING.filter((code) => problems.some((problem) => problem.code === code))
      const kinds =
        revealing.length > 0 ? ['signatures warned', ...revealing.map((code) => `warned of ${code}`)] : []
      return [
        'signatures',
        ...kinds,
        ...(learned.length === 0 ? kinds.map((kind) => `${kind}, needlessly`) : []),
      ]
    })
    return [...warnings, ...this.#findings]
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
