/**
 * Checks that the decryption factors in each trustee's partial decryption are correct
 * (`proofs/factor-proof.ts`). This is part of check A16. An archive alone cannot prove the factors correct,
 * so the proofs come in a separate file. The report gets a note about any decryption that has no such proof.
 */
import { equalBytes } from '../../base/bytes.ts'
import { ok, type Result, refuse } from '../../base/result.ts'
import { verificationKeys } from '../dkg/trustee-keys.ts'
import { exchangeIn } from '../exchange/exchange.ts'
import type { FlatDecryption } from '../mixnet/plaintexts.ts'
import { ALPHA, columnOf, joined } from '../mixnet/record-list.ts'
import { countOf, type FlatTally } from '../mixnet/rows.ts'
import { hashFactorStatement, verifyStatement } from '../proofs/factor-proof.ts'
import { type AnyElection, type AnyQuestion, isNumbers } from '../question-types.ts'
import { type AuditChecklist, nameTrustees } from './checklist.ts'
import { auditIrregular } from './irregular.ts'
import { decodeProofsFile, type OwnedFactorProof } from './proofs-file.ts'
import type { AuditReport } from './report.ts'
import type { SetupParts } from './setup.ts'

/**
 * The parts of an archive that are needed to check the decryption factors. A part is undefined if it is
 * missing or invalid.
 */
export interface FactorAuditInput extends Omit<SetupParts, 'roll'> {
  readonly tally: FlatTally | undefined
  /** The factors of the partial decryptions whose Belenios proofs (specification 4.20) are valid. */
  readonly decryptions: readonly FlatDecryption[]
  /** The decrypted tally, if the archive has a result and enough decryptions. */
  readonly points: readonly Uint8Array[] | undefined
}

/**
 * Verifies the factor proofs in `file`, and adds a note to the report about decryptions without such a proof.
 */
export function auditFactors(
  { election, trustees, tally, decryptions, points }: FactorAuditInput,
  file: Uint8Array | undefined,
  checklist: AuditChecklist,
): Pick<AuditReport, 'unproven' | 'irregular'> {
  if (election === undefined || trustees === undefined) return {}

  const decoded = file === undefined ? ok([]) : readProofs(election, file)
  if (!decoded.ok) checklist.fail('A16', decoded.error.detail)
  const proofs = new Map(decoded.ok ? decoded.value.map(({ owner, proof }) => [owner, proof]) : [])
  if (tally === undefined) return {}

  const keys = verificationKeys(trustees)
  const lengths = tally.map(countOf)
  const alphas = columnOf(joined(tally), ALPHA)
  const unproven: number[] = []
  for (const { owner, decryption } of decryptions) {
    const proof = proofs.get(owner)
    if (proof === undefined) unproven.push(owner)
    else if (
      !verifyStatement(hashFactorStatement(election, keys[owner - 1]!, lengths, alphas, decryption), proof)
    )
      checklist.fail(
        'A16',
        `trustee ${owner}: ` +
          'the proof of its factors does not verify, so its decryption is false or the file of proofs was forged',
      )
    proofs.delete(owner)
  }

  // A proof without a matching decryption is a fault only if the archive has a result. Without a result, the
  // file of proofs may simply be newer than the archive.
  for (const owner of points === undefined ? [] : proofs.keys())
    checklist.fail(
      'A16',
      `the file of proofs names trustee ${owner}, but the result has no decryption of this trustee`,
    )

  if (unproven.length === 0) return {}
  unproven.sort((a, b) => a - b)
  checklist.note('A16', describeUnproven(election.questions, unproven, file !== undefined))

  const isRanked = exchangeIn(election.questions) === undefined && election.questions.some(isNumbers)
  if (!isRanked || points === undefined) return { unproven }
  return { unproven, irregular: auditIrregular(election, points, checklist) }
}

function readProofs(
  election: AnyElection,
  file: Uint8Array,
): Result<readonly OwnedFactorProof[], { readonly code: string; readonly detail: string }> {
  const decoded = decodeProofsFile(file)
  if (!decoded.ok) return decoded

  const { uuid, electionHash, proofs } = decoded.value
  if (uuid === election.uuid && equalBytes(electionHash, election.hash)) return ok(proofs)
  const owner = uuid === election.uuid ? 'another election with the same identifier' : `election ${uuid}`
  return refuse(
    'proofs-foreign',
    `the file of proofs belongs to ${owner}; use the one that came with this archive`,
  )
}

function describeUnproven(
  questions: readonly AnyQuestion[],
  owners: readonly number[],
  hasFile: boolean,
): string {
  const subject = nameTrustees(owners)
  const missing = hasFile
    ? 'the file of proofs has none for them'
    : 'no file of proofs (.proofs) came with it'
  return `the archive alone does not prove that ${subject} decrypted correctly, and ${missing}; ${describeRisk(questions)}`
}

function describeRisk(questions: readonly AnyQuestion[]): string {
  if (exchangeIn(questions) !== undefined) return 'one trustee could have made credentials unusable'
  if (questions.some(isNumbers)) return 'one trustee could have changed rankings or grades'
  return 'a sum of votes that one trustee alone had changed would still fail A18'
}
