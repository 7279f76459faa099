/**
 * Checks and reads a draft's companion. From protocol version 4 on, the companion travels in the draft's
 * transaction and stays in the record, so an election never exists without the companion that it names.
 */
import { assert } from '../../base/assert.ts'
import { memoize } from '../../base/memoize.ts'
import { present } from '../../base/present.ts'
import { hasPublicBallots, shownQuestion } from '../../election/rules/budget-question.ts'
import { type Companion, decodeCompanion, splitDescription } from '../../election/rules/companion.ts'
import { MAX_COMPANION_BYTES } from '../../election/rules/limits.ts'
import { MAX_DRAFT_BYTES, MAX_TRANSACTION_BYTES } from '../limits.ts'
import type { TransactionOf } from '../transactions/transaction.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'

assert(
  MAX_DRAFT_BYTES + MAX_COMPANION_BYTES + 256 < MAX_TRANSACTION_BYTES,
  'every draft fits a transaction together with its companion',
)

/** Maximum length of the reason why a companion is refused. The reason can quote the companion. */
const MAX_ERROR_LENGTH = 256

/** A draft that is about to be sent, with the text of the companion that its description names. */
export interface AccompaniedDraft extends ElectionDraft {
  readonly companion?: string
  /** The files that the companion names. */
  readonly files?: readonly Uint8Array[]
}

/** The fields that a draft's transaction and its election's record have in common. */
export type WithCompanion = Pick<ElectionRecord, 'draft' | 'companion'>

/** Returns the unsigned transaction that drafts an election. */
export function draftBody(
  { companion, files: _, ...draft }: AccompaniedDraft,
  administrator: Uint8Array,
): Omit<TransactionOf<'draft'>, 'signature'> {
  return { kind: 'draft', draft, administrator, ...present({ companion }) }
}

/**
 * Caches a function of a draft and its companion. The draft is the key, because all versions of an election's
 * record share the same draft object.
 */
export function memoizeByDraft<V>(compute: (election: WithCompanion) => V): (election: WithCompanion) => V {
  const cacheOf = memoize((_: ElectionDraft) => new Map<string | undefined, V>())
  return (election) => {
    const cache = cacheOf(election.draft)
    if (!cache.has(election.companion)) cache.set(election.companion, compute(election))
    return cache.get(election.companion) as V
  }
}

/** Returns an election's rules, translations and time zone. Without a valid companion, all are missing. */
export const companionOf: (election: WithCompanion) => Companion = memoizeByDraft(({ draft, companion }) => {
  const decoded = companion === undefined ? undefined : decodeCompanion(companion, draft)
  return decoded?.ok === true ? decoded.value : {}
})

/** Returns the draft with the projects of each budget in place of its encoded answers. Never encrypt with it. */
export function shownDraft(election: WithCompanion): ElectionDraft {
  const { draft } = election
  const { rules } = companionOf(election)
  return {
    ...draft,
    questions: draft.questions.map((question, i) => shownQuestion(question, rules?.questions[i])),
  }
}

/** Whether the ballots of one of an election's budgets become public, without names. */
export function publishesBallots(election: WithCompanion): boolean {
  return companionOf(election).rules?.questions.some(hasPublicBallots) === true
}

/** Describes why a companion, or the lack of one, does not fit a draft; undefined if it fits. */
export const findCompanionError: (election: WithCompanion) => string | undefined = memoizeByDraft(
  ({ draft, companion }) => {
    if (companion === undefined) {
      const isNamed = splitDescription(draft.description).hash !== undefined
      return isNamed ? "the description's last line names a companion, but the draft has none" : undefined
    }

    const decoded = decodeCompanion(companion, draft)
    return decoded.ok ? undefined : decoded.error.detail.slice(0, MAX_ERROR_LENGTH)
  },
)

/**
 * Whether an election's rules are unknown, because its record lacks the companion that its description names.
 * Blocks before protocol version 4 can hold such a draft.
 */
export function lacksCompanion(election: WithCompanion): boolean {
  return findCompanionError(election) !== undefined
}
