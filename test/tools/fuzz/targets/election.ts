/** Decoders of the Belenios protocol: JSON of the board, compact forms, ceremonies. */

import { fromHex, unwrap, utf8 } from '../../../../core/base/index.ts'
import { archiveHeaderJson, setupJson } from '../../../../core/election/archive/events.ts'
import {
  parseArchiveHeader,
  parseEvent,
  parseOwned,
  parseSetup,
} from '../../../../core/election/archive/read-events.ts'
import { decodeProofsFile } from '../../../../core/election/audit/proofs-file.ts'
import {
  decodeMarks,
  encodeMarks,
  listProvedLimits,
  toArchivedClaim,
  verifyLimitProofs,
} from '../../../../core/election/budgets/index.ts'
import { decodeProof, encodeProof } from '../../../../core/election/formats/compact.ts'
import * as election from '../../../../core/election/index.ts'
import { ownedDecryptionJson } from '../../../../core/election/index.ts'
import type { BudgetRule } from '../../../../core/election/rules/index.ts'
import {
  parseSizedTally,
  parseTally,
  sizedTallyJson,
  tallyJson,
} from '../../../../core/election/tally/encrypted-tally.ts'
import { parsePartialDecryption } from '../../../../core/election/tally/partial-decryption.ts'
import { parseResult, resultJson } from '../../../../core/election/tally/result.ts'
import { aBudget } from '../../../support/election/budgets.ts'
import { SIX_CIPHERTEXTS } from '../../../support/election/builders.ts'
import LIMITED from '../../../vectors/limit-proof.json' with { type: 'json' }
import { hexBytes, recordings, vectors } from '../recordings.ts'
import { ofBytes, ofJson, ofText } from '../target.ts'
import type { FuzzTarget } from '../types.ts'
import { archiveOf } from './boards.ts'

/** Only the sample is a valid proof of its ballot. */
function limitProofs(): FuzzTarget {
  const budget = unwrap(election.parseAnyElection(LIMITED.election))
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
  const proofsFile = election.encodeProofsFile({ uuid: whole.election.uuid, electionHash: hash(5), proofs })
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
      election.parseElection,
      ({ json }) => json,
    ),
    ofJson(
      {
        name: 'questions',
        covers: 'core/election/setup/questions.ts parseQuestions',
        samples: both.map((one) => JSON.parse(election.questionsJson(one.election.questions))),
      },
      election.parseQuestions,
    ),
    ofText(
      {
        name: 'ballot in JSON',
        covers: 'core/election/formats/ballot-json.ts parseBallot',
        samples: whole.ballots.map(election.ballotJson),
      },
      election.parseBallot,
      election.ballotJson,
    ),
    ofText(
      {
        name: 'ballot without a signature in JSON',
        covers: 'core/election/formats/ballot-json.ts parseUnsignedBallot',
        samples: whole.ballots.map(election.unsignedBallotJson),
      },
      election.parseUnsignedBallot,
      election.unsignedBallotJson,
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
        samples: whole.decryptions.map(election.partialDecryptionJson),
      },
      parsePartialDecryption,
      election.partialDecryptionJson,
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
        samples: [
          election.publicCredentialsJson(whole.roll, false),
          election.publicCredentialsJson(weighted.roll, true),
        ],
      },
      election.parsePublicCredentials,
      ({ entries, weighted: isWeighted }) => election.publicCredentialsJson(entries, isWeighted),
    ),
    ofText(
      {
        name: 'trustees',
        covers: 'core/election/dkg/verify-trustees.ts parseTrustees',
        samples: [...both.map(({ trustees }) => election.trusteesJson(trustees)), thresholdTrustees()],
      },
      election.parseTrustees,
      election.trusteesJson,
    ),
    ofText(
      {
        name: 'credential',
        covers: 'core/election/voters/credentials.ts isCredential',
        form: 'text',
        samples: whole.voters.map(({ credential }) => credential),
      },
      (text) => election.isCredential(text) || undefined,
    ),
  ]
}

/** Trustees with a threshold, from a board of the official tool. */
function thresholdTrustees(): string {
  const read = election.readArchive(archiveOf('threshold-and-mandatory.bel'))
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
        samples: whole.ballots.map(election.encodeBallot),
      },
      election.decodeBallot,
      election.encodeBallot,
    ),
    ofBytes(
      {
        name: 'tally',
        covers: 'core/election/tally/encrypted-tally.ts decodeTally',
        samples: [election.encodeTally(whole.tally)],
      },
      (input) => election.decodeTally(ciphertexts, input),
      election.encodeTally,
    ),
    ofBytes(
      {
        name: 'partial decryption',
        covers: 'core/election/formats/decryption-ssz.ts decodePartialDecryption',
        samples: whole.decryptions.map(election.encodePartialDecryption),
      },
      election.decodePartialDecryption,
      election.encodePartialDecryption,
    ),
    ofBytes(
      {
        name: "trustee's key",
        covers: 'core/election/dkg/trustee-keys.ts decodeTrusteeKey',
        samples: [election.encodeTrusteeKey(single.key)],
      },
      election.decodeTrusteeKey,
      election.encodeTrusteeKey,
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
      election.decodeTrusteeCertificate,
      election.encodeTrusteeCertificate,
    ),
    ofBytes(
      {
        name: 'polynomial',
        covers: 'core/election/dkg/polynomial.ts decodePublicPolynomial',
        form: 'bytes',
        samples: pinned('polynomial'),
      },
      election.decodePublicPolynomial,
      election.encodePublicPolynomial,
    ),
    ofBytes(
      {
        name: 'share',
        covers: 'core/election/dkg/share.ts decodeShare',
        form: 'bytes',
        samples: pinned('share'),
      },
      election.decodeShare,
      election.encodeShare,
    ),
    ofBytes(
      {
        name: 'complaint',
        covers: 'core/election/dkg/complaint.ts decodeComplaint',
        form: 'bytes',
        samples: pinned('complaint'),
      },
      election.decodeComplaint,
      election.encodeComplaint,
    ),
    ofBytes(
      {
        name: "member's key",
        covers: 'core/election/dkg/member-key.ts decodeMemberKey',
        form: 'bytes',
        samples: pinned('member key'),
      },
      election.decodeMemberKey,
      election.encodeMemberKey,
    ),
  ]
}

const hash = (byte: number): Uint8Array => new Uint8Array(32).fill(byte)
