/**
 * Finds the people to whom a mailing writes. A voter with a spare code gets it only on request, because the mailbox
 * may have leaked the first code. A proxy's code is never sent, because the address is the voter's. Both rules
 * also hold for the codes that a corrected copy has taken over.
 */

import { join } from 'node:path'
import type { Client } from '../../../client/connection/client.ts'
import { type GroupModel, modelOf } from '../../../client/group/model.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { countWhere } from '../../../core/base/lists.ts'
import { present } from '../../../core/base/present.ts'
import { fetchVoterGroup, findVoter, withRegistersOf } from '../acts/code-change/voter-group.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { OfficeError, usageError } from '../base/error.ts'
import { requireFree } from '../base/files/read-write.ts'
import { writeTable } from '../base/files/spreadsheet.ts'
import { tableFormatOf } from '../base/files/table-format.ts'
import { oneLine } from '../base/format/text.ts'
import { headingsOf } from '../importing/voters/addresses/address.ts'
import { extractAddress } from '../importing/voters/addresses/mail-addresses.ts'
import type { ListedPerson } from '../importing/voters/directory.ts'
import type { VoterList } from '../importing/voters/voter-list.ts'
import { fetchCodeGroup } from '../network/queries/papers.ts'
import { finderOf } from '../register/codes/compare.ts'
import { registerIn } from '../register/codes/credentials-file.ts'
import { findOwnSpare, loadVoterRegister } from '../register/codes/voter-register.ts'
import { REGISTERS_FILE } from '../register/rolls/series/registers.ts'
import type { AttendanceOptions } from '../register/turnout/attendance.ts'
import { readParticipation } from '../register/turnout/participation.ts'
import { readPeople } from '../register/turnout/registered-list.ts'
import { areBallotsFinal, selectCounted } from './cast.ts'
import { indexChanged, type MailRecipient, readRecipients, selectAbsent } from './recipients.ts'
import type { MailRecord, MailState } from './record.ts'
import type { Mailing } from './text.ts'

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
  readonly group: GroupModel
  readonly recipients: readonly MailRecipient[]
  /** The voters to whom no mailing writes. */
  readonly skipped: readonly MissedVoter[]
  /** The voter of the example. Like `skipped`, it does not depend on who has voted. */
  readonly specimen: MailRecipient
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
  const group = modelOf(await fetchVoterGroup(client, id))
  const file = group.only ? await registerIn(directory) : join(directory, REGISTERS_FILE)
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
    throw usageError(
      'the mailing cast needs your own list of voters, and no other mailing takes it',
    ).withRemedy('correct-setting', { setting: 'addresses' })
  return options
}

/** Replaces the register's names and addresses with those of a registrar's own list. */
function readdress(recipients: readonly MailRecipient[], { voters }: VoterList): readonly MailRecipient[] {
  const find = finderOf(voters)
  return recipients.map((recipient) => {
    const { name, id = '', email = '' } = find(recipient) ?? { ...recipient, email: '' }
    return { name, id, voter: recipient.voter, address: extractAddress(email) }
  })
}

/** The first columns of the file. The columns of the postal address follow, as the list has them. */
const CAST_HEADING = ['name', 'number', 'email', 'ballot papers']

/**
 * Writes these people to a new file for a mail merge. `addresses` is the path of the registrar's own list of
 * voters. Returns the numbers of all lines, and of those without an e-mail address.
 */
export async function writeCastList(
  client: Client,
  uuid: string,
  {
    register,
    otherRegisters,
    addresses,
    addressesMapping,
    out,
  }: AttendanceOptions & { readonly addresses: string; readonly addressesMapping?: string },
  reporter: Reporter,
): Promise<{ readonly counted: number; readonly withoutAddress: number }> {
  tableFormatOf(out)
  await requireFree(out)
  if (!areBallotsFinal((await fetchCodeGroup(client, uuid)).members))
    throw new OfficeError(
      'wrong-phase',
      `the count of ${uuid} has not begun, so the list could lack ballots. Repeat the command when it has`,
    )

  const list = await readPeople(addresses, [register].flat(), addressesMapping)
  const find = finderOf(list.voters)
  const people = await readParticipation(client, uuid, register, reporter, otherRegisters)
  const recipients = readdress(
    people.map((person) => ({ ...person, voter: person.credential })),
    list,
  )
  const voted = selectCounted(recipients, people, reporter)

  const listed = new Map(people.map((person) => [person.credential, find(person)]))
  const postal = [...list.otherColumns.entries()].filter(([, heading]) =>
    headingsOf(list.address).includes(heading),
  )
  const rows = voted.map(({ voter, name, id = '', address = '', papers = [] }) => [
    name,
    id,
    address,
    papers.join('; '),
    ...postal.map(([at]) => listed.get(voter)?.others?.[at] ?? ''),
  ])

  // A mail merge needs different headings, and a house number can be called "Number".
  const more = postal.map(([, heading]) =>
    CAST_HEADING.includes(heading.toLowerCase()) ? `${heading} (address)` : heading,
  )
  await writeTable(out, [...CAST_HEADING, ...more], rows, 0o600)
  return {
    counted: voted.length,
    withoutAddress: countWhere(voted, ({ address }) => address === undefined),
  }
}
