/**
 * Reads the ballots of a ranked or graded question from the result in a Belenios archive. It does not verify
 * them; `psephos audit` does.
 */

import { fromUtf8, jsonOf, toHex } from '../../../../core/base/bytes.ts'
import { compact } from '../../../../core/base/lists.ts'
import type { Result } from '../../../../core/base/result.ts'
import { isTexts } from '../../../../core/base/unknown.ts'
import type { ArchiveFile } from '../../../../core/election/archive/archive.ts'
import { archiveDirectory, isNamedByHash } from '../../../../core/election/archive/read-archive.ts'
import { parseEvent, parseSetup } from '../../../../core/election/archive/read-events.ts'
import { exchangeIn } from '../../../../core/election/exchange/exchange.ts'
import { parseAnyElection } from '../../../../core/election/formats/election-json.ts'
import { statedMethod } from '../../../../core/election/numbers/stated-method.ts'
import {
  type AnyElection,
  isNumbers,
  type NumbersQuestion,
} from '../../../../core/election/question-types.ts'
import { catchRejection, orReject } from '../../base/diagnostics/rejection.ts'
import { oneLine } from '../../base/format/text.ts'
import { KINDS } from './kinds.ts'
import { asBallots } from './plain-lists.ts'
import { type FileRankings, type RankingsRejection, rejectFile } from './rankings.ts'

/** Whether these bytes begin like a Belenios archive. */
export function isArchive(bytes: Uint8Array): boolean {
  return fromUtf8(bytes.subarray(0, 9)) === 'BELENIOS\0'
}

/**
 * Reads the votes for the question with this `number`, counted from 1. `number` may be undefined if only one
 * question is ranked or graded.
 */
export function readArchivedRankings(
  bytes: Uint8Array,
  number: number | undefined,
): Result<FileRankings, RankingsRejection> {
  return catchRejection(() => {
    const parts = splitArchive(orReject(archiveDirectory(bytes)).files)
    const { election } = parts
    const result = parts.result()
    if (result === '')
      rejectFile('this election has no result yet; if a copy corrects it, give the archive of the copy')
    const rows = (jsonOf(result) as { result?: unknown } | undefined)?.result
    if (!election || !Array.isArray(rows)) rejectFile('the archive is malformed; psephos audit says where')
    if (exchangeIn(election.questions))
      rejectFile('this is an exchange of credentials, in which nobody ranked anything')

    const { index, question } = chooseQuestion(election, number)
    const { question: title, answers, extra = '' } = question
    const row: unknown = rows[index]
    const ballots = Array.isArray(row) && row.length === 0 ? [] : asBallots(row)
    if (!ballots?.every((ballot) => ballot.length === answers.length))
      rejectFile(`the result of question ${index + 1} is malformed`)

    const { method, settings, hasLot } = statedMethod(question) ?? {}
    const roll = jsonOf(parts.roll())
    return {
      title,
      answers,
      ballots,
      seats: settings?.seats,
      // The names of the grades are the only array of strings in the field `extra`.
      grades: Object.values(Object(jsonOf(extra)))
        .filter(isTexts)
        .find(({ length }) => length > 0),
      method,
      settings,
      kind: method && KINDS[method],
      hasLot,
      archived: { ...election, index },
      elections: [election.uuid],
      voters: Array.isArray(roll) ? roll.length : 0,
      account: compact([
        'the electronic ballots that the archive states; psephos audit proves them',
        hasLot && 'without the lot that decides a tie; give its order with --tie-order',
      ]),
    }
  })
}

function chooseQuestion(
  { questions }: AnyElection,
  wanted: number | undefined,
): { readonly index: number; readonly question: NumbersQuestion } {
  const ranked = questions.flatMap((question, index) => (isNumbers(question) ? { index, question } : []))
  const [chosen, other] = ranked.filter(({ index }) => wanted === undefined || index + 1 === wanted)
  if (chosen && !other) return chosen

  const listed = ranked
    .map(({ index, question }) => `${index + 1} "${oneLine(question.question)}"`)
    .join(', ')
  rejectFile(
    listed === ''
      ? 'voters ranked or graded nothing in this election; psephos audit shows its result'
      : `these questions are ranked or graded: ${listed}; choose one with --question`,
  )
}

/** Returns the election of an archive, even without a result; undefined if the archive is malformed. */
export function findArchivedElection(bytes: Uint8Array): AnyElection | undefined {
  const directory = archiveDirectory(bytes)
  return directory.ok ? splitArchive(directory.value.files).election : undefined
}

interface ArchiveParts {
  readonly election: AnyElection | undefined
  /** These return JSON texts, which are empty if the archive lacks them. */
  readonly roll: () => string
  readonly result: () => string
}

function splitArchive(files: readonly ArchiveFile[]): ArchiveParts {
  const findText = (hash: Uint8Array | undefined): string => {
    const name = hash && toHex(hash)
    const file = files.find((entry) => entry.kind === 'data' && entry.hash === name && isNamedByHash(entry))
    return (file && fromUtf8(file.content)) ?? ''
  }

  const findPayload = (type: string): string => {
    for (const file of files) {
      const event = file.kind === 'event' ? parseEvent(fromUtf8(file.content) ?? '') : undefined
      if (event?.ok && event.value.type === type) return findText(event.value.payload)
    }
    return ''
  }

  const setup = parseSetup(findPayload('Setup'))
  const election = setup.ok ? parseAnyElection(findText(setup.value.election)) : setup
  return {
    election: election.ok ? election.value : undefined,
    roll: () => (setup.ok ? findText(setup.value.credentials) : ''),
    result: () => findPayload('Result'),
  }
}
