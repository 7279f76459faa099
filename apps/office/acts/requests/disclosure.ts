/**
 * Lets a registrar accept by name that an act is a disclosure. The request's reason says so, and the
 * trustees and observers read it there. Each registrar accepts for itself, also if it joins a request.
 */

import { without } from '../../../../core/base/lists.ts'
import { DISCLOSURE_ACCEPTED, isDisclosureReason } from '../../../../core/ledger/record/secrecy.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { ActPlan } from '../plan.ts'
import type { AnyPlan } from './plan.ts'
import { checkedReason, planRequests, type RequestSigner, toWish } from './requests.ts'

/** The options with which commands and programs accept a disclosure. */
export interface DisclosureOptions {
  readonly acceptDisclosure?: boolean | undefined
  /** Default: the reason with which another registrar has accepted it. */
  readonly reason?: string | undefined
}

/** Returns the public reason of an acceptance, given the registrar's own words. */
export function disclosureReason(words: string): string {
  return words === '' || isDisclosureReason(words) ? words : DISCLOSURE_ACCEPTED + words
}

/** Returns a plan whose disclosure is accepted, if it has one and the options say so. Its hash stays the same. */
export function acceptDisclosure<P extends ActPlan>(
  plan: P,
  options: DisclosureOptions,
  signer: RequestSigner,
): P {
  const { disclosure } = plan
  if (disclosure === undefined || !options.acceptDisclosure) return plan
  if (disclosure.act === 'roll') return { ...plan, disclosure: { ...disclosure, reason: '' } }

  const words = options.reason?.trim() ?? disclosure.asked
  if (words === undefined) throw new Refusal('usage', say.changeError.disclosureReason, 'give-reason')
  const reason = checkedReason(disclosureReason(words))
  const accepted = { ...plan, disclosure: { ...disclosure, reason } }
  const { requests } = plan as Partial<AnyPlan>
  if (!requests) return accepted

  const revealing = requests.filter(({ request }) => request.change.kind === disclosure.act)
  const others = without(requests, revealing)
  return { ...accepted, requests: [...others, ...planRequests(revealing.map(toWish), reason, signer)] }
}
