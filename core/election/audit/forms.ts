/**
 * Chooses an audit's parsers for tallies, decryptions and results. If all questions are homomorphic, the
 * audit uses the same parsers as the ledger.
 */
import { concatAll } from '../../base/bytes.ts'
import { ok, type Result, refuse } from '../../base/result.ts'
import { encodeProof } from '../formats/compact.ts'
import { type AnyResult, parseAnyResult } from '../formats/tally-json.ts'
import { type ListedDecryption, parseLongDecryption, parseLongTally } from '../mixnet/read-texts.ts'
import { type FlatTally, flatRow } from '../mixnet/rows.ts'
import { encodeRow } from '../numbers/tally.ts'
import { type AnyElection, isHomomorphic } from '../question-types.ts'
import { parseTally } from '../tally/encrypted-tally.ts'
import { parsePartialDecryption } from '../tally/partial-decryption.ts'
import { parseResult } from '../tally/result.ts'

type Parsed<T> = Result<T, { readonly code: string; readonly detail: string }>

export interface TallyForms {
  readonly tally: (json: Iterable<string>) => Parsed<FlatTally>
  readonly decryption: (json: Iterable<string>) => Parsed<ListedDecryption>
  readonly result: (json: string) => Parsed<AnyResult>
}

/** The refusal of a text that comes in several chunks. One chunk is much longer than any list of sums. */
const TOO_LONG = refuse('json-malformed', 'too long for an election without rankings or grades')

const HOMOMORPHIC: TallyForms = {
  tally: ([json = '', more]) => {
    if (more !== undefined) return TOO_LONG
    const tally = parseTally(json)
    return tally.ok ? ok(tally.value.ciphertexts.map((row) => flatRow(encodeRow(row)))) : tally
  },
  decryption: ([json = '', more]) => {
    if (more !== undefined) return TOO_LONG
    const decryption = parsePartialDecryption(json)
    if (!decryption.ok) return decryption
    const { factors, proofs } = decryption.value
    return ok({
      factors: factors.map(concatAll),
      proofs: proofs.map((row) => concatAll(row.map(encodeProof))),
    })
  },
  result: parseResult,
}

/**
 * Returns the parsers for an election. If the election is unknown, returns the parsers for homomorphic
 * questions.
 */
export function selectParsers(election: AnyElection | undefined): TallyForms {
  if (election === undefined || isHomomorphic(election)) return HOMOMORPHIC
  const { questions } = election
  return {
    tally: (json) => parseLongTally(questions, json),
    decryption: (json) => parseLongDecryption(questions, json),
    result: (json) => parseAnyResult(questions, json),
  }
}
