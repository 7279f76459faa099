/** Reads the saved output of `election show --json`, or a draft file in its place. */

import { assert } from '../../../../core/base/assert.ts'
import { ok } from '../../../../core/base/result.ts'
import { unicodeJson } from '../../../../core/base/unicode.ts'
import { isObject } from '../../../../core/base/unknown.ts'
import { MAX_SERIES } from '../../../../core/election/rules/limits.ts'
import { MAX_TRANSACTION_BYTES } from '../../../../core/ledger/limits.ts'
import { say } from '../../base/diagnostics/message.ts'
import { refusal } from '../../base/diagnostics/refusal.ts'
import { readUnicode } from '../../base/files/decode-text.ts'
import { readBytesAs } from '../../base/files/read-write.ts'
import { oneLine } from '../../base/format/text.ts'
import { DRAFT_BYTES_MAX, SHOWN_BYTES_MAX } from '../../base/limits.ts'
import { readStructured } from './yaml-or-json.ts'

// One transaction has all texts of a paper. A byte becomes at most an escape of six characters, and a shell
// may save each character in two bytes.
assert(
  SHOWN_BYTES_MAX >= 2 * 6 * (MAX_SERIES * MAX_TRANSACTION_BYTES + DRAFT_BYTES_MAX),
  'the file has room for the texts of the largest series, and for its other fields',
)

/**
 * Loads the file's fields. Only strict JSON can have `sheets`, because the reader of hand-written files
 * tidies texts, and is too slow for a large series.
 */
export function loadShown(path: string, warn?: (line: string) => void): Promise<object> {
  return readBytesAs<object>(path, SHOWN_BYTES_MAX, (bytes) => {
    const text = readUnicode(bytes)
    if (!text.ok) return text
    const json = unicodeJson(bytes)
    if (isObject(json) && 'sheets' in json) return ok(json)
    if (bytes.length > DRAFT_BYTES_MAX)
      return refusal('file-malformed', say.files.noDraft, 'save-election-json')
    const fields = readStructured(bytes, (line) => warn?.(`${path}: ${oneLine(line)}`))
    return fields.ok ? ok({ ...(fields.value as object), sheets: undefined }) : fields
  })
}
