/**
 * Runs the audit's checks A07 to A10 on the election, the roll and the trustees. All three are fixed before
 * the first ballot is cast (specification 4.10).
 */
import type { Result } from '../../base/result.ts'
import { parseSetup } from '../archive/read-events.ts'
import { electionKey } from '../dkg/trustee-keys.ts'
import { listTrusteeErrors, parseTrustees } from '../dkg/verify-trustees.ts'
import { parseAnyElection } from '../formats/election-json.ts'
import type { AnyElection } from '../question-types.ts'
import type { TrusteeKind } from '../types.ts'
import type { RollRejection } from '../voters/roll-stream.ts'
import { type AuditedBoard, type LocatedEvent, takeFileText, takePayload } from './board.ts'
import type { AuditCheckId, AuditChecklist } from './checklist.ts'
import { loadFile } from './files.ts'
import { type ArchivedRoll, readRoll } from './roll.ts'

export interface SetupParts {
  readonly election: AnyElection | undefined
  /** The roll. Its credentials are not checked yet, because that is slow; `findBadCredential` checks them. */
  readonly roll: ArchivedRoll | undefined
  readonly trustees: readonly TrusteeKind[] | undefined
}

export function auditSetup(board: AuditedBoard, checklist: AuditChecklist): SetupParts {
  const setupEvent = board.events.find(({ event }) => event.type === 'Setup')
  const json = setupEvent && takePayload(board, setupEvent)
  const setup = parseSetup(json ?? '')
  if (setupEvent === undefined || !setup.ok) {
    checklist.fail('A07', `the setup: ${setup.ok || json === undefined ? 'missing' : setup.error.detail}`)
    for (const id of ['A08', 'A09', 'A10'] as const) checklist.unchecked(id, 'no setup')
    return { election: undefined, roll: undefined, trustees: undefined }
  }

  const failMissing = (what: string, id: AuditCheckId): void =>
    checklist.fail(id, `${setupEvent.place}: ${what} is missing`)
  const takeSetupFile = (hash: Uint8Array, what: string, id: AuditCheckId): string | undefined => {
    const text = board.takeText(hash, setupEvent, what)
    if (text === undefined) failMissing(what, id)
    return text
  }

  const election = readElection(takeSetupFile(setup.value.election, 'the election', 'A07'), checklist)
  const roll = auditRoll(board, setup.value.credentials, setupEvent, checklist)
  if (roll === undefined) failMissing('the roll', 'A08')
  const trustees = readTrustees(takeSetupFile(setup.value.trustees, 'the trustees', 'A09'), checklist)

  const { credentials_certificate: certificate } = setup.value
  // Verifying this certificate requires the secret seed of Belenios' credential server, which an auditor does
  // not have. The official Belenios tool does not read the certificate either.
  if (certificate !== undefined && takeSetupFile(certificate, "the roll's certificate", 'A08') !== undefined)
    checklist.note(
      'A08',
      "the credential server's certificate is there, but only the credential authority can check it",
    )

  if (trustees === undefined || election === undefined)
    checklist.unchecked('A10', 'the trustees or the election cannot be used')
  else if (!electionKey(trustees).equals(election.publicKey))
    checklist.fail('A10', "the election's public_key is another one")

  return {
    election,
    roll: roll?.ok === true ? roll.value : undefined,
    trustees,
  }
}

function readElection(json: string | undefined, checklist: AuditChecklist): AnyElection | undefined {
  if (json === undefined) return undefined
  const election = parseAnyElection(json)
  if (election.ok) return election.value
  checklist.fail('A07', `the election: ${election.error.code}: ${election.error.detail}`)
  return undefined
}

/** Reads and checks the roll; undefined if its file is missing or is not UTF-8. */
function auditRoll(
  board: AuditedBoard,
  hash: Uint8Array,
  by: LocatedEvent,
  checklist: AuditChecklist,
): Result<ArchivedRoll, RollRejection> | undefined {
  const index = board.takeFile(hash, by, 'the roll')
  if (index === undefined) return undefined
  const roll = readRoll(board.archive, board.files.place(index))
  if (!roll.ok && takeFileText(loadFile(board.archive, board.files, index), checklist) === undefined)
    return undefined
  if (!roll.ok) failRoll(roll.error, checklist)
  return roll
}

export function failRoll({ code, detail }: RollRejection, checklist: AuditChecklist): void {
  checklist.fail('A08', `${code}: ${detail}`)
}

function readTrustees(
  json: string | undefined,
  checklist: AuditChecklist,
): readonly TrusteeKind[] | undefined {
  if (json === undefined) return undefined
  const trustees = parseTrustees(json)
  if (!trustees.ok) {
    checklist.fail('A09', `the trustees: ${trustees.error.detail}`)
    return undefined
  }

  const problems = listTrusteeErrors(trustees.value)
  for (const error of problems) checklist.fail('A09', error)
  return problems.length === 0 ? trustees.value : undefined
}
