import { strict as assert } from 'node:assert'
import type { Act } from '../../../../core/ledger/types.ts'
import type { MempoolEntry } from '../../../../node/mempool/entry.ts'
import { MAX_RECHECKS } from '../../../../node/mempool/limits.ts'
import { MempoolRechecks } from '../../../../node/mempool/rechecks.ts'
import { aDraft, keyOf } from '../../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'

function requests(count: number, act: Act): readonly MempoolEntry[] {
  const { uuid } = aDraft()
  const by = { registrar: keyOf('registrar 1'), isRetraction: false, signature: new Uint8Array(64) }
  return Array.from({ length: count }, (_, expiresAt) => ({
    ...encodeWithId({ kind: 'request', ...by, request: { parts: [{ uuid, act }], reason: '', expiresAt } }),
    isOurs: false,
    slot: undefined,
  }))
}

describe('the checks of waiting requests after a block', () => {
  const ACTS: Readonly<Record<string, Act>> = {
    request: { kind: 'cancel' },
    ticketStrike: { kind: 'ticketStrike', voters: [keyOf('ticket')], step: 0 },
  }
  for (const [kind, act] of Object.entries(ACTS))
    it(`have the limit of a ${kind}, and begin with those that were left out`, () => {
      const most = MAX_RECHECKS.get(kind)!
      const [rechecks, entries] = [new MempoolRechecks(), requests(most + 1, act)]
      assert.deepEqual(rechecks.selectDue(entries), entries.slice(0, most))
      assert.equal(rechecks.selectDue(entries)[0], entries[most])
    })
})
