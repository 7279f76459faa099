import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import type { PlanChange } from '../../../../core/ledger/types.ts'
import { aRequest, aSignature, atSecond, frozenWith } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { aChain, aChainOfVersion, extend, type TestChain } from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'

/** Opens an election. If it may have spares, these are the test voters 5 and 6. */
export function openWith(
  provisions: Provisions,
  weights?: readonly bigint[],
  chain: TestChain = aChain(),
): { chain: TestChain; uuid: string } {
  const uuid = frozenWith(chain, aDraftWith({ provisions }), provisions.spares ? [5, 6] : [], weights)
  extend(chain, [], atSecond(10))
  return { chain, uuid }
}

/** Opens an election of protocol version 4, which has holds and the transaction `change`. */
export function openInVersion4(provisions: Provisions): { chain: TestChain; uuid: string } {
  return openWith(provisions, undefined, aChainOfVersion(4))
}

export function assertImpossible(chain: TestChain, uuid: string, change: PlanChange, detail: RegExp): void {
  const request = aRequest(change, { reason: 'Another try' })
  assertRefused(chain, aSignature(chain, uuid, 3, request), 'change-invalid', 'check', detail)
}
