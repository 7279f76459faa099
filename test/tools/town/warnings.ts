/** Compares the warnings and acceptances of each honest signature with what the signature has done. */
import { strict as assert } from 'node:assert'
import type { Problem } from '../../../apps/office/base/diagnostics/problem.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import type { PaperTotals } from '../../../core/ledger/types.ts'
import { type ObservedBallot, type PublicFigure, TownObserver } from './observer.ts'
import { CHOICES, MIN_ONLINE_BALLOTS, type PersonChoice, type TownContest } from './people.ts'
import { findStatement, isMiscount, totalsOf } from './totals.ts'
import {
  boxOf,
  type DraftingContext,
  listOnlineVoters,
  marksOf,
  type TownWard,
  type TypedTotals,
} from './ward.ts'

const DISCARDING = ['ballots-struck', 'has-ballot', 'ballots-cancelled', 'ballots-too-few']

export interface ClerkSignature {
  readonly act: string
  /** The problems that the clerk saw. */
  readonly problems: readonly Problem[]
  /** All that the clerk sent, also if the ledger refused it. */
  readonly transactions: readonly Transaction[]
}

export class WarningChecker {
  /** A line for each thing to count. */
  readonly findings: string[] = []
  readonly #context: DraftingContext
  readonly #tell: (line: string) => void
  readonly #observer = new TownObserver()

  constructor(context: DraftingContext, tell: (line: string) => void) {
    this.#context = context
    this.#tell = tell
  }

  /** Notes a signature. Fails if it takes online ballots out of the count without a warning. */
  note({ act, problems }: ClerkSignature, discardsBallots: boolean): void {
    const codes = problems.map(({ code }) => code)
    if (codes.length > 0) this.#tell(`  warned of ${codes.join(', ')}`)
    if (!discardsBallots) return

    this.findings.push('signatures that discard online ballots')
    const isWarned = codes.some((code) => DISCARDING.includes(code))
    assert.ok(isWarned, `unannounced: ballots stop counting when the clerks ${act.split(' ')[0]}`)
  }

  /** Notes that the present ballots of a ward may be disclosed. Later letters may not. */
  accept(ward: TownWard, ...channels: readonly ('paper' | 'online')[]): void {
    const ballots = channels.flatMap((channel) => (channel === 'paper' ? listPaper(ward) : listOnline(ward)))
    this.#observer.accept(ballots.map(({ id }) => id))
  }

  /** Shows the observer all paper totals that a signature has in plain form. */
  readTotals({ transactions }: ClerkSignature, ward: TownWard, typed: TypedTotals): void {
    const { contest } = this.#context.setting
    for (const totals of transactions.flatMap(extractTotals)) {
      if (totals.ballots === 0) continue
      if (totals.sealed) {
        assert.ok(findStatement(contest, ward, totals), 'revealed: sealing totals have new figures')
        continue
      }

      if (hidesFewVoters(ward.published.at(-1), typed)) {
        this.findings.push('miscounts that hide from psephos that a subtotal is small')
        this.accept(ward, 'paper')
      }

      ward.published.push(typed)
      // The observer sees through swapped columns and lost digits.
      const slip = isMiscount(typed.slip) ? typed.slip : undefined
      const { counts, details } = typed.slip && !slip ? totalsOf(contest, { votes: boxOf(ward) }) : totals
      const rankings = details!.numbers[0]!.flatMap(({ numbers, count }) => Array(count).fill(numbers))
      const sums = sumUp(contest, counts[0]!, rankings)
      this.#read(ward, { ballots: listPaper(ward), sums, slip }, listOnline(ward))
    }
  }

  /** Shows the observer a decrypted result. */
  readResult(ward: TownWard): void {
    const { setting, network } = this.#context
    const { result = [], mixing } = network.record(ward.uuid)
    const marks = [...(mixing?.votes ?? [])]
    const rankings = Array.from({ length: marks.length / 3 }, (_, i) => marks.slice(3 * i, 3 * i + 3))
    const sums = sumUp(setting.contest, result[0] ?? [], rankings)
    if (sums.some((sum) => sum > 0)) this.#read(ward, { ballots: listOnline(ward), sums }, listPaper(ward))
  }

  #read(ward: TownWard, figure: PublicFigure, otherChannel: readonly ObservedBallot[]): void {
    if (ward.countsEveryBallot) return
    const { ballots, sums } = figure
    const isWhole = this.#context.setting.sizes.length === 1 && otherChannel.length === 0
    if (
      isWhole &&
      ballots.length >= MIN_ONLINE_BALLOTS &&
      new Set(ballots.map(({ weight }) => weight)).size === 1
    )
      this.#observer.accept(ballots.map(({ id }) => id))

    this.findings.push('figures that the observer has read')
    if (sums.filter((sum) => sum > 0).length === 1) this.findings.push('unanimous figures among them')
    const learned = this.#observer.read(figure)
    if (learned === undefined) return
    this.#tell(`  The observer reads ${learned.counts.join(':')} for ${learned.ids.join(', ')}.`)
    assert.fail(`revealed: a subtotal is learned from ${learned.source}`)
  }
}

/** Whether under ten voters have joined a box, but a miscount makes them look like none, or like ten. */
function hidesFewVoters(earlier: TypedTotals = { votes: [] }, later: TypedTotals): boolean {
  const countVoters = ({ votes, slip }: TypedTotals): number =>
    votes.length + Number(slip === 'a ballot left in the box') - Number(slip === 'a ballot counted twice')
  const isFew = (voters: number): boolean => voters > 0 && voters < 10
  return isFew(countVoters(later) - countVoters(earlier)) && !isFew(later.votes.length - earlier.votes.length)
}

function extractTotals(transaction: Transaction): readonly PaperTotals[] {
  if (transaction.kind !== 'request' || transaction.isRetraction) return []
  return transaction.request.parts.flatMap(({ act }) => (act.kind === 'totals' && act.totals) || [])
}

function listPaper({ box, people, offRoll }: TownWard): readonly ObservedBallot[] {
  return [
    ...people.flatMap(({ weight, paper }, i) => (paper ? { id: `paper ${i} in ${box}`, weight } : [])),
    ...offRoll.map(({ weight }, i) => ({ id: `stranger ${i} in ${box}`, weight })),
  ]
}

function listOnline(ward: TownWard): readonly ObservedBallot[] {
  return listOnlineVoters(ward).map((person) => ({
    id: `online ${ward.people.indexOf(person)} in ${ward.uuid}`,
    weight: person.weight,
  }))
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
