/**
 * Finds the people who are told that an electronic ballot counts in their names. The registrar who made the
 * codes can vote for people who abstain, and only they can notice it. So another registrar tells them, at the
 * addresses of its own list: an address from the maker's register could lead to the maker.
 */

import type { Client } from '../../../client/connection/client.ts'
import { currentRecords } from '../../../client/queries/group.ts'
import { countWhere } from '../../../core/base/lists.ts'
import { anyRegistrarSeatOf, registrarSeatOf } from '../../../core/ledger/record/registrars.ts'
import { hasCountBegun, hasEndedWithoutResult } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { someOf, warn } from '../base/diagnostics/message.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { OfficeError } from '../base/error.ts'
import { requireFree } from '../base/files/read-write.ts'
import { writeTable } from '../base/files/spreadsheet.ts'
import { tableFormatOf } from '../base/files/table-format.ts'
import { headingsOf } from '../importing/voters/addresses/address.ts'
import { extractAddress } from '../importing/voters/addresses/mail-addresses.ts'
import type { VoterList } from '../importing/voters/voter-list.ts'
import { fetchCodeGroup } from '../network/queries/papers.ts'
import { finderOf, labelOf } from '../register/codes/compare.ts'
import type { AttendanceOptions } from '../register/turnout/attendance.ts'
import { type Participant, readParticipation } from '../register/turnout/participation.ts'
import { readPeople } from '../register/turnout/registered-list.ts'
import type { MailRecipient } from './recipients.ts'

/** Whether a registrar has a seat in these elections, and not the one from which their roll was published. */
export function isOtherThanMaker(
  records: readonly ElectionRecord[],
  registrar: Uint8Array,
  publisher: Uint8Array,
): boolean {
  return records.every(
    (record) => ![-1, anyRegistrarSeatOf(record, publisher)].includes(registrarSeatOf(record, registrar)),
  )
}

/** Whether no reopening, strike or new code can change any more which ballots of these elections count. */
export function areBallotsFinal(records: readonly ElectionRecord[]): boolean {
  return (
    records.some(hasCountBegun) &&
    records.every((record) => hasCountBegun(record) || hasEndedWithoutResult(record))
  )
}

/** Returns the voters whose ballots count, with their ballot papers. Warns of voters without an address. */
export function selectCounted(
  recipients: readonly MailRecipient[],
  people: readonly Participant[],
  reporter: Pick<Reporter, 'warn'>,
): readonly MailRecipient[] {
  const counted = new Map(people.map((person) => [person.credential, person.counted]))
  const voted = recipients.flatMap((recipient) => {
    const papers = counted.get(recipient.voter) ?? []
    return papers.length === 0 ? [] : [{ ...recipient, papers }]
  })

  const missed = voted.filter(({ address }) => address === undefined)
  if (missed.length > 0)
    warn(reporter, (t) => t.cast.unaddressed({ count: missed.length, names: someOf(t, missed, labelOf) }))
  return voted
}

/** Replaces the register's names and addresses with those of a registrar's own list. */
export function readdress(
  recipients: readonly MailRecipient[],
  { voters }: VoterList,
): readonly MailRecipient[] {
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
  if (!areBallotsFinal(currentRecords(await fetchCodeGroup(client, uuid))))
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
