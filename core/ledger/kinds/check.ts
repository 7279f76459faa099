/**
 * Judges a transaction by the rules of its kind. The cheap checks come first (T10): version, election,
 * registrar, phase, and the kind's own. Signatures and proofs are verified afterwards (T09).
 */

import { toHex } from '../../base/bytes.ts'
import { refuse } from '../../base/result.ts'
import { PASSED } from '../checks.ts'
import { addSafeguardsIfMissing } from '../drafts/safeguards.ts'
import { applies } from '../protocol-version.ts'
import { registrarSeatOf } from '../record/registrars.ts'
import { type ElectionEntry, requireLiveElection } from '../state/election-state.ts'
import { predictElectionPhaseAt } from '../state/lifecycle.ts'
import { createElectionFinder, nextBlockRulesOf, type State } from '../state/state.ts'
import {
  type CheckContext,
  checkKeyNotRemoved,
  type ElectionKind,
  isRecordOnlyKind,
  refuseUnknownElection,
  type StateContext,
} from '../transactions/kind.ts'
import { verifyAuthor } from '../transactions/sign.ts'
import type { Checked, Transaction } from '../transactions/transaction.ts'
import { isAuthoredTransaction, needsLongerTransactionEncoding } from '../transactions/transaction-ssz.ts'
import { electionUuidOf, rulesOfKind } from './kinds.ts'

/**
 * Checks whether a transaction may enter the mempool at `time`. Verifies no proofs. The limits on each party
 * apply even if the network's protocol version lets blocks exceed them.
 */
export function checkTransaction(state: State, transaction: Transaction, time: number): Checked {
  if (rulesOfKind(transaction.kind).hasSlowCheck) {
    const author = verifyAuthorIfAny(state, transaction)
    if (!author.ok) return author
  }

  return checkTransactionInContext(transaction, {
    state,
    find: createElectionFinder(state),
    time,
    versionRules: nextBlockRulesOf(state),
    isPool: true,
  })
}

/** Runs the cheap checks on a transaction for the next block. */
export function checkTransactionInContext(transaction: Transaction, context: CheckContext): Checked {
  const version = checkVersionAllowsTransaction(transaction, context)
  if (!version.ok) return version

  const rules = rulesOfKind(transaction.kind)
  if (rules.phases === 'none') return rules.check(context.state, transaction, context)

  const uuid = electionUuidOf(transaction)
  const election = context.find(uuid)
  if (election === undefined) return refuseUnknownElection(uuid)
  return checkTransactionAgainstElection(
    rules,
    addSafeguardsIfMissing(election, context),
    transaction,
    context,
  )
}

function checkVersionAllowsTransaction(transaction: Transaction, context: CheckContext): Checked {
  const { kind } = transaction
  if (context.versionRules?.takes(kind) !== true)
    return refuse('wrong-version', `the next block's protocol version knows no transaction of kind ${kind}`)

  if (applies('longerForms', context) || !needsLongerTransactionEncoding(transaction)) return PASSED
  return refuse(
    'wrong-version',
    'companions, details of paper totals, steps and proofs of factors need protocol version 4',
  )
}

function checkTransactionAgainstElection(
  rules: ElectionKind<Transaction>,
  election: ElectionEntry,
  transaction: Transaction,
  context: CheckContext,
): Checked {
  const { phases, usesRecordedPhase, isReplacedByRequest, explainPhase } = rules
  if ('registrar' in transaction && registrarSeatOf(election.record, transaction.registrar) < 0) {
    const key = toHex(transaction.registrar)
    return refuse('unknown-registrar', `the election has no registrar with the key ${key}`)
  }
  const inOffice = checkAuthorInOffice(transaction, context)
  if (!inOffice.ok) return inOffice

  if (isReplacedByRequest && applies('requests', election.record))
    return refuse(
      'wrong-version',
      `this election takes a request in place of ${transaction.kind}; install a newer psephos`,
    )

  const phase = usesRecordedPhase ? election.record.phase : predictElectionPhaseAt(election, context.time)
  if (!phases.includes(phase)) {
    const explained = explainPhase?.(phase, election, transaction, context)
    if (explained?.ok === false) return explained
    return refuse('wrong-phase', `the election is in phase ${phase}, this belongs to ${phases.join(' or ')}`)
  }

  return isRecordOnlyKind(rules)
    ? rules.check(election, transaction, context)
    : rules.check(requireLiveElection(election), transaction, context)
}

/**
 * Refuses a removed key. A removed trustee makes no new keys, but still decrypts with the shares that it has.
 * A rotated key is not removed.
 */
function checkAuthorInOffice(transaction: Transaction, { state }: CheckContext): Checked {
  if ('registrar' in transaction) return checkKeyNotRemoved(state, 'registrar', transaction.registrar)
  if ('administrator' in transaction)
    return checkKeyNotRemoved(state, 'administrator', transaction.administrator)
  return 'attempt' in transaction ? checkKeyNotRemoved(state, 'trustee', transaction.trustee) : PASSED
}

/** Verifies the signatures and proofs of a transaction that has passed {@link checkTransaction}. */
export function verifyTransaction(state: State, transaction: Transaction): Checked {
  return verifyTransactionInContext(transaction, { state, find: createElectionFinder(state) })
}

/** Verifies the signatures and proofs of a transaction that has passed {@link checkTransactionInContext}. */
export function verifyTransactionInContext(transaction: Transaction, context: StateContext): Checked {
  const author = verifyAuthorIfAny(context.state, transaction)
  if (!author.ok) return author

  const { proofs } = rulesOfKind(transaction.kind)
  return proofs === 'none' ? author : proofs.verify(transaction, context)
}

function verifyAuthorIfAny({ networkId }: State, transaction: Transaction): Checked {
  return isAuthoredTransaction(transaction) ? verifyAuthor(networkId, transaction) : PASSED
}
