/** Starts a node on adapters that a test has opened, and gives it a stack of its own, as a daemon does. */

import type { KeyHolder } from '../../../node/keys/key-holder.ts'
import { type HomeKeys, type KeySet, listKeySets } from '../../../node/keys/key-set.ts'
import { createKeyPorts, type KeyPorts } from '../../../node/keys/unlocked-keys.ts'
import { type NodeOptions, type NodePorts, type RunningNode, startNode } from '../../../node/node.ts'
import { PartStack } from '../../../node/system/process/part-stack.ts'
import type { LastSigned } from '../../../storage/types.ts'

export interface TestOptions extends NodeOptions {
  readonly keys: Omit<HomeKeys, 'network'>
}

/** A test gives the keys and the last-signed record apart, so that it can watch the record or break it. */
export interface TestPorts extends Omit<NodePorts, keyof KeyPorts> {
  readonly lastSigned: LastSigned
  /** Stands between the node and its key holder, as the connection to another process would. */
  readonly wrapKeyHolder?: (holder: KeyHolder) => KeyHolder
}

export interface StoppableNode extends RunningNode {
  /** Replaces the key sets, as the hand-over of a rotation does. */
  setKeys(sets: readonly KeySet[]): Promise<void>
  /** Stops the node, and closes its ports. Idempotent. */
  stop(): Promise<void>
}

/** If the node fails after its start, it calls `onFailure` once, and the caller must then stop it. */
export function startStoppableNode(
  { keys, ...options }: TestOptions,
  { lastSigned, wrapKeyHolder = (holder) => holder, ...ports }: TestPorts,
  onFailure: (error: unknown) => void,
): Promise<StoppableNode> {
  const stack = new PartStack({ ...ports, onFailure })
  return stack.start(async () => {
    stack.own('the database', ports.database)
    stack.own('the WAL', ports.wal)
    const { setKeys, ...keyPorts } = createKeyPorts(options.networkId, listKeySets(keys), lastSigned)
    const keyHolder = stack.ownKeyUser('the key holder', wrapKeyHolder(keyPorts.keyHolder))
    stack.own('the verifier', ports.verifier)
    // Unlike libp2p, a transport in memory holds its name before it starts.
    stack.own('the place in the hub', ports.transport)
    return {
      ...(await startNode(options, { ...ports, ...keyPorts, keyHolder }, stack)),
      setKeys,
      stop: stack.stop,
    }
  })
}
