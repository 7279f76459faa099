/**
 * Nodes that can be killed in the same way as a process by SIGKILL: nothing is flushed or sent any more, no
 * timer fires, and pending operations never finish. Durable data still exists at the next start.
 */
import { strict as assert } from 'node:assert'
import type { Clock } from '../../../node/system/time/clock.ts'
import { withFaults } from '../network/faulty-transport.ts'
import { aCrashingDisk, aVolatileWal } from '../storage/crashing-disk.ts'
import { type NodeNetwork, nameOf, type TestNode } from './node-network.ts'
import type { TestPorts } from './start-node.ts'

export interface MortalNodes {
  /** Starts a node, for the first time or after it was killed. */
  start(index: number, ports?: Pick<TestPorts, 'mixer'>): Promise<TestNode>
  /** Kills a node immediately, even in the middle of an operation. */
  kill(index: number): void
}

/** Makes the nodes of a network killable. */
export function mortalNodes(network: NodeNetwork): MortalNodes {
  const journals = network.disks.map(() => aVolatileWal())
  const kills = new Map<number, () => void>()
  return {
    start: (index, ports) => {
      const crash = aCrashingDisk(network.disks[index]!, journals[index]!, Number.POSITIVE_INFINITY)
      const transport = withFaults(network.hub.transport(nameOf(index)), {
        isAlone: () => crash.isDead(),
        onPublish: () => crash.moment(),
      })
      kills.set(index, () => {
        crash.cut()
        transport.stop().catch((error: unknown) => assert.fail(String(error)))
      })
      const clock = mortalClock(network.clock, crash.isDead)
      return network.start(index, { ...crash.disk, ...ports, transport, clock })
    },
    kill: (index) => {
      assert.ok(network.running.delete(index), `validator ${index} runs`)
      kills.get(index)?.()
    },
  }
}

/** A clock whose timers stop with its process. */
function mortalClock(clock: Clock, isDead: () => boolean): Clock {
  const never = new Promise<never>(() => {})
  return {
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    setTimer: (afterMs, callback) =>
      clock.setTimer(afterMs, () => {
        if (!isDead()) callback()
      }),
    pause: async () => {
      await clock.pause()
      if (isDead()) await never
    },
  }
}
