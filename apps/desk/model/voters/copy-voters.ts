/** Carries the list of voters over from an earlier election. */

import { join } from 'node:path'
import { Turns, utf8 } from '../../../../core/base/index.ts'
import { type ElectionRecord, type Membership, membershipOf } from '../../../../core/ledger/index.ts'
import { exists } from '../../../../node/home/home.ts'
import { readInput } from '../../../office/files.ts'
import { VOTERS_BYTES_MAX } from '../../../office/limits.ts'
import { allot } from '../../../office/series/allot.ts'
import { tableOf } from '../../../office/voters/credentials.ts'
import { readVoterList, type VoterOptions } from '../../../office/voters/voter-list.ts'
import { ElectionFolder, type StoredList } from '../../store/election.ts'
import type { DeskFolder } from '../../store/folder.ts'
import { differencesOf, storeList } from './list.ts'

/** Two windows can open a corrected copy at the same time. */
const turns = new Turns()

/** Gives a corrected copy the list of its original. A ballot paper's list is a part of its series' list. */
export function inheritVoters(
  desk: DeskFolder,
  original: ElectionRecord,
  copy: ElectionFolder,
): Promise<void> {
  const paper = membershipOf(original)
  return copyVoters(new ElectionFolder(desk, paper?.id ?? original.draft.uuid), copy, paper)
}

/** Copies the list of voters and the settings of the letters, unless the election has a list already. */
export function copyVoters(
  earlier: ElectionFolder,
  election: ElectionFolder,
  paper?: Membership,
): Promise<void> {
  return turns.take(async () => {
    const { voters: stored, letters } = await earlier.journal.read()
    if (stored === undefined || (await election.journal.read()).voters !== undefined) return
    const path = join(earlier.path, stored.file)
    // The clerk may have deleted the list.
    if (!(await exists(path))) return
    const whole = { ...stored, bytes: await readInput(path, VOTERS_BYTES_MAX) }
    const list = paper === undefined ? whole : partOf(whole, paper)
    if (list === undefined) return
    const { bytes, ...voters } = list
    const file = await storeList(election, voters.file, bytes)
    const undated = letters?.date ? { ...letters, date: '' } : letters
    await election.journal.change((journal) => ({
      letters: undated,
      ...journal,
      voters: { ...voters, file },
    }))
  })
}

type ListFile = StoredList & { readonly bytes: Uint8Array }

/** Writes the voters of one ballot paper as CSV; undefined if that file would be read as other people. */
function partOf(whole: ListFile, { series, number }: Membership): ListFile | undefined {
  const read = readVoterList(whole.bytes, whole.options)
  if (!read.ok || series.kind !== 'papers') return undefined
  const { voters, headings, isWeighted, otherColumns } = tableOf(read.value)
  const own = allot(series, read.value).places[number]?.map((place) => voters[place]!) ?? []
  const head = ['name', headings.id, headings.email, isWeighted ? 'weight' : undefined, ...otherColumns]
  const rows = own.map(({ name, id, email, weight, others = [] }) => [
    name,
    id,
    email,
    `${weight}`,
    ...others,
  ])
  const lines = [head, ...rows].map((cells) =>
    cells.filter((_, i) => head[i] !== undefined).map((cell = '') => `"${cell.replaceAll('"', '""')}"`),
  )
  const bytes = utf8(lines.map((cells) => `${cells.join()}\n`).join(''))
  const options: VoterOptions = { nameColumn: 'name', ...(isWeighted && { weightColumn: 'weight' }) }
  const again = readVoterList(bytes, options)
  const isSame = again.ok && Object.values(differencesOf(own, again.value.voters)).flat().length === 0
  return isSame ? { file: 'voters.csv', options, voters: own.length, bytes } : undefined
}
