/** Parses and verifies the trustees of an archive (`trustee-keys.ts`). */
import { type CodedError, ok, type Result, refuse } from '../../base/result.ts'
import { pointToHex } from '../../crypto/group.ts'
import { decodeJson } from '../formats/json.ts'
import { MAX_TRUSTEES_JSON } from '../limits.ts'
import type { TrusteeKind } from '../types.ts'
import { trusteesShape, verificationKeys, verifyTrusteeKey } from './trustee-keys.ts'
import { listThresholdErrors } from './verify-parameters.ts'

/** Parses trustees from canonical JSON. Checks points; does not verify proofs. */
export function parseTrustees(
  json: string,
): Result<readonly TrusteeKind[], CodedError<'trustees-malformed'>> {
  return decodeJson(trusteesShape(), json, MAX_TRUSTEES_JSON, 'trustees-malformed')
}

export function verifyTrustees(
  trustees: readonly TrusteeKind[],
): Result<void, CodedError<'trustees-invalid'>> {
  const problems = listTrusteeErrors(trustees)
  return problems.length === 0 ? ok(undefined) : refuse('trustees-invalid', problems.join('; '))
}

/**
 * Checks a list of trustees and returns one sentence for each problem. The result is empty if the list is
 * valid.
 */
export function listTrusteeErrors(trustees: readonly TrusteeKind[]): readonly string[] {
  const problems: string[] = []
  if (trustees.length === 0) problems.push('no trustee')
  problems.push(...findCopiedKeys(trustees))

  for (const [index, item] of trustees.entries()) {
    const location = `item ${index + 1}`
    if (item.kind === 'pedersen')
      problems.push(...listThresholdErrors(item.parameters).map((error) => `${location}, ${error}`))
    else if (!verifyTrusteeKey(item.key))
      problems.push(`${location}: the key's proof of knowledge does not verify`)
  }
  return problems
}

/**
 * Finds keys that two trustees share. Only the members of a group with threshold 1 may have the same key,
 * because each such member can decrypt alone.
 */
function findCopiedKeys(trustees: readonly TrusteeKind[]): readonly string[] {
  const problems: string[] = []
  const owners = new Map<string, number>()
  let owner = 0
  for (const item of trustees) {
    const mayRepeat = item.kind === 'pedersen' && item.parameters.threshold === 1
    const earlierOwners = new Map(owners)
    for (const key of verificationKeys([item])) {
      owner += 1
      const text = pointToHex(key)
      const first = (mayRepeat ? earlierOwners : owners).get(text)
      if (first !== undefined) problems.push(`trustee ${owner} has the key of trustee ${first}`)
      else owners.set(text, owner)
    }
  }
  return problems
}
