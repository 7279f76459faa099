/**
 * Reads a registrar's files about the paper ballots: the count, and the rankings or grades that it names.
 *
 * A scanner's file does not record which answers got the same rank, so typed ballots can give other totals.
 * Registrars must sign the same totals, so either all of them or none should use a scanner's file.
 */

import { dirname, resolve } from 'node:path'
import * as z from 'zod'
import { votesText } from '../../../../client/format/votes.ts'
import { without } from '../../../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../../../core/base/result.ts'
import type { BudgetQuestion } from '../../../../core/election/budgets/project-votes.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import { isNumbers, type NumbersQuestion } from '../../../../core/election/question-types.ts'
import { choiceCount } from '../../../../core/election/setup/questions.ts'
import { budgetsOf, toStoredPoints } from '../../../../core/ledger/paper/budget-totals.ts'
import { needsDetails } from '../../../../core/ledger/paper/paper-totals.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { withdrawalsOf } from '../../../../core/ledger/record/course.ts'
import { maxPaperPiles, pilesOf } from '../../../../core/ledger/record/piles.ts'
import type { ElectionRecord, PaperPile, PaperTotals } from '../../../../core/ledger/types.ts'
import { describeIssue } from '../../base/diagnostics/issue.ts'
import { say, type TranslatableMessage, textOf } from '../../base/diagnostics/message.ts'
import { problemLine } from '../../base/diagnostics/problem.ts'
import { type RefusalData, refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError } from '../../base/error.ts'
import { readBytesAs } from '../../base/files/read-write.ts'
import { count, oneLine } from '../../base/format/text.ts'
import { ARCHIVE_BYTES_MAX, PAPER_DIFFERENCES_MAX } from '../../base/limits.ts'
import { loadMapping } from '../../importing/tables/mapping-file.ts'
import { readStructured } from '../../importing/tables/yaml-or-json.ts'
import { totalIn } from '../../importing/voters/weights.ts'
import { readKnownBallots } from '../ballots/known.ts'
import { BALLOT_MAPPING, type BallotMapping } from '../ballots/mapping.ts'
import { choiceLabels, countPiledBallots, findImbalance, sheetOf } from './paper-figures.ts'
import { describeFaulty, readProjectBallots } from './paper-projects.ts'

/** The content of a count file. */
export interface PaperCountFile extends Pick<PaperTotals, 'ballots' | 'counts'> {
  readonly weight?: number | undefined
  readonly invalid?: readonly number[] | undefined
  /** The ballot file of each ranked or graded question, by the question's number from 1. */
  readonly rankings?: Readonly<Record<string, string>> | undefined
  /** The file with the mapping of such a ballot file, by the same number. */
  readonly mappings?: Readonly<Record<string, string>> | undefined
}

const COUNT = z
  .int({ error: ({ input }) => `${JSON.stringify(input)} is not a whole number, written with digits only` })
  .min(0)
/** A count in a field that `readStructured` leaves as text. */
const WRITTEN = z.preprocess(
  (text) => (typeof text === 'string' && /^\d+$/.test(text) ? Number(text) : text),
  COUNT,
)
const FILE = z.strictObject({
  ballots: COUNT,
  result: z.array(z.array(COUNT)),
  weight: WRITTEN.optional(),
  invalid: z.array(WRITTEN).optional(),
  rankings: z
    .record(z.string(), z.string(), 'expected a file for each question, such as {"1": "mayor.csv"}')
    .optional(),
  mappings: z.record(z.string(), z.string(), 'expected files, such as {"1": "mayor.json"}').optional(),
})

/** Returns the schema of a count whose votes are in the unit of a list with decimals. */
function createScaledSchema(scale: bigint): z.ZodType<z.infer<typeof FILE>> {
  const error = `expected a number of votes in steps of ${votesText(1, scale)} (write 1.250 as 1250 or as 1.2500)`
  const votes = z.preprocess((typed) => totalIn(typed, scale) ?? '', z.int({ error }))
  return FILE.extend({
    result: z.array(z.array(votes)),
    weight: votes.optional(),
    invalid: z.array(votes).optional(),
  })
}

/** Parses a count file; an error says what is wrong. `warn` gets numbers that may be misread. */
export function readPaperCount(
  bytes: Uint8Array,
  warn?: (line: string) => void,
  scale?: bigint,
): Result<PaperCountFile, CodedError<'totals-invalid'>> {
  const invalid = (detail: string): ReturnType<typeof readPaperCount> =>
    refuse('totals-invalid', `${detail}; write it like {"ballots": 312, "result": [[200, 112]]}`)

  const json = readStructured(bytes, warn)
  if (!json.ok) return invalid(json.error.detail)

  const parsed = (scale === undefined ? FILE : createScaledSchema(scale)).safeParse(json.value)
  if (!parsed.success) return invalid(describeIssue(parsed.error))

  const { result, ...rest } = parsed.data
  return ok({ ...rest, counts: result.map((row) => row.map(BigInt)) })
}

