/** Starts a node on adapters that a test has opened, and gives it a stack of its own, as a daemon does. */

import { type NodeOptions, type NodePorts, type RunningNode, startNode } from '../../../node/node.ts'
import { PartStack } from '../../../node/system/process/part-stack.ts'

export interface StoppableNode extends RunningNode {
  /** Stops the node, and closes its ports. Idempotent. */
  stop(): Promise<void>
}

/** If the node fails after its start, it calls `onFailure` once, and the caller must then stop it. */
export function startStoppableNode(
  options: NodeOptions,
  ports: NodePorts,
  onFailure: (error: unknown) => void,
): Promise<StoppableNode> {
  const stack = new PartStack({ ...ports, onFailure })
  return stack.start(async () => {
    stack.own('the database', ports.database)
    stack.own('the WAL', ports.wal)
    stack.own('the last-signed record', ports.lastSigned)
    stack.own('the verifier', ports.verifier)
    // Unlike libp2p, a transport in memory holds its name before it starts.
    stack.own('the place in the hub', ports.transport)
    return { ...(await startNode(options, ports, stack)), stop: stack.stop }
  })
}
