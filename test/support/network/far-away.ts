/**
 * Counts the trips between hosts that talk over TCP, independently of the machine's speed. A proxy holds back
 * the bytes of both sides. When both are silent, because each waits for the other, it delivers everything at
 * once. Each such delivery is one trip.
 */
import { connect, createServer, type Server, type Socket } from 'node:net'

/**
 * What counts as silence: longer than the steps of a handshake that run on other threads. On a busy machine
 * these take longer, which adds trips.
 */
const SILENCES_MS = [60, 200, 600, 2000] as const

/** In a multiaddr or a web address. */
const PORT = /(?<=\/tcp\/|127\.0\.0\.1:)\d+/

export interface TripCounter {
  /** Returns an address that leads to a host of this machine from afar. */
  to(address: string): Promise<string>
  /** Returns the trips since the last call, in either direction. Two of them are a round trip. */
  trips(): number
  stop(): Promise<void>
}

/**
 * Returns the fewest trips that `count` finds. A busy machine can add trips but never removes one, so this
 * repeats the count with longer waits until it is at most `expected`.
 */
export async function fewestTrips(
  expected: number,
  count: (distance: TripCounter) => Promise<number>,
): Promise<number> {
  let fewest = Number.POSITIVE_INFINITY
  for (const silenceMs of SILENCES_MS) {
    const distance = createDistance(silenceMs)
    try {
      fewest = Math.min(fewest, await count(distance))
    } finally {
      await distance.stop()
    }
    if (fewest <= expected) break
  }
  return fewest
}

/** Puts hosts of this machine far away, all at the same distance. */
function createDistance(silenceMs: number): TripCounter {
  const servers: Server[] = []
  const sockets = new Set<Socket>()
  let held: (() => void)[] = []
  let trips = 0
  let timer: NodeJS.Timeout | undefined
  const deliver = (): void => {
    trips++
    const all = held
    held = []
    for (const send of all) send()
  }
  const hold = (send: () => void): void => {
    held.push(send)
    clearTimeout(timer)
    timer = setTimeout(deliver, silenceMs)
  }
  const carry = (from: Socket, to: Socket): void => {
    sockets.add(from)
    from.on('data', (bytes) => hold(() => to.write(bytes)))
    from.on('close', () => to.destroy())
    from.on('error', () => undefined)
  }
  return {
    to: async (address) => {
      const port = Number(PORT.exec(address)?.[0])
      const server = createServer((near) => {
        const far = connect(port, '127.0.0.1')
        carry(near, far)
        carry(far, near)
      })
      servers.push(server)
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
      return address.replace(PORT, `${(server.address() as { port: number }).port}`)
    },
    trips: () => {
      const count = trips
      trips = 0
      return count
    },
    stop: async () => {
      clearTimeout(timer)
      for (const socket of sockets) socket.destroy()
      await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))))
    },
  }
}
