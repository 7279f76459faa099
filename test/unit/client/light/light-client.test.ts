import { strict as assert } from 'node:assert'
import type { ClientErrorCode } from '../../../../client/error.ts'
import { toSentHeader } from '../../../../client/light/light-block.ts'
import { HeaderClient } from '../../../../client/light/light-client.ts'
import { LIGHT_RESPONSE_BYTES_MAX } from '../../../../client/light/limits.ts'
import type { LightSyncResult } from '../../../../client/light/sync.ts'
import { type LightStore, memoryLightStore, openLightStore } from '../../../../client/light/trusted-store.ts'
import { LIGHT_REQUESTS_MAX } from '../../../../client/limits.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { createMemoryDatabase } from '../../../../storage/memory-database.ts'
import { babbler } from '../../../support/light/adversaries/babbler.ts'
import { denier } from '../../../support/light/adversaries/denier.ts'
import { endless } from '../../../support/light/adversaries/endless.ts'
import { keySwapper } from '../../../support/light/adversaries/key-swapper.ts'
import { maze } from '../../../support/light/adversaries/maze.ts'
import { minority } from '../../../support/light/adversaries/minority.ts'
import { misleader } from '../../../support/light/adversaries/misleader.ts'
import { oversized } from '../../../support/light/adversaries/oversized.ts'
import { shuffler } from '../../../support/light/adversaries/shuffler.ts'
import { cutAt, stale } from '../../../support/light/adversaries/stale.ts'
import { forkOf, twoFaced } from '../../../support/light/adversaries/two-faced.ts'
import { usurper } from '../../../support/light/adversaries/usurper.ts'
import { withholder } from '../../../support/light/adversaries/withholder.ts'
import { aLightChain, aSignedHeader, type LightChain, validatorNames } from '../../../support/light/chain.ts'
import {
  aLightTransport,
  honest,
  honestResponse,
  type LightPeer,
  type RecordedLightRequest,
  sending,
} from '../../../support/light/peers.ts'

/** 200 blocks, four validators, all of whom are replaced at heights 51 and 121. */
const chain = aLightChain({
  length: 200,
  sets: [
    { from: 1, names: validatorNames(4) },
    { from: 51, names: validatorNames(4, 11) },
    { from: 121, names: validatorNames(4, 21) },
  ],
})

interface Setup {
  readonly light: HeaderClient
  readonly store: LightStore
  readonly warnings: readonly string[]
  readonly asked: readonly RecordedLightRequest[]
}

interface SetupOptions {
  readonly store?: LightStore
  readonly now?: number
  readonly trustingPeriodMs?: number
}

/** A light client of these peers, asked in their order. */
function aLight(peers: Readonly<Record<string, LightPeer>>, options: SetupOptions = {}): Setup {
  const { store = memoryLightStore(chain.trust), now, trustingPeriodMs } = options
  const { transport, asked } = aLightTransport(peers)
  const warnings: string[] = []
  const onWarning = (warning: string): void => void warnings.push(warning)
  const light = new HeaderClient(
    {
      trust: chain.trust,
      peers: Object.keys(peers),
      ...(trustingPeriodMs === undefined ? {} : { trustingPeriodMs }),
    },
    { transport, store, onWarning, ...(now === undefined ? {} : { wallClock: () => now }) },
  )
  return { light, store, warnings, asked }
}

async function followed({ light }: Setup): Promise<LightSyncResult> {
  return unwrap(await light.sync())
}

/** The code and text of a sync that fails; and nothing was learned from it. */
async function failure({
  light,
}: Setup): Promise<{ readonly code: ClientErrorCode; readonly detail: string }> {
  const before = light.head()
  const result = await light.sync()
  assert.ok(!result.ok, 'it fails')
  assert.deepEqual(light.head(), before)
  return result.error
}

