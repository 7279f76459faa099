import { strict as assert } from 'node:assert'
import type { MempoolEntry } from '../../../../node/mempool/entry.ts'
import { MempoolShares } from '../../../../node/mempool/shares.ts'
import { aDraft, keyOf, signed } from '../../../support/ledger/ledger-builders.ts'
import { encodeWithId } from '../../../support/ledger/plain-transactions.ts'

const NETWORK: Uint8Array = new Uint8Array(32)

/** A registrar's signature, as the mempool has it. */
function anEntry(uuid: string, number: number): MempoolEntry {
  const registrar = keyOf('registrar 1')
  const rollHash = new Uint8Array(32).fill(number)
  const transaction = signed(NETWORK, { kind: 'rollSignature', uuid, registrar, rollHash }, 'registrar 1')
  return { ...encodeWithId(transaction), isOurs: false, slot: undefined }
}

/** A trustee's commitment, as the mempool has it. */
function aTrusteesEntry(uuid: string, name: string): MempoolEntry {
  const body = { uuid, trustee: keyOf(name), attempt: 1, commitment: new Uint8Array(32) }
  const transaction = signed(NETWORK, { kind: 'ceremonyCommitment', ...body }, name)
  return { ...encodeWithId(transaction), isOurs: false, slot: undefined }
}

describe('the shares of a mempool', () => {
  const { uuid } = aDraft()
  const share = anEntry(uuid, 0).transaction
  const [empty, nearlyFull] = [90, 10]

  it('T10 may have eight times what is left, of transactions and of bytes', () => {
    const shares = new MempoolShares(keyOf)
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
      const shares = new MempoolShares((election) => keyOf(election.split(' ')[0]!))
      const [first] = Array.from({ length: 20 }, (_, i) => shares.add(crowding(i)))
      const honest = aTrusteesEntry('own victim', 'honest')
      shares.add(honest)
      shares.requeueServedShares(new Set([first!.value.id]))
      shares.remove(first!)
      assert.equal([...shares.iterateFairly()][0], honest)
    })

  it("T10 give one administrator's invented trustees one turn and one group's space together", () => {
    const shares = new MempoolShares((election) => keyOf(election.split(' ')[0]!))
    for (let i = 0; i < 24; i++) shares.add(aTrusteesEntry(`other ${i}`, `invented ${i}`))
    const honest = [anEntry(uuid, 1), anEntry(uuid, 2)]
    for (const entry of honest) shares.add(entry)
    const order = [...shares.iterateFairly()]
    assert.deepEqual([order.length, order[1], order[3]], [26, ...honest])
    const lastPlace = { count: 1, bytes: 1_000_000 }
    assert.equal(shares.hasRoom(aTrusteesEntry('other 24', 'invented 24').transaction, 1, lastPlace), false)
    assert.equal(shares.hasRoom(aTrusteesEntry('own 1', 'honest').transaction, 1, lastPlace), true)
  })

  it('T10 keep the place of a transaction that did not fit, although a later one of its group did', () => {
    const shares = new MempoolShares((election) => keyOf(election.split(' ')[0]!))
    const large = aTrusteesEntry('own victim', 'honest')
    shares.add(large)
    shares.add(aTrusteesEntry('other 1', 'cheat'))
    const small = shares.add(aTrusteesEntry('own 1', 'cheat'))
    shares.requeueServedShares(new Set([small.value.id]))
    shares.remove(small)
    assert.equal([...shares.iterateFairly()][0], large)
  })

  it('T10 do not keep the first place for a transaction that must wait', () => {
    const [early, later] = [anEntry(uuid, 1), anEntry(uuid, 2)]
    const shares = new MempoolShares(keyOf, (entry) => entry === early)
    shares.add(early)
    const taken = shares.add(later)
    shares.add(anEntry(uuid, 3))
    const large = aTrusteesEntry(uuid, 'honest')
    shares.add(large)
    shares.requeueServedShares(new Set([later.id]))
    shares.remove(taken)
    assert.equal([...shares.iterateFairly({ costOf: (entry) => (entry === large ? 100 : 1) })][0], large)
  })

  it('have no place any more when nothing of theirs is left', () => {
    const shares = new MempoolShares(keyOf)
    const entry = anEntry(uuid, 1)
    const link = shares.add(entry)
    assert.deepEqual([...shares.iterateFairly()], [entry])
    shares.requeueServedShares(new Set([entry.id]))
    shares.remove(link)
    assert.deepEqual([...shares.iterateFairly()], [])
    assert.ok(shares.hasRoom(share, 1, { count: nearlyFull, bytes: nearlyFull }))
  })
})

describe('the turns of trustees, if a proposer begins each of its blocks with its own', () => {
  it("push back the administrator's other trustees only once", () => {
    const shares = new MempoolShares(keyOf)
    const [honest, other] = [aTrusteesEntry('own', 'honest'), aTrusteesEntry('other', 'cheat')]
    for (const entry of [honest, other]) shares.add(entry)
    const cheat = aTrusteesEntry('own', 'cheat')
    const firsts = [cheat, other, cheat].map(({ id, transaction }) => {
      shares.requeueServedShares(new Set([id]), new Map([[shares.shareOf(transaction), transaction]]))
      return [...shares.iterateFairly()][0]
    })
    assert.deepEqual(firsts, [other, honest, honest])
  })
})
