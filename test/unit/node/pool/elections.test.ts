import { strict as assert } from 'node:assert'
import { identified } from '../../../../ledger/index.ts'
import { PoolElections } from '../../../../node/pool/elections.ts'
import type { PoolEntry } from '../../../../node/pool/entry.ts'
import { aDraft, keyOf, signed } from '../../../support/ledger-builders.ts'

const NETWORK: Uint8Array = new Uint8Array(32)

/** A registrar's signature, as the pool has it. */
function anEntry(uuid: string, number: number): PoolEntry {
  const registrar = keyOf('registrar 1')
  const rollHash = new Uint8Array(32).fill(number)
  const transaction = signed(NETWORK, { kind: 'rollSignature', uuid, registrar, rollHash }, 'registrar 1')
  return { ...identified(transaction), isOurs: false, slot: undefined }
}

describe('the elections in a pool', () => {
  const { uuid } = aDraft()
  const [empty, nearlyFull] = [90, 10]

  it('T10 may have eight times what is left: of transactions, of bytes, and of what is being verified', () => {
    const elections = new PoolElections()
    for (let i = 0; i < 80; i++) {
      const entry = anEntry(uuid, i)
      elections.count(entry, 1)
      elections.countArriving(entry, 1)
    }
    const free = 80 * anEntry(uuid, 0).bytes.length
    const room = (count: number, bytes: number, arriving: number): readonly boolean[] =>
      [uuid, 'another one'].map((election) => elections.hasRoom(election, 1, { count, bytes, arriving }))
    assert.deepEqual(room(empty, free, empty), [true, true])
    assert.deepEqual(room(nearlyFull, free, empty), [false, true])
    assert.deepEqual(room(empty, 8, empty), [false, true])
    assert.deepEqual(room(empty, free, nearlyFull), [false, true])
    assert.deepEqual(room(0, free, empty), [false, false], 'full is full')
  })

  it('have no place any more when nothing of theirs is left', () => {
    const elections = new PoolElections()
    const entry = anEntry(uuid, 1)
    elections.count(entry, 1)
    const link = elections.add(entry)
    assert.deepEqual([...elections.inTurn()], [entry])
    elections.remove(link)
    elections.count(entry, -1)
    elections.served([uuid])
    assert.deepEqual([...elections.inTurn()], [])
    assert.ok(elections.hasRoom(uuid, 1, { count: nearlyFull, bytes: nearlyFull, arriving: nearlyFull }))
  })
})
