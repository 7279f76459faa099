/**
 * Finds out who has voted in an election, and whether they voted electronically or on paper. It does so by
 * combining a register with the certified board and the registrars' lists of paper voters. The result does
 * not say when anyone voted. But it contains names, so only the office that keeps the register is allowed to
 * see it.
 *
 * Remaining risks (docs/security/risks.md):
 * - A notice to the people who voted exposes the maker of the codes only if another registrar sends it, to
 *   addresses from its own list. The e-mail reveals who voted, and a complaint proves nothing.
 * - Looking up a ballot by the voting code, without a receipt, does not show who cast the ballot.
 */

import { dirname, join } from 'node:path'
import { archivedBallots } from '../../../../client/archive/ballots.ts'
import type { Client } from '../../../../client/connection/client.ts'
import { memberOf } from '../../../../client/group/member.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { revocationOf } from '../../../../core/ledger/record/course.ts'
import { fetchArchive, withTemporaryFile } from '../../audit/fetch-archive.ts'
import { sourceOfShared } from '../../audit/file-source.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { ofFile } from '../../base/error.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'
import { fetchCodeGroup, requirePapers } from '../../network/queries/papers.ts'
import { singleRegister } from '../codes/changes/added.ts'
import { type RegisterEntry, readRegister } from '../codes/register.ts'
import {
  credentialIn,
  currentCodeIn,
  loadVoterRegister,
  type RegisterElection,
} from '../codes/voter-register.ts'
import { type PapersRegisters, withGroupRegisters } from '../rolls/series/people.ts'
import { REGISTERS_FILE } from '../rolls/series/registers.ts'

/** How a voter has taken part: with a counting or sealed electronic ballot, on paper, or not at all. */
export type VotingChannel = 'electronic' | 'paper' | 'none'

/** A voter in a register, and how that voter has taken part. */
export interface Participant extends ListedPerson {
  /** The public credential in hexadecimal. */
  readonly credential: string
  readonly way: VotingChannel
  /** The names of the ballot papers, or of the election, on which an electronic ballot counts for this voter. */
  readonly counted: readonly string[]
}

/**
 * Returns how each voter in a register has taken part so far, in register order. `register` is the path of
 * the register file. For several ballot papers, it can also be their `registers.zip`, and `ofCopies` has the
 * registers of corrected papers.
 */
export async function readParticipation(
  client: Client,
  uuid: string,
  register: string,
  reporter: Reporter,
  ofCopies: readonly string[] = [],
): Promise<readonly Participant[]> {
  const group = await fetchCodeGroup(client, uuid)
  if (!group.sharedId) {
    const box = await fetchVotes(client, uuid, reporter)
    const { people } = await loadVoterRegister(singleRegister(box.read.record, register), uuid)
    return listParticipants(people, [box], register)
  }

  const isPacked = register.endsWith('.zip')
  const packed = isPacked ? register : join(dirname(register), REGISTERS_FILE)
  return withGroupRegisters(client, requirePapers(group), [packed, ...ofCopies], async (registers) =>
    participationOnPapers(
      client,
      registers,
      reporter,
      isPacked ? undefined : await readRegister(uuid, register),
    ),
  )
}

/** Like {@link readParticipation}, for ballot papers. `listed` takes the place of the register of all voters. */
export async function participationOnPapers(
  client: Client,
  registers: PapersRegisters,
  reporter: Reporter,
  listed?: readonly RegisterEntry[],
): Promise<readonly Participant[]> {
  const voters = await loadVoterRegister(registers)
  const boxes = await Array.fromAsync(voters.boxes(), async (box) => ({
    ...box,
    ...(await fetchVotes(client, box.read.record.draft.uuid, reporter)),
  }))
  const people = listed ? [...listed, ...voters.added, ...voters.latecomers] : voters.people
  return listParticipants(people, boxes, registers.origin ?? registers.all)
}

interface FilledBox extends RegisterElection {
  /** How people have voted, by their current credentials in hexadecimal. */
  readonly ways: ReadonlyMap<string, VotingChannel>
}

/** Leaves out removed voters, unless they have voted in another box. Throws if a vote is none of these people's. */
function listParticipants(
  people: readonly RegisterEntry[],
  boxes: readonly FilledBox[],
  register: string,
): readonly Participant[] {
  const strangers = new Set(boxes.flatMap(({ ways }) => [...ways.keys()]))
  const voters = people.flatMap(({ credentialOf, ...person }): readonly Participant[] => {
    const voterBoxes = boxes.filter((box) => credentialIn(box, credentialOf()))
    const ways = voterBoxes.map((box) => {
      const code = currentCodeIn(box, credentialOf())
      if (code === undefined) return 'removed'
      strangers.delete(toHex(code))
      return box.ways.get(toHex(code))
    })
    const way =
      (['paper', 'electronic', 'removed'] as const).find((channel) => ways.includes(channel)) ?? 'none'
    const counted = voterBoxes
      .filter(({ read }, i) => ways[i] === 'electronic' && !read.record.reconciliation?.sealed)
      .map(({ read }) => read.record.draft.name)
    return way === 'removed' ? [] : [{ ...person, credential: toHex(credentialOf()), way, counted }]
  })

  if (strangers.size === 0) return voters
  throw new Refusal('register-differs', say.striking.strangers({ count: strangers.size, file: register }))
}

async function fetchVotes(client: Client, uuid: string, reporter: Reporter): Promise<FilledBox> {
  const electronic = await fetchVoterCredentials(client, uuid, reporter)
  // Read the struck-off voters after the ballots, so that a voter who is struck off between the two reads
  // is listed as a paper voter.
  const paper = await client.struckOff(uuid)
  const read = await client.election(uuid)
  if (!memberOf(read).isVotedOn) throw new Refusal('refused', say.striking.roster, 'show-turnout')

  const ways = new Map<string, VotingChannel>()
  for (const key of electronic) if (!revocationOf(read.record, fromHex(key)!)) ways.set(key, 'electronic')
  for (const key of paper) {
    const code = currentCodeIn({ read }, fromHex(key)!)
    if (code !== undefined) ways.set(toHex(code), 'paper')
  }
  return { read, ways }
}

/**
 * Returns the public credentials, in hexadecimal, that have a ballot on the board or a sealed one. The set is
 * empty before the election opens.
 */
async function fetchVoterCredentials(
  client: Client,
  uuid: string,
  reporter: Reporter,
): Promise<ReadonlySet<string>> {
  const { board, ballots } = (await client.election(uuid)).record
  if (board === undefined || ballots === 0) return new Set()
  return withTemporaryFile(async (file) => {
    const { record, height } = await fetchArchive(client, uuid, file, reporter)
    const archive = sourceOfShared(file.shared())
    const urn = record.reconciliation?.sealed && (await client.urn({ record, height, archive }))
    const credentials = new Set(urn?.sealedCredentials)
    for (const ballot of archivedBallots(archive)) credentials.add(ofFile('the archive', ballot).credential)
    return credentials
  })
}