describe('following a chain', () => {
  it('goes from the genesis to the newest head over the ends of sets, in one request a peer', async () => {
    const setup = aLight({ a: honest(chain), b: honest(chain) })
    const result = await followed(setup)
    assert.equal(result.head.blockId, chain.light(200).id)
    assert.deepEqual(result.head.validators, chain.light(200).validators)
    assert.deepEqual([result.from, result.requests, result.blocks], [0, 2, 6])
    assert.deepEqual(
      setup.store.blocks().map(({ header }) => header.height),
      [50, 120, 200],
    )
    assert.deepEqual(setup.warnings, [])
  })

  it('goes on from what is stored, and asks for nothing that it has', async () => {
    const database = createMemoryDatabase()
    const early = aLight(
      { a: stale(chain, 130) },
      { store: unwrap(await openLightStore(chain.trust, database)) },
    )
    await followed(early)
    const later = aLight({ a: honest(chain) }, { store: unwrap(await openLightStore(chain.trust, database)) })
    assert.equal(later.light.head().height, 130)
    const result = await followed(later)
    assert.deepEqual([result.from, result.head.height, result.blocks], [130, 200, 1])
    assert.ok(later.asked.every(({ request }) => request.from >= 129))
  })

  it('has nothing to do where the peers have what is trusted already', async () => {
    const setup = aLight({ a: honest(chain), b: honest(chain) })
    await followed(setup)
    assert.deepEqual([(await followed(setup)).head.height, setup.store.blocks().length], [200, 3])
  })

  it('asks again where more sets end than one response holds', async () => {
    const sets = Array.from({ length: 100 }, (_, i) => ({ from: 1 + 2 * i, names: validatorNames(1, 1 + i) }))
    const restless = aLightChain({ length: 250, sets })
    const { transport, asked } = aLightTransport({ a: honest(restless) })
    const light = new HeaderClient({ trust: restless.trust, peers: ['a'] }, { transport })
    assert.equal(unwrap(await light.sync()).head.height, 250)
    assert.ok(asked.length <= 4, `${asked.length} requests`)
  })

  it('ends when it is told to', async () => {
    const controller = new AbortController()
    const { light } = aLight({
      a: async function* () {
        controller.abort()
        yield new Uint8Array(1)
      },
    })
    await assert.rejects(light.sync({ signal: controller.signal }), { name: 'AbortError' })
    assert.equal(light.head().height, 0)
  })
})

describe('a client that wants a quorum of the set that it knows', () => {
  const sync = async (trust: LightChain['trust'], peers: Readonly<Record<string, LightPeer>>) => {
    const { transport } = aLightTransport(peers)
    const client = (overlap: 'third' | 'quorum') =>
      new HeaderClient({ trust, peers: Object.keys(peers), overlap }, { transport })
    return { third: await client('third').sync(), quorum: await client('quorum').sync() }
  }

  it('goes from set to set, where all validators change, too', async () => {
    const { quorum } = await sync(chain.trust, { a: honest(chain), b: honest(chain) })
    assert.equal(unwrap(quorum).head.blockId, chain.light(200).id)
  })

  it('T22 is not led away by two of four validators, who convince any other client', async () => {
    const four = aLightChain({ length: 40, sets: [{ from: 1, names: validatorNames(4) }] })
    const two = aLightChain({
      length: 60,
      sets: [
        { from: 1, names: validatorNames(4) },
        { from: 21, names: validatorNames(2) },
      ],
      forkOf: { chain: four, height: 21 },
    })
    const forger = sending((request) => honestResponse({ ...two, ends: () => [] }, request))
    const { third, quorum } = await sync(four.trust, { a: forger, b: forger })
    assert.equal(unwrap(third).head.height, 60)
    assert.ok(!quorum.ok)
    assert.match(quorum.error.detail, /other validators|are needed/)
  })
})

