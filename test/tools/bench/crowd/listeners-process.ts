/** Holds listeners to `api/events` at a port of this machine, and tells its parent what they have heard. */
import { once } from 'node:events'
import { connect, createSecureContext } from 'node:tls'
import { percentile } from '../../../../apps/cli/load/recorder.ts'
import { LISTENERS } from '../../../../node/web/limits.ts'
import { TLS_CA } from './devices.ts'

export interface Heard {
  readonly events: number
  readonly p95: number
  readonly lost: number
}

/** How long the last turnout may be on its way. */
const SETTLE_MS = 2000
const [port = 0, count = 0] = process.argv.slice(2).map(Number)
const secureContext = createSecureContext({ ca: TLS_CA })
/** For each turnout that arrived: the block time of the listener's previous one, and the time of its arrival. */
const arrivals: (readonly [previous: number, arrivedAt: number])[] = []
const blockTimes = new Set<number>()
/** The last turnout of each listener; -1 once it is cut off. */
const turnouts = new Array<number>(count).fill(-1)
let since = Number.POSITIVE_INFINITY

for (let i = 0; i < count; i++) {
  const localAddress = `127.1.0.${1 + Math.floor(i / LISTENERS.atOncePerHost)}`
  const options = { host: '127.0.0.1', port, localAddress, secureContext }
  const socket = connect(options).setEncoding('latin1')
  socket.write('GET /api/events?after=now HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n')
  let previous = 0
  socket.on('data', (text: string) => {
    for (const [, voted, time] of text.matchAll(/"voted":(\d+).*?"time":(\d+)/g)) {
      turnouts[i] = Number(voted)
      if (Number(time) > since) arrivals.push([Math.max(previous, since), Date.now()])
      previous = Number(time)
      blockTimes.add(previous)
    }
  })
  socket.on('error', () => {}).on('close', () => turnouts.fill(-1, i, i + 1))
  await once(socket, 'data')
}

since = Date.now()
process.send!('connected')
await once(process, 'message')
await new Promise((resolve) => setTimeout(resolve, SETTLE_MS))
const last = Math.max(0, ...turnouts)
const lost = turnouts.filter((voted) => voted < last).length
// A listener that skips turnouts has waited for the first of them.
const times = [...blockTimes].sort((a, b) => a - b)
const delays = arrivals.map(([previous, arrivedAt]) => arrivedAt - times.find((time) => time > previous)!)
process.send!({ events: delays.length, p95: percentile(delays, 0.95), lost } satisfies Heard)
