/** A voter names a proxy. The only name that the command can look up leads to a server of this test. */
import { strict as assert } from 'node:assert'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { createCredential } from '../../core/election/voters/credentials.ts'
import { systemRandom } from '../../node/system/random.ts'
import { answersFile } from '../support/basics/answers-file.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { runCommand } from '../support/processes/command-line.ts'
import { MAIN, requireBuild } from '../support/processes/processes.ts'

const NAME = 'vote.town.example'
const UUID = 'MyFirstTownVote'

const NAMES = `
require('node:dns').lookup = (name, options, done = options) => {
  if (name !== '${NAME}') return done(new Error('unknown name'))
  console.error('LOOKED UP')
  options.all ? done(null, [{ address: '127.0.0.1', family: 4 }]) : done(null, '127.0.0.1', 4)
}`

/** Starts a server that notes each connection, and ends it. */
async function aCounter(name: string, seen: Set<string>): Promise<{ port: number; close(): void }> {
  const server = createServer((socket) => {
    seen.add(name)
    socket.on('error', () => {}).destroy()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { port: (server.address() as AddressInfo).port, close: () => server.close() }
}

describe("a voter's commands", () => {
  before(requireBuild)

  it('use only the proxy, or refuse before any look-up or connection', () =>
    inTemporaryDirectory(async (directory) => {
      const path = (name: string): string => join(directory, name)
      await runCommand(['testnet', path('net'), '--validators', '1'])
      const genesis = path('net/genesis.json')
      writeFileSync(path('code'), createCredential(systemRandom))
      writeFileSync(path('names.cjs'), NAMES)

      const seen = new Set<string>()
      const [node, proxy] = [await aCounter('direct', seen), await aCounter('proxied', seen)]
      const web = `https://${NAME}:${node.port}`
      const tcp = `/dns4/${NAME}/tcp/${node.port}${/\/p2p\/\w+/.exec(readFileSync(genesis, 'utf8'))![0]}`
      const [http, socks] = ['http', 'socks5h'].map((scheme) => `${scheme}://127.0.0.1:${proxy.port}`)

      const code = ['--credential', path('code')]
      const vote = ['vote', UUID, ...code, '--answers', answersFile('[[1,0]]'), '--timeout', '1']
      const cases: readonly (readonly [object, readonly string[], readonly string[], string])[] = [
        [{ HTTPS_PROXY: socks }, vote, [web], ''],
        [{ ALL_PROXY: socks }, vote, [web, tcp], ''],
        [{ HTTPS_PROXY: http }, vote, [tcp], ''],
        [{ HTTPS_PROXY: http }, vote, [tcp, web], 'proxied'],
        [{ HTTPS_PROXY: http }, ['credentials', 'check', UUID, ...code], [tcp], ''],
        [{ HTTPS_PROXY: http }, ['receipt', 'check', 'A'.repeat(43)], [tcp], ''],
        [{ HTTPS_PROXY: socks, NO_PROXY: 'town.example' }, vote, [web], 'direct, looked up'],
        // An officer's command keeps libp2p.
        [
          { HTTPS_PROXY: socks },
          ['election', 'list'],
          [tcp.replace(`dns4/${NAME}`, 'ip4/127.0.0.1')],
          'direct',
        ],
      ]

      try {
        for (const [variables, words, peers, expected] of cases) {
          const all = ['-r', path('names.cjs'), MAIN, ...words, '--genesis', genesis, '--peer', ...peers]
          const env = { PATH: process.env.PATH, HOME: directory, ...variables }
          const said = await new Promise<string>((done) => {
            execFile(process.execPath, all, { env }, (_error, _out, text) => done(text))
          })
          if (said.includes('LOOKED UP')) seen.add('looked up')
          assert.equal([...seen].sort().join(', '), expected, said)
          assert.match(said, /no-peer/)
          seen.clear()
        }
      } finally {
        node.close()
        proxy.close()
      }
    }))
})
