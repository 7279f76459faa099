/** Signs the registrars' acts in the form that the run's elections take. */

import { needsPublicReason } from '../../../../../core/ledger/record/requests-ssz.ts'
import { buildStrikeActs } from '../../../../../core/ledger/requests/strikes.ts'
import type { Transaction } from '../../../../../core/ledger/transactions/transaction.ts'
import type { PaperTotals, Request, RequestPart, Strike } from '../../../../../core/ledger/types.ts'
import { openIfLast } from '../../../../support/ledger/hidden-totals.ts'
import { GENESIS_TIME, keyOf } from '../../../../support/ledger/ledger-builders.ts'
import { splitStrikes, splitTicketStrikes } from '../../../../support/ledger/plain-transactions.ts'
import { findOrCreateRequestToSign } from '../../../../support/ledger/request-to-sign.ts'
import type { ElectionWorld } from '../world/world.ts'

/**
 * All registrars name this time, so that those who want the same sign the same request. No run reaches it.
 */
const EXPIRES_AT = GENESIS_TIME + 86_400_000

/** Returns the request that a registrar signs for these acts. */
export function requestFor(world: ElectionWorld, name: string, parts: readonly RequestPart[]): Request {
  const records = parts.map(({ uuid }) => world.record(uuid)!)
  const reason = parts.some(({ act }) => needsPublicReason(act)) ? 'Too few voted online' : ''
  const wanted = { parts, reason, expiresAt: EXPIRES_AT }
  return findOrCreateRequestToSign(records, wanted, keyOf(name), world.clock.now())
}

export function signedRequest(
  world: ElectionWorld,
  name: string,
  asked: Request,
  isRetraction = false,
): Transaction {
  const request = isRetraction ? asked : openIfLast(world.state, name, asked)
  return world.sign(name, { kind: 'request', registrar: keyOf(name), request, isRetraction })
}

/** Signs a list of voters on paper. Only elections of protocol version 5 take a retraction. */
export function signedStrike(
  world: ElectionWorld,
  name: string,
  uuid: string,
  kind: Strike['kind'],
  voters: readonly Uint8Array[],
  isRetraction = false,
): Transaction {
  if (!world.plan.hasEndings) {
    const split = kind === 'strike' ? splitStrikes : splitTicketStrikes
    return world.sign(name, split(uuid, keyOf(name), voters)[0]!)
  }
  const act = buildStrikeActs(world.record(uuid)!, keyOf(name), kind, voters)[0]!
  return signedRequest(world, name, requestFor(world, name, [{ uuid, act }]), isRetraction)
}

/** Signs paper totals. Before protocol version 5, `number` counts the registrar's statements from 1. */
export function signedTotals(
  world: ElectionWorld,
  name: string,
  uuid: string,
  totals: PaperTotals,
  number: number,
): Transaction {
  return world.plan.hasEndings
    ? signedRequest(world, name, requestFor(world, name, [{ uuid, act: { kind: 'totals', totals } }]))
    : world.sign(name, { kind: 'paperTotals', uuid, registrar: keyOf(name), number, totals })
}
