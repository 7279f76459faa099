/** Decoders of the Belenios protocol: JSON of the board, compact forms, ceremonies. */

import { fromHex, utf8 } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import {
  archiveHeaderJson,
  ownedDecryptionJson,
  setupJson,
} from '../../../../core/election/archive/events.ts'
import { readArchive } from '../../../../core/election/archive/read-archive.ts'
import {
  parseArchiveHeader,
  parseEvent,
  parseOwned,
  parseSetup,
} from '../../../../core/election/archive/read-events.ts'
import { decodeProofsFile, encodeProofsFile } from '../../../../core/election/audit/proofs-file.ts'
import { listProvedLimits } from '../../../../core/election/budgets/limit-statement.ts'
import { decodeMarks, encodeMarks } from '../../../../core/election/budgets/marks.ts'
import { toArchivedClaim, verifyLimitProofs } from '../../../../core/election/budgets/verify-limits.ts'
import {
  decodeTrusteeCertificate,
  encodeTrusteeCertificate,
} from '../../../../core/election/dkg/certificate.ts'
import { decodeComplaint, encodeComplaint } from '../../../../core/election/dkg/complaint.ts'
import { decodeMemberKey, encodeMemberKey } from '../../../../core/election/dkg/member-key.ts'
import { decodePublicPolynomial, encodePublicPolynomial } from '../../../../core/election/dkg/polynomial.ts'
import { decodeShare, encodeShare } from '../../../../core/election/dkg/share.ts'
import {
  decodeTrusteeKey,
  encodeTrusteeKey,
  trusteesJson,
} from '../../../../core/election/dkg/trustee-keys.ts'
import { parseTrustees } from '../../../../core/election/dkg/verify-trustees.ts'
import {
  ballotJson,
  parseBallot,
  parseUnsignedBallot,
  unsignedBallotJson,
} from '../../../../core/election/formats/ballot-json.ts'
import { decodeBallot, encodeBallot } from '../../../../core/election/formats/ballot-ssz.ts'
import { decodeProof, encodeProof } from '../../../../core/election/formats/compact.ts'
import {
  decodePartialDecryption,
  encodePartialDecryption,
} from '../../../../core/election/formats/decryption-ssz.ts'
import { parseAnyElection } from '../../../../core/election/formats/election-json.ts'
import type { BudgetRule } from '../../../../core/election/rules/types.ts'
import { parseElection } from '../../../../core/election/setup/election.ts'
import { parseQuestions, questionsJson } from '../../../../core/election/setup/questions.ts'
import {
  decodeTally,
  encodeTally,
  parseSizedTally,
  parseTally,
  sizedTallyJson,
  tallyJson,
} from '../../../../core/election/tally/encrypted-tally.ts'
import {
  parsePartialDecryption,
  partialDecryptionJson,
} from '../../../../core/election/tally/partial-decryption.ts'
import { parseResult, resultJson } from '../../../../core/election/tally/result.ts'
import { isCredential } from '../../../../core/election/voters/credentials.ts'
import { parsePublicCredentials, publicCredentialsJson } from '../../../../core/election/voters/roll.ts'
import { aBudget } from '../../../support/election/budgets.ts'
import { SIX_CIPHERTEXTS } from '../../../support/election/builders.ts'
import LIMITED from '../../../vectors/limit-proof.json' with { type: 'json' }
import { hexBytes, recordings, vectors } from '../recordings.ts'
import { ofBytes, ofJson, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'
import { archiveOf } from './boards.ts'

/** Only the sample is a valid proof of its ballot. */
function limitProofs(): FuzzTarget {
  const budget = unwrap(parseAnyElection(LIMITED.election))
  const limits = listProvedLimits(budget.questions, { questions: [LIMITED.rule as BudgetRule] })
  const sample = fromHex(LIMITED.proof)!
  return ofBytes(
    {
      name: 'limit proof',
      covers: 'core/election/budgets/verify-limits.ts verifyLimitProofs',
      form: 'bytes',
      samples: [sample],
    },
    (proof) => verifyLimitProofs(budget, limits, [toArchivedClaim(utf8(LIMITED.ballot), proof)])[0]!,
    () => sample,
  )
}

/** A decrypted ballot always has as many bytes as its question has answers. */
function packedBallots(kind: 'ranks' | 'approvals'): FuzzTarget {
  const budget = aBudget(
    { spending: { max: 1000 } },
    { kind, min: 1, max: 3, ...(kind === 'ranks' && { values: [3, 2, 1] }) },
  )
  const encode = (marks: readonly number[]): Uint8Array => Uint8Array.from(encodeMarks(budget, marks))
  return ofBytes(
    {
      name: `packed ${kind}`,
      covers: 'core/election/budgets/marks.ts decodeMarks',
      form: 'bytes',
      samples: [encode([0, 0, 1, 0, 0])],
    },
    (bytes) =>
      bytes.length === budget.question.answers.length ? decodeMarks(budget, [...bytes]) : undefined,
    encode,
  )
}

/** The files of a board. */
export function boardFiles(): readonly FuzzTarget[] {
  const { whole, weighted, textsOf } = recordings()
  const both = [whole, weighted]
  const events = textsOf('event', () => true)
  const setup = setupJson(hash(1), hash(2), hash(3))
  const proofs = [1, 3].map((owner) => ({ owner, proof: new Uint8Array(64).fill(owner) }))
  const proofsFile = encodeProofsFile({ uuid: whole.election.uuid, electionHash: hash(5), proofs })
  return [
    ofBytes(
      {
        name: 'file of factor proofs',
        covers: 'core/election/audit/proofs-file.ts decodeProofsFile',
        form: 'json',
        samples: [proofsFile],
      },
      decodeProofsFile,
    ),
    limitProofs(),
    packedBallots('ranks'),
    packedBallots('approvals'),
    ofText(
      {
        name: 'event of the board',
        covers: 'core/election/archive/read-events.ts parseEvent',
        samples: events.slice(0, 8),
      },
      parseEvent,
    ),
    ofText(
      { name: 'setup', covers: 'core/election/archive/read-events.ts parseSetup', samples: [setup] },
      parseSetup,
      ({ election: e, trustees: t, credentials: c }) => setupJson(e, t, c),
    ),
    ofText(
      {
        name: 'owned payload',
        covers: 'core/election/archive/read-events.ts parseOwned',
        samples: [ownedDecryptionJson(2, hash(4))],
      },
      parseOwned,
      ({ owner, payload }) => ownedDecryptionJson(owner, payload),
    ),
    ofText(
      {
        name: 'header of an archive',
        covers: 'core/election/archive/read-events.ts parseArchiveHeader',
        samples: [archiveHeaderJson(1_800_000_000), archiveHeaderJson(5)],
      },
      parseArchiveHeader,
    ),
    ofText(
      {
        name: 'election',
        covers: 'core/election/setup/election.ts parseElection',
        samples: both.map((one) => one.election.json),
      },
      parseElection,
      ({ json }) => json,
    ),
    ofJson(
      {
        name: 'questions',
        covers: 'core/election/setup/questions.ts parseQuestions',
        samples: both.map((one) => JSON.parse(questionsJson(one.election.questions))),
      },
      parseQuestions,
    ),
    ofText(
      {
        name: 'ballot in JSON',
        covers: 'core/election/formats/ballot-json.ts parseBallot',
        samples: whole.ballots.map(ballotJson),
      },
      parseBallot,
      ballotJson,
    ),
    ofText(
      {
        name: 'ballot without a signature in JSON',
        covers: 'core/election/formats/ballot-json.ts parseUnsignedBallot',
        samples: whole.ballots.map(unsignedBallotJson),
      },
      parseUnsignedBallot,
      unsignedBallotJson,
    ),
    ofText(
      {
        name: 'tally in JSON',
        covers: 'core/election/tally/encrypted-tally.ts parseTally',
        samples: [tallyJson(whole.tally)],
      },
      parseTally,
      tallyJson,
    ),
    ofText(
      {
        name: 'size of a tally',
        covers: 'core/election/tally/encrypted-tally.ts parseSizedTally',
        samples: [sizedTallyJson(3, 3n, hash(1)), sizedTallyJson(3, 2n ** 40n, hash(1))],
      },
      parseSizedTally,
    ),
    ofText(
      {
        name: 'partial decryption in JSON',
        covers: 'core/election/tally/partial-decryption.ts parsePartialDecryption',
        samples: whole.decryptions.map(partialDecryptionJson),
      },
      parsePartialDecryption,
      partialDecryptionJson,
    ),
    ofText(
      {
        name: 'result',
        covers: 'core/election/tally/result.ts parseResult',
        samples: both.map(({ result }) => resultJson(result!)),
      },
      parseResult,
      resultJson,
    ),
    ofText(
      {
        name: 'roll',
        covers: 'core/election/voters/roll.ts parsePublicCredentials',
        samples: [publicCredentialsJson(whole.roll, false), publicCredentialsJson(weighted.roll, true)],
      },
      parsePublicCredentials,
      ({ entries, weighted: isWeighted }) => publicCredentialsJson(entries, isWeighted),
    ),
    ofText(
      {
        name: 'trustees',
        covers: 'core/election/dkg/verify-trustees.ts parseTrustees',
        samples: [...both.map(({ trustees }) => trusteesJson(trustees)), thresholdTrustees()],
      },
      parseTrustees,
      trusteesJson,
    ),
    ofText(
      {
        name: 'credential',
        covers: 'core/election/voters/credentials.ts isCredential',
        form: 'text',
        samples: whole.voters.map(({ credential }) => credential),
      },
      (text) => isCredential(text) || undefined,
    ),
  ]
}

/** Trustees with a threshold, from a board of the official tool. */
function thresholdTrustees(): string {
  const read = readArchive(archiveOf('threshold-and-mandatory.bel'))
  const entry = read.ok
    ? read.value.entries.find(({ kind, json }) => kind === 'data' && json.includes('"Pedersen"'))
    : undefined
  if (entry === undefined) throw new Error('the archive of the official tool has no threshold trustees')
  return entry.json
}

/** Compact forms: what transactions carry. */
export function compactForms(): readonly FuzzTarget[] {
  const { whole } = recordings()
  const [single] = whole.trustees
  if (single?.kind !== 'single') throw new Error('the recorded election has single trustees')
  const bytes = vectors<Readonly<Record<string, string>>>('ceremony/bytes.json')
  const pinned = (name: string): readonly Uint8Array[] => [hexBytes(bytes[name]!)]
  const ciphertexts =
    whole.election.questions === SIX_CIPHERTEXTS ? SIX_CIPHERTEXTS : whole.election.questions
  return [
    ofBytes(
      {
        name: 'ballot',
        covers: 'core/election/formats/ballot-ssz.ts decodeBallot',
        samples: whole.ballots.map(encodeBallot),
      },
      decodeBallot,
      encodeBallot,
    ),
    ofBytes(
      {
        name: 'tally',
        covers: 'core/election/tally/encrypted-tally.ts decodeTally',
        samples: [encodeTally(whole.tally)],
      },
      (input) => decodeTally(ciphertexts, input),
      encodeTally,
    ),
    ofBytes(
      {
        name: 'partial decryption',
        covers: 'core/election/formats/decryption-ssz.ts decodePartialDecryption',
        samples: whole.decryptions.map(encodePartialDecryption),
      },
      decodePartialDecryption,
      encodePartialDecryption,
    ),
    ofBytes(
      {
        name: "trustee's key",
        covers: 'core/election/dkg/trustee-keys.ts decodeTrusteeKey',
        samples: [encodeTrusteeKey(single.key)],
      },
      decodeTrusteeKey,
      encodeTrusteeKey,
    ),
    ofBytes(
      {
        name: 'proof',
        covers: 'core/election/formats/compact.ts decodeProof',
        form: 'bytes',
        samples: [encodeProof({ challenge: 5n, response: 7n })],
      },
      decodeProof,
      encodeProof,
    ),
    ofBytes(
      {
        name: 'certificate of a ceremony',
        covers: 'core/election/dkg/certificate.ts decodeTrusteeCertificate',
        form: 'bytes',
        samples: pinned('certificate'),
      },
      decodeTrusteeCertificate,
      encodeTrusteeCertificate,
    ),
    ofBytes(
      {
        name: 'polynomial',
        covers: 'core/election/dkg/polynomial.ts decodePublicPolynomial',
        form: 'bytes',
        samples: pinned('polynomial'),
      },
      decodePublicPolynomial,
      encodePublicPolynomial,
    ),
    ofBytes(
      {
        name: 'share',
        covers: 'core/election/dkg/share.ts decodeShare',
        form: 'bytes',
        samples: pinned('share'),
      },
      decodeShare,
      encodeShare,
    ),
    ofBytes(
      {
        name: 'complaint',
        covers: 'core/election/dkg/complaint.ts decodeComplaint',
        form: 'bytes',
        samples: pinned('complaint'),
      },
      decodeComplaint,
      encodeComplaint,
    ),
    ofBytes(
      {
        name: "member's key",
        covers: 'core/election/dkg/member-key.ts decodeMemberKey',
        form: 'bytes',
        samples: pinned('member key'),
      },
      decodeMemberKey,
      encodeMemberKey,
    ),
  ]
}

const hash = (byte: number): Uint8Array => new Uint8Array(32).fill(byte)
