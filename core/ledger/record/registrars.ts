/** Looks up an election's registrars. */

import { equalBytes } from '../../base/index.ts'
import type { ElectionDraft } from '../types.ts'

/** Returns a registrar's index in the draft. */
export function numberOf({ registrars }: ElectionDraft, registrar: Uint8Array): number {
  return registrars.findIndex((key) => equalBytes(key, registrar))
}

/**
 * Returns the registrar that prints the letters. The draft fixes it, because any registrar can publish a copy
 * of the roll before the registrar that made the roll.
 */
export function printerOf({ registrars }: Pick<ElectionDraft, 'registrars'>): Uint8Array {
  return registrars[0]!
}
