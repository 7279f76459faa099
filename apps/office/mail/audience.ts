/**
 * Finds the people to whom a mailing writes. A voter with a spare code gets it only on request, because the mailbox
 * may have leaked the first code. A proxy's code is never sent, because the address is the voter's. Both rules
 * also hold for the codes that a corrected copy has taken over.
 */

import { join } from 'node:path'
import type { Client } from '../../../client/connection/client.ts'
import { currentRecords, type ElectionGroup } from '../../../client/queries/group.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { hasFields, indexBy } from '../../../core/base/collections.ts'
import { present } from '../../../core/base/present.ts'
import { isUpcoming, takesBallots } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { fetchVoterGroup, findVoter, withRegistersOf } from '../acts/code-change/named-voter.ts'
import { wrongSetting } from '../base/diagnostics/refusal.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { OfficeError, usageError } from '../base/error.ts'
import { oneLine } from '../base/format/text.ts'
import { extractAddress } from '../importing/voters/addresses/mail-addresses.ts'
import type { ListedPerson } from '../importing/voters/directory.ts'
import { isPaperGroup } from '../network/queries/papers.ts'
import { registerIn } from '../register/codes/credentials-file.ts'
import type { RegisterEntry } from '../register/codes/register.ts'
import { findOwnSpare, loadVoterRegister, type VoterRegister } from '../register/codes/voter-register.ts'
import { REGISTERS_FILE } from '../register/rolls/series/registers.ts'
import { type Participant, readParticipation } from '../register/turnout/participation.ts'
import { readPeople } from '../register/turnout/registered-list.ts'
import { areBallotsFinal, readdress, selectCounted } from './cast.ts'
import { type MailRecipient, readRecipients } from './recipients.ts'
import type { MailRecord, MailState } from './record.ts'
import { isInvitation, type Mailing } from './text.ts'

export interface AudienceOptions {
  readonly mailing: Mailing
  /** The directory of the voting codes. */
  readonly directory: string
  /** For `cast`, the path of this registrar's own list of voters. */
  readonly addresses?: string
  /** The registers of corrected ballot papers. */
  readonly otherRegisters?: readonly string[]
  /** The name, number or address of the only recipient, and that voter's new address. */
  readonly voter?: string
  readonly address?: string
}

/** A voter who has not got the e-mail. `sending` means that the log cannot tell. */
export interface MissedVoter extends Omit<ListedPerson, 'earlier'> {
  readonly state: Exclude<MailState['what'], 'handed'> | 'no-address' | 'spare-code'
  /** The mail server's answer. */
  readonly reason?: string
}

export interface Audience {
  readonly group: ElectionGroup
  /** The election, or the ballot paper that is furthest behind. */
  readonly record: ElectionRecord
  readonly recipients: readonly MailRecipient[]
  /** The voters to whom no mailing writes. */
  readonly skipped: readonly MissedVoter[]
  /** The voter of the example. Like `skipped`, it does not depend on who has voted. */
  readonly specimen: MailRecipient
}

/** Whether a mailing may be sent now. Reminders need an open election, and `cast` must wait for the count. */
export function isMailingInTime(
  mailing: Mailing,
  slowest: ElectionRecord | undefined,
  records: readonly ElectionRecord[],
): boolean {
  if (mailing === 'cast') return areBallotsFinal(records)
  return takesBallots(slowest) || (isUpcoming(slowest) && isInvitation(mailing))
}

/** Returns the recipients who have not voted, neither online nor on paper. */
export function selectAbsent(
  recipients: readonly MailRecipient[],
  people: readonly Participant[],
): readonly MailRecipient[] {
  const absent = new Set(people.filter(({ way }) => way === 'none').map(({ credential }) => credential))
  return recipients.filter(({ voter, first = voter }) => absent.has(first))
}

