import { strict as assert } from 'node:assert'
import { identified } from '../../../../ledger/index.ts'
import { PoolShares } from '../../../../node/pool/elections.ts'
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

/** A trustee's commitment, as the pool has it. */
function aTrusteesEntry(uuid: string, name: string): PoolEntry {
  const body = { uuid, trustee: keyOf(name), attempt: 1, commitment: new Uint8Array(32) }
  const transaction = signed(NETWORK, { kind: 'ceremonyCommitment', ...body }, name)
  return { ...identified(transaction), isOurs: false, slot: undefined }
}

describe('the shares of a pool', () => {
  const { uuid } = aDraft()
  const share = anEntry(uuid, 0).transaction
  const [empty, nearlyFull] = [90, 10]

  it('T10 may have eight times what is left, of transactions and of bytes', () => {
    const shares = new PoolShares(keyOf)
    for (let i = 0; i < 80; i++) shares.add(anEntry(uuid, i))
    const free = 80 * anEntry(uuid, 0).bytes.length
    const room = (count: number, bytes: number): readonly boolean[] =>
      [share, aTrusteesEntry(uuid, 'trustee').transaction].map((one) =>
        shares.hasRoom(one, 1, { count, bytes }),
      )
    assert.deepEqual(room(empty, free), [true, true])
    assert.deepEqual(room(nearlyFull, free), [false, true])
    assert.deepEqual(room(empty, 8), [false, true])
    assert.deepEqual(room(0, free), [false, false], 'full is full')
  })

  const crowds = {
    'one trustee has work in many elections': (i: number) => aTrusteesEntry(`own ${i}`, 'cheat'),
    'another administrator invents many trustees': (i: number) =>
      aTrusteesEntry(`other ${i}`, `invented ${i}`),
  }
  for (const [what, crowding] of Object.entries(crowds))
    it(`T10 give a trustee the second block, although ${what}`, () => {
      const shares = new PoolShares((election) => keyOf(election.split(' ')[0]!))
      const [first] = Array.from({ length: 20 }, (_, i) => shares.add(crowding(i)))
      const honest = aTrusteesEntry('own victim', 'honest')
      shares.add(honest)
      shares.remove(first!)
      shares.served([first!.value.transaction])
      assert.equal([...shares.inTurn()][0], honest)
    })

  it('have no place any more when nothing of theirs is left', () => {
    const shares = new PoolShares(keyOf)
    const entry = anEntry(uuid, 1)
    const link = shares.add(entry)
    assert.deepEqual([...shares.inTurn()], [entry])
    shares.remove(link)
    shares.served([share])
    assert.deepEqual([...shares.inTurn()], [])
    assert.ok(shares.hasRoom(share, 1, { count: nearlyFull, bytes: nearlyFull }))
  })
})
