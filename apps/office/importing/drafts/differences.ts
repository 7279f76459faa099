/**
 * Compares a corrected copy with its original. It walks through all that the administrator has signed, so a
 * field that this module does not know cannot differ unseen. A file is compared by its hash.
 */

import { isDeepStrictEqual } from 'node:util'
import { withdrawnName } from '../../../../client/changes/lines.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { unique } from '../../../../core/base/lists.ts'
import { splitDescription } from '../../../../core/election/rules/companion.ts'
import {
  type AccompaniedDraft,
  companionOf,
  shownDraft,
  type WithCompanion,
} from '../../../../core/ledger/record/companion.ts'
import { closingOf, provisionsOf, withdrawalsOf } from '../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { isFields } from './rules.ts'

type Path = readonly (string | number)[]

export interface DraftDifference {
  /** Such as `['questions', 0, 'answers', 2]`. */
  readonly path: Path
  /** Undefined if only the copy has the value. */
  readonly before: unknown
  /** Undefined if only the original has the value. */
  readonly after: unknown
}

export const TIME_PATH: RegExp = /^(?:opensAt|closesAt|provisions\.closing\.(?:earliest|latest))$/

/** Returns the differences from the original as voters last knew it, with its moved closing and its withdrawals. */
export function compareWithOriginal(
  original: ElectionRecord,
  copy: WithCompanion,
): readonly DraftDifference[] {
  // The copy of an electorate keeps the withdrawals of its poll.
  const areKept = original.ending?.electorates ?? original.ending?.withdrawals
  const withdrawn = areKept
    ? []
    : withdrawalsOf(original).map((withdrawal) => withdrawnName(withdrawal, shownDraft(original)))
  const before = { ...signedFields(original), closesAt: closingOf(original), withdrawn }

  // A limit that equals the planned closing gives no power, and only repeats a difference of the closing.
  const idle = (['earliest', 'latest'] as const)
    .filter((limit) =>
      [original, copy].every(
        (election) => provisionsOf(election).closing?.[limit] === election.draft.closesAt,
      ),
    )
    .map((limit) => `provisions.closing.${limit}`)

  const differences = compare([], before, { ...signedFields(copy), withdrawn: [] })
  // The copy of a ballot paper names no series, because it takes the place of its original.
  const isInPlace = !companionOf(copy).series
  return differences.filter(
    ({ path }) => !idle.includes(path.join('.')) && !(isInPlace && path[0] === 'series'),
  )
}

function signedFields(election: WithCompanion): object {
  const {
    uuid: _uuid,
    companion: _companion,
    files: _files,
    ...draft
  }: AccompaniedDraft = shownDraft(election)
  const { corrects: _, ...companion } = companionOf(election)
  // A budget's projects are compared as the answers of its question, which follows from them.
  const rules = companion.rules && {
    ...companion.rules,
    questions: companion.rules.questions.map((rule) =>
      'ballot' in rule ? { ...rule, ballot: { ...rule.ballot, projects: undefined } } : rule,
    ),
  }
  return { ...draft, description: splitDescription(draft.description).text, ...companion, rules }
}

function compare(path: Path, before: unknown, after: unknown): readonly DraftDifference[] {
  if (before instanceof Uint8Array && after instanceof Uint8Array)
    return equalBytes(before, after) ? [] : [{ path, before, after }]
  if (Array.isArray(before) && Array.isArray(after)) return compareLists(path, before, after)

  const [old, fresh] = [before, after].map(fieldsOf)
  if (!old || !fresh) return before === after ? [] : [{ path, before, after }]
  return unique([...old.keys(), ...fresh.keys()]).flatMap((key) =>
    compare([...path, key], old.get(key), fresh.get(key)),
  )
}

/** Returns the fields of an object. A missing object has none. */
function fieldsOf(value: unknown = {}): ReadonlyMap<string, unknown> | undefined {
  return isFields(value) && !(value instanceof Uint8Array) ? new Map(Object.entries(value)) : undefined
}

/** Skips a common end, so that a removed candidate is one difference. */
function compareLists(
  path: Path,
  before: readonly unknown[],
  after: readonly unknown[],
): readonly DraftDifference[] {
  const old = [...before]
  const fresh = [...after]
  while (old.length > 0 && fresh.length > 0 && isDeepStrictEqual(old.at(-1), fresh.at(-1))) {
    old.pop()
    fresh.pop()
  }
  return (old.length > fresh.length ? old : fresh).flatMap((_, i) => compare([...path, i], old[i], fresh[i]))
}