/** Returns each voter whose code has changed, by the first public credential in hexadecimal. */
export function indexChanged(register: VoterRegister | undefined): ReadonlyMap<string, RegisterEntry> {
  const people = register?.changes.flatMap(({ person }) => (person && register.find(person)) ?? []) ?? []
  const changed = people.filter((person) => hasFields(register!.status(person)))
  return indexBy(changed, (person) => toHex(person.credentialOf()))
}

export function toMissed(
  { name, id, address, email }: MailRecipient,
  state: MissedVoter['state'],
  reason?: string,
): MissedVoter {
  return { name, ...present({ id, email: address ?? email, reason }), state }
}

/** The mailings whose recipients depend on who has voted. */
const SELECTIONS: Partial<Record<Mailing, typeof selectCounted>> = {
  absent: selectAbsent,
  cast: selectCounted,
}

/** Reads an election, and the voters of its register with the codes that are valid now. */
export async function fetchAudience(
  client: Client,
  id: string,
  options: AudienceOptions,
  logged: MailRecord,
  reporter: Reporter,
): Promise<Audience> {
  const { mailing, directory, otherRegisters = [], voter, address, addresses } = checkOptions(options)
  const group = await fetchVoterGroup(client, id)
  const records = currentRecords(group)
  const record = records.find(isUpcoming) ?? records.find(takesBallots) ?? records[0]!
  const file = isPaperGroup(group) ? join(directory, REGISTERS_FILE) : await registerIn(directory)
  const register = await withRegistersOf(client, group, [file, ...otherRegisters], loadVoterRegister)
  // A voter with a new code is told of a ballot like any other.
  const changed = indexChanged(addresses ? undefined : register)

  const registered = await readRecipients(directory, logged.addresses, register.added)
  const everybody = addresses ? readdress(registered, await readPeople(addresses, [file])) : registered
  const reachable: MailRecipient[] = []
  const skipped: MissedVoter[] = []
  for (const listed of voter === undefined ? everybody : [findVoter(everybody, voter)]) {
    const person = changed.get(listed.voter)
    const { revoked } = person ? register.status(person) : {}
    if (revoked === 'removed') continue

    const spare = person && findOwnSpare(register, person)
    const holder = spare ? { ...listed, first: listed.voter, voter: toHex(spare.credentialOf()) } : listed
    const recipient = {
      ...holder,
      ...present({ address: address ?? (addresses ? undefined : logged.addresses.get(holder.voter)) }),
    }
    const isAsked = voter !== undefined || logged.triesOf('codes', holder.voter) > 0
    const mayWrite = mailing === 'cast' || allowsMail(recipient, revoked !== undefined, isAsked)
    if (mayWrite && recipient.address !== undefined) reachable.push(recipient)
    else skipped.push(toMissed(recipient, mayWrite ? 'no-address' : 'spare-code'))
  }

  const [specimen] = reachable
  if (specimen === undefined)
    throw new OfficeError(
      'voters-unknown',
      voter === undefined
        ? `no voter in ${directory} has an e-mail address`
        : `"${oneLine(voter)}" has no e-mail address, has a proxy, or was removed`,
    )
  const select = SELECTIONS[mailing]
  const people = select && (await readParticipation(client, id, file, reporter, otherRegisters))
  return {
    group,
    record,
    recipients: people ? select(reachable, people, reporter) : reachable,
    skipped,
    specimen,
  }
}

function allowsMail({ first, letter }: MailRecipient, isRevoked: boolean, isAsked: boolean): boolean {
  if (isRevoked) return first !== undefined && isAsked
  return letter === undefined || (letter === 'spare' && isAsked)
}

function checkOptions(options: AudienceOptions): AudienceOptions {
  const { mailing, voter, address, addresses } = options
  if (address !== undefined && (voter === undefined || extractAddress(address) !== address))
    throw usageError('a new address must be one e-mail address, and needs the name of its voter')

  if ((mailing === 'cast') !== (addresses !== undefined))
    throw wrongSetting(
      'addresses',
      'the mailing cast needs your own list of voters, and no other mailing takes it',
    )
  return options
}
