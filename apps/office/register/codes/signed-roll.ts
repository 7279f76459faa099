/**
 * Checks what a registrar signs with a roll: its spares and its register. A voter who is signed as a spare
 * could not vote.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { countDistinct, indexesWhere } from '../../../../core/base/lists.ts'
import { rollEntries } from '../../../../core/election/voters/roll.ts'
import { hasMakerSignedRegister } from '../../../../core/ledger/changes/spares.ts'
import { madeChanges, provisionsOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say, warn } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import type { ComparedVoter } from './compare.ts'
import type { RegisterFile } from './register.ts'
import type { RollFile } from './roll.ts'
import { isPerson } from './spare-lines.ts'

/** Fails unless the register's spares are exactly those of the roll file. Returns their lines. */
export function compareSpares(roll: RollFile, registers: readonly RegisterFile[]): readonly ComparedVoter[] {
  const lines = registers.flatMap(({ spares }) => spares)
  const spareLines = lines.map(({ name, weight, credentialOf }) => ({
    name,
    weight,
    credential: toHex(credentialOf()),
  }))
  const marked = (roll.spares ?? [])
    .flatMap((index) => rollEntries(roll, index, index + 1))
    .map(({ credential, weight }) => `${toHex(credential)} ${weight}`)
  const listed = spareLines.map(({ credential, weight }) => `${credential} ${weight}`)

  const isNumbered = countDistinct(lines, ({ number }) => number) === lines.length
  const hasOneSecret = countDistinct(lines, ({ secret }) => secret) <= 1
  const hasScale = lines.every(({ weightScale = 1n }) => weightScale === (roll.weightScale ?? 1n))
  if (isNumbered && hasOneSecret && hasScale && marked.sort().join() === listed.sort().join())
    return spareLines
  throw new Refusal(
    'register-unfit',
    say.register.unlikeSpares({ marked: marked.length, listed: lines.length }),
  )
}

/** Fails if the election cannot take the roll's spares, and warns if it provides for some in vain. */
export function requireSpares(roll: RollFile, record: ElectionRecord, reporter: Reporter): void {
  const { spares = [] } = roll
  const most = provisionsOf(record).spares ?? 0
  if (spares.length > most)
    throw new Refusal(
      'roll-invalid',
      say.register.tooManySpares({ count: spares.length, most }),
      'fewer-spares',
    )
  if (most === 0) return

  if (record.roll !== undefined && acceptedSpares(roll, record).join() !== spares.join())
    throw new Refusal('roll-differs', say.register.otherSpares)
  if (spares.length === 0) warn(reporter, say.spares.none)
}

/** Returns the places of the accepted roll's spares: the unused ones, and those that are given out. */
function acceptedSpares(roll: RollFile, record: ElectionRecord): readonly number[] {
  const unused = new Set(record.changes?.unusedSpares)
  const issued = setOf(
    madeChanges(record),
    ({ request: { change } }) => 'spare' in change && toHex(change.spare),
  )
  return indexesWhere(
    rollEntries(roll),
    ({ credential }, index) => unused.has(index) || issued.has(toHex(credential)),
  )
}

/** Fails unless a paper's lines have all spares. Otherwise, no stolen code of its voters could be replaced. */
export function requireSameSpares(
  jointLines: readonly ComparedVoter[],
  paperLines: readonly ComparedVoter[],
  paper: ElectionRecord,
): void {
  const namesOf = (lines: readonly ComparedVoter[]): string =>
    lines
      .flatMap((line) => (isPerson(line) ? [] : line.name))
      .sort()
      .join()
  if (namesOf(jointLines) === namesOf(paperLines)) return
  throw new Refusal('register-unfit', say.register.paperSpares({ paper: paper.draft.name }))
}

/** Whether the maker of the codes has signed these fields. */
export function isAsMakerSigned(record: ElectionRecord, { spares, fingerprint }: RollFile): boolean {
  return fingerprint !== undefined && hasMakerSignedRegister(record, spares, fingerprint)
}