describe('a lying peer', () => {
  const sent = { chunks: 0 }
  const liars: Readonly<Record<string, readonly [LightPeer, RegExp]>> = {
    'T29 shows a fork signed by fewer than a quorum': [minority(chain, 150, 2), /2 signatures, 3 needed/],
    'shows heads of validators of its own': [usurper(chain, 130), /other validators|are needed/],
    'shows true headers with other keys': [keySwapper(chain, 'validators'), /other keys than the header/],
    'announces validators of its own': [keySwapper(chain, 'nextValidators'), /other keys than the header/],
    'sends light blocks in the wrong order': [shuffler(chain), /light blocks of heights/],
    'T32 sends light blocks without end': [endless(chain, sent), /longer answer to light than is allowed/],
    'T32 sends more bytes than any answer has': [
      oversized(LIGHT_RESPONSE_BYTES_MAX + 1),
      /longer answer to light than is allowed/,
    ],
    'sends bytes that are no light block': [babbler([new Uint8Array(400)]), /./],
    'sends nothing': [babbler([]), /without a light block/],
    'T32 leads into a maze': [maze(chain), /other validators|does not continue|not later/],
  }
  for (const [lie, [liar, reason]] of Object.entries(liars)) {
    it(`that ${lie} is not believed, by itself and beside others of its kind`, async () => {
      for (const peers of [{ liar }, { liar, second: liar, third: liar }]) {
        const setup = aLight(peers)
        const { code, detail } = await failure(setup)
        assert.ok(code === 'untrusted-answer' || code === 'no-peer', code)
        assert.match(detail, reason)
        assert.ok(setup.asked.length <= 3 * (LIGHT_REQUESTS_MAX + 1))
      }
    })

    it(`that ${lie} delays the right answer and does not change it`, async () => {
      const setup = aLight({ liar, second: liar, third: liar, honest: honest(chain) })
      assert.equal((await followed(setup)).head.blockId, chain.light(200).id)
    })
  }

  it('T32 stops being read at the limit of a response', () => {
    assert.ok(sent.chunks > 0 && sent.chunks < 100 * 20, `${sent.chunks} chunks`)
  })
})

describe('a peer that helps little', () => {
  it('and withholds where sets end is followed by halving', async () => {
    const setup = aLight({ withholder: withholder(chain) })
    const result = await followed(setup)
    assert.equal(result.head.blockId, chain.light(200).id)
    assert.ok(setup.asked.length <= 2 + 2 * Math.ceil(Math.log2(200)), `${setup.asked.length} requests`)
  })

  it('and hints at wrong heights is followed all the same', async () => {
    assert.equal((await followed(aLight({ misleader: misleader(chain) }))).head.blockId, chain.light(200).id)
  })

  it('and is behind is told as stale, beside one that is not', async () => {
    const setup = aLight({ late: stale(chain, 100), other: honest(chain) })
    const { head, peers } = await followed(setup)
    assert.equal(head.height, 200)
    assert.deepEqual(
      peers.map(({ peer, height }) => [peer, height]),
      [
        ['other', 200],
        ['late', 100],
      ],
    )
    assert.deepEqual(setup.warnings, [
      'peer late is behind: its newest block, of height 100, is 100 s older than that of height 200',
    ])
  })

  it('T28 is not the only one asked where the newest head is older than the clock says', async () => {
    const peers = { a: stale(chain, 60), b: stale(chain, 61), c: stale(chain, 60), d: honest(chain) }
    assert.equal((await followed(aLight(peers))).head.height, 61, 'without a clock')
    assert.equal((await followed(aLight(peers, { now: chain.header(200).time }))).head.height, 200)
  })

  it('and is behind what is trusted takes nothing away', async () => {
    const setup = aLight({ late: stale(chain, 100) }, { store: memoryLightStore(chain.trust) })
    await setup.store.add([50, 120, 180].map((height) => chain.light(height)))
    assert.equal((await followed(setup)).head.height, 180)
  })

  it('and does not show what lies below its head is not believed beside another', async () => {
    const setup = aLight({
      denier: denier(forkOf(chain, 190)),
      other: stale(chain, 195),
      third: stale(chain, 195),
    })
    assert.equal((await followed(setup)).head.blockId, chain.light(195).id)
  })
})

describe('a peer that falls silent', () => {
  it('after it has shown the highest head is asked about lower ones once, and not at each response', async () => {
    let isSilent = false
    const asked: number[] = []
    const silent: LightPeer = async function* (request) {
      if (isSilent) {
        asked.push(request.to)
        throw new Error('nobody there')
      }
      yield* honest(chain)(request)
    }
    const { light } = aLight({ silent, other: stale(chain, 190) })
    unwrap(await light.verifyReceivedCurrentHead(toSentHeader(chain.light(200)), 'silent'))
    isSilent = true
    for (const height of [180, 185, 190])
      unwrap(await light.verifyReceivedCurrentHead(toSentHeader(chain.light(height)), 'other'))
    assert.deepEqual(asked, [180])
  })
})

