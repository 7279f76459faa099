/** Takes back strikes that enough registrars have signed. */

import type { Client } from '../../../../client/connection/client.ts'
import { fromHex, toHex } from '../../../../core/base/bytes.ts'
import { indexBy } from '../../../../core/base/collections.ts'
import { firstCredential } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord, MadeUnstrike, Unstrike } from '../../../../core/ledger/types.ts'
import type { ApprovedPlan } from '../../../office/acts/plan.ts'
import { type AnyPlan, signChange } from '../../../office/acts/requests/plan.ts'
import { isFailure } from '../../../office/base/error.ts'
import { LockedError } from '../../../office/base/files/encryption.ts'
import type { AnyRequested } from '../../../office/network/queries/request-status.ts'
import type { SigningSession } from '../../../office/network/session.ts'
import { credentialIn } from '../../../office/register/codes/voter-register.ts'
import { takenBackKeys } from '../../../office/register/turnout/double-votes.ts'
import { type KnownVoter, loadPaperFile, type PaperFile, paperFileOf } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import type { DeskElection } from '../desk-election.ts'
import { recordsOf } from '../members.ts'
import { loadRegisterElections } from './boxes.ts'
import { isAmongIn } from './late.ts'
import { loadPaperPeople } from './people.ts'
import { tickOf, unsigned, unticked } from './ticks.ts'

/** Returns the people of this desk's register, and the other voters whose strike it has signed. */
export async function loadKnownVoters(election: DeskElection): Promise<readonly KnownVoter[]> {
  const { sent } = await loadPaperFile(election)
  const voters = [...sent, ...((await loadPaperPeople(election)) ?? [])]
  return [...indexBy(voters, tickOf).values()]
}

/** Finds the voters of a request. Returns undefined if one of them is unknown to this desk. */
export async function votersOfRequest(
  election: DeskElection,
  { record, request }: AnyRequested,
): Promise<readonly KnownVoter[] | undefined> {
  const { voters, tickets } = request.change as Unstrike
  const box = (await loadRegisterElections(election)).find(
    ({ read }) => read.record.draft.uuid === record.draft.uuid,
  )

  const byTicket = new Map<string, KnownVoter>()
  const byCredential = new Map<string, KnownVoter>()
  for (const voter of await loadKnownVoters(election)) {
    const key = box && credentialIn(box, fromHex(voter.credential)!)
    if (key && voter.isTicket) byTicket.set(toHex(key), voter)
    else if (key) byCredential.set(toHex(firstCredential(record, key)), voter)
  }

  const matched = [
    ...voters.map((key) => byCredential.get(toHex(firstCredential(record, key)))),
    ...tickets.map((key) => byTicket.get(toHex(key))),
  ]
  return matched.every((voter) => voter !== undefined) ? matched : undefined
}

/** Signs the requests, and forgets the voters' ticks, so that this desk does not strike them off again. */
export async function signUnstrike(
  { folder }: DeskElection,
  voters: readonly KnownVoter[],
  plan: ApprovedPlan<AnyPlan>,
  session: SigningSession,
): Promise<void> {
  await signChange(plan, session)
  await paperFileOf(folder).change((before) => unsigned(unticked(before, voters.map(tickOf)), voters))
}

/** Returns those of the voters whose strike one of the chosen acts has taken back, on any ballot paper. */
async function fetchTakenBack(
  client: Client,
  election: DeskElection,
  voters: readonly KnownVoter[],
  isChosen: (made: MadeUnstrike) => boolean,
): Promise<readonly KnownVoter[]> {
  if (voters.length === 0 || !recordsOf(election).some(({ unstrikes }) => unstrikes?.some(isChosen)))
    return []

  const matched = new Set<KnownVoter>()
  for (const box of await loadRegisterElections(election)) {
    const { record } = box.read
    const keys = await takenBackKeys(client, record, record.unstrikes?.filter(isChosen))
    for (const voter of voters) if (isAmongIn(box, keys, voter)) matched.add(voter)
  }
  return [...matched]
}

/** Notes that the acts by which these elections have taken strikes back concern no line in `sent`. */
export function withUnstrikesSeen(file: PaperFile, records: readonly ElectionRecord[]): PaperFile {
  const ids = records.flatMap(({ unstrikes = [] }) => unstrikes.map(({ id }) => toHex(id)))
  const unseen = ids.filter((id) => !file.unstrikes?.includes(id))
  return unseen.length === 0 ? file : { ...file, unstrikes: [...(file.unstrikes ?? []), ...unseen] }
}

/**
 * Finds the signed ticks whose strikes were taken back without this desk. They would look like lapsed ones,
 * which the desk signs again and carries into copies. With `settles`, also removes them from `paper.json`.
 */
export async function findTakenBack(
  { network }: Desk,
  election: DeskElection,
  settles: boolean,
): Promise<readonly KnownVoter[]> {
  const records = recordsOf(election)
  if (election.reading.problem || !records.some(({ unstrikes }) => unstrikes)) return []

  const paper = paperFileOf(election.folder)
  const file = await paper.read()
  if (file.sent.length === 0 || withUnstrikesSeen(file, records) === file) return []

  try {
    const client = await network!.client()
    const isUnseen = ({ id }: MadeUnstrike): boolean => !file.unstrikes?.includes(toHex(id))
    const voters = await fetchTakenBack(client, election, file.sent, isUnseen)
    if (settles) await paper.change((before) => withUnstrikesSeen(unsigned(before, voters), records))
    return voters
  } catch (error) {
    // The next page tries again.
    if (isFailure(error) || (error instanceof LockedError && !settles)) return []
    throw error
  }
}
