/** What keeps a validator's work in proportion to the number of validators, among whole nodes. */
import { strict as assert } from 'node:assert'
import { decodeMessage, encodeMessage } from '../../../consensus/message.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import type { Message } from '../../../consensus/types.ts'
import { unwrap } from '../../../core/base/result.ts'
import { convictions } from '../../../core/ledger/governance/evidence.ts'
import { NEWEST_VERSION } from '../../../core/ledger/protocol-version.ts'
import { decodeEnvelope, encodeEnvelope } from '../../../network/messages/blocks.ts'
import type { Transport } from '../../../network/types.ts'
import { decodeWalRecord } from '../../../node/chain/validators/wal-record.ts'
import { SHORT_FORM_VALIDATORS as N } from '../../../node/consensus/limits.ts'
import { isShortRoundChange } from '../../../node/consensus/short-round-change.ts'
import { SILENT } from '../../../node/system/log/logger.ts'
import { signAs } from '../../support/basics/parties.ts'
import { withFaults } from '../../support/network/faulty-transport.ts'
import {
  aNodeNetwork,
  aRunningNetwork,
  minHeight,
  nameOf,
  validatorKey,
} from '../../support/node/node-network.ts'

/** The proposer of height 1, round 1. */
const SECOND_PROPOSER = 2

interface Trouble {
  readonly protocolVersion?: number
  readonly isLost?: (message: Message, to: string) => boolean
  /** Whether the first request for a prepared block gets no answer. */
  readonly isFirstUnanswered?: boolean
}

/** Starts a network in which all commits of round 0 are lost, so that the round changes name a block. */
async function aLostRound({ protocolVersion = NEWEST_VERSION, isLost, isFirstUnanswered }: Trouble) {
  const sent: Message[] = []
  const askers: number[] = []
  const network = aNodeNetwork(
    N,
    SILENT,
    ({ topic, payload, to }) => {
      if (topic !== 'consensus') return 1
      const message = unwrap(decodeMessage(unwrap(decodeEnvelope(payload)).message))
      sent.push(message)
      const isFirstCommit = message.kind === 'commit' && message.signed.statement.round === 0
      return isFirstCommit || isLost?.(message, to) ? undefined : 1
    },
    { protocolVersion },
  )
  for (let index = 0; index < N; index++) {
    const below = withFaults(network.hub.transport(nameOf(index)), {})
    const request: Transport['request'] = async function* (peer, protocol, ...rest) {
      if (protocol === 'prepared' && askers.push(index) === 1 && isFirstUnanswered)
        await new Promise(() => {})
      yield* below.request(peer, protocol, ...rest)
    }
    await network.start(index, { transport: { ...below, request } })
  }
  /** Runs until the first block is final, and checks that round 1 proposed the block of round 0 again. */
  const finish = async (): Promise<void> => {
    await network.runUntil(() => minHeight(network) > 0, 20_000, 'the first block')
    const proposed = sent.flatMap((one) => (one.kind === 'proposal' ? [one.signed.statement] : []))
    assert.deepEqual(
      proposed.findLast(({ height }) => height === 1),
      { ...proposed[0], round: 1 },
    )
    await network.stopAll()
  }
  const forms = (): boolean[] => [
    ...new Set(sent.filter(({ kind }) => kind === 'roundChange').map(isShortRoundChange)),
  ]
  return { network, askers, finish, forms }
}

const missesRound0 = ({ signed }: Message, to: string): boolean =>
  signed.statement.round === 0 && to === nameOf(SECOND_PROPOSER)

describe('round changes of many validators', () => {
  it('travel without their prepares, and the prepared block is proposed again', async () => {
    const { askers, finish, forms } = await aLostRound({})
    await finish()
    assert.deepEqual([forms(), askers], [[true], []])
  })

  it('keep their prepares in a protocol version that older releases run', async () => {
    const { finish, forms } = await aLostRound({ protocolVersion: 3 })
    await finish()
    assert.deepEqual(forms(), [false])
  })

  it('are completed by one request if the proposer missed the round before', async () => {
    const { askers, finish } = await aLostRound({ isLost: missesRound0 })
    await finish()
    assert.deepEqual(askers, [SECOND_PROPOSER])
  })

  it('are completed by another sender if the first does not answer', async () => {
    const { askers, finish } = await aLostRound({ isLost: missesRound0, isFirstUnanswered: true })
    await finish()
    assert.ok(askers.length > 1)
  })

  it('are short in the journal, and count again after a restart', async () => {
    const { network } = await aLostRound({
      isLost: ({ kind, signed }) => kind !== 'roundChange' && signed.statement.round > 0,
    })
    const shortRecords = (): number =>
      network.disks[0]!.wal.records()
        .map((bytes) => unwrap(decodeWalRecord(bytes)).input)
        .filter((input) => input.type === 'message' && isShortRoundChange(input.message)).length
    await network.runUntil(() => shortRecords() === N, 20_000, 'all round changes')
    await network.stopAll()
    const { node } = await network.start(0)
    await network.run(4000)
    assert.equal(node.diagnostics().consensus?.rounds.at(-1)?.roundChanges.length, N)
    await network.stopAll()
  })
})

describe('a conflicting vote that arrives after its height is final', () => {
  it('convicts its author, unless its signature is false', async () => {
    const network = await aRunningNetwork(4)
    const statement = { kind: 'prepare', height: 1, round: 0, blockId: 'ab'.repeat(32) } as const
    const signature = signAs(nameOf(1), statementBytes(network.networkId, statement))
    for (const validator of [2, 1]) {
      const message = encodeMessage({ kind: 'prepare', signed: { statement, validator, signature } })
      network.hub.whisper(nameOf(3), nameOf(0), 'consensus', encodeEnvelope({ message }))
    }
    await network.runUntil(() => minHeight(network) >= 4, 20_000, 'three more blocks')
    const convicted = convictions(network.running.get(0)!.node.chain.state())
    assert.deepEqual(
      convicted.map(({ validator }) => validator),
      [validatorKey(1)],
    )
    await network.stopAll()
  })
})
