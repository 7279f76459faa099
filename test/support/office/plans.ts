/** Lets the test's registrars sign the office's plans, without a network. */
import type { AnyPlan } from '../../../apps/office/acts/requests/plan.ts'
import type { RequestSigner } from '../../../apps/office/acts/requests/requests.ts'
import { hideIfNeeded } from '../ledger/hidden-totals.ts'
import { aRequestSignature, extend, keyOf, type TestChain } from '../ledger/ledger-builders.ts'

export function registrar(number: number): RequestSigner {
  return { publicKey: keyOf(`registrar ${number}`) }
}

/** Adds a block with a registrar's signature under the one request of a plan, or with its retraction. */
export function signPlan(chain: TestChain, { act, requests }: AnyPlan, number: number): void {
  const { reason, expiresAt } = requests[0]!.request
  const parts = requests
    .map(({ record, request }) => ({
      uuid: record.draft.uuid,
      act: hideIfNeeded(record, request.change, chain.state.head.time),
    }))
    .sort((one, other) => (one.uuid < other.uuid ? -1 : 1))
  const name = `registrar ${number}`
  extend(chain, [aRequestSignature(chain, name, { parts, reason, expiresAt }, act === 'retraction')])
}
