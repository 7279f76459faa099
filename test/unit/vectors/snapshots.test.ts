/**
 * The pieces of snapshots and a cut block, pinned like the bytes of `ledger.test.ts`. After an intended change, run
 * this file with `PSEPHOS_WRITE_VECTORS=1` and read the diff.
 */
import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { cutBlock } from '../../../core/ledger/blocks/cut-block.ts'
import { transactionsRoot } from '../../../core/ledger/blocks/transactions-root.ts'
import { planSnapshot } from '../../../core/ledger/snapshot/plan.ts'
import { encodeSnapshotRequest } from '../../../core/ledger/snapshot/request.ts'
import { encodePiecesRequest } from '../../../network/messages/snapshot.ts'
import { completePlan } from '../../support/ledger/snapshots.ts'
import { loadChains, replay } from './chains/recording.ts'

const FILE = new URL('../../vectors/ledger/snapshots.json', import.meta.url)
const CHAIN = 'version 7: voters are struck off by their tickets'

describe('the pieces of snapshots, and a cut block', () => {
  it('are those pinned', () => {
    const blocks = [...replay(loadChains('version-7').find(({ name }) => name === CHAIN)!)]
    const pieces: Record<string, object> = {}
    for (const { header, after } of blocks)
      for (const { request, bytes } of completePlan(planSnapshot(header), after).pieces) {
        const [{ height }, name] = [header, encodeSnapshotRequest(request)]
        const message = toHex(encodePiecesRequest({ height, pieces: [name] }))
        pieces[request.kind] = { height, request: toHex(name), message, sha256: toHex(sha256(bytes)) }
      }

    const transactions = Array.from({ length: 7 }, (_, index) => Uint8Array.of(5, index))
    const header = { ...blocks[0]!.header, transactionsRoot: transactionsRoot(transactions) }
    const cut = {
      transactions: transactions.map(toHex),
      root: toHex(header.transactionsRoot),
      entries: cutBlock({ header, transactions }, (_, index) => index !== 2).transactions.map(toHex),
    }

    const vectors = { chain: CHAIN, pieces, cut }
    if (process.env.PSEPHOS_WRITE_VECTORS === '1')
      writeFileSync(FILE, `${JSON.stringify(vectors, null, 2)}\n`)
    assert.deepEqual(vectors, JSON.parse(readFileSync(FILE, 'utf8')))
  })
})
