import { strict as assert } from 'node:assert'
import { encodeCertificate } from '../../../../consensus/certificate.ts'
import { reachedBytes } from '../../../../consensus/height-attestation.ts'
import { MAX_ROUND } from '../../../../consensus/limits.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { sign } from '../../../../core/crypto/signatures.ts'
import { genesisFile, networkIdOf } from '../../../../core/ledger/genesis.ts'
import { decodeReachedRequest, encodeReached } from '../../../../network/messages/blocks.ts'
import type { Transport } from '../../../../network/types.ts'
import { mayReportHeight } from '../../../../node/keys/signing-rules.ts'
import type { VotingStart } from '../../../../node/safety/restored-home.ts'
import {
  planVotingAfterBlock,
  planVotingAfterProof,
  SigningRecovery,
} from '../../../../node/safety/signing-recovery.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import type { SigningSlot } from '../../../../storage/types.ts'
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

/** What a validator says that stands at a height; `changes` make a liar of it. */
interface Answer {
  readonly validator: number
  readonly height: number
  readonly key?: string
  readonly nonce?: Uint8Array
  readonly certificate?: Uint8Array
}

interface Scene {
  /** The heights that the recovery has accepted, and the start that follows from them. */
  heights(): readonly (number | undefined)[]
  plan(...signed: SigningSlot[]): VotingStart | undefined
  readonly transport: Transport
  /** Has a peer of its own give this answer. */
  answer(answer: Answer): Promise<void>
}

async function aScene(): Promise<Scene> {
  const hub = createMemoryHub({ now: () => 0 })
  const transport = hub.transport('restored')
  await transport.start()
  const recovery = new SigningRecovery(
    { networkId, validatorSets: fixedValidatorSets(genesis, privateKeyOf(nameOf(SELF))) },
    {
      transport,
      random: seededRandom('nonces'),
      logger: SILENT,
      onOwnVote: () => {},
    },
  )
  let peers = 0
  const heights = () => genesis.validators.slice(0, SELF).map(({ publicKey }) => recovery.heightOf(publicKey))
  return {
    heights,
    plan: (...signed) =>
      planVotingAfterProof({ height: 0, signed, others: heights().map((height) => ({ height })) }),
    transport,
    answer: async (answer) => {
      const peer = hub.transport(`peer ${peers++}`)
      peer.handle('reached', async function* (_from, request) {
        const asked = decodeReachedRequest(request)
        assert.ok(asked.ok)
        yield encoded(answer, asked.value.nonce)
      })
      await peer.start()
      await recovery.fetchPeerHeight(peer.self, new AbortController().signal)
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
    const { plan, transport, answer } = await aScene()
    await answer({ validator: 0, height: 7 })
    await answer({ validator: 1, height: 9 })
    await answer({ validator: 1, height: 9 })
    assert.equal(plan(), undefined, 'who answers twice counts once')
    await answer({ validator: 2, height: 0 })
    const { recorded, height, isSilent } = plan()!
    assert.deepEqual([recorded.slot, height, isSilent], [{ height: 11, round: MAX_ROUND, step: 3 }, 12, true])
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
      const { heights, transport, answer } = await aScene()
      await answer({ validator: 0, height: 9, ...lie })
      assert.deepEqual(heights(), [undefined, undefined, undefined])
      assert.deepEqual(transport.peers(), [])
    })

  it('T31 needs one answer among two, unless it has signed at a height that the other has not reached', () => {
    const plan = (height: number | undefined, ...signed: SigningSlot[]): VotingStart | undefined =>
      planVotingAfterProof({ height: 0, signed, others: [{ height }] })
    assert.equal(plan(undefined), undefined)
    assert.deepEqual(plan(9), planVotingAfterBlock(9, []))
    assert.equal(plan(9, { height: 11, round: 0, step: 1 }), undefined)
    assert.equal(plan(9, { height: 10, round: MAX_ROUND, step: 3 }), undefined)
  })

  it('T31 resumes after a confirmed block, above every round in which it was heard', () => {
    const slotAfter = (...signed: readonly (readonly [number, number])[]): unknown =>
      planVotingAfterBlock(
        9,
        signed.map(([height, round]) => ({ height, round, step: 2 })),
      ).recorded.slot
    assert.deepEqual(slotAfter([9, 4]), { height: 9, round: MAX_ROUND, step: 3 })
    assert.deepEqual(slotAfter([10, 4], [10, 1]), { height: 10, round: 5, step: 0 })
    assert.deepEqual(slotAfter([10, 4], [10, MAX_ROUND]), { height: 10, round: 5, step: 0 })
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
