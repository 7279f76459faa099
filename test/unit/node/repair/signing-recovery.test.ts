import { strict as assert } from 'node:assert'
import { encodeCertificate, MAX_ROUND, reachedBytes, type Signed } from '../../../../consensus/index.ts'
import { toHex } from '../../../../core/base/index.ts'
import { sign } from '../../../../core/crypto/index.ts'
import { genesisFile, networkIdOf } from '../../../../core/ledger/index.ts'
import { decodeReachedRequest, encodeReached, type Transport } from '../../../../network/index.ts'
import { slotOf } from '../../../../node/consensus/consensus-message.ts'
import { SILENT } from '../../../../node/index.ts'
import type { VotingStart } from '../../../../node/repair/restored-home.ts'
import { mayReportHeight, SigningRecovery } from '../../../../node/repair/signing-recovery.ts'
import { fixedValidatorSets } from '../../../support/consensus/fixed-validator-sets.ts'
import { aCertificate } from '../../../support/ledger/forged-blocks.ts'
import { aGenesis, privateKeyOf, seededRandom } from '../../../support/ledger/ledger-builders.ts'
import { aLongChain } from '../../../support/ledger/made-chain.ts'
import { createMemoryHub } from '../../../support/network/memory-hub.ts'
import { nameOf } from '../../../support/node/node-network.ts'

const SELF = 3
const genesis = aGenesis({ validators: 4 })
const networkId = networkIdOf(genesisFile(genesis))
const { chain } = aLongChain(genesis, 12)

/** An operator's word, and what others have heard of the restored validator. */
interface Circumstances {
  readonly goesFirst?: boolean
  readonly lastHeard?: Signed
}

/** What a validator says that stands at a height; `changes` make a liar of it. */
interface Answer {
  readonly validator: number
  readonly height: number
  readonly key?: string
  readonly nonce?: Uint8Array
  readonly certificate?: Uint8Array
}

interface Scene {
  readonly recovery: SigningRecovery
  readonly opened: readonly number[]
  readonly beginnings: readonly VotingStart[]
  readonly transport: Transport
  /** Has a peer of its own give this answer. */
  answer(answer: Answer): Promise<void>
}

async function aScene({ goesFirst = false, lastHeard }: Circumstances = {}): Promise<Scene> {
  const hub = createMemoryHub({ now: () => 0 })
  const opened: number[] = []
  const beginnings: VotingStart[] = []
  const transport = hub.transport('restored')
  await transport.start()
  const recovery = new SigningRecovery(
    { networkId, validatorSets: fixedValidatorSets(genesis, privateKeyOf(nameOf(SELF))) },
    {
      chain: { height: () => 0 },
      goesFirst,
      hasCopies: false,
      transport,
      random: seededRandom('nonces'),
      logger: SILENT,
      lastSlot: () => lastHeard && slotOf(lastHeard.statement),
      onOwnVote: () => {},
      standsStill: () => true,
      open: async (beginning) => {
        opened.push(beginning.recorded.slot.height)
        beginnings.push(beginning)
      },
    },
  )
  let peers = 0
  return {
    recovery,
    opened,
    beginnings,
    transport,
    answer: async (answer) => {
      const peer = hub.transport(`peer ${peers++}`)
      peer.handle('reached', async function* (_from, request) {
        const asked = decodeReachedRequest(request)
        assert.ok(asked.ok)
        yield encoded(answer, asked.value.nonce)
      })
      await peer.start()
      await recovery.ask(peer.self, new AbortController().signal)
    },
  }
}

function encoded({ validator, height, key, nonce, certificate }: Answer, asked: Uint8Array): Uint8Array {
  const signature = sign(
    reachedBytes(networkId, nonce ?? asked, height),
    privateKeyOf(key ?? nameOf(validator)),
  )
  return encodeReached({ validator, signature, certificate: certificate ?? certificateAt(height) })
}

function certificateAt(height: number, signers: readonly number[] = [0, 1, 2]): Uint8Array {
  const block = chain.blocks[height - 1]
  return block === undefined ? new Uint8Array(0) : encodeCertificate(aCertificate(networkId, block, signers))
}

