/** Which connection a full port gives up for a new one. */
import { strict as assert } from 'node:assert'
import type { Socket } from 'node:net'
import { PassThrough } from 'node:stream'
import { ConnectionTable } from '../../../node/web/connections/table.ts'
import { CONNECTION_LIMITS } from '../../../node/web/limits.ts'
import { MAX_WAIT_MS } from '../../support/basics/max-wait.ts'

/**
 * Returns a function that connects to a port with this many connections, and makes a request for each URL.
 */
function aPort(
  maxConnections: number,
  crowdedIdleMs = MAX_WAIT_MS,
): (host: string, ...urls: readonly (string | undefined)[]) => { readonly destroyed: boolean } {
  const table = new ConnectionTable(
    {
      ...CONNECTION_LIMITS,
      maxConnections,
      maxParallelCalls: 3,
      crowdedIdleMs,
      crowdedReadingMs: MAX_WAIT_MS,
    },
    (call) => {
      call.hasBallot = call.url === '/cast'
      call.isListener = call.url === '/events'
      if (call.url === '/over') call.abort()
    },
  )
  return (remoteAddress, ...urls) => {
    const socket = Object.assign(new PassThrough(), { remoteAddress })
    const connection = table.accept(socket as unknown as Socket, 1)
    const wire = { method: 'POST', headers: {}, body: socket, output: socket, respond() {}, reset() {} }
    for (const url of urls) if (url !== undefined) table.dispatchRequest(connection!, { ...wire, url })
    return socket
  }
}

describe('a full port', () => {
  it('takes an idle connection from the largest host, then a waiting one, but none with a ballot', () => {
    const connect = aPort(4)
    const held = ['/cast', '/cast', '/watch', undefined].map((url) => connect('127.0.0.1', url))
    const closedAfter = (host: string): string =>
      [...held, connect(host)].map(({ destroyed }) => Number(destroyed)).join('')
    assert.deepEqual(['127.0.0.1', '192.0.2.1', '192.0.2.2', '192.0.2.3'].map(closedAfter), [
      '00001',
      '00010',
      '00110',
      '00111',
    ])
  })

  it("takes a listener's connection first, even for a host that has most", () => {
    const connect = aPort(4)
    const held = ['/watch', undefined, '/watch'].map((url) => connect('127.0.0.1', url))
    const sockets = [...held, connect('192.0.2.1', '/events'), connect('127.0.0.1')]
    assert.equal(sockets.map(({ destroyed }) => Number(destroyed)).join(''), '00010')
  })

  it('takes the parallel requests of listeners first, even for a host that has more', () => {
    const connect = aPort(8)
    const listeners = [connect('192.0.2.1', '/events'), connect('192.0.2.2', '/events', '/events')]
    const sockets = [...listeners, connect('192.0.2.3', '/a', '/b', '/c', '/d')]
    assert.equal(sockets.map(({ destroyed }) => Number(destroyed)).join(''), '010')
  })

  it('gives a host on another machine only half of its connections', () => {
    const connect = aPort(4)
    assert.deepEqual(
      [1, 1, 1, 2].map((host) => connect(`192.0.2.${host}`).destroyed),
      [false, false, true, false],
    )
  })
})

describe('a crowded port', () => {
  it('is not one that has many listeners', () => {
    const connect = aPort(8, 0)
    for (const host of [1, 2, 3, 4]) connect(`192.0.2.${host}`, '/events')
    const sockets = [5, 6, 7].map((host) => connect(`192.0.2.${host}`, '/over'))
    assert.ok(sockets.every(({ destroyed }) => !destroyed))
  })

  it('keeps the connections of voters who already read, and closes those that become idle later', () => {
    const connect = aPort(4, 0)
    const sockets = [1, 2, 3, 4].map((host) => connect(`192.0.2.${host}`, '/over'))
    assert.deepEqual(
      sockets.map(({ destroyed }) => destroyed),
      [false, true, true, false],
    )
  })
})
