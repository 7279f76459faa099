/**
 * Reads and writes the history in the register of a corrected copy. The copy's record knows nothing of its original's
 * changes of voters, so one more column carries them. Other registers lack that column.
 *
 * Remaining risks (docs/security/risks.md): the seal does not cover the history, so that release 0.10 can still
 * verify it. A plan therefore names each person whom it finds by a former name, and takes weights from the chain.
 */
import * as z from 'zod'
import { jsonOf } from '../../../../core/base/bytes.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'

export const HISTORY_COLUMN = 'carried'

/** What earlier elections did with the voter of a line. */
export interface LineHistory {
  /** How earlier registers have this person, the latest first. */
  readonly formerly?: readonly ListedPerson[]
  /** Set if the registrars added the voter, who so need not be on a list. */
  readonly isAdded?: true
  /** `proxy`: the code is a proxy's. `spare`: the first code was revoked, so the voter's mailbox may leak. */
  readonly letter?: 'spare' | 'proxy'
  /** Other people, who were removed. They have no line of their own, because they have no credential. */
  readonly removed?: readonly TracedPerson[]
}

export interface TracedPerson extends ListedPerson {
  readonly history?: LineHistory
}

const PERSON = z.object({
  name: z.string(),
  id: z.string().exactOptional(),
  email: z.string().exactOptional(),
})
const NAMES = z.object({ formerly: z.array(PERSON).exactOptional() })
const HISTORY = NAMES.extend({
  isAdded: z.literal(true).exactOptional(),
  letter: z.enum(['spare', 'proxy']).exactOptional(),
  removed: z.array(PERSON.extend({ history: NAMES.exactOptional() })).exactOptional(),
})

/** Returns undefined if the cell is damaged. */
export function parseHistory(cell: string): LineHistory | undefined {
  return HISTORY.safeParse(jsonOf(cell)).data
}

export function historyCell({ history }: TracedPerson): string {
  return history === undefined ? '' : JSON.stringify(history)
}

export function formerNamesOf({ history }: TracedPerson): readonly ListedPerson[] {
  return history?.formerly ?? []
}

/** Returns the people who were removed before the election of these lines. */
export function removedIn(lines: readonly TracedPerson[]): readonly TracedPerson[] {
  return lines.flatMap(({ history }) => history?.removed ?? [])
}
