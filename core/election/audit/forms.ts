/**
 * Chooses an audit's parsers for tallies, decryptions and results. If all questions are homomorphic, the
 * audit uses the same parsers as the ledger.
 */
import type { Result } from '../../base/index.ts'
import { parsePartialDecryption } from '../decryption.ts'
import { type AnyResult, parseAnyDecryption, parseAnyResult, parseAnyTally } from '../formats/tally-json.ts'
import { type AnyElection, isHomomorphic } from '../question-types.ts'
import { parseResult } from '../result.ts'
import { parseTally } from '../tally.ts'
import type { EncryptedTally, PartialDecryption } from '../types.ts'

type Parse<T> = (json: string) => Result<T, { readonly code: string; readonly detail: string }>

export interface TallyForms {
  readonly tally: Parse<EncryptedTally>
  readonly decryption: Parse<PartialDecryption>
  readonly result: Parse<AnyResult>
}

/**
 * Returns the parsers for an election. If the election is unknown, returns the parsers for homomorphic
 * questions.
 */
export function formsOf(election: AnyElection | undefined): TallyForms {
  if (election === undefined || isHomomorphic(election))
    return { tally: parseTally, decryption: parsePartialDecryption, result: parseResult }
  const { questions } = election
  return {
    tally: (json) => parseAnyTally(questions, json),
    decryption: (json) => parseAnyDecryption(questions, json),
    result: (json) => parseAnyResult(questions, json),
  }
}
