/**
 * Finds the codes that were revoked on the other ballot papers of a series after one paper had ended. The copy
 * of that paper must not make them valid again.
 */

import { dirname, join } from 'node:path'
import type { Client } from '../../../../../client/connection/client.ts'
import { allRecords } from '../../../../../client/queries/group.ts'
import { toHex } from '../../../../../core/base/bytes.ts'
import { without } from '../../../../../core/base/lists.ts'
import { draftedAt } from '../../../../../core/ledger/protocol-version.ts'
import {
  closingOf,
  currentCredential,
  issueOf,
  madeChanges,
} from '../../../../../core/ledger/record/course.ts'
import { isCorrectedElectionCopy } from '../../../../../core/ledger/record/group.ts'
import { awaitsCount } from '../../../../../core/ledger/record/status.ts'
import type { ElectionRecord, MadeChange, Removal, Replacement } from '../../../../../core/ledger/types.ts'
import { say } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import type { OfficeError } from '../../../base/error.ts'
import { type ListedPerson, personKey } from '../../../importing/voters/directory.ts'
import { fetchPapersAround, findMember } from '../../../network/queries/papers.ts'
import { registersIn } from '../forget.ts'
import { readSealedUuid } from '../register.ts'
import { isUnusedOn, loadVoterRegister, numberOn, type VoterRegister } from '../voter-register.ts'
import { singleRegister } from './added.ts'

/** Says where a registrar has the registers of the other ballot papers. */
export interface OtherRegisters {
  /** Default: the files of `otherRegisters`, and the folders beside that of the original's register. */
  readonly registerOf?: (paper: ElectionRecord) => Promise<string | undefined>
  readonly otherRegisters?: readonly string[]
}

interface Revocation {
  readonly made: MadeChange
  readonly kind: (Replacement | Removal)['kind']
  readonly person: ListedPerson
  readonly spare: number | undefined
}

/** Returns the record of an ended ballot paper as if it had got the later revocations of its series, too. */
export async function withLaterRevocations(
  client: Pick<Client, 'election' | 'group'>,
  former: VoterRegister,
  files: OtherRegisters,
): Promise<ElectionRecord> {
  const { record: ended, firsts, spares } = former.elections[0]!
  let record = ended
  for (const { made, kind, person, spare: number } of await fetchLaterRevocations(client, former, files)) {
    const first = firsts.get(personKey(former.find(person) ?? person))
    const credential = first && currentCredential(record, first)
    const spare = number === undefined ? undefined : spares.get(number)
    // Each of the person's other papers has the same change.
    if (credential === undefined || (kind !== 'remove' && (!spare || issueOf(record, spare)))) continue

    const change = kind === 'remove' ? { kind, credential } : { kind, credential, spare: spare! }
    const changes = [...madeChanges(record), { ...made, request: { ...made.request, change } }]
    record = { ...record, changes: { ...record.changes!, made: changes } }
  }
  return record
}

async function fetchLaterRevocations(
  client: Pick<Client, 'election' | 'group'>,
  former: VoterRegister,
  files: OtherRegisters,
): Promise<readonly Revocation[]> {
  const ended = former.elections[0]!.record
  const group = await fetchPapersAround(client, ended)
  if (group === undefined) return []

  const revocations: Revocation[] = []
  for (const record of allRecords({ members: without(group.members, [findMember(group, ended)]) })) {
    const later = revocationsSince(record, ended.course?.cancelledAt ?? draftedAt(ended))
    if (later.length === 0) continue

    const register = await (files.registerOf?.(record) ?? findRegister(record, former.registers.all, files))
    if (register === undefined) throw lackingRegisterError(record)
    const voters = await loadVoterRegister(singleRegister(record, register))
    const codes = voters.elections[0]!
    for (const made of later) {
      const change = made.request.change as Replacement | Removal
      const person = voters.personIn(codes, change)
      if (person === undefined) throw lackingRegisterError(record)
      const spare = change.kind === 'remove' ? undefined : numberOn(codes, change.spare)
      revocations.push({ made, kind: change.kind, person, spare })
    }
  }

  return revocations.sort((a, b) => a.made.time - b.made.time)
}

export function revocationsSince(record: ElectionRecord, since: number): readonly MadeChange[] {
  return madeChanges(record).filter(({ time, request }) => time >= since && 'credential' in request.change)
}

async function findRegister(
  { draft }: ElectionRecord,
  oldRegister: string,
  { otherRegisters = [] }: OtherRegisters,
): Promise<string | undefined> {
  for (const file of otherRegisters) if ((await readSealedUuid(file)) === draft.uuid) return file
  return (await registersIn(join(dirname(dirname(oldRegister)), draft.uuid)))[0]
}

function lackingRegisterError({ draft }: ElectionRecord): OfficeError {
  return new Refusal(
    'register-unfit',
    say.register.revokedLater({ paper: draft.name }),
    'give-other-register',
    { election: draft.uuid },
  )
}

/** A ballot that counts in a corrected paper, although another paper has revoked its code. */
export interface MissedRevocation {
  readonly record: ElectionRecord
  readonly change: Removal
  readonly person: ListedPerson
  readonly reason: string
}

/** Whether a ballot paper has revoked a code since the copy of another was drafted. Only registers show whose. */
export function mayMissRevocations(papers: readonly ElectionRecord[]): boolean {
  return papers.filter(isCorrectedElectionCopy).some((copy) => hasRevokedSince(copy, papers))
}

/** Whether one of the other papers has revoked a code since this copy was drafted. */
export function hasRevokedSince(copy: ElectionRecord, papers: readonly ElectionRecord[]): boolean {
  return papers.some((paper) => paper !== copy && revocationsSince(paper, draftedAt(copy)).length > 0)
}

/** Finds the revocations that came too late for the codes of a closed copy, and were not repeated there. */
export async function fetchMissedRevocations(
  client: Pick<Client, 'voter'>,
  register: VoterRegister,
): Promise<readonly MissedRevocation[]> {
  const missed = new Map<string, MissedRevocation>()
  const changes = register.elections.flatMap((codes) =>
    madeChanges(codes.record).map((made) => ({ codes, made })),
  )

  for (const copy of register.elections.filter(
    ({ record }) => isCorrectedElectionCopy(record) && awaitsCount(record),
  ))
    for (const { codes, made } of changes) {
      const { record } = copy
      const { change, reason } = made.request
      if (codes === copy || !('credential' in change) || made.time >= closingOf(record)) continue
      const person = register.personIn(codes, change)
      const credential = person && register.currentCode(person, copy)
      // New letters have replaced a lost code, too.
      const isMissed =
        change.kind === 'remove' ||
        (!copy.hasOwnLetters && isUnusedOn(copy, numberOn(codes, change.spare) ?? 0))
      if (person === undefined || credential === undefined || !isMissed) continue

      const { tracker, isStruckOff } = await client.voter(record.draft.uuid, credential)
      if (tracker !== undefined && !isStruckOff)
        missed.set(toHex(credential), { record, change: { kind: 'remove', credential }, person, reason })
    }
  return [...missed.values()]
}
