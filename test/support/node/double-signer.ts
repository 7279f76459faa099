/**
 * A validator that contradicts itself. Its node is honest, but its transport adds a contradicting statement
 * to each message, signed with the same key.
 */

import { decodeMessage, encodeMessage } from '../../../consensus/message.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import type { Message, Statement, StatementKind } from '../../../consensus/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { blockId, decodeBlock, encodeBlock } from '../../../core/ledger/blocks/block.ts'
import type { Block } from '../../../core/ledger/types.ts'
import { decodeEnvelope, encodeEnvelope } from '../../../network/messages/blocks.ts'
import type { Transport } from '../../../network/types.ts'
import { signAs } from '../basics/parties.ts'
import { withFaults } from '../network/faulty-transport.ts'
import { type NodeNetwork, nameOf } from './node-network.ts'

/**
 * Creates the transport of validator `index`. Before each of its proposals, prepares or commits, it sends
 * another one for the same slot.
 */
export function doubleSigner(
  network: NodeNetwork,
  index: number,
  kinds: readonly Exclude<StatementKind, 'roundChange'>[],
): Transport {
  const below = network.hub.transport(nameOf(index))
  return withFaults(below, {
    onPublish: async (topic, payload) => {
      if (topic !== 'consensus') return
      const contrary = contraryOf(network.networkId, payload)
      if (contrary === undefined || !kinds.some((kind) => kind === contrary.kind)) return
      await below.publish('consensus', contrary.payload)
    },
  })
}

function contraryOf(
  networkId: Uint8Array,
  payload: Uint8Array,
): { readonly kind: StatementKind; readonly payload: Uint8Array } | undefined {
  const envelope = decodeEnvelope(payload)
  const message = envelope.ok ? decodeMessage(envelope.value.message) : envelope
  if (!envelope.ok || !message.ok) return undefined
  const { kind } = message.value
  if (kind === 'proposal') {
    const block = envelope.value.block && decodeBlock(envelope.value.block)
    if (block === undefined || !block.ok) return undefined
    const other = laterBlock(block.value)
    const said = instead(networkId, message.value, toHex(blockId(other.header)))
    return { kind, payload: encodeEnvelope({ message: said, block: encodeBlock(other) }) }
  }
  if (kind === 'roundChange') return undefined
  return { kind, payload: encodeEnvelope({ message: instead(networkId, message.value, 'ab'.repeat(32)) }) }
}

/** Returns the same block with a time that is one millisecond later. */
function laterBlock({ header, transactions }: Block): Block {
  return { header: { ...header, time: header.time + 1 }, transactions }
}

function instead(
  networkId: Uint8Array,
  message: Exclude<Message, { kind: 'roundChange' }>,
  id: string,
): Uint8Array {
  const { validator } = message.signed
  const statement = { ...message.signed.statement, blockId: id } as Statement
  const signature = signAs(nameOf(validator), statementBytes(networkId, statement))
  return encodeMessage({ ...message, signed: { statement, validator, signature } } as Message)
}
