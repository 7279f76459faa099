/**
 * Judges a transaction by the rules of its kind. The cheap checks come first (T10): version, election,
 * registrar, phase, and the kind's own. Signatures and proofs are verified afterwards (T09).
 */

import { ok, refuse, toHex } from '../../base/index.ts'
import { upgradeSafeguards } from '../drafts/safeguards.ts'
import { applies } from '../protocol-version.ts'
import { seatOf } from '../record/registrars.ts'
import { asLive, type ElectionEntry } from '../state/election-state.ts'
import { phaseAt } from '../state/lifecycle.ts'
import type { State } from '../state/state.ts'
import { createElectionFinder, nextRules } from '../state/state.ts'
import type { CheckContext, ElectionKind, StateContext } from '../transactions/kind.ts'
import { checkNotRemoved, inElection, isRecordKind } from '../transactions/kind.ts'
import { verifyAuthor } from '../transactions/sign.ts'
import type { Checked, Transaction } from '../transactions/transaction.ts'
import { hasAuthor, isInLongerForm } from '../transactions/transaction-ssz.ts'
import { kindOf, uuidOf } from './kinds.ts'

/**
 * Checks whether a transaction may enter the mempool at `time`. Verifies no proofs. The limits on each party
 * apply even if the network's protocol version lets blocks exceed them.
 */
export function checkTransaction(state: State, transaction: Transaction, time: number): Checked {
  if (kindOf(transaction.kind).hasSlowCheck) {
    const author = verifyAnyAuthor(state, transaction)
    if (!author.ok) return author
  }
  return checkIn(transaction, {
    state,
    find: createElectionFinder(state),
    time,
    versionRules: nextRules(state),
    isPool: true,
  })
}

/** Runs the cheap checks on a transaction for the next block. */
export function checkIn(transaction: Transaction, at: CheckContext): Checked {
  const known = checkVersion(transaction, at)
  if (!known.ok) return known
  const kind = kindOf(transaction.kind)
  if (kind.phases === 'none') return kind.check(at.state, transaction, at)
  return inElection(uuidOf(transaction), at, (election) =>
    checkOnElection(kind, upgradeSafeguards(election, at), transaction, at),
  )
}

function checkVersion(transaction: Transaction, at: CheckContext): Checked {
  const { kind } = transaction
  if (at.versionRules?.takes(kind) !== true)
    return refuse('wrong-version', `the next block's protocol version knows no transaction of kind ${kind}`)
  if (applies('longerForms', at) || !isInLongerForm(transaction)) return ok(undefined)
  return refuse(
    'wrong-version',
    'companions, details of paper totals, steps and proofs of factors need protocol version 4',
  )
}

function checkOnElection(
  kind: ElectionKind<Transaction>,
  election: ElectionEntry,
  transaction: Transaction,
  at: CheckContext,
): Checked {
  const { phases, usesRecordedPhase, isReplacedByRequest, explainPhase } = kind
  if ('registrar' in transaction && seatOf(election.record, transaction.registrar) < 0) {
    const key = toHex(transaction.registrar)
    return refuse('unknown-registrar', `the election has no registrar with the key ${key}`)
  }
  const inOffice = checkOffice(transaction, at)
  if (!inOffice.ok) return inOffice
  if (isReplacedByRequest && applies('requests', election.record))
    return refuse(
      'wrong-version',
      `this election takes a request in place of ${transaction.kind}; install a newer psephos`,
    )
  const phase = usesRecordedPhase ? election.record.phase : phaseAt(election, at.time)
  if (phases.includes(phase))
    return isRecordKind(kind)
      ? kind.check(election, transaction, at)
      : kind.check(asLive(election), transaction, at)
  const explained = explainPhase?.(phase, election, transaction, at)
  if (explained?.ok === false) return explained
  return refuse('wrong-phase', `the election is in phase ${phase}, this belongs to ${phases.join(' or ')}`)
}

/**
 * Refuses a removed key. A removed trustee makes no new keys, but still decrypts with the shares that it has.
 */
function checkOffice(transaction: Transaction, { state }: CheckContext): Checked {
  if ('registrar' in transaction) return checkNotRemoved(state, 'registrar', transaction.registrar)
  if ('administrator' in transaction)
    return checkNotRemoved(state, 'administrator', transaction.administrator)
  return 'attempt' in transaction ? checkNotRemoved(state, 'trustee', transaction.trustee) : ok(undefined)
}

/** Verifies the signatures and proofs of a transaction that has passed {@link checkTransaction}. */
export function verifyTransaction(state: State, transaction: Transaction): Checked {
  return verifyIn(transaction, { state, find: createElectionFinder(state) })
}

/** Verifies the signatures and proofs of a transaction that has passed {@link checkIn}. */
export function verifyIn(transaction: Transaction, known: StateContext): Checked {
  const author = verifyAnyAuthor(known.state, transaction)
  if (!author.ok) return author
  const { proofs } = kindOf(transaction.kind)
  return proofs === 'none' ? author : proofs.verify(transaction, known)
}

function verifyAnyAuthor({ networkId }: State, transaction: Transaction): Checked {
  return hasAuthor(transaction) ? verifyAuthor(networkId, transaction) : ok(undefined)
}
