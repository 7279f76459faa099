import { strict as assert } from 'node:assert'
import { toHex } from '../../../../core/base/bytes.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import type { Provisions } from '../../../../core/election/rules/provisions.ts'
import { NEWEST_VERSION } from '../../../../core/ledger/protocol-version.ts'
import type { ElectionDraft } from '../../../../core/ledger/types.ts'
import { atSecond } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { type RequestedAct, requestedBy } from '../../../support/ledger/endings.ts'
import {
  aChainOfVersion,
  aDraft,
  anOpenElection,
  extend,
  recordOf,
  restart,
  type TestChain,
} from '../../../support/ledger/ledger-builders.ts'
import { assertRefused } from '../../../support/ledger/rejections.ts'
import { boardEntries } from '../../../support/ledger/whole-state.ts'

export const UUID: string = aDraft().uuid
export const DAY_MS = 86_400_000

/** Creates a chain whose validators can change its offices at once. */
export function aNetwork(): TestChain {
  return aChainOfVersion(NEWEST_VERSION)
}

/**
 * Opens the election {@link UUID} with seven voters. It closes at second 20 unless `changes` says otherwise.
 */
export function opened(
  provisions: Provisions = {},
  changes: Partial<ElectionDraft> = {},
  version: number = NEWEST_VERSION,
): TestChain {
  const chain = aChainOfVersion(version)
  const draft = Object.keys(provisions).length === 0 ? changes : aDraftWith({ provisions }, changes)
  anOpenElection(chain, { voters: 7, draft })
  return chain
}

export function reach(chain: TestChain, second: number): void {
  extend(chain, [], atSecond(second))
}

/** Asserts that the first signature under a request is refused as `change-invalid`. */
export function assertImpossible(
  chain: TestChain,
  uuids: string | readonly string[],
  act: RequestedAct,
  detail: RegExp,
): void {
  assertRefused(chain, requestedBy(chain, 'registrar 1', uuids, act), 'change-invalid', 'check', detail)
}

/**
 * Restarts the chain, and asserts that the election has the same record, and a board that ends at its head.
 */
export async function assertSurvivesRestart(chain: TestChain, uuid: string = UUID): Promise<void> {
  const before = recordOf(chain, uuid)
  restart(chain)
  const { ending, requests, reason, board } = recordOf(chain, uuid)
  assert.deepEqual([ending, requests, reason], [before.ending, before.requests, before.reason])
  if (board === undefined) return
  let last = ''
  for await (const entry of boardEntries(chain.state, uuid, async (id) => chain.ballots.get(toHex(id))!))
    if (entry.kind === 'event') last = entry.json
  assert.equal(toHex(sha256(last)), toHex(board.hash))
}
