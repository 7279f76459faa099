/** Shows a voter the election's name, its special terms, and the parties that the voter must trust. */

import type { Custody } from '../../../client/api/custody.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult, type ClientError } from '../../../client/error.ts'
import { type Member, memberOf } from '../../../client/group/member.ts'
import { compact } from '../../../core/base/lists.ts'
import { ok, type Result } from '../../../core/base/result.ts'
import { isUpcoming, takesBallots } from '../../../core/ledger/record/status.ts'
import { unusualFacts } from '../../office/acts/draft/card.ts'
import { custodyText } from '../../office/acts/draft/custody.ts'
import { briefTime, machineTimeZone } from '../../office/base/format/local-time.ts'
import { count, oneLine } from '../../office/base/format/text.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { listNotices } from '../../office/voting/paper.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe, type TextSpan } from '../layout/layout.ts'
import { FINALITY_TIMEOUT_S, OPENING_WAIT_MS } from '../limits.ts'

export type ElectionRead = Result<Member, ClientError>

/**
 * Reads an election unless it is known, introduces it, and returns it. A voter can go on if no peer says who
 * can decrypt.
 */
export async function introduceElection(
  client: Client,
  uuid: string,
  known: Member | undefined,
  context: Pick<CommandContext, 'show'>,
): Promise<ElectionRead> {
  const readAndShow = async (): Promise<ElectionRead> => {
    const read = known ? ok(known) : await asResult(fetchMember(client, uuid))
    if (!read.ok) return read
    const member = read.value
    const until = takesBallots(member) ? `, open until ${briefTime(member.closesAt, machineTimeZone())}` : ''
    context.show(atTerminal(oneLine(member.title) + until), ...listNotices(member))
    return read
  }
  const [read, custody] = await Promise.all([readAndShow(), asResult(client.custody(uuid))])

  const full = custody.ok
    ? custodyText(custody.value)
    : [`could not find out who can decrypt: ${custody.error.detail}`]
  const isOpen = read.ok && takesBallots(read.value)
  const brief = custody.ok ? trustLines(custody.value) : full
  context.show(inPipe(...full), atTerminal(...(isOpen ? brief : [])))
  return read
}

/** Says who could read a ballot, and who decides which ballots count. Most elections need only two lines. */
export function trustLines(custody: Custody): readonly (readonly TextSpan[])[] {
  const { loneValidator: lone, registrars, registrarThreshold } = custody
  const rollLine =
    registrarThreshold === 1
      ? `One registrar alone decides who may vote: ${namesText(registrars)}.`
      : `${registrarThreshold} of its ${registrars.length} registrars together decide who may vote.`
  return compact([
    secrecyLine(custody),
    lone !== undefined && warning(`one institution alone could leave out ballots: ${oneLine(lone)}.`),
    [rollLine],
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

function namesText(names: readonly string[]): string {
  return oneLine(names.length > 2 ? `${names[0]} or ${names.length - 1} others` : names.join(' or '))
}

function warning(text: string): readonly TextSpan[] {
  return [{ state: 'warn', text: 'warning:' }, ` ${text}`]
}

/** Reads an election. Waits for the opening if the chain's time is at most {@link OPENING_WAIT_MS} before it. */
export async function awaitOpening(
  client: Client,
  uuid: string,
  context: Pick<CommandContext, 'progress'>,
): Promise<Member> {
  const member = await fetchMember(client, uuid)
  const leftMs = member.opensAt - member.time
  if (!isUpcoming(member) || member.awaitsOpening || leftMs > OPENING_WAIT_MS) return member
  context.progress(`waiting for the election to open, in ${count(Math.ceil(leftMs / 1000), 'second')}`)
  return memberOf(
    await client.waitFor(uuid, (later) => !isUpcoming(later), leftMs + FINALITY_TIMEOUT_S * 1000),
  )
}