describe('the recovery of a restored validator', () => {
  it('T31 is known when a quorum of the others has answered: two above the highest', async () => {
    const { recovery, opened, transport, answer } = await aScene()
    assert.match(recovery.waiting ?? '', /until 3 other validators.*0 have/)
    await answer({ validator: 0, height: 7 })
    await answer({ validator: 1, height: 9 })
    await answer({ validator: 1, height: 9 })
    assert.deepEqual(opened, [], 'who answers twice counts once')
    await answer({ validator: 2, height: 0 })
    assert.deepEqual(opened, [11])
    assert.equal(recovery.waiting, undefined)
    assert.equal(transport.peers().length, 4)
  })

  for (const [what, lie] of [
    ['a signature of somebody else', { key: nameOf(1) }],
    ['an old answer', { nonce: new Uint8Array(32) }],
    ['a height without a certificate', { certificate: new Uint8Array(0) }],
    ['a certificate of another height', { certificate: certificateAt(5) }],
    ['a certificate of fewer than a quorum', { certificate: certificateAt(9, [0, 1]) }],
    ['our own name', { validator: SELF }],
    ['a validator that there is not', { validator: 4, key: nameOf(4) }],
  ] as const)
    it(`T32 takes no answer with ${what}, and lets go of who gives it`, async () => {
      const { recovery, transport, answer } = await aScene()
      await answer({ validator: 0, height: 9, ...lie })
      assert.match(recovery.waiting ?? '', /0 have/)
      assert.deepEqual(transport.peers(), [])
    })

  it('T31 of the one that goes first is known with an answer less, and ends above the round in which it was heard', async () => {
    const heard = (height: number): Signed => ({
      validator: SELF,
      signature: new Uint8Array(64),
      statement: {
        kind: 'commit',
        height,
        round: 4,
        blockId: '00'.repeat(32),
      },
    })
    for (const [height, slot] of [
      [9, { height: 9, round: MAX_ROUND, step: 3 }],
      [10, { height: 10, round: 5, step: 0 }],
    ] as const) {
      const { beginnings, answer } = await aScene({ goesFirst: true, lastHeard: heard(height) })
      await answer({ validator: 0, height: 9 })
      assert.deepEqual(beginnings, [])
      await answer({ validator: 1, height: 7 })
      assert.deepEqual(beginnings, [
        { recorded: { slot, hash: new Uint8Array(32) }, height: 10, isSilent: false },
      ])
    }
    const { recovery, beginnings, answer } = await aScene({ goesFirst: true, lastHeard: heard(11) })
    for (const validator of [0, 1]) await answer({ validator, height: 9 })
    assert.deepEqual(beginnings, [], 'a height that nobody else has come to')
    assert.match(recovery.waiting ?? '', /cannot go first.*Let another restored validator/)
  })

  it('says what to do where it may wait for another restored one', async () => {
    const { recovery, answer } = await aScene()
    await answer({ validator: 0, height: 7 })
    assert.doesNotMatch(recovery.waiting ?? '', /--first/)
    await answer({ validator: 1, height: 7 })
    assert.match(
      recovery.waiting ?? '',
      /2 have, without validator 3\. .*stop one restored validator, and one only, .*--first/,
    )
  })

  it('is told by validators that are not behind what they have signed', () => {
    const last = { height: 10, round: 0, step: 3 }
    assert.ok(mayReportHeight(undefined, 0))
    assert.ok(mayReportHeight(last, 9))
    assert.ok(!mayReportHeight(last, 8))
  })

  it('rests on signatures under bytes that have no other meaning', () => {
    const bytes = reachedBytes(new Uint8Array(32).fill(1), new Uint8Array(32).fill(2), 258)
    const domain = `${toHex(new TextEncoder().encode('psephos/reached/1'))}`.padEnd(64, '0')
    assert.equal(toHex(bytes), `${domain}${'01'.repeat(32)}${'02'.repeat(32)}0201000000000000`)
  })
})
