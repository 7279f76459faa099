import { strict as assert } from 'node:assert'
import { createForkDetector, type ForkDetector } from '../../../../client/light/fork-detector.ts'
import { type LightStore, memoryLightStore } from '../../../../client/light/trusted-store.ts'
import { createPeerSet } from '../../../../client/rpc/peer-set.ts'
import { ok } from '../../../../core/base/result.ts'
import { aLightChain, validatorNames } from '../../../support/light/chain.ts'
import { createMemoryHub } from '../../../support/network/memory-hub.ts'

const SHAPE = { length: 9, sets: [{ from: 1, names: validatorNames(4) }] }
const chain = aLightChain(SHAPE)
const fork = aLightChain({ ...SHAPE, forkOf: { chain, height: 4 } })

/** Witnesses whose peers all show `chain`. `asked` lists the requests. */
function someWitnesses(): { witnesses: ForkDetector; store: LightStore; asked: string[] } {
  const store = memoryLightStore(chain.trust)
  const asked: string[] = []
  const witnesses = createForkDetector(
    store,
    createPeerSet([], createMemoryHub().transport('client'), undefined),
    {
      fetchVerifiedSameHeightHeader: async (peer, { header }) => {
        asked.push(`${peer} ${header.height}`)
        return ok(chain.light(header.height))
      },
      verifyDescent: () => assert.fail('the validators never change'),
      removeUnlinkedPeerBlocks: () => assert.fail('no peer lies'),
    },
    () => true,
  )
  return { witnesses, store, asked }
}

describe('the fork detector of a light client', () => {
  it('take back no block of a peer whose head descends from that of another', async () => {
    const { witnesses, asked } = someWitnesses()
    await witnesses.crossCheck(chain.light(5), 'a')
    assert.ok((await witnesses.crossCheck(chain.light(7), 'b')).ok)
    assert.deepEqual(asked, ['b 5'])
  })

  it('ask nothing of a peer whose head another peer has shown already', async () => {
    const { witnesses, asked } = someWitnesses()
    await witnesses.crossCheck(chain.light(5), 'a')
    await witnesses.crossCheck(chain.light(7), 'b')
    assert.ok((await witnesses.crossCheck(chain.light(7), 'c')).ok)
    assert.deepEqual(asked, ['b 5'])
  })

  it('report a fork if the first head that they see contradicts a stored block', async () => {
    const { witnesses, store, asked } = someWitnesses()
    await store.add([chain.light(5)])
    await witnesses.crossCheck(fork.light(5), 'a')
    assert.deepEqual(store.fork(), {
      first: chain.light(5),
      second: fork.light(5),
      shownBy: ['the store', 'a'],
    })
    assert.deepEqual(asked, [])
  })
})
