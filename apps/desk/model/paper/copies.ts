/** A corrected copy begins without strikes. The clerk decides whether those of its original still hold. */
import { companionOf, type ElectionRecord, isSeriesId, takesStrikes } from '../../../../core/ledger/index.ts'
import { ElectionFolder } from '../../store/election.ts'
import { type KnownVoter, type PaperFile, paperFileOf } from '../../store/paper.ts'
import type { Desk } from '../desk.ts'
import { originalsOf } from '../members.ts'
import { votersHomeOf } from '../spares.ts'
import { waitingIn } from './ticks.ts'

/** The paper voters from before a correction, on whom the clerk has not decided. */
export interface Uncopied {
  readonly ticks: readonly KnownVoter[]
  readonly unclear: readonly string[]
  /** For each copy, the number of voters that any registrar has named in its original. */
  readonly named: Readonly<Record<string, number>>
}

export function namedIn({ paper, tickets }: ElectionRecord): number {
  return (paper?.named ?? 0) + (tickets?.named ?? 0)
}

/** Returns the uuids of the corrected copies that take strikes. */
export function copiesAmong(records: readonly ElectionRecord[]): readonly string[] {
  return records
    .filter((one) => takesStrikes(one) && companionOf(one).corrects)
    .map(({ draft }) => draft.uuid)
}

/** Returns the corrected ballot papers that came after a signed line, and are not decided for it. */
export function missedBy(
  { copies = [], except = [] }: KnownVoter,
  all: readonly string[],
): readonly string[] {
  return all.filter((uuid) => !copies.includes(uuid) && !except.includes(uuid))
}

/**
 * Returns a function that gives the copies which another registrar's line leaves out. The clerk's decision that
 * voters must vote again also holds for a line from before the copy. An older desk does not say when it signed.
 */
export function leftOutIn(file: PaperFile): (line: KnownVoter) => readonly string[] {
  const repeated = (file.copies ?? []).filter((uuid) => file.carried?.[uuid] === undefined)
  const own = new Map([...file.sent, ...waitingIn(file)].map((line) => [line.credential, line.except]))
  return (line) => [
    ...(line.except ?? []),
    ...(line.copies ? missedBy(line, repeated) : (own.get(line.credential) ?? [])),
  ]
}

export async function uncopiedVoters(
  desk: Pick<Desk, 'folder' | 'network'>,
  id: string,
  records: readonly ElectionRecord[],
): Promise<Uncopied> {
  const read = (uuid: string): Promise<PaperFile> => paperFileOf(new ElectionFolder(desk.folder, uuid)).read()
  const own = await read(id)
  const copies = copiesAmong(records).filter((uuid) => !own.copies?.includes(uuid))
  const named: Record<string, number> = {}
  const earlier: PaperFile[] = []
  for (const copy of records.filter(({ draft }) => copies.includes(draft.uuid))) {
    const { uuid } = copy.draft
    if ((await votersHomeOf(desk, copy)) !== id) continue
    for (const original of await originalsOf(desk.network!, copy)) {
      const file = isSeriesId(id) ? own : await read(original.draft.uuid)
      named[uuid] = Math.max(named[uuid] ?? 0, namedIn(original), file.carried?.[original.draft.uuid] ?? 0)
      earlier.unshift(file)
      if (file.copies?.includes(original.draft.uuid)) break
    }
  }
  if (isSeriesId(id))
    return { ticks: own.sent.filter((line) => missedBy(line, copies).length > 0), unclear: [], named }
  const ticks = earlier.flatMap((file) => [...file.sent, ...waitingIn(file)])
  return { ticks, unclear: earlier.flatMap((file) => file.unclear), named }
}
