/**
 * Reads and publishes the totals of the paper ballots. Registrars report these totals after the election has
 * closed.
 */

import type { CertifiedGenesis } from '../../../client/index.ts'
import { isNumbers } from '../../../core/election/index.ts'
import {
  agreedTotals,
  areSameTotals,
  type ElectionRecord,
  faultOfTotals,
  type PaperTotals,
  signTransaction,
} from '../../../core/ledger/index.ts'
import { OfficeError } from '../error.ts'
import { readBytesAs } from '../files.ts'
import { PAPER_COUNT_BYTES_MAX, PAPER_DIFFERENCES_MAX } from '../limits.ts'
import { warn } from '../message.ts'
import { nameOf } from '../names.ts'
import { type OfficeOptions, withOffice } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { oneLine } from '../text.ts'
import { sendAndWait } from '../transact.ts'
import {
  type CountingSheet,
  differencesOf,
  type Figure,
  figuresOf,
  labelParts,
  type RowWords,
  sheetOf,
} from './paper-figures.ts'
import { type ReadTotals, readPaperCount, totalsFrom } from './paper-files.ts'
import { type Fate, fateOf, lastTotals, revealsVotes, rivalTotals } from './paper-standing.ts'

export interface StatedCount {
  readonly totals: PaperTotals
  /** The registrar's name. */
  readonly by: string
  readonly record: ElectionRecord
  readonly genesis: CertifiedGenesis
  readonly fate: Fate
}

/** Reads totals from a file, and publishes them like {@link statePaperTotals}. */
export async function statePaperCount(
  uuid: string,
  file: string,
  options: OfficeOptions,
  prompter: Prompter,
): Promise<StatedCount> {
  const count = await readBytesAs(file, PAPER_COUNT_BYTES_MAX, (bytes) =>
    readPaperCount(bytes, (line) => prompter.warn(`${file}: ${oneLine(line)}`)),
  )
  const totalsFor = async (record: ElectionRecord): Promise<ReadTotals> => {
    const read = await totalsFrom(file, count, record, prompter)
    if (revealsVotes(read.totals)) warn(prompter, (t) => t.revealingTotals)
    return read
  }
  return state(uuid, totalsFor, options, prompter)
}

/**
 * Publishes a registrar's totals of the paper ballots. Does nothing if the registrar has already published
 * the same totals, unless the registrars have since agreed on different ones. The caller must first warn the
 * registrar if the totals reveal votes.
 */
export function statePaperTotals(
  uuid: string,
  totals: PaperTotals,
  options: OfficeOptions,
  prompter: Prompter,
): Promise<StatedCount> {
  return state(uuid, async () => ({ totals, account: [] }), options, prompter)
}

function state(
  uuid: string,
  totalsFor: (record: ElectionRecord) => Promise<ReadTotals>,
  options: OfficeOptions,
  prompter: Prompter,
): Promise<StatedCount> {
  return withOffice(
    'registrar',
    options,
    prompter,
    async (connection, { publicKey, privateKey }, genesis) => {
      const by = nameOf(genesis, 'registrar', publicKey)
      const { record } = await connection.client.election(uuid)
      const { totals, account } = await totalsFor(record)
      const fault = totals.details && faultOfTotals(record, totals)
      if (fault !== undefined) throw new OfficeError('totals-invalid', fault)
      const sheet = sheetOf(record)
      if (sheet.hasDetails && totals.details === undefined) prompter.warn(WITHOUT_RANKINGS)
      const last = lastTotals(record, publicKey)
      const outcome = (now: ElectionRecord): StatedCount => {
        return { totals, by, record: now, genesis, fate: fateOf(now, lastTotals(now, publicKey)!) }
      }
      const isSame = last !== undefined && areSameTotals(last.totals, totals)
      if (isSame && fateOf(record, last) !== 'overruled') return outcome(record)
      const agreed = agreedTotals(record)
      const understood = [
        ...account,
        `${totals.ballots} paper ballots of the election "${oneLine(record.draft.name)}":`,
        ...countLines(sheet, totals),
        ...(last === undefined || isSame
          ? []
          : [
              `This replaces your earlier count of ${last.totals.ballots} ballots:`,
              ...countLines(sheet, last.totals),
            ]),
        ...(agreed === undefined || areSameTotals(agreed, totals)
          ? []
          : [
              `The registrars have agreed on another count, of ${agreed.ballots} ballots:`,
              ...countLines(sheet, agreed),
            ]),
        ...rivalTotals(record, publicKey, totals).flatMap((stated) => {
          const name = nameOf(genesis, 'registrar', record.draft.registrars[stated.registrar]!)
          return [
            `${oneLine(name)} has stated other totals:`,
            ...differenceLines(sheet, totals, stated.totals),
          ]
        }),
        ...(totals.details?.numbers.some((piles) => piles.length > 0) ? [PUBLISHED] : []),
      ]
      if (!(await prompter.confirms(understood)))
        throw new OfficeError(
          'not-confirmed',
          'no count was stated; correct the totals, then state them again',
        )
      const number = (last?.number ?? 0) + 1
      const body = { kind: 'paperTotals', uuid, registrar: publicKey, number, totals } as const
      const transaction = signTransaction(connection.trust.networkId, body, privateKey)
      const isStated = (read: ElectionRecord): boolean => (lastTotals(read, publicKey)?.number ?? 0) >= number
      const after = await sendAndWait(connection, uuid, [transaction], isStated, options.timeout)
      if (!areSameTotals(lastTotals(after.record, publicKey)!.totals, totals))
        throw new OfficeError(
          'stale-totals',
          'an earlier count of yours became final first; state these totals again',
        )
      return outcome(after.record)
    },
  )
}

const WITHOUT_RANKINGS =
  'this count lacks the rankings and grades on paper, so the result will name no winner for them; ' +
  'add "rankings" to the file (psephos election paper --help)'
const PUBLISHED = 'Each of these rankings and grades becomes public when you state the count.'

const WORDS: RowWords = {
  ballots: 'paper ballots',
  weight: 'their total weight',
  blank: '(blank)',
  invalid: '(invalid)',
  emptyOrInvalid: '(empty or invalid)',
}

function figureText(sheet: CountingSheet, figure: Figure): string {
  const label = oneLine(labelParts(sheet, figure, WORDS).join(', '))
  const { kind, value } = figure
  return kind === 'pile' && value !== undefined ? `${value} x ${label}` : `${label}: ${value ?? 'missing'}`
}

function countLines(sheet: CountingSheet, totals: PaperTotals): readonly string[] {
  const figures = figuresOf(sheet, totals)
  const weight = figures.filter(({ kind }) => kind === 'weight').map((one) => `  ${figureText(sheet, one)}`)
  const questions = sheet.questions.flatMap((question, i) => [
    `  ${oneLine(question.question)}`,
    ...figures.filter((one) => one.question === i).map((one) => `    ${figureText(sheet, one)}`),
    ...(isNumbers(question) && totals.details === undefined ? ['    not part of this count'] : []),
  ])
  return [...weight, ...questions]
}

function differenceLines(sheet: CountingSheet, own: PaperTotals, other: PaperTotals): readonly string[] {
  const differences = differencesOf(sheet, own, other)
  const lines = differences.slice(0, PAPER_DIFFERENCES_MAX).map((one) => {
    const place = one.question === undefined ? '' : `question ${one.question + 1}, `
    return `  ${place}${figureText(sheet, one)} (theirs: ${one.other ?? 'missing'})`
  })
  const more = differences.length - lines.length
  return more === 0 ? lines : [...lines, `  and ${more} more`]
}
