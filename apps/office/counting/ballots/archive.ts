/**
 * Reads the ballots of a ranked or graded question from the result in a Belenios archive. It does not verify
 * them; `psephos audit` does.
 */

import { fromUtf8, jsonOf, ok, present, type Result, refuse, toHex } from '../../../../core/base/index.ts'
import {
  archiveDirectory,
  isNamedByItsHash,
  parseEvent,
  parseSetup,
} from '../../../../core/election/index.ts'
import {
  type AnyElection,
  exchangeIn,
  isNumbers,
  type NumbersQuestion,
  parseAnyElection,
  statedMethod,
} from '../../../../core/election/internal.ts'
import { oneLine } from '../../base/format/text.ts'
import { KINDS } from './kinds.ts'
import { asBallots } from './plain-lists.ts'
import type { FileRankings, RankingsRejection } from './rankings.ts'

/** Whether these bytes begin like a Belenios archive. */
export function isArchive(bytes: Uint8Array): boolean {
  return fromUtf8(bytes.subarray(0, 9)) === 'BELENIOS\0'
}

interface Ranked {
  readonly number: number
  readonly question: NumbersQuestion
  readonly rows: unknown
  readonly election: AnyElection
  readonly voters: number
}

/**
 * Reads the votes for the question with this `number`, counted from 1. `number` may be undefined if only one
 * question is ranked or graded.
 */
export function readArchivedRankings(
  bytes: Uint8Array,
  number: number | undefined,
): Result<FileRankings, RankingsRejection> {
  const questions = findRankedQuestions(bytes)
  if (!questions.ok) return questions

  const [question, ...others] = questions.value.filter(
    (ranked) => number === undefined || ranked.number === number,
  )
  const listed = questions.value
    .map((ranked) => `${ranked.number} "${oneLine(ranked.question.question)}"`)
    .join(', ')
  if (question === undefined || others.length > 0)
    return refuse(
      'rankings-invalid',
      listed === ''
        ? 'voters ranked or graded nothing in this election; psephos audit shows its result'
        : `these questions are ranked or graded: ${listed}; choose one with --question`,
    )

  const { question: asked, rows } = question
  const { answers } = asked
  const isEmpty = Array.isArray(rows) && rows.length === 0
  const ballots = isEmpty ? [] : asBallots(rows)
  if (ballots === undefined || ballots.some((ballot) => ballot.length !== answers.length))
    return refuse('rankings-invalid', `the result of question ${question.number} is malformed`)

  const stated = statedMethod(asked)
  const grades = findGrades(asked)
  return ok({
    title: asked.question,
    answers,
    ballots,
    ...(stated?.settings.seats !== undefined && { seats: stated.settings.seats }),
    ...present({ grades }),
    ...(stated !== undefined && {
      method: stated.method,
      settings: stated.settings,
      kind: KINDS[stated.method],
    }),
    ...(stated?.hasLot && { hasLot: true }),
    archived: { ...question.election, index: question.number - 1 },
    elections: [question.election.uuid],
    voters: question.voters,
    account: [
      'the electronic ballots that the archive states; psephos audit proves them',
      ...(stated?.hasLot ? ['without the lot that decides a tie; give its order with --tie-order'] : []),
    ],
  })
}

/**
 * Returns the names of a question's grades. They are found as the only array of strings in the question's
 * `extra` field.
 */
function findGrades({ extra }: NumbersQuestion): readonly string[] | undefined {
  return Object.values(Object(jsonOf(extra ?? ''))).find(isTexts)
}

function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.length > 0 && value.every((item) => typeof item === 'string')
}

/** Returns the election of an archive, even without a result; undefined if the archive is malformed. */
export function findArchivedElection(bytes: Uint8Array): AnyElection | undefined {
  const parts = splitArchive(bytes)
  return parts.ok ? parts.value.election : undefined
}

interface ArchiveParts {
  readonly election: AnyElection | undefined
  /** These return JSON texts, which are empty if the archive lacks them. */
  readonly roll: () => string
  readonly result: () => string
}

function splitArchive(bytes: Uint8Array): Result<ArchiveParts, RankingsRejection> {
  const directory = archiveDirectory(bytes)
  if (!directory.ok) return directory
  const { files } = directory.value

  const findText = (hash: Uint8Array | undefined): string => {
    const name = hash === undefined ? '' : toHex(hash)
    const file = files.find(
      (entry) => entry.kind === 'data' && entry.hash === name && isNamedByItsHash(entry),
    )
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
  return ok({
    election: election.ok ? election.value : undefined,
    roll: () => (setup.ok ? findText(setup.value.credentials) : ''),
    result: () => findPayload('Result'),
  })
}

function findRankedQuestions(bytes: Uint8Array): Result<readonly Ranked[], RankingsRejection> {
  const parts = splitArchive(bytes)
  if (!parts.ok) return parts
  const { election } = parts.value
  const result = parts.value.result()
  if (result === '')
    return refuse(
      'rankings-invalid',
      'this election has no result yet; if a copy corrects it, give the archive of the copy',
    )

  const rows = (jsonOf(result) as { result?: unknown } | undefined)?.result
  if (election === undefined || !Array.isArray(rows))
    return refuse('rankings-invalid', 'the archive is malformed; psephos audit says where')
  if (exchangeIn(election.questions) !== undefined)
    return refuse('rankings-invalid', 'this is an exchange of credentials, in which nobody ranked anything')

  const roll = jsonOf(parts.value.roll())
  const voters = Array.isArray(roll) ? roll.length : 0
  return ok(
    election.questions.flatMap((question, i) =>
      isNumbers(question) ? [{ number: i + 1, question, rows: rows[i], election, voters }] : [],
    ),
  )
}