describe('a fork', () => {
  const FORK = /two blocks at height (\d+): [0-9a-f]{64} \(from \w+\) and [0-9a-f]{64} \(from \w+\)/

  it('T29 at one height is found and told, and nothing is answered any more', async () => {
    const setup = aLight({ a: honest(chain), b: twoFaced(chain, 190) })
    const { code, detail } = await failure(setup)
    assert.equal(code, 'fork')
    assert.match(detail, FORK)
    const { asked } = setup
    const before = asked.length
    assert.equal((await failure(setup)).code, 'fork')
    assert.equal(asked.length, before, 'nobody is asked')
    const { first, second } = setup.light.fork()!
    assert.deepEqual([first.header.height, second.header.height], [200, 200])
    assert.deepEqual(
      new Set([first.id, second.id]),
      new Set([chain.light(200).id, forkOf(chain, 190).light(200).id]),
    )
  })

  it('between heads of different heights is found by asking for the lower one', async () => {
    for (const peers of [
      { a: honest(chain), b: twoFaced(chain, 150, 180) },
      { a: twoFaced(chain, 150, 180), b: honest(chain) },
      { a: honest(cutAt(chain, 180)), b: twoFaced(chain, 150) },
    ]) {
      const { code, detail } = await failure(aLight(peers))
      assert.equal(code, 'fork')
      assert.equal(FORK.exec(detail)?.[1], '180')
    }
  })

  it('from what is stored is found, wherever the newest head is', async () => {
    for (const length of [181, 190, 200]) {
      const setup = aLight({ a: twoFaced(chain, 150, length) })
      await setup.store.add([50, 120, 180].map((height) => chain.light(height)))
      const { code, detail } = await failure(setup)
      assert.equal(code, 'fork', detail)
    }
  })

  it('is still known after the store was opened again', async () => {
    const database = createMemoryDatabase()
    await failure(
      aLight(
        { a: honest(chain), b: twoFaced(chain, 190) },
        { store: unwrap(await openLightStore(chain.trust, database)) },
      ),
    )
    const again = aLight({ a: honest(chain) }, { store: unwrap(await openLightStore(chain.trust, database)) })
    assert.equal((await failure(again)).code, 'fork')
    assert.deepEqual(again.asked, [])
  })
})

