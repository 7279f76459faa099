/**
 * Finds out who has voted in an election, and whether they voted electronically or on paper. It does so by
 * combining a register with the certified board and the registrars' lists of paper voters. The result does
 * not say when anyone voted. But it contains names, so only the office that keeps the register is allowed to
 * see it.
 */

import { dirname, join } from 'node:path'
import { archivedBallots, type Client } from '../../../client/index.ts'
import { fromHex, toHex } from '../../../core/base/index.ts'
import {
  currentCredential,
  firstCredential,
  isRoster,
  isSeriesId,
  madeChanges,
} from '../../../core/ledger/index.ts'
import { fetchArchive } from '../audit/export.ts'
import { sourceOfShared } from '../audit/file-source.ts'
import { withTemporaryFile } from '../audit/temporary-file.ts'
import { OfficeError, ofFile } from '../error.ts'
import type { Reporter } from '../reporter.ts'
import { peopleOnPapers, withPapersRegisters } from '../series/people.ts'
import { REGISTERS_FILE } from '../series/registers.ts'
import { addedVoters, singleRegister } from '../spares/added.ts'
import type { Person } from './directory.ts'
import { type Registered, readRegister } from './register.ts'

/** How a voter has taken part: with an electronic ballot that counts, on paper, or not at all. */
export type Way = 'electronic' | 'paper' | 'none'

/** A voter in a register, and how that voter has taken part. */
export interface Participant extends Person {
  /** The public credential in hexadecimal. */
  readonly credential: string
  readonly way: Way
}

/**
 * Returns how each voter in a register has taken part so far, in register order. `register` is the path of
 * the register file.
 */
export async function readParticipation(
  client: Client,
  uuid: string,
  register: string,
  reporter: Reporter,
): Promise<readonly Participant[]> {
  const people = await readRegister(uuid, register)
  const { electronic, paper, removed, added } = isSeriesId(uuid)
    ? await votersOfPapers(client, uuid, register, reporter)
    : await votersOf(client, uuid, register, reporter)
  const voters = [...people, ...added].map(({ credentialOf, ...person }): Participant => {
    const credential = toHex(credentialOf())
    const way = paper.has(credential) ? 'paper' : electronic.has(credential) ? 'electronic' : 'none'
    return { ...person, credential, way }
  })
  const known = new Set(voters.map(({ credential }) => credential))
  const strangers = [...electronic, ...paper].filter((credential) => !known.has(credential)).length
  if (strangers === 0)
    return voters.filter(({ credential, way }) => way !== 'none' || !removed.has(credential))
  throw new OfficeError(
    'register-differs',
    `${strangers} people have voted who are not in ${register}: ` +
      'it belongs to another roll than the one that the registrars have accepted',
  )
}

/** The first credentials, in hexadecimal, of those who have voted or were removed. */
interface Voted extends Readonly<Record<'electronic' | 'paper' | 'removed', ReadonlySet<string>>> {
  readonly added: readonly Registered[]
}

async function votersOf(client: Client, uuid: string, register: string, reporter: Reporter): Promise<Voted> {
  const electronic = await voterCredentials(client, uuid, reporter)
  // Read the struck-off voters after the ballots, so that a voter who is struck off between the two reads
  // is listed as a paper voter.
  const paper = await client.struckOff(uuid)
  const { record } = await client.election(uuid)
  if (isRoster(record))
    throw new OfficeError(
      'refused',
      "a meeting's roster does not show who has voted; psephos meeting show --json has each motion's turnout",
    )
  const changes = madeChanges(record).map(({ request }) => request.change)
  const revoked = new Set(
    changes.flatMap((change) => ('credential' in change ? [toHex(change.credential)] : [])),
  )
  const firsts = (all: readonly string[]): ReadonlySet<string> =>
    new Set(all.map((one) => toHex(firstCredential(record, fromHex(one)!))))
  const isRemoved = (one: string): boolean => currentCredential(record, fromHex(one)!) === undefined
  return {
    electronic: firsts([...electronic].filter((one) => !revoked.has(one))),
    paper: firsts([...paper].filter((one) => !isRemoved(one))),
    removed: firsts([...revoked].filter(isRemoved)),
    added: await addedVoters(singleRegister(record, register)),
  }
}

/** Finds those who have voted on any ballot paper of a series. `registers.zip` lies beside the register. */
function votersOfPapers(client: Client, id: string, register: string, reporter: Reporter): Promise<Voted> {
  return withPapersRegisters(client, id, [join(dirname(register), REGISTERS_FILE)], async (registers) => {
    const all = { electronic: new Set<string>(), paper: new Set<string>(), removed: new Set<string>() }
    for (const { read, register: own, credentials } of await peopleOnPapers(registers)) {
      const owners = new Map([...credentials].map(([owner, credential]) => [toHex(credential), owner]))
      const voted = await votersOf(client, read.record.draft.uuid, own, reporter)
      for (const way of ['electronic', 'paper', 'removed'] as const)
        for (const credential of voted[way]) all[way].add(owners.get(credential) ?? credential)
    }
    return { ...all, added: await addedVoters(registers) }
  })
}

/**
 * Returns the public credentials, in hexadecimal, that have a ballot on the board. The set is empty before
 * the election opens.
 */
async function voterCredentials(
  client: Client,
  uuid: string,
  reporter: Reporter,
): Promise<ReadonlySet<string>> {
  const { board, ballots } = (await client.election(uuid)).record
  if (board === undefined || ballots === 0) return new Set()
  return withTemporaryFile(async (file) => {
    await fetchArchive(client, uuid, file, reporter)
    const credentials = new Set<string>()
    for (const ballot of archivedBallots(sourceOfShared(file.shared())))
      credentials.add(ofFile('the archive', ballot).credential)
    return credentials
  })
}
