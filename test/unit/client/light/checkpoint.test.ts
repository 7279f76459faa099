/** The file of a checkpoint, its rules, and what it does to a store. */
import { strict as assert } from 'node:assert'
import { orThrow } from '../../../../client/error.ts'
import { AncestryVerifier } from '../../../../client/light/ancestry.ts'
import { classifyCheckpointRelation, NO_CHANGES } from '../../../../client/light/checkpoint.ts'
import { encodeCheckpointFile, parseAndVerifyCheckpoint } from '../../../../client/light/checkpoint-file.ts'
import { encodeSignedHead } from '../../../../client/light/light-block.ts'
import { HeaderClient } from '../../../../client/light/light-client.ts'
import { CHECKPOINT_BYTES_MAX, CHECKPOINT_CHANGES_MAX } from '../../../../client/light/limits.ts'
import { memoryLightStore, openLightStore } from '../../../../client/light/trusted-store.ts'
import { createPeerSet } from '../../../../client/rpc/peer-set.ts'
import { checkpointOrGenesisValidators } from '../../../../client/rpc/validator-addresses.ts'
import type { Checkpoint, TrustRoot } from '../../../../client/types.ts'
import { concat } from '../../../../core/base/bytes.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { interleaveValidatorAddresses } from '../../../../network/page-addresses.ts'
import { createMemoryDatabase } from '../../../../storage/memory-database.ts'
import { createClient } from '../../../support/client/client.ts'
import { forkOf } from '../../../support/light/adversaries/two-faced.ts'
import { aLightChain, aSignedHeader, type LightChain, validatorNames } from '../../../support/light/chain.ts'
import { aLightTransport, honest, honestResponse, sending } from '../../../support/light/peers.ts'

/** Four founders, of which one leaves every ten blocks. */
const SETS = Array.from({ length: 5 }, (_, i) => ({ from: 1 + 10 * i, names: validatorNames(4, i + 1) }))
const chain = aLightChain({ length: 50, sets: SETS })

function checkpointOf(own: LightChain, heights = own.ends(1, own.height)): Checkpoint {
  return { changes: heights.map((height) => own.light(height)), addresses: [] }
}

const pinned: TrustRoot = { ...chain.trust, checkpoint: checkpointOf(chain) }

function faultOf(checkpoint: Checkpoint, { trust }: LightChain = chain): string {
  const parsed = parseAndVerifyCheckpoint(encodeCheckpointFile(trust.networkId, checkpoint), trust)
  return parsed.ok ? 'none' : parsed.error.detail
}

describe("a checkpoint's file", () => {
  it('has the changes and the addresses, without those that no client can dial', () => {
    const addresses = [['/dns4/a.example/tcp/7000/p2p/A', 'two\nlines'], [], ['/ip6/::1/tcp/7000/p2p/B']]
    const file = encodeCheckpointFile(chain.networkId, { ...checkpointOf(chain), addresses })
    const checkpoint = unwrap(parseAndVerifyCheckpoint(file, chain.trust))
    assert.deepEqual(checkpoint.changes, checkpointOf(chain).changes)
    assert.deepEqual(
      interleaveValidatorAddresses(checkpointOrGenesisValidators({ ...chain.trust, checkpoint })),
      [addresses[0]![0], addresses[2]![0]],
    )
    assert.equal(faultOf(NO_CHANGES), 'none')
  })

  it('is refused if a change is missing, repeated, no change, or lacks a quorum', () => {
    for (const heights of [[20], [10, 30], [10, 10], [20, 10], [10, 15]])
      assert.match(faultOf(checkpointOf(chain, heights)), /is not the next change/, heights.join())
    assert.match(faultOf({ changes: [chain.light(10, validatorNames(2))], addresses: [] }), /certificate/)
  })

  it('is refused if strangers have signed it, or it is of another network', () => {
    const strangers = validatorNames(4, 100)
    const own = aLightChain({
      length: 9,
      sets: [SETS[0]!, { from: 1, names: strangers }, { ...SETS[1]!, from: 5 }],
    })
    assert.match(faultOf(checkpointOf(own, [4])), /is not the next change/)
    const other = aLightChain({ length: 1, sets: SETS, network: 'other' })
    assert.ok(!parseAndVerifyCheckpoint(encodeCheckpointFile(other.networkId, NO_CHANGES), chain.trust).ok)
  })

  it('has at most one list of addresses for each validator', () => {
    const withLists = (length: number): string =>
      faultOf({ ...checkpointOf(chain), addresses: Array.from({ length }, () => ['/memory/a']) })
    assert.equal(withLists(4), 'none')
    assert.match(withLists(5), /more lists of addresses/)
  })

  it('has at most 16 MiB', () => {
    const file = encodeCheckpointFile(chain.networkId, NO_CHANGES)
    const padded = (bytes: number): Uint8Array => concat(file, new Uint8Array(bytes - file.length).fill(10))
    assert.ok(parseAndVerifyCheckpoint(padded(CHECKPOINT_BYTES_MAX), chain.trust).ok)
    assert.ok(!parseAndVerifyCheckpoint(padded(CHECKPOINT_BYTES_MAX + 1), chain.trust).ok)
  })

  it('has at most 256 changes, and a client learns further ones from its peers', async () => {
    const length = CHECKPOINT_CHANGES_MAX + 2
    const sets = Array.from({ length }, (_, i) => ({ from: i + 1, names: validatorNames(1, i + 1) }))
    const long = aLightChain({ length, sets })
    const { transport } = aLightTransport({ one: honest(long), other: honest(long) })
    const clientOf = (trust: TrustRoot) => createClient({ trust, peers: ['one', 'other'] }, { transport })
    const checkpoint = (await clientOf(long.trust).newerCheckpoint())!
    assert.deepEqual([checkpoint.changes.length, faultOf(checkpoint, long)], [CHECKPOINT_CHANGES_MAX, 'none'])
    assert.notEqual(faultOf(checkpointOf(long), long), 'none')
    assert.equal(unwrap(await clientOf({ ...long.trust, checkpoint }).light.sync()).head.height, length)
  })
})

