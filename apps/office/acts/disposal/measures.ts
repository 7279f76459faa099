/** Finds what the validators' measures are about: the hold to lift, or the file to remove with all that it deletes. */

import type { Client } from '../../../../client/connection/client.ts'
import type { RemovableFile } from '../../../../client/queries/removable-files.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { compact, includesAny, without } from '../../../../core/base/lists.ts'
import { filesOf } from '../../../../core/election/rules/appearance.ts'
import { companionOf, shownDraft } from '../../../../core/ledger/record/companion.ts'
import { countHoldsOf, isDisposed } from '../../../../core/ledger/record/disposal.ts'
import { removalsAt } from '../../../../core/ledger/record/removals.ts'
import type { FileRemoval, HoldLifting } from '../../../../core/ledger/state/measure.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { OfficeError, usageError } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { nameKey } from '../../importing/voters/names.ts'
import { nameOf } from '../../network/party-names.ts'
import { uuidsOf } from '../../network/queries/records.ts'
import { electionName } from '../requests/faults.ts'
import { fetchRecords, requireDisposals } from './group.ts'
import { fetchHeldMembers, isHolding } from './hold.ts'
import { listHolds } from './view.ts'

/** Names a part as an operator types it, such as `logo`, `document 2` or `picture 1.3`. */
function labelOf({ kind, question, answer }: RemovableFile): string {
  const numbers = [question, answer].flatMap((index) => (index === undefined ? [] : index + 1))
  return `${kind} ${numbers.join('.')}`.trim()
}

/** Returns the candidate on a picture, or the title of a document. */
function findPartName(
  record: ElectionRecord,
  { kind, question = 0, answer = 0 }: RemovableFile,
): string | undefined {
  if (kind === 'picture') return shownDraft(record).questions[question]!.answers.flat()[answer]
  return kind === 'document'
    ? companionOf(record).appearance?.questions?.[question]?.document?.name
    : undefined
}

function partLine(record: ElectionRecord, part: RemovableFile): string {
  const name = findPartName(record, part)
  return `  ${labelOf(part)}${name === undefined ? '' : `: "${oneLine(name)}"`}${part.isRemoved ? ' (removed)' : ''}`
}

/** Finds the part of an election's files that has this label or name. Otherwise the error lists all parts. */
export async function findRemovablePart(
  client: Client,
  id: string,
  typed: string | undefined,
): Promise<Pick<FileRemoval, 'uuid' | 'file'> & { readonly hashes: readonly string[] }> {
  await requireDisposals(client)
  const found: { record: ElectionRecord; part: RemovableFile }[] = []
  const lines: string[] = []
  for (const { record } of (await client.group(id)).selected) {
    if (isDisposed(record))
      throw new OfficeError('disposed', `${electionName(record)} was disposed of, with its files`)
    const parts = await client.removableFiles(record)
    if (parts.length > 0) lines.push(electionName(record), ...parts.map((part) => partLine(record, part)))
    for (const part of parts) {
      const names = [labelOf(part), findPartName(record, part) ?? []].flat().map(nameKey)
      if (typed !== undefined && names.includes(nameKey(typed))) found.push({ record, part })
    }
  }
  if (lines.length === 0) throw new OfficeError('usage', `${id} has no logo, picture, statement or document`)

  // The electorates of a poll have the same files.
  const [first] = found
  const hashes = first && hashesOf(first.part)
  if (hashes && found.every(({ part }) => hashesOf(part).join() === hashes.join()))
    return { uuid: first.record.draft.uuid, file: first.part.file, hashes }

  const fault =
    typed === undefined ? '' : `${first ? 'several files are' : 'no file is'} called "${oneLine(typed)}"; `
  throw new OfficeError(
    'usage',
    [`${fault}give an election's uuid, and one of its files in quotes:`, ...lines].join('\n'),
  )
}

function hashesOf({ pieces }: RemovableFile): readonly string[] {
  return pieces.map(toHex)
}

/** Lists each part that a removal reaches. Its pieces go from every election that has them. */
export async function fetchRemovalLines(client: Client, measure: FileRemoval): Promise<readonly string[]> {
  const removed = measure.pieces.map(toHex)
  const uuids = uuidsOf((await client.elections()).elections)
  const lines: string[] = []
  for (const record of compact([...(await fetchRecords(client, uuids)).values()])) {
    const files = isDisposed(record) ? [] : filesOf(companionOf(record).appearance)
    if (!files.some(({ pieces }) => includesAny(pieces, removed))) continue
    const parts = await client.removableFiles(record)
    const reached = parts.filter((part) => includesAny(hashesOf(part), removed))
    lines.push(
      `From ${electionName(record)}, every node deletes:`,
      ...reached.map((part) => partLine(record, part)),
    )
  }

  return [
    ...lines,
    `Public reason: "${oneLine(measure.reason)}"`,
    'Ballots stay valid. The removal cannot be undone, and strangers may have kept copies.',
  ]
}

/** Finds the hold of the holder that is `typed`, or the only one. `isAlike` tests whether a measure lifts it. */
export async function findHoldToLift(
  client: Client,
  id: string,
  typed: string | undefined,
  genesis: Parameters<typeof nameOf>[0],
): Promise<
  Pick<HoldLifting, 'uuid' | 'holder' | 'number'> & { readonly isAlike: (measure: HoldLifting) => boolean }
> {
  await requireDisposals(client)
  const members = await fetchHeldMembers(client, id)
  const holds = listHolds(members).map(({ office, holder }) => ({
    holder,
    name: nameOf(genesis, office, holder),
    key: toHex(holder).slice(0, 16),
  }))
  if (holds.length === 0) throw new OfficeError('hold-invalid', `no hold stands on ${id}`)
  const [chosen, other] = holds.filter(({ name, key }) => [undefined, name, key].includes(typed))
  if (chosen === undefined || other !== undefined) {
    const choices = holds.map(({ name, key }) => `"${oneLine(name)}" (key ${key})`).join(', ')
    throw usageError(`give the name or key of one holder with --holder: ${choices}`)
  }

  const { holder } = chosen
  const { record, uuid } = members.find((one) => isHolding([one], holder))!
  const number = countHoldsOf(record, holder)
  const isAlike = (measure: HoldLifting): boolean =>
    uuidsOf(members).includes(measure.uuid) && equalBytes(measure.holder, holder) && measure.number === number
  return { uuid, holder, number, isAlike }
}

/** Returns the pieces among `hashes` that no measure has removed by this height. */
export function listUnremovedPieces(
  hashes: readonly string[],
  amendments: Parameters<typeof removalsAt>[0],
  height: number,
): readonly string[] {
  return without(
    hashes,
    removalsAt(amendments, height).flatMap(({ pieces }) => pieces.map(toHex)),
  )
}
