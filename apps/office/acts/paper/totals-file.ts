/** Reads a registrar's file with the count of the paper ballots, and plans its totals. A desk has a form instead. */

import { dirname, resolve } from 'node:path'
import * as z from 'zod'
import { votesText } from '../../../../client/format/votes.ts'
import { currentRecords } from '../../../../client/queries/group.ts'
import { without } from '../../../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../../../core/base/result.ts'
import { isNumbers } from '../../../../core/election/question-types.ts'
import { choiceCount } from '../../../../core/election/setup/questions.ts'
import { budgetsOf, toStoredPoints } from '../../../../core/ledger/paper/budget-totals.ts'
import { needsDetails } from '../../../../core/ledger/paper/paper-totals.ts'
import type { ElectionRecord, PaperPile, PaperTotals } from '../../../../core/ledger/types.ts'
import { describeIssue } from '../../base/diagnostics/issue.ts'
import { textOf } from '../../base/diagnostics/message.ts'
import { problemLine } from '../../base/diagnostics/problem.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError, ofFile } from '../../base/error.ts'
import { readBytesAs } from '../../base/files/read-write.ts'
import { count, oneLine } from '../../base/format/text.ts'
import { ARCHIVE_BYTES_MAX } from '../../base/limits.ts'
import { BALLOT_MAPPING } from '../../counting/ballots/mapping.ts'
import {
  type CountingSheet,
  choiceLabels,
  countPiledBallots,
  findImbalance,
  sheetOf,
} from '../../counting/paper/paper-figures.ts'
import { readPaperRankings } from '../../counting/paper/paper-files.ts'
import { loadMapping } from '../../importing/tables/mapping-file.ts'
import { readStructured } from '../../importing/tables/yaml-or-json.ts'
import { totalIn } from '../../importing/voters/weights.ts'
import { withReadTotals } from '../../network/queries/hidden-totals.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { SigningSession } from '../../network/session.ts'
import { timeAfter } from '../requests/send.ts'
import { readGroupForActs } from '../requests/subjects.ts'
import { checkTotals, joinTotals, planTotals } from './paper-count.ts'
import type { JointTotalsPlan } from './totals-plan.ts'

/** Plans the totals in the count file `name`. `account` says how the files of rankings that it names were read. */
export async function planCountedTotals(
  { client, key, reporter }: SigningSession,
  uuid: string,
  name: string,
  bytes: Uint8Array,
): Promise<JointTotalsPlan & { readonly account: readonly string[] }> {
  const { record, time } = await client.election(uuid)
  const now = timeAfter(time)
  requireCurrent([record])
  const warn = (line: string): void => reporter.warn(`${name}: ${oneLine(line)}`)
  const stated = ofFile(name, readPaperCount(bytes, warn, sheetOf({ record }).weightScale))
  const { totals, account } = await loadTotalsDetails(name, stated, record, reporter)

  const group = currentRecords(await readGroupForActs(client, uuid))
  const plan = planTotals(withReadTotals(record, key), key.publicKey, totals, now, group)
  if (!plan.isStated) checkTotals({ selected: [plan.member] }, { registrar: key.publicKey, now })
  return { ...joinTotals([plan]), account }
}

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

  const { questions, hasDetails, isWeighted } = sheetOf({ record })
  if (counts.length === questions.length) checkLengths(counts, questions, fail)
  const isPlain = !hasDetails || (!isDetailed && !needsDetails(record))
  // Without a total weight, the votes have nothing to add up to.
  if (isPlain && isWeighted && !isDetailed) return { totals: { ballots, counts }, account: [] }

  const fault = findCountFault(countFile, record, !isPlain)
  if (fault !== undefined) fail(fault)

  const weight = BigInt(countFile.weight ?? ballots)
  const pathOf = (name: string): string => resolve(dirname(file), name)
  const account: string[] = []
  const invalid: bigint[] = []
  const numbers: (readonly PaperPile[])[] = []
  for (const i of questions.keys()) {
    const name = rankings[i + 1]
    const mapped = mappings[i + 1]
    if (mapped !== undefined && budgetsOf(record)[i])
      fail(`question ${i + 1} is a budget, which takes no mapping; remove it`)
    const mapping = mapped === undefined ? undefined : await loadMapping(pathOf(mapped), BALLOT_MAPPING)
    const read =
      name === undefined
        ? undefined
        : await readBytesAs(pathOf(name), ARCHIVE_BYTES_MAX, (bytes) =>
            readPaperRankings(bytes, record, i, mapping),
          )

    const { piles = [], spoiled = 0, account: lines = [], warnings = [], faults = [] } = read ?? {}
    for (const line of lines) account.push(oneLine(`${name}: ${line}`))
    for (const line of [...warnings, ...faults.map(textOf)]) reporter.warn(oneLine(`${name}: ${line}`))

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
  if (imbalance) fail(`${problemLine(imbalance)} ${ADD_INVALID}`)
  return { totals: isPlain ? { ballots, counts } : totals, account }
}

const ADD_INVALID = 'The field "invalid" is a list with their number for each question.'

/** Fails for the first list of counts that does not fit its question, and names the choices in their order. */
function checkLengths(
  counts: PaperTotals['counts'],
  questions: CountingSheet['questions'],
  fail: (detail: string) => never,
): void {
  for (const [i, question] of questions.entries()) {
    const given = counts[i]!.length
    const needed = choiceCount(question)
    if (given === needed) continue

    const start = `question ${i + 1}: ${given} counts, there are ${needed} choices`
    if (needed === 0) fail(`${start}; write [] for a ranked or graded question`)
    const names = choiceLabels(question, 'blank').map((name) => `"${oneLine(name)}"`)
    fail(`${start}; give them in this order: ${names.join(', ')}`)
  }
}

/** Describes a field that a count lacks, or must not have. */
function findCountFault(
  countFile: PaperCountFile,
  record: ElectionRecord,
  needsFiles: boolean,
): string | undefined {
  const { ballots, counts, weight, invalid, rankings = {} } = countFile
  const { questions, isWeighted } = sheetOf({ record })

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
