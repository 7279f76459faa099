/** The keys of voters who log in: what the browser keeps, and which key a log-in belongs to. */
import assert from 'node:assert/strict'
import { openKeys, type VoterKey } from '../../../../apps/pages/vote/enrolment/keys.ts'
import { readArrival } from '../../../../apps/pages/vote/enrolment/log-in.ts'

const aKey = (election: string, more: Partial<VoterKey> = {}): VoterKey => ({
  election,
  code: `code of ${election}`,
  nonce: `nonce of ${election}`,
  entry: '{}',
  hidesWhoVotes: true,
  desks: [],
  receipts: [],
  ...more,
})

function aStorage(refuses = false): Storage {
  const values = new Map<string, string>()
  const storage: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'> = {
    getItem: (name) => values.get(name) ?? null,
    setItem: (name, value) => {
      if (!refuses) values.set(name, value)
    },
    removeItem: (name) => void values.delete(name),
  }
  return storage as Storage
}

describe("a voter's keys", () => {
  it('are kept one for each election, until the voter removes them', () => {
    const storage = aStorage()
    const keys = openKeys(() => storage)
    assert.ok(keys.keep(aKey('a')) && keys.keep(aKey('b')))
    assert.ok(keys.keep(aKey('a', { code: 'new' })))
    assert.equal(openKeys(() => storage).of('a')?.code, 'new')
    keys.remove('a')
    keys.remove('b')
    assert.equal(keys.newest(), undefined)
    assert.equal(storage.getItem('psephos-keys'), null)
  })

  it('are not called kept if the browser forgets or forbids them', () => {
    const full = aStorage(true)
    assert.equal(openKeys(() => full).keep(aKey('a')), false)
    const forbidden = openKeys(() => {
      throw new Error('SecurityError')
    })
    assert.equal(forbidden.keep(aKey('a')), false)
  })

  it('are not found by a made-up log-in with the public nonce of a letter', () => {
    const storage = aStorage()
    const keys = openKeys(() => storage)
    const letter = { exchange: 'X', closesAt: 1, wasExchanged: false, earlier: [] }
    keys.keep(aKey('a', { nonce: 'letter X', letter }))
    assert.equal(keys.byNonce('letter X'), undefined)
  })

  it('are found by the log-in that was made for them', () => {
    const storage = aStorage()
    const keys = openKeys(() => storage)
    keys.keep(aKey('a'))
    keys.keep(aKey('b'))
    assert.deepEqual(readArrival('#log-in-reference=nonce of a.ff', keys), {
      election: 'a',
      arrival: { kind: 'under-way', reference: 'ff' },
    })
    for (const lost of ['#log-in-reference=another.ff', '#log-in-reference=']) {
      const { election, arrival } = readArrival(lost, keys)
      assert.deepEqual([election, arrival?.kind === 'refused' && arrival.code], [undefined, 'lost'])
    }
    const { election, arrival } = readArrival('#log-in-refused=provider-down', keys)
    assert.deepEqual([election, arrival?.kind === 'refused' && arrival.code], ['b', 'provider-down'])
  })

  it('let a link report a refusal only while a log-in is pending', () => {
    const storage = aStorage()
    const keys = openKeys(() => storage)
    const link = '#log-in-refused=log-in-used'
    assert.deepEqual(readArrival(link, keys), {})
    keys.keep(aKey('a', { isSpent: false }))
    assert.equal(readArrival(link, keys).arrival?.kind, 'refused')
    keys.keep(aKey('a', { isSpent: true }))
    assert.deepEqual(readArrival(link, keys), {})
    keys.keep(aKey('a', { isFound: true }))
    for (const hash of [link, '#log-in-reference=x']) assert.deepEqual(readArrival(hash, keys), {})
  })
})
