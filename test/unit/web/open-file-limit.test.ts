import { strict as assert } from 'node:assert'
import { MAX_WEBSOCKET_SOCKETS } from '../../../network/limits.ts'
import type { NodeSettings } from '../../../node/home/settings.ts'
import { MAX_HTTP_CONNECTIONS, RESERVED_FILES } from '../../../node/system/limits.ts'
import { SERVER_RESERVED_FILES } from '../../../node/web-host/limits.ts'
import { computeConnectionLimitShares } from '../../../node/web-host/open-file-limit.ts'
import { MAX_CHALLENGE_CONNECTIONS, MAX_CONNECTIONS } from '../../../node/web-link/limits.ts'

const ALL_PORTS: NodeSettings = {
  name: 'city',
  logLevel: 'info',
  peers: [],
  verifierThreads: 8,
  listen: ['/ip4/127.0.0.1/tcp/7000', '/ip4/127.0.0.1/tcp/7001/ws'],
  httpListen: 'localhost:9700',
  pages: { listen: '127.0.0.1:443', acme: { directory: 'https://acme.example/', agreeToTerms: true } },
}

describe('the limit of open files', () => {
  it('leaves the reserve free when all ports are full', () => {
    for (const limit of [512, 1024, 4096, 10_000]) {
      const { peers, pages } = computeConnectionLimitShares(limit, ALL_PORTS)
      const ofPages = pages * (MAX_CONNECTIONS + MAX_CHALLENGE_CONNECTIONS)
      const used = 2 * peers * MAX_WEBSOCKET_SOCKETS + 2 * MAX_HTTP_CONNECTIONS
      assert.ok(peers > 0 && used + RESERVED_FILES < limit, `${limit}`)
      assert.ok(pages > 0 && Math.floor(ofPages) + SERVER_RESERVED_FILES <= limit, `${limit}`)
    }
  })

  it('lowers no limit if it is as high as the task advises, or unknown', () => {
    for (const limit of [16_384, Number.POSITIVE_INFINITY])
      assert.deepEqual(computeConnectionLimitShares(limit, ALL_PORTS), { peers: 1, pages: 1 })
  })
})
