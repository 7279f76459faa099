/** Keeps the files of `makeCodes` whole through a crash, and reads their codes again. */

import { mkdtempDisposable, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { collect } from '../../../core/base/lists.ts'
import { provisionsOf, revocationOf } from '../../../core/ledger/record/course.ts'
import { hasEndedWithoutResult } from '../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../core/ledger/types.ts'
import { pathExists } from '../../../node/home/home.ts'
import { moveDurably } from '../../../node/system/files/create-files.ts'
import { compareWithList } from '../acts/roll/roll-list.ts'
import type { Reporter } from '../base/diagnostics/reporter.ts'
import { isFailure, OfficeError, usageError } from '../base/error.ts'
import { makePrivateDirectory, requireFree, unwritable } from '../base/files/read-write.ts'
import type { VotersFile } from '../importing/voters/voters-file.ts'
import { revocationsSince } from '../register/codes/changes/later-changes.ts'
import { labelOf, quotedNames } from '../register/codes/compare.ts'
import { loadAllCodes } from '../register/codes/credentials-file.ts'
import { codesByCredential, pointAt, pointsFor } from '../register/codes/issue.ts'
import { hasOtherRoll, readRoll } from '../register/codes/roll.ts'
import { withProblems } from '../register/rolls/problem-collector.ts'

/** Begins the name of a folder whose files are being written. No caller has seen its codes. */
const UNFINISHED = '.unfinished-codes-'
/** The folder whose files are complete, and are being moved to their places. */
const FINISHED = '.finished-codes'

/** Adds all files that `fill` writes to a directory, or none. Fails if one of their names is taken. */
export async function fillAtomically(out: string, fill: (draft: string) => Promise<unknown>): Promise<void> {
  await makePrivateDirectory(out)
  await using draft = await mkdtempDisposable(join(out, UNFINISHED)).catch(unwritable(out))
  await fill(draft.path)
  for (const name of await readdir(draft.path)) await requireFree(join(out, name))
  await moveDurably(draft.path, join(out, FINISHED)).catch(unwritable(out))
  await finishFilling(out)
}

/** Moves complete files to their places, and deletes what an interrupted run has left incomplete. */
export async function finishFilling(out: string): Promise<void> {
  const listNames = (directory: string): Promise<readonly string[]> => readdir(directory).catch(() => [])
  for (const name of await listNames(join(out, FINISHED))) {
    await requireFree(join(out, name))
    await moveDurably(join(out, FINISHED, name), join(out, name)).catch(unwritable(out))
  }

  for (const name of await listNames(out))
    if (name === FINISHED || name.startsWith(UNFINISHED))
      await rm(join(out, name), { recursive: true, force: true }).catch(unwritable(out))
}

/**
 * Returns the codes in `out`, in the order of the list. Undefined if it has none that a program may hand out,
 * or the chain has accepted other ones. Fails if they are those of another election or of other voters.
 */
export async function loadEarlierCodes(
  id: string,
  out: string,
  list: VotersFile,
  records: readonly ElectionRecord[],
  reporter: Reporter,
): Promise<readonly string[] | undefined> {
  const path = join(out, 'credentials.csv')
  const needsLetters = provisionsOf(records[0]!).returnCodes
  if (needsLetters || records.every(hasEndedWithoutResult) || !(await pathExists(path))) return undefined

  const existsError = (why: string, cause?: unknown): OfficeError =>
    new OfficeError('file-exists', `${path} is kept, so name another "out" for new codes: ${why}`, cause)
  try {
    const file = join(out, 'roll.json')
    const register = [join(out, 'register.csv')]
    const roll = { ...(await readRoll(file)), file }
    const { people } = await withProblems(reporter, (findings) =>
      compareWithList(roll, undefined, { list, register, unproven: 'refuse' }, findings),
    )

    const codeOf = codesByCredential(id, await loadAllCodes(out))
    const codes = collect(people, ({ credential }) => codeOf.get(credential))
    if (codes.length === list.voters.length) return (await hasOtherRoll(id, out, records)) ? undefined : codes
  } catch (error) {
    throw isFailure(error) ? existsError(error.message, error) : error
  }

  throw existsError(`it does not have these voters' codes for ${id}`)
}

/** Fails if an election has replaced or removed one of these codes, which are in the order of the list. */
export function requireUnrevoked(
  codes: readonly string[],
  { voters }: VotersFile,
  records: readonly ElectionRecord[],
): void {
  for (const record of records) {
    if (revocationsSince(record, 0).length === 0) continue

    const { points } = pointsFor(record.draft.uuid, codes)
    const revoked = voters.filter((_, i) => revocationOf(record, pointAt(points, i)) !== undefined)
    if (revoked.length > 0)
      throw usageError(
        `no codes were returned, because those of ${quotedNames(revoked.map(labelOf))} are replaced or ` +
          'removed. The roll is accepted, so go on without makeCodes',
      )
  }
}
