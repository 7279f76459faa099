/** A thief of a validator's key can propose new keys for its node, too. So the others call before they approve. */
import { concat, equalBytes, utf8 } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { encodeMeasure, type Measure, type OfficeChange } from '../../../core/ledger/state/measure.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { formatFingerprint } from '../../office/founding/reply.ts'
import type { CommandContext } from '../context.ts'
import { requireDictated } from '../setup/prompts.ts'

/** Returns eight groups of four digits that cover all that these changes say. */
export function fingerprintOfChanges(changes: readonly OfficeChange[]): string {
  return formatFingerprint(
    sha256(concat(utf8('psephos/new-keys/1'), encodeMeasure({ kind: 'offices', changes, from: 0 }))),
  )
}

/** Asks for the fingerprint if a measure gives a validator's node new keys under the same peer id. */
export async function requireCallForNewKeys(
  measure: Measure,
  { validators }: Genesis,
  check: string | undefined,
  context: CommandContext,
): Promise<void> {
  if (measure.kind !== 'offices') return
  const { leaving, joining } = measure.changes.find(({ office }) => office === 'validator') ?? {}
  const seat = leaving && validators.find(({ publicKey }) => equalBytes(publicKey, leaving))
  const peerOf = (addresses: readonly string[]): string | undefined => addresses[0]?.split('/p2p/').at(-1)
  if (!seat || !joining || peerOf(seat.addresses) !== peerOf(joining.addresses)) return

  const text = `Call "${oneLine(seat.name)}" at a number that you know. Which fingerprint of their new keys do they read?`
  await requireDictated({ option: '--check', text }, fingerprintOfChanges(measure.changes), check, context)
}