/** The paper ballots of one ranked or graded question, from a file. */
export interface PaperRankings {
  readonly piles: readonly PaperPile[]
  /** Number of further ballots in the file that are invalid, such as a scanner's overvotes. */
  readonly spoiled: number
  /** Says in English how the file was read, and what was left out. */
  readonly account: readonly string[]
  readonly warnings: readonly string[]
  /** Names the ballots that break the rule of a budget. */
  readonly faults?: readonly TranslatableMessage[]
}

/** Maximum number that a ballot can give an answer, because the ledger has one byte for it. */
export const PAPER_NUMBER_MAX = 255

/** Reads a ballot file for the ranked or graded question with this index, by its method and rule. */
export function readPaperRankings(
  bytes: Uint8Array,
  record: Pick<ElectionRecord, 'draft' | 'companion' | 'changes'>,
  index: number,
  mapping?: BallotMapping,
): Result<PaperRankings, RefusalData<string>> {
  const question = record.draft.questions[index] as NumbersQuestion
  const budget = budgetsOf(record)[index]
  const read = budget ? readBudgetPiles(bytes, budget) : readRankedPiles(bytes, record, index, mapping)
  const most = maxPaperPiles(question)
  if (!read.ok || read.value.piles.length <= most) return read
  return refusal(
    'totals-invalid',
    say.rankings.tooMany({ count: String(read.value.piles.length), most: String(most) }),
  )
}

function readBudgetPiles(
  bytes: Uint8Array,
  budget: BudgetQuestion,
): Result<PaperRankings, RefusalData<string>> {
  const read = readProjectBallots(bytes, budget)
  if (!read.ok) return read
  const { piles, faulty, account } = read.value
  const faults = describeFaulty(faulty, PAPER_DIFFERENCES_MAX)
  return ok({ piles: pilesOf(piles), spoiled: faulty.length, account, warnings: [], faults })
}

function readRankedPiles(
  ...[bytes, record, index, mapping]: Parameters<typeof readPaperRankings>
): Result<PaperRankings, RefusalData<string>> {
  const question = record.draft.questions[index] as NumbersQuestion
  // Schulze's method takes any numbers as they are, so it serves a question without a method.
  const { method = 'schulze', grades = [], settings } = statedMethod(question) ?? {}
  const rule = companionOf(record).rules?.questions[index]
  const withdrawals = withdrawalsOf(record).filter((withdrawal) => withdrawal.question === index)

  const read = readKnownBallots(bytes, {
    answers: question.answers,
    method,
    grades,
    mapping,
    withdrawn: withdrawals.map(({ answer }) => answer),
    points: settings?.most,
    mistakes: rule?.kind === 'ranked' ? rule.mistakes : undefined,
  })
  if (!read.ok) {
    const { code, detail, words = describeFault(detail) } = read.error
    return { ok: false, error: { code, detail: withoutOptions(detail), words, remedy: 'change-rankings' } }
  }

  const { ballots, spoiled, account, warnings } = read.value
  const piles = pilesOf(ballots.map((numbers) => ({ numbers, count: 1 })))
  const wrong = piles.flatMap(({ numbers }) => numbers).find((number) => number > PAPER_NUMBER_MAX)
  if (wrong !== undefined)
    return refusal('totals-invalid', say.rankings.tooHigh({ number: String(wrong), most: PAPER_NUMBER_MAX }))

  return ok({ piles, spoiled: spoiled.length, account, warnings: warnings.map(withoutOptions) })
}

/** Words a rare fault for a clerk, who has no options: it names the line, and the layout that is always understood. */
function describeFault(detail: string): TranslatableMessage {
  const line = /^line (\d+)/.exec(detail)?.[1] ?? 'none'
  return (t) => (t.tag === 'en' && !OPTION.test(detail) ? detail : t.rankings.unclear({ line }))
}

const OPTION = /(?:^| )--\w/

/** Rewords a reader's advice about options, because paper totals have none. A condition of the advice stays. */
function withoutOptions(message: string): string {
  const [finding, ...advice] = message.split(/(?=[.;] )/)
  const kept = advice.map((part) => part.replace(/^(\W+if .*), [^,]* --\w.*/i, '$1, change the file'))
  return finding + kept.filter((part) => !OPTION.test(part)).join('')
}

/** Totals, and lines that say how they were read from files. */
export interface ReadTotals {
  readonly totals: PaperTotals
  readonly account: readonly string[]
}

/**
 * Completes the count from `file` with its details. Fails if its figures do not add up. Invalid ballots are never
 * inferred, because a lost digit would become invalid ballots. Totals without details use them only for that check.
 */
