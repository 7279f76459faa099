/**
 * Defines the ledger's rules for return codes (docs/return-codes.md). The *printer* of the letters shares its
 * secret among the members of the key ceremony. The election freezes only once that key is on the chain.
 */
import { equalBytes, ok, refuse } from '../../base/index.ts'
import type { Random } from '../../crypto/index.ts'
import { dealReturnKey, faultOfLines, faultOfReturnKey } from '../../election/return-codes/index.ts'
import { contextOf } from '../ceremony/ceremony.ts'
import { provisionsOf } from '../changes/course.ts'
import type { ElectionState } from '../state/election-state.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { Unsigned } from '../transactions/transaction-ssz.ts'
import type { ElectionDraft, ElectionRecord } from '../types.ts'
import type { WithCompanion } from './companion.ts'
import { certificateOf } from './trustees.ts'

type WithCeremony = Pick<ElectionState, 'record' | 'ceremony'>

/**
 * Returns the registrar that prints the letters. The draft fixes it, because any registrar can publish a copy
 * of the roll before the registrar that made the roll.
 */
export function printerOf({ registrars }: Pick<ElectionDraft, 'registrars'>): Uint8Array {
  return registrars[0]!
}

/** Whether an election has return codes, but their key is not on the chain. */
export function lacksReturnKey(record: ElectionRecord): boolean {
  return record.returnKey === undefined && provisionsOf(record).returnCodes === true
}

/** Describes why a draft cannot have the return codes that it provides for; undefined if it can, or has none. */
export function faultOfReturnCodes(drafted: WithCompanion): string | undefined {
  const { returnCodes, oneBallot, opensByHand } = provisionsOf(drafted)
  if (!returnCodes) return undefined
  // Otherwise a device could cast an honest ballot, show its digits, and replace it.
  if (!oneBallot) return 'return codes need oneBallot'
  if (opensByHand) return 'an election with return codes cannot open by hand'
  // Mandatory trustees get no share, and with a threshold of 1 each member would get the whole secret.
  if (drafted.draft.trusteeThreshold < 2) return 'return codes need a threshold of at least 2 trustees'
  return faultOfLines(drafted.draft.questions)
}

/** Shares the printer's secret among the members of a ceremony that is done. Returns the transaction to sign. */
export function returnKeyBody(
  networkId: Uint8Array,
  { record: { draft }, ceremony }: WithCeremony,
  secret: bigint,
  random: Random,
): Unsigned<TransactionOf<'returnKey'>> {
  const { uuid, trusteeThreshold: threshold } = draft
  const encryptionKeys = ceremony.members.map((member) => certificateOf(member).encryption)
  const key = dealReturnKey(secret, { networkId, uuid, threshold, encryptionKeys }, random)
  return { kind: 'returnKey', uuid, registrar: printerOf(draft), key }
}

/** Runs the cheap checks on a key for an election in phase `draft`. */
export function checkReturnKey(
  { record, ceremony }: WithCeremony,
  { registrar }: TransactionOf<'returnKey'>,
): Checked {
  if (!lacksReturnKey(record)) return refuse('key-invalid', 'the election has no return codes')
  if (!equalBytes(registrar, printerOf(record.draft)))
    return refuse('key-invalid', "only the draft's first registrar publishes the key of the return codes")
  // The printer draws its secret with the voting codes, so a corrected roll can have another one.
  if (record.roll === undefined) return refuse('wrong-phase', 'the roll is not accepted yet')
  // The members and their keys change with each attempt.
  return ceremony.step === 'done' ? ok(undefined) : refuse('wrong-phase', 'the key ceremony is not done yet')
}

/** Verifies a key that has passed {@link checkReturnKey}. The verdict never changes, because the ceremony is done. */
export function verifyReturnKey(
  { record, ceremony }: WithCeremony,
  { key }: TransactionOf<'returnKey'>,
): Checked {
  const fault = faultOfReturnKey(key, contextOf(record.draft, ceremony))
  return fault === undefined ? ok(undefined) : refuse('key-invalid', `the key of the return codes: ${fault}`)
}