describe('the time', () => {
  const now = chain.header(200).time
  const trustingPeriodMs = 50_000

  it('ends trust in what is older than the trusting period, where there is one', async () => {
    const setup = aLight({ a: honest(chain) }, { now, trustingPeriodMs })
    assert.equal((await failure(setup)).code, 'expired')
    assert.deepEqual(setup.asked, [])
    assert.equal((await followed(aLight({ a: honest(chain) }, { now }))).head.height, 200)
    const fresh = aLight({ a: honest(chain) }, { now, trustingPeriodMs })
    await fresh.store.add([50, 120, 160].map((height) => chain.light(height)))
    assert.equal((await followed(fresh)).head.height, 200)
  })

  it('asks for no way to a head from the future, also if blocks are stored', async () => {
    const setup = aLight({ a: honest(chain) }, { now: now - 3_600_000, trustingPeriodMs })
    await setup.store.add([chain.light(120)])
    const verified = await setup.light.verifyReceivedCurrentHead(toSentHeader(chain.light(200)), 'a')
    assert.match(verified.ok ? 'ok' : verified.error.detail, /clock here says/)
    assert.deepEqual(setup.asked, [])
  })

  it('follows a head from the future without a trusting period, and warns once', async () => {
    const setup = aLight({ a: honest(chain) }, { now: chain.header(200).time - 3_600_000 })
    for (let i = 0; i < 2; i++) assert.equal((await followed(setup)).head.height, 200)
    assert.equal(setup.warnings.length, 1)
    assert.match(setup.warnings[0]!, /60 minutes ahead of this machine's clock/)
  })

  it('refuses a head from the future with a trusting period', async () => {
    const { code, detail } = await failure(
      aLight({ a: honest(chain) }, { now: now - 3_600_000, trustingPeriodMs }),
    )
    assert.equal(code, 'untrusted-answer')
    assert.match(detail, /clock here says/)
  })
})

describe('a head that comes with a response', () => {
  const headAt = (of: LightChain, height: number) => toSentHeader(of.light(height))

  it('is verified by itself where its validators are known', async () => {
    const setup = aLight({ a: honest(chain) })
    assert.equal(
      unwrap(await setup.light.verifyReceivedCurrentHead(headAt(chain, 40), 'a')).header.height,
      40,
    )
    assert.deepEqual(setup.asked, [])
  })

  it('is verified over the blocks between where they are not, and the next one by itself', async () => {
    const setup = aLight({ a: honest(chain) })
    unwrap(await setup.light.verifyReceivedCurrentHead(headAt(chain, 199), 'a'))
    assert.equal(setup.asked.length, 1)
    unwrap(await setup.light.verifyReceivedCurrentHead(headAt(chain, 200), 'a'))
    unwrap(await setup.light.verifyReceivedPastHead(headAt(chain, 100), 'a'))
    assert.equal(setup.asked.length, 1)
  })

  it('is verified from the block that was trusted when its peer was asked, although others have shown more since', async () => {
    let answer = (): void => {}
    const asked = new Promise<void>((resolve) => {
      answer = resolve
    })
    const slow: LightPeer = async function* (request) {
      await asked
      yield* honest(chain)(request)
    }
    const { light } = aLight({ slow, fast: honest(chain) })
    const verified = light.verifyReceivedCurrentHead(headAt(chain, 199), 'slow')
    unwrap(await light.verifyReceivedCurrentHead(headAt(chain, 200), 'fast'))
    answer()
    assert.equal(unwrap(await verified).header.height, 199)
  })

  it('is refused where the peer shows another one of its height', async () => {
    const fork = forkOf(chain, 190)
    const { light } = aLight({ a: honest(chain) })
    const refused = await light.verifyReceivedCurrentHead(headAt(fork, 200), 'a')
    assert.equal(refused.ok ? '' : refused.error.code, 'bad-proof')
  })

  it('is refused with a certificate that is not good, even after it was seen with a good one', async () => {
    const { light } = aLight({ a: honest(chain) })
    const head = headAt(chain, 40)
    unwrap(await light.verifyReceivedCurrentHead(head, 'a'))
    const few = toSentHeader(chain.light(40, validatorNames(2)))
    const refused = await light.verifyReceivedCurrentHead({ ...head, certificate: few.certificate }, 'a')
    assert.equal(refused.ok ? '' : refused.error.code, 'no-quorum')
  })

  it('that does not continue the trusted one shows the fork that it continues', async () => {
    const fork = forkOf(chain, 190)
    const { light, store } = aLight({ a: honest(fork) })
    await store.add([50, 120, 194].map((height) => chain.light(height)))
    const refused = await light.verifyReceivedCurrentHead(headAt(fork, 195), 'a')
    assert.equal(refused.ok ? '' : refused.error.code, 'not-adjacent')
    assert.equal(light.fork()?.first.header.height, 194)
    const first = aLight({ a: honest(chain) })
    const header = { ...chain.header(1), parent: chain.header(2).parent }
    const orphan = toSentHeader(aSignedHeader(header, validatorNames(4), validatorNames(4)))
    const alone = await first.light.verifyReceivedCurrentHead(orphan, 'a')
    assert.equal(alone.ok ? '' : alone.error.code, 'not-adjacent')
  })

  it('of a past block is compared with the chains of other peers, too', async () => {
    const fork = forkOf(chain, 190)
    const { light } = aLight({ a: honest(chain), b: honest(fork) })
    unwrap(await light.verifyReceivedCurrentHead(headAt(chain, 200), 'a'))
    unwrap(await light.verifyReceivedPastHead(headAt(fork, 195), 'b'))
    assert.equal(light.fork()?.first.header.height, 195)
  })

  it('is held against what other peers have shown', async () => {
    const fork = forkOf(chain, 190)
    const { light } = aLight({ a: honest(chain), b: honest(fork) })
    unwrap(await light.verifyReceivedCurrentHead(headAt(chain, 200), 'a'))
    unwrap(await light.verifyReceivedCurrentHead(headAt(fork, 195), 'b'))
    assert.equal(light.fork()?.first.header.height, 195)
  })
})