describe('two checkpoints', () => {
  it('are compared by their blocks, and not by their heights or signatures', () => {
    const [all, first] = [checkpointOf(chain), checkpointOf(chain, [10])]
    const resigned = { changes: [chain.light(10, validatorNames(3, 2))], addresses: [] }
    const forged = checkpointOf(forkOf(chain, 5))
    assert.deepEqual(
      [resigned, all, NO_CHANGES, forged].map((other) => classifyCheckpointRelation(first, other)),
      ['same', 'older', 'newer', 'conflicting'],
    )
  })
})

describe('the keys of founders that have all left', () => {
  /** Whether a new client believes a head that so many founders and invented validators have signed. */
  async function isBelieved(trust: TrustRoot, stolen: number): Promise<boolean> {
    const names = [...validatorNames(stolen), ...validatorNames(4 - stolen, 900)]
    const own = aLightChain({
      length: 50,
      sets: [SETS[0]!, { from: 2, names }],
      forkOf: { chain, height: 50 },
    })
    const head = aSignedHeader(own.header(50), names, names)
    const peer = sending((asked) => (asked.to === 0 ? [head] : honestResponse(chain, asked)))
    return (await new HeaderClient({ trust, peers: ['peer'] }, aLightTransport({ peer })).sync()).ok
  }

  it('forge no head for a client with a checkpoint, and otherwise only if they are a quorum', async () => {
    for (const stolen of [1, 2, 3, 4])
      assert.deepEqual(
        [await isBelieved(pinned, stolen), await isBelieved(chain.trust, stolen)],
        [false, stolen > 2],
      )
  })
})

describe('a store that is opened with a checkpoint', () => {
  it('keeps the heads that follow from the floor, and does not warn of old true ones', async () => {
    const disk = createMemoryDatabase()
    await orThrow(await openLightStore(chain.trust, disk)).add([5, 10, 45, 50].map((at) => chain.light(at)))
    const store = orThrow(await openLightStore(pinned, disk, assert.fail))
    assert.deepEqual(
      store.blocks().map(({ header }) => header.height),
      [10, 20, 30, 40, 45, 50],
    )
  })

  it('stays locked by a fork of the present validators', async () => {
    const disk = createMemoryDatabase()
    const fork = { first: chain.light(45), second: forkOf(chain, 43).light(45) }
    await orThrow(await openLightStore(chain.trust, disk)).addFork(fork)
    assert.equal(orThrow(await openLightStore(pinned, disk)).fork()?.second.id, fork.second.id)
  })

  it('stays locked by a fork that it has found from the same floor, whoever signed the sides', async () => {
    const disk = createMemoryDatabase()
    const sets = [...SETS, { from: 43, names: validatorNames(4, 100) }]
    const second = aLightChain({ length: 50, sets, forkOf: { chain, height: 42 } }).light(45)
    await orThrow(await openLightStore(pinned, disk)).addFork({ first: chain.light(45), second })
    assert.equal(orThrow(await openLightStore(pinned, disk)).fork()?.second.id, second.id)
  })
})

describe('a light client', () => {
  it('believes no old state if its store has a later head but not the change between', async () => {
    const store = orThrow(await openLightStore(chain.trust, createMemoryDatabase()))
    await store.add([chain.light(15)])
    const { transport } = aLightTransport({ peer: honest(chain) })
    const light = new HeaderClient({ trust: chain.trust, peers: ['peer'] }, { transport, store })
    const old = encodeSignedHead(chain.light(5))
    const [state, past] = [
      await light.verifyReceivedCurrentHead(old, 'peer'),
      await light.verifyReceivedPastHead(old, 'peer'),
    ]
    assert.deepEqual([state.ok || state.error.code, past.ok], ['behind', true])
  })

  it("relies on a page's own node once the checkpoint has three validators", () => {
    const sets = [1, 2, 3].map((count) => ({ from: 10 * count - 9, names: validatorNames(count) }))
    const grown = aLightChain({ length: 30, sets })
    const relies = (heights: readonly number[]): boolean => {
      const trust = { ...grown.trust, checkpoint: checkpointOf(grown, heights) }
      return new HeaderClient({ trust, peers: [], ownNode: 'own' }, aLightTransport({})).canTrustServingNode
    }
    assert.deepEqual([[], [10], [10, 20]].map(relies), [false, false, true])
  })

  it("refuses a peer's old block that former validators have signed in place of a change", async () => {
    const { transport } = aLightTransport({})
    const peers = createPeerSet([], transport, undefined)
    const lineage = new AncestryVerifier({ trust: pinned, peers: [] }, memoryLightStore(pinned), peers)
    assert.ok((await lineage.verifyPathTo(chain.light(10), 'peer')).ok)
    const forged = await lineage.verifyPathTo(forkOf(chain, 5).light(10), 'peer')
    assert.match(forged.ok ? 'ok' : forged.error.detail, /height 10 contradicts the checkpoint/)
  })
})
