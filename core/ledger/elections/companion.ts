/** Reads the companion that travels with a draft from protocol version 4 on. */
import { type Companion, decodeCompanion } from '../../election/rules/index.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'

/** A draft that is about to be sent, with the text of the companion that its description names. */
export interface AccompaniedDraft extends ElectionDraft {
  readonly companion?: string
}

/** Returns an election's rules, translations and time zone. Without a valid companion, all are missing. */
export function companionOf({ draft, companion }: Pick<ElectionRecord, 'draft' | 'companion'>): Companion {
  const decoded = companion === undefined ? undefined : decodeCompanion(companion, draft)
  return decoded?.ok === true ? decoded.value : {}
}
