/** Counting and printing ballots that rank answers. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { toHex } from '../../../core/base/index.ts'
import { type ArchiveEntry, writeArchive } from '../../../core/election/index.ts'
import { archiveTimestamp, boardEntries } from '../../../core/ledger/index.ts'
import {
  aChainOfVersion,
  anOpenElection,
  cast,
  closeElection,
  extend,
  recordOf,
  type TestChain,
  thresholdTrustees,
} from '../../support/ledger/ledger-builders.ts'
import { ALL_TYPES, aLongDecryption, anAnyBallot, aShuffle } from '../../support/ledger/mixing-builders.ts'
import { measured } from '../measured.ts'
import type { Note } from './note.ts'

const ANSWERS = ['Ann', 'Bob', 'Cy', 'Dora', 'Eve', 'Finn']

/** A ranking of all answers, which looks as if chance had made it. */
function ranking(ballot: number): readonly number[] {
  const places = ANSWERS.map((_, i) => i + 1)
  let state = ballot
  return ANSWERS.map(() => {
    state = (state * 48_271 + 11) % 2_147_483_647
    return places.splice(state % places.length, 1)[0]!
  })
}

/** Counts a spreadsheet with a ballot in each row. */
export async function holdCounts(ballots: number, directory: string, note: Note): Promise<void> {
  const file = join(directory, 'ballots.csv')
  const rows = Array.from({ length: ballots }, (_, ballot) => ranking(ballot).join(','))
  await writeFile(file, `${ANSWERS.join(',')}\n${rows.join('\n')}\n`)
  for (const method of ['instant-runoff', 'stv', 'schulze', 'borda'])
    note(method, await measured(['count', file, '--method', method, '--yes']))
}

/** Ballots of a question of each type that fit into one block. */
const PER_BLOCK = 100

/** The same as `aTalliedMix`, also with more ballots than one block takes. */
function aLargeMix(voters: number): { readonly chain: TestChain; readonly uuid: string } {
  const chain = aChainOfVersion(2)
  const draft = { questions: ALL_TYPES, ...thresholdTrustees(2, 2) }
  const uuid = anOpenElection(chain, { voters, draft })
  for (let from = 0; from < voters; from += PER_BLOCK) {
    const length = Math.min(PER_BLOCK, voters - from)
    extend(
      chain,
      Array.from({ length }, (_, i) => cast(anAnyBallot(chain, uuid, from + i))),
    )
  }
  closeElection(chain, uuid)
  for (const publish of [aShuffle, aLongDecryption])
    for (const name of ['trustee 1', 'trustee 2'])
      for (const part of publish(chain, uuid, name)) extend(chain, [part])
  return { chain, uuid }
}

/** Audits the archive of an election with rankings, and prints its ballots. */
export async function holdPrinting(voters: number, directory: string, note: Note): Promise<void> {
  const { chain, uuid } = aLargeMix(voters)
  const entries: ArchiveEntry[] = []
  for await (const entry of boardEntries(chain.state, uuid, async (id) => chain.ballots.get(toHex(id))!))
    entries.push(entry)
  const file = join(directory, 'election.bel')
  await writeFile(file, writeArchive(archiveTimestamp(recordOf(chain, uuid)), entries))
  note('audit', await measured(['audit', file]))
  note('print', await measured(['print', file, '--out', join(directory, 'ballots.html')]))
}
