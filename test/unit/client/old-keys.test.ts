/** Whole clients beside the founder of a network that began alone, with and without a checkpoint. */
import { strict as assert } from 'node:assert'
import { asResult, orThrow } from '../../../client/error.ts'
import { type LightStore, openLightStore } from '../../../client/light/trusted-store.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { verifyReceipt } from '../../../client/voting/receipt.ts'
import { unwrap } from '../../../core/base/result.ts'
import { createMemoryDatabase } from '../../../storage/memory-database.ts'
import { aCopy } from '../../support/client/certified-peers.ts'
import { extend, type TestChain } from '../../support/ledger/ledger-builders.ts'
import { CREDENTIALS, YES } from '../../support/ledger/voters-election.ts'
import {
  aClientOf,
  aFalseChain,
  aPuppetChain,
  aTrueChain,
  type ClientSession,
  checkpointOf,
  seat,
  UUID,
} from '../../support/light/old-keys.ts'

let real: TestChain
let forged: Readonly<Record<'high' | 'low' | 'middle' | 'puppet', TestChain>>
let bare: TrustRoot
let pinned: TrustRoot

function arrange(): void {
  if (real !== undefined) return
  real = aTrueChain()
  forged = { high: aFalseChain(40), low: aFalseChain(3), middle: aFalseChain(17), puppet: aPuppetChain() }
  bare = { genesis: real.genesis, networkId: real.networkId }
  pinned = { ...bare, checkpoint: checkpointOf(real) }
}

/** Returns the name of the election that a new client reads, or the code of its error. */
async function read(trust: TrustRoot, chains: readonly TestChain[], visit?: ClientSession): Promise<string> {
  const found = await asResult((await aClientOf(trust, chains, visit)).election(UUID))
  return found.ok ? found.value.record.draft.name : found.error.code
}

async function aStore(trust: TrustRoot): Promise<LightStore> {
  return orThrow(await openLightStore(trust, createMemoryDatabase()))
}

async function receiptOf(trust: TrustRoot, chain: TestChain): Promise<string> {
  return (await (await aClientOf(trust, [aCopy(chain)])).vote(UUID, CREDENTIALS[0]!, YES)).receipt
}

describe('a client with a checkpoint', () => {
  before(arrange)

  for (const kind of ['high', 'low', 'middle', 'puppet'] as const) {
    it(`does not believe the founder's ${kind} chain alone, unlike a client without one`, async () => {
      assert.equal(await read(bare, [forged[kind]]), 'FALSE')
      assert.equal(await read(pinned, [forged[kind]]), 'untrusted-answer')
      const followed = await (await aClientOf(pinned, [forged[kind]])).light.sync()
      assert.equal(followed.ok || followed.error.code, 'untrusted-answer')
    })

    it(`is neither deceived nor stopped by the ${kind} chain, in any order of answers`, async () => {
      const other = forged[kind]
      for (const chains of [
        [other, real],
        [real, other],
        [other, other, real],
      ])
        for (const slow of [real, other]) {
          const visit = { slow, store: await aStore(pinned) }
          assert.equal(await read(pinned, chains, visit), 'True')
          assert.equal(unwrap(await (await aClientOf(pinned, chains, visit)).light.sync()).head.height, 30)
          assert.equal(await read(pinned, [other], visit), 'untrusted-answer')
          assert.equal(await read(pinned, [real, real], visit), 'True')
        }
    })

    it(`heals a store that the founder's ${kind} chain has deceived or locked`, async () => {
      for (const chains of [[forged[kind]], [real, forged[kind]], [forged[kind], real]]) {
        const disk = createMemoryDatabase()
        const before = orThrow(await openLightStore(bare, disk))
        await (await aClientOf(bare, chains, { store: before })).light.sync()
        assert.match(await read(bare, [real, real], { store: before }), /^(?:untrusted-answer|fork)$/)
        const warnings: string[] = []
        for (const _ of ['heals', 'has healed']) {
          const store = orThrow(await openLightStore(pinned, disk, (warning) => warnings.push(warning)))
          assert.equal(await read(pinned, [real, real], { store }), 'True')
          assert.equal(store.settledFork()?.first.id, before.fork()?.first.id)
        }
        assert.equal(
          warnings.filter((warning) => warning.includes('settles the fork')).length,
          before.fork() ? 1 : 0,
        )
      }
    })
  }

  it('takes a peer below the floor for one that is behind, and asks it again', async () => {
    const [late, next] = [aCopy(real), aCopy(real)]
    seat(next, 5)
    const warnings: string[] = []
    const onSleep = (): void => void Object.assign(late, next)
    const trust = { ...bare, checkpoint: checkpointOf(next) }
    assert.equal(await read(trust, [late], { onSleep, onWarning: (one) => warnings.push(one) }), 'True')
    assert.deepEqual(warnings, [])
  })

  it('reads a network that stands still at the floor', async () => {
    const still = aCopy(real)
    seat(still, 5)
    for (const trust of [bare, pinned, { ...bare, checkpoint: checkpointOf(still) }]) {
      const store = await aStore(trust)
      for (const _ of ['learns the change', 'knows it']) {
        assert.equal(await read(trust, [still, still], { store }), 'True')
        unwrap(await (await aClientOf(trust, [still], { store })).light.sync())
      }
    }
  })

  it('reads old blocks, unless the checkpoint or the other peers contradict them', async () => {
    assert.equal((await (await aClientOf(pinned, [real])).blocks(1)).length, 30)
    await assert.rejects((await aClientOf(pinned, [forged.high])).blocks(1), { code: 'untrusted-answer' })
    // The first peer answers reads truly, and then sends its own first blocks.
    const twoFaced = aCopy(real)
    const client = await aClientOf(pinned, [twoFaced, real, real])
    await client.election(UUID)
    Object.assign(twoFaced, forged.low)
    assert.equal((await client.blocks(1)).length, 30)
    assert.equal(client.light.fork(), undefined)
  })

  it('is extended only by changes that two peers show', async () => {
    const newer = async (...chains: readonly TestChain[]): Promise<number | undefined> =>
      (await (await aClientOf(bare, chains)).newerCheckpoint())?.changes.length
    assert.equal(await newer(real, real), 3)
    assert.equal(await newer(forged.puppet), undefined)
    assert.equal(await newer(forged.puppet, real), undefined)
    assert.equal(await (await aClientOf(pinned, [real, real])).newerCheckpoint(), undefined)
  })
})

