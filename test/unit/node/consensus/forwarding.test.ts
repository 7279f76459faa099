/** The limits on the consensus messages that a node forwards and WALs for one validator or peer. */
import { strict as assert } from 'node:assert'
import type { Statement } from '../../../../consensus/types.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { decodeEnvelope, encodeEnvelope } from '../../../../network/messages/blocks.ts'
import { derivePeerName } from '../../../../network/peers/peer-id.ts'
import { START_WAIT_MS } from '../../../../node/block-sync/limits.ts'
import { PEER_MESSAGES_BURST, REPEAT_INTERVAL_MS } from '../../../../node/consensus/limits.ts'
import { createPeerRateLimiter } from '../../../../node/consensus/peer-rate-limits.ts'
import { SILENT } from '../../../../node/system/log/logger.ts'
import { aGenesis } from '../../../support/ledger/ledger-builders.ts'
import { aNodeNetwork, type NodeNetwork, nameOf } from '../../../support/node/node-network.ts'
import { messageOf, signedBy } from '../../../support/node/statements.ts'

const SENT = 200
const FEW = 12

describe('a node that gets many authentic messages of one validator', () => {
  let network: NodeNetwork
  let forwarded = 0
  let repeat = 1

  const send = async (statement: Statement): Promise<void> => {
    const message = messageOf(signedBy(network.networkId, 3, statement))
    network.hub.whisper('cheat', nameOf(0), 'consensus', encodeEnvelope({ message, repeat: repeat++ }))
    await network.run(1)
  }
  const change = (round: number): Statement => ({ kind: 'roundChange', height: 1, round })
  const prepare = (round: number, block: number): Statement => {
    return { kind: 'prepare', height: 1, round, blockId: block.toString(16).padStart(64, '0') }
  }

  beforeEach(async () => {
    network = aNodeNetwork(4, SILENT)
    await network.start(0)
    await network.hub.transport('cheat').start()
    const witness = network.hub.transport('witness')
    witness.subscribe('consensus', async (_from, payload) => {
      const envelope = decodeEnvelope(payload)
      if (envelope.ok && (envelope.value.repeat ?? Number.POSITIVE_INFINITY) < repeat) forwarded++
      return 'ignore'
    })
    await witness.start()
    await network.run(START_WAIT_MS + 500)
    forwarded = 0
  })
  afterEach(() => network.stopAll())

  it('forwards and WALs few round changes for rising far rounds', async () => {
    const { wal } = network.disks[0]!
    const before = wal.records().length
    for (let index = 0; index < SENT; index++) await send(change(1000 + index))
    assert.ok(forwarded > 0 && forwarded <= FEW, `${forwarded} forwarded`)
    assert.ok(wal.records().length - before <= FEW)
  })

  it('forwards only the first of falling far rounds', async () => {
    for (let index = 0; index < SENT; index++) await send(change(1000 - index))
    assert.equal(forwarded, 1)
  })

  it('forwards a vote and its first contradiction, also after a flood, and no further ones', async () => {
    for (let index = 0; index < SENT; index++) await send(prepare(1000 + index, 0))
    for (let index = 0; index < SENT; index++) await send(prepare(0, index))
    assert.equal(forwarded, 2)
  })

  it('forwards repeats of the last two rounds of the validator, and no copies of earlier ones', async () => {
    for (let round = 1; round <= 6; round++) await send(change(round))
    await network.run(REPEAT_INTERVAL_MS)
    forwarded = 0
    for (let round = 1; round <= 6; round++) await send(change(round))
    assert.equal(forwarded, 2)
  })
})

describe('a validator that has forwarded more than its rate limit', () => {
  it('still delivers its own votes, which no other peer does in its name', () => {
    const founded = aGenesis({ validators: 4 })
    const peers = founded.validators.map(({ publicKey }) => derivePeerName(publicKey))
    const validators = founded.validators.map((one, index) => ({
      ...one,
      addresses: [`/dns/a.example/tcp/1/p2p/${peers[index]}`],
    }))
    const tryCharge = createPeerRateLimiter(
      {
        currentAmendedGenesis: () => ({ ...founded, validators }),
        signerKeyOf: ({ validator }) => toHex(validators[validator]!.publicKey),
      },
      { monotonic: () => 0 },
    )
    const voteOf = (validator: number): Uint8Array => {
      const statement = { kind: 'roundChange', height: 1, round: 1 } as const
      const signed = { statement, validator, signature: new Uint8Array(64) }
      return encodeEnvelope({ message: messageOf(signed) })
    }
    const foreign = voteOf(3)
    for (const peer of [peers[0]!, 'stranger']) {
      for (let count = 0; count < PEER_MESSAGES_BURST; count++) assert.ok(tryCharge(peer, foreign))
      assert.equal(tryCharge(peer, foreign), false)
      assert.equal(tryCharge(peer, voteOf(0)), peer === peers[0])
    }
  })
})
