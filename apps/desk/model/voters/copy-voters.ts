/** Carries the list of voters over from an earlier election. */

import { utf8 } from '../../../../core/base/bytes.ts'
import { compact, itemsAt } from '../../../../core/base/lists.ts'
import { ownVotes } from '../../../office/importing/voters/scale.ts'
import { readVoterList, type VoterOptions } from '../../../office/importing/voters/voter-list.ts'
import { tableOf } from '../../../office/register/codes/credentials.ts'
import { deletePrivate } from '../../../office/register/codes/forget.ts'
import { asPaper, type PaperPlace } from '../../../office/register/codes/shared-codes.ts'
import { allot } from '../../../office/register/rolls/series/allot.ts'
import type { ElectionFolder, ElectionProgress, StoredList } from '../../store/election.ts'
import { FILE_GROUPS } from '../../store/file-groups.ts'
import { copyLetters } from '../../store/letters.ts'
import { inCodesTurn } from '../../store/turns.ts'
import { deleteUnsent } from '../../store/unsent.ts'
import { differencesOf, hasList, loadListBytes, optionsInUse, storeList } from './list.ts'

/** Returns an earlier election's list. A ballot paper's list is a part of its series' list. */
export async function inheritedVoters(
  earlier: ElectionFolder,
  { voters: stored }: ElectionProgress,
  paper?: PaperPlace,
): Promise<{ readonly voters: ListFile } | undefined> {
  // The clerk may have deleted the list.
  if (stored === undefined || !hasList(earlier, stored)) return undefined
  const whole = { ...stored, bytes: await loadListBytes(earlier, stored) }
  const voters = paper === undefined ? whole : extractPaperList(whole, paper)
  return voters && { voters }
}

/** Copies the list of voters and the wording of the letters, unless the election has its own. */
export function copyVoters(
  earlier: ElectionFolder,
  election: ElectionFolder,
  paper?: PaperPlace,
): Promise<void> {
  return inCodesTurn(election, async () => {
    await copyLetters([earlier], election)
    if ((await election.progress.read()).voters !== undefined) return
    const inherited = await inheritedVoters(earlier, await earlier.progress.read(), paper)
    if (inherited === undefined) return
    const { bytes, ...voters } = inherited.voters
    const file = await storeList(election, voters.file, bytes)
    await election.progress.set({ voters: { ...voters, file } })
  })
}

type ListFile = StoredList & { readonly bytes: Uint8Array }

/** Writes the voters of one ballot paper as CSV; undefined if that file would be read as other people. */
function extractPaperList(whole: ListFile, place: PaperPlace): ListFile | undefined {
  const read = readVoterList(whole.bytes, optionsInUse(whole.bytes, whole.options))
  const paper = asPaper(place)
  if (!read.ok || paper === undefined) return undefined

  const { voters, headings, isWeighted, otherColumns } = tableOf(read.value)
  const allotted = itemsAt(voters, allot(paper.series, read.value).places[paper.number] ?? [])
  const head = ['name', headings.id, headings.email, isWeighted ? 'weight' : undefined, ...otherColumns]
  const written = compact(head)
  const ownRoles = ['name', 'id', 'email', 'weight'].filter((_, i) => head[i] !== undefined)
  const otherRoles = Object.entries({ ...read.value.address, papers: read.value.paperColumns })
  const columns = Object.fromEntries([
    ...ownRoles.map((role, i) => [role, [i + 1]]),
    ...otherRoles.map(([role, names]) => [role, names.map((name) => written.lastIndexOf(name) + 1)]),
  ])
  const options: VoterOptions = {
    mapping: { separator: ',', headingRow: 1, skippedRows: [], columns, decimalSign: '.' },
  }

  const rows = allotted.map((voter) => [
    voter.name,
    voter.id,
    voter.email,
    ownVotes(voter),
    ...(voter.others ?? []),
  ])
  const lines = [head, ...rows].map((cells) =>
    cells.filter((_, i) => head[i] !== undefined).map((cell = '') => `"${cell.replaceAll('"', '""')}"`),
  )
  const bytes = utf8(lines.map((cells) => `${cells.join()}\n`).join(''))

  const again = readVoterList(bytes, options)
  const isSame = again.ok && Object.values(differencesOf(allotted, again.value.voters)).flat().length === 0
  return isSame ? { file: 'voters.csv', options, voters: allotted.length, bytes } : undefined
}

/**
 * Moves a draft's accepted list, unless `to` has one. Ballot papers get their folder only when they are published.
 * No list may stay in the draft's folder, because no task would ever delete it.
 */
export async function moveVoters(from: ElectionFolder, to: ElectionFolder): Promise<void> {
  await copyVoters(from, to)
  await deleteLists(from)
}

/** Deletes the lists in a folder that has no voting codes. */
export async function deleteLists(folder: ElectionFolder): Promise<void> {
  await deleteUnsent(folder)
  const paths = await FILE_GROUPS.lists.find(folder.path)
  if (paths.length === 0 || folder.roll() !== undefined) return
  await folder.progress.set({ voters: undefined, offered: undefined })
  await deletePrivate(paths)
}