describe('a client without a checkpoint', () => {
  before(arrange)

  it('believes no state from before a change that its store has verified', async () => {
    for (const other of [forged.low, forged.middle, forged.high]) {
      const store = await aStore(bare)
      unwrap(await (await aClientOf(bare, [real], { store })).light.sync())
      assert.match(await read(bare, [other], { store }), /^(?:untrusted-answer|fork)$/)
    }
  })
})

describe('a seat that changes during a cast', () => {
  before(arrange)

  for (const [when, blocks] of [
    ['with the block of the change', 0],
    ['after the change', 2],
  ] as const)
    it(`gives the voter a receipt, if the proof comes ${when}`, async () => {
      const chain = aCopy(real)
      const submit: NonNullable<ClientSession['lies']>['submit'] = (all) => {
        if (chain.state.head.height === 30) {
          extend(chain, all)
          seat(chain, 5)
          for (let i = 0; i < blocks; i++) extend(chain, [])
        }
        return all.map(() => ({ code: 'accepted', detail: '' }))
      }
      const client = await aClientOf(pinned, [chain, chain], { lies: { submit } })
      const { receipt } = await client.vote(UUID, CREDENTIALS[0]!, YES)
      for (const trust of [bare, pinned, { ...bare, checkpoint: checkpointOf(chain) }])
        assert.equal(unwrap(verifyReceipt(receipt, trust)).isOld, undefined)
    })

  it('gives the voter a receipt, if the peer is behind a change that the client knows', async () => {
    const [late, ahead] = [aCopy(real), aCopy(real)]
    const store = await aStore(pinned)
    const warnings: string[] = []
    const visit: ClientSession = {
      store,
      lies: { submit: (all) => all.map(() => ({ code: 'accepted', detail: '' })) },
      onSleep: () => void Object.assign(late, ahead),
      onWarning: (warning) => warnings.push(warning),
    }
    const submit: NonNullable<ClientSession['lies']>['submit'] = (all) => {
      if (ahead.state.head.height === 30) {
        extend(late, all)
        Object.assign(ahead, aCopy(late))
        seat(ahead, 5)
        void store.add(checkpointOf(ahead).changes.slice(-1))
      }
      return visit.lies!.submit!(all)
    }
    const client = await aClientOf(pinned, [late], { ...visit, lies: { submit } })
    const { height } = await client.vote(UUID, CREDENTIALS[0]!, YES)
    assert.deepEqual([height, warnings], [ahead.state.head.height, []])
  })
})

describe('a receipt, verified with a checkpoint,', () => {
  before(arrange)

  const verdict = (receipt: string, trust: TrustRoot): string => {
    const verified = verifyReceipt(receipt, trust)
    return verified.ok ? (verified.value.isOld ? 'old' : 'genuine') : verified.error.code
  }

  it('is genuine until the validators change, and old afterwards', async () => {
    const chain = aCopy(real)
    const { receipt } = await (await aClientOf(pinned, [chain])).vote(UUID, CREDENTIALS[0]!, YES)
    seat(chain, 5)
    const trusts = [bare, pinned, { ...bare, checkpoint: checkpointOf(chain) }]
    assert.deepEqual(
      trusts.map((trust) => verdict(receipt, trust)),
      ['genuine', 'genuine', 'old'],
    )
  })

  it('is found missing, not ahead of the peers, if the founder has forged it far in the future', async () => {
    const client = await aClientOf(bare, [real, real])
    assert.equal((await client.receiptStatus(await receiptOf(bare, forged.high))).isOnBoard, false)
  })

  it('is never genuine if the founder has forged it', async () => {
    const verdicts: Record<string, readonly string[]> = {}
    for (const [kind, chain] of Object.entries(forged)) {
      const receipt = await receiptOf(bare, chain)
      verdicts[kind] = [verdict(receipt, bare), verdict(receipt, pinned)]
    }
    const refused = ['genuine', 'no-quorum']
    assert.deepEqual(verdicts, { high: refused, low: ['genuine', 'old'], middle: refused, puppet: refused })
  })
})
