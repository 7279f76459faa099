/**
 * Finds the cause in an election's record. Before protocol version 5 a record has only the cause's English
 * sentence, so this file reads that sentence back. It matches names against the draft's trustees, because a
 * name can contain the words and separators of a sentence.
 */

import { setOf } from '../../core/base/collections.ts'
import { sortBy } from '../../core/base/lists.ts'
import { type Cause, listCausePlaceholders, SENTENCES } from '../../core/ledger/reasons.ts'
import { allTrustees } from '../../core/ledger/record/trustees.ts'
import type { ElectionRecord } from '../../core/ledger/types.ts'

export interface StoredCause {
  /** The record's English sentence; undefined if the election has not ended without a result. */
  readonly sentence: string | undefined
  readonly cause: Cause | undefined
}

type Code = keyof typeof SENTENCES

const CODES = Object.keys(SENTENCES) as readonly Code[]
const SEPARATOR = '; '

export function storedCause({
  reason,
  ending,
  draft,
}: Pick<ElectionRecord, 'reason' | 'ending' | 'draft'>): StoredCause {
  if (reason === undefined || ending !== undefined) return { sentence: reason, cause: ending?.cause }

  const names = setOf(allTrustees(draft), ({ name }) => name)
  const longestFirst = sortBy(names, ({ length }) => -length)
  return {
    sentence: reason,
    cause: parseCauses(reason, `(?:${longestFirst.map(escapePattern).join('|')})`)[0],
  }
}

/** Reads a list of causes, without a last one that is cut off. `trustee` is the pattern of a name. */
function parseCauses(text: string, trustee: string): readonly Cause[] {
  for (const code of CODES) {
    const pattern = SENTENCES[code]
      .split(/\{(\w+)\}/)
      .map((part, i) => (i % 2 === 0 ? escapePattern(part) : `(${patternOf(part, trustee)})`))
    const [whole, ...captures] = new RegExp(`^${pattern.join('')}(?:${SEPARATOR}|$)`, 's').exec(text) ?? []
    if (whole === undefined) continue

    const values = listCausePlaceholders(code).map((placeholder, i) => {
      const inner = ['parts', 'faults', 'step', 'names'].includes(placeholder)
        ? parseCauses(captures[i]!, trustee)
        : []
      return inner.length === 0 || (placeholder === 'names' && inner[0]!.code !== 'moreNames')
        ? captures[i]!
        : inner
    })
    return [{ code, values }, ...parseCauses(text.slice(whole.length), trustee)]
  }
  return []
}

function patternOf(placeholder: string, trustee: string): string {
  if (['trustee', 'other', 'first', 'second'].includes(placeholder)) return trustee
  if (['reason', 'parts', 'faults'].includes(placeholder)) return '.*'
  if (placeholder === 'names') return `${trustee}(?:, ${trustee}){0,3}(?: and \\d+ more)?`
  return placeholder === 'step' ? 'step \\d+ of \\d+ \\(\\w+\\)(?:, attempt \\d+)?' : '\\w+'
}

function escapePattern(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')
}
