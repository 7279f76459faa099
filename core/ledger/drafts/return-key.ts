/**
 * Defines the ledger's rules for return codes (docs/specification/return-codes.md). The *printer* of the
 * letters shares its secret among the members of the key ceremony. The election freezes only once that key is
 * on the chain.
 */

import { equalBytes } from '../../base/bytes.ts'
import { ok, refuse } from '../../base/result.ts'
import type { Random } from '../../crypto/random.ts'
import { dealReturnKey } from '../../election/return-codes/deal-key.ts'
import { findReturnKeyError } from '../../election/return-codes/key.ts'
import { returnLinesError } from '../../election/return-codes/lines.ts'
import { PASSED } from '../checks.ts'
import { contextOf } from '../dkg/ceremony.ts'
import { companionOf, type WithCompanion } from '../record/companion.ts'
import { provisionsOf } from '../record/course.ts'
import { lacksReturnKey } from '../record/preconditions.ts'
import { buildCurrentDraft, printerOf } from '../record/registrars.ts'
import { certificateOf } from '../record/trustees.ts'
import { type ElectionEntry, type ElectionState, withElectionRecordFields } from '../state/election-state.ts'
import { freezeIfReady } from '../state/lifecycle.ts'
import {
  computePolynomialCombiningCost,
  costByCeremony,
  type KindRules,
  withElectionFound,
} from '../transactions/kind.ts'
import type { Checked, TransactionOf } from '../transactions/transaction.ts'
import type { Unsigned } from '../transactions/transaction-ssz.ts'

export const NEW_RETURN_KEY: KindRules<'returnKey'> = {
  since: 4,
  phases: ['draft'],
  check: checkReturnCodeKey,
  proofs: { verify: withElectionFound(verifyReturnCodeKey), isLasting: true },
  apply: (election, { key }) => ok(freezeIfReady(withElectionRecordFields(election, { returnKey: key }))),
  cost: costByCeremony((size) => size.threshold + 1 + computePolynomialCombiningCost(size)),
}

/** Runs the cheap checks on a key for an election in phase `draft`. */
function checkReturnCodeKey(
  { record, ceremony }: ElectionState,
  { registrar }: TransactionOf<'returnKey'>,
): Checked {
  if (!lacksReturnKey(record)) return refuse('key-invalid', 'the election has no return codes')
  if (!equalBytes(registrar, printerOf(buildCurrentDraft(record))))
    return refuse('key-invalid', "only the draft's first registrar publishes the key of the return codes")

  // The printer draws its secret with the voting codes, so a corrected roll can have another one.
  if (record.roll === undefined) return refuse('wrong-phase', 'the roll is not accepted yet')
  // The members and their keys change with each attempt.
  return ceremony.step === 'done' ? PASSED : refuse('wrong-phase', 'the key ceremony is not done yet')
}

/**
 * Verifies a key that has passed {@link checkReturnCodeKey}. The result never changes, because the ceremony is
 * done.
 */
function verifyReturnCodeKey(
  { record, ceremony }: ElectionEntry,
  { key }: TransactionOf<'returnKey'>,
): Checked {
  const error = findReturnKeyError(key, contextOf(record.draft, ceremony))
  return error === undefined ? PASSED : refuse('key-invalid', `the key of the return codes: ${error}`)
}

type WithCeremony = Pick<ElectionState, 'record' | 'ceremony'>

/**
 * Describes why a draft cannot have the return codes that it provides for; undefined if it can, or has none.
 */
export function findReturnCodesError(drafted: WithCompanion): string | undefined {
  const { returnCodes, oneBallot, opensByHand } = provisionsOf(drafted)
  if (!returnCodes) return undefined
  // Otherwise a device could cast an honest ballot, show its digits, and replace it.
  if (!oneBallot) return 'return codes need oneBallot'
  if (opensByHand) return 'an election with return codes cannot open by hand'
  // Mandatory trustees get no share, and with a threshold of 1 each member would get the whole secret.
  if (drafted.draft.trusteeThreshold < 2) return 'return codes need a threshold of at least 2 trustees'
  // The digits would be those of the encoded answers, which no voter can read.
  if (companionOf(drafted).rules?.questions.some((rule) => 'ballot' in rule))
    return 'a budget with points, ranks or public ballots cannot have return codes'
  return returnLinesError(drafted.draft.questions)
}

/**
 * Shares the printer's secret among the members of a ceremony that is done. Returns the transaction to sign.
 */
export function returnKeyBody(
  networkId: Uint8Array,
  { record, ceremony }: WithCeremony,
  secret: bigint,
  random: Random,
): Unsigned<TransactionOf<'returnKey'>> {
  const { uuid, trusteeThreshold: threshold } = record.draft
  const encryptionKeys = ceremony.members.map((member) => certificateOf(member).encryption)
  const key = dealReturnKey(secret, { networkId, uuid, threshold, encryptionKeys }, random)
  return { kind: 'returnKey', uuid, registrar: printerOf(buildCurrentDraft(record)), key }
}