export async function loadTotalsDetails(
  file: string,
  countFile: PaperCountFile,
  record: ElectionRecord,
  reporter: Reporter,
): Promise<ReadTotals> {
  const { ballots, counts, rankings = {}, mappings = {} } = countFile
  const isDetailed =
    (countFile.weight ?? countFile.invalid ?? countFile.rankings ?? countFile.mappings) !== undefined
  const fail = (detail: string): never => {
    throw new OfficeError('totals-invalid', `${file}: ${detail}`)
  }

  const misfit = describeWrongLength(counts, record)
  if (misfit !== undefined) fail(misfit)
  const { hasDetails, isWeighted } = sheetOf(record)
  const isPlain = !hasDetails || (!isDetailed && !needsDetails(record))
  // Without a total weight, the votes have nothing to add up to.
  if (isPlain && isWeighted && !isDetailed) return { totals: { ballots, counts }, account: [] }

  const fault = findCountFault(countFile, record, !isPlain)
  if (fault !== undefined) fail(fault)

  const weight = BigInt(countFile.weight ?? ballots)
  const account: string[] = []
  const invalid: bigint[] = []
  const numbers: (readonly PaperPile[])[] = []
  for (const i of record.draft.questions.keys()) {
    const name = rankings[i + 1]
    const mapped = mappings[i + 1]
    if (mapped !== undefined && budgetsOf(record)[i])
      fail(`question ${i + 1} is a budget, which takes no mapping; remove it`)
    const mapping =
      mapped === undefined ? undefined : await loadMapping(resolve(dirname(file), mapped), BALLOT_MAPPING)
    const read =
      name === undefined
        ? undefined
        : await readBytesAs(resolve(dirname(file), name), ARCHIVE_BYTES_MAX, (bytes) =>
            readPaperRankings(bytes, record, i, mapping),
          )

    const { piles = [], spoiled = 0 } = read ?? {}
    for (const line of read?.account ?? []) account.push(oneLine(`${name}: ${line}`))
    for (const line of [...(read?.warnings ?? []), ...(read?.faults ?? []).map(textOf)])
      reporter.warn(oneLine(`${name}: ${line}`))

    const inFile = countPiledBallots(piles) + spoiled
    const stated = countFile.invalid?.[i]
    if (inFile > ballots) fail(`"ballots" is ${ballots}, but ${name} has ${inFile}; count again`)
    if (stated !== undefined && stated < spoiled)
      fail(`"invalid" has ${stated}, but ${name} has ${count(spoiled, 'invalid ballot')}; include them`)
    invalid.push(BigInt(stated ?? spoiled))
    numbers.push(piles)
  }

  const totals = toStoredPoints(budgetsOf(record), { ballots, counts, details: { weight, invalid, numbers } })
  const imbalance = findImbalance(record, totals, !isPlain)
  if (imbalance !== undefined) fail(`${problemLine(imbalance)} ${ADD_INVALID}`)
  return { totals: isPlain ? { ballots, counts } : totals, account }
}

const ADD_INVALID = 'The field "invalid" is a list with their number for each question.'

/** Describes the first list of counts that does not fit its question, and names the choices in their order. */
function describeWrongLength(counts: PaperTotals['counts'], record: ElectionRecord): string | undefined {
  const { questions } = sheetOf(record)
  if (counts.length !== questions.length) return undefined
  for (const [i, question] of questions.entries()) {
    const given = counts[i]?.length ?? 0
    const needed = choiceCount(question)
    if (given === needed) continue

    const start = `question ${i + 1}: ${given} counts, there are ${needed} choices`
    if (needed === 0) return `${start}; write [] for a ranked or graded question`
    const names = choiceLabels(question, 'blank').map((name) => `"${oneLine(name)}"`)
    return `${start}; give them in this order: ${names.join(', ')}`
  }
  return undefined
}

/** Describes a field that a count lacks, or must not have. */
function findCountFault(
  countFile: PaperCountFile,
  record: ElectionRecord,
  needsFiles: boolean,
): string | undefined {
  const { ballots, counts, weight, invalid, rankings = {} } = countFile
  const { questions, isWeighted } = sheetOf(record)

  for (const [name, list] of Object.entries({ result: counts, invalid }))
    if (list !== undefined && list.length !== questions.length)
      return `"${name}" needs one entry for each question: it has ${list.length} for ${count(questions.length, 'question')}`
  if (isWeighted && ballots > 0 && weight === undefined)
    return 'voters have weights; add "weight", the total weight of all paper ballots, invalid ones included'

  const ranked = questions.flatMap((question, i) => (isNumbers(question) ? [i + 1] : []))
  const [unknown] = without(Object.keys(rankings), ranked.map(String))
  if (unknown !== undefined)
    return `"rankings" has "${oneLine(unknown)}", which is not the number of a ranked or graded question; count from 1`
  const [unused] = without(Object.keys(countFile.mappings ?? {}), Object.keys(rankings))
  if (unused !== undefined)
    return `"mappings" has "${oneLine(unused)}", but "rankings" has no such file; use the same number`

  const missing = ranked.find((number) => !(number in rankings) && (invalid?.[number - 1] ?? 0) !== ballots)
  if (missing === undefined || !needsFiles) return undefined
  return `question ${missing} needs a file with its paper ballots; add "rankings": {"${missing}": "ballots.csv"}`
}
