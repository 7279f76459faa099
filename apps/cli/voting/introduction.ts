/** Shows a voter the election's name, its special terms, and the parties that the voter must trust. */

import type { Custody } from '../../../client/api/custody.ts'
import { courseLines, withdrawalLines } from '../../../client/changes/lines.ts'
import { countingLine, originLines } from '../../../client/changes/provisions.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult, type ClientError } from '../../../client/error.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { compact } from '../../../core/base/lists.ts'
import { ok, type Result } from '../../../core/base/result.ts'
import { closingOf, provisionsOf, withdrawalsOf } from '../../../core/ledger/record/course.ts'
import { takesBallots } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { unusualFacts } from '../../office/acts/draft/card.ts'
import { custodyText } from '../../office/acts/draft/custody.ts'
import { ENGLISH_CHANGES } from '../../office/base/format/english.ts'
import { briefTime, machineTimeZone } from '../../office/base/format/local-time.ts'
import { oneLine } from '../../office/base/format/text.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe, type TextSpan } from '../layout/layout.ts'

export type ElectionRead = Result<CertifiedElection, ClientError>

/**
 * Reads an election unless it is known, introduces it, and returns it. A voter can go on if no peer says who
 * can decrypt.
 */
export async function introduceElection(
  client: Client,
  uuid: string,
  known: CertifiedElection | undefined,
  context: Pick<CommandContext, 'show'>,
): Promise<ElectionRead> {
  const readAndShow = async (): Promise<ElectionRead> => {
    const read = known ? ok(known) : await asResult(client.election(uuid))
    if (read.ok) context.show(atTerminal(headingOf(read.value.record)), ...listNotices(read.value.record))
    return read
  }
  const [read, custody] = await Promise.all([readAndShow(), asResult(client.custody(uuid))])

  const full = custody.ok
    ? custodyText(custody.value)
    : [`could not find out who can decrypt: ${custody.error.detail}`]
  const isOpen = read.ok && takesBallots(read.value.record)
  const brief = custody.ok ? trustLines(custody.value) : full
  context.show(inPipe(...full), atTerminal(...(isOpen ? brief : [])))
  return read
}

function headingOf(record: ElectionRecord): string {
  const name = oneLine(record.draft.name)
  return takesBallots(record)
    ? `${name}, open until ${briefTime(closingOf(record), machineTimeZone())}`
    : name
}

/** Returns the changes and provisions of an open election that could change a voter's choice. */
function listNotices(record: ElectionRecord): readonly string[] {
  if (!takesBallots(record)) return []

  const changes = [originLines, courseLines, withdrawalLines].flatMap((of) => of(record, ENGLISH_CHANGES))

  const { oneBallot, returnCodes } = provisionsOf(record)
  return compact([
    ...changes.map(oneLine),
    withdrawalsOf(record).length > 0 &&
      'A ballot for a withdrawn candidate stays valid, but cannot elect that candidate. ' +
        'In a ranking, your later choices move up.',
    countingLine(record, ENGLISH_CHANGES),
    oneBallot && 'You can cast only one ballot. You cannot change it afterwards.',
    returnCodes &&
      'Keep your letter at hand: after casting, you compare check numbers with it. ' +
        'If you see none, or others, call the office before the vote ends.',
  ])
}

/** Says who could read a ballot, and who decides which ballots count. Most elections need only two lines. */
export function trustLines(custody: Custody): readonly (readonly TextSpan[])[] {
  const { loneValidator: lone } = custody
  return compact([
    secrecyLine(custody),
    lone !== undefined && warning(`one institution alone could leave out ballots: ${oneLine(lone)}.`),
    rollLine(custody),
    ...unusualFacts(custody).map((fact) => [fact]),
  ])
}

function secrecyLine({ alone, outsideSuffice, mandatory, members, threshold }: Custody): readonly TextSpan[] {
  if (alone.length > 0)
    return warning(`one trustee alone could read your ballot: ${namesText(alone.map(({ name }) => name))}.`)
  if (outsideSuffice) return warning('outside trustees, perhaps all one person, could read your ballot.')
  const needed = mandatory.length + Math.min(threshold, members.length)
  const total = mandatory.length + members.length
  return [`${needed < total ? `${needed} of its` : 'Its'} ${total} trustees together could read your ballot.`]
}

function rollLine({ registrars, registrarThreshold }: Custody): readonly TextSpan[] {
  if (registrarThreshold === 1) return [`One registrar alone decides who may vote: ${namesText(registrars)}.`]
  return [`${registrarThreshold} of its ${registrars.length} registrars together decide who may vote.`]
}

function namesText(names: readonly string[]): string {
  return oneLine(names.length > 2 ? `${names[0]} or ${names.length - 1} others` : names.join(' or '))
}

function warning(text: string): readonly TextSpan[] {
  return [{ state: 'warn', text: 'warning:' }, ` ${text}`]
}
