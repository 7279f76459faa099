/** nginx as the manual sets it up: before an enrolment server, and before nodes. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { findFreePorts } from '../../apps/cli/ports.ts'
import { unwrap } from '../../core/base/result.ts'
import { genesisFile } from '../../core/ledger/genesis.ts'
import { createHttpTransport } from '../../network/http/transport.ts'
import { decodeChanges, encodeWatchRequest } from '../../network/messages/voting.ts'
import { SILENT } from '../../node/system/log/logger.ts'
import { startWebServer } from '../../node/web-host/supervisor.ts'
import { createManualClock } from '../support/basics/manual-clock.ts'
import { inTemporaryDirectory } from '../support/basics/temporary-directory.ts'
import { aWatchedChain } from '../support/client/watching-peers.ts'
import { anEnrolmentServer } from '../support/enrolment/enrolment-server.ts'
import { forbiddenIn, type LoggedVoter } from '../support/enrolment/forbidden-in-logs.ts'
import { anIdentityProvider, logInByForm } from '../support/enrolment/identity-provider.ts'
import { anOpenEntry } from '../support/enrolment/log-in-entries.ts'
import { fetchTokenOf } from '../support/enrolment/tokens.ts'
import { aChain } from '../support/ledger/ledger-builders.ts'
import { fill, numberedDrafts } from '../support/ledger/many-drafts.ts'
import { skipWithout } from '../support/programs/needs.ts'
import { NGINX, type Nginx, serverBlocks, startNginx } from '../support/programs/nginx.ts'

/** Universities put long lists into their tokens. */
const GROUPS = Array.from({ length: 300 }, (_, i) => `students of the department ${i}`)
const [DESK_BLOCK = ''] = serverBlocks('guides/log-in.md')

describe('nginx with the configuration of the manual', () => {
  before(function () {
    skipWithout(this, NGINX)
  })

  /** Enrols a voter at a server behind nginx, which is away at the end. Returns what must be in no log. */
  async function enrolled(block: string, use: (nginx: Nginx, voter: LoggedVoter) => void): Promise<void> {
    await inTemporaryDirectory(async (directory) => {
      const provider = await anIdentityProvider({ ada: { email: 'ada@athens.example', groups: GROUPS } })
      const [port = 0] = await findFreePorts(1)
      const nginx = await startNginx(join(directory, 'nginx'), block, port)
      const desk = await anEnrolmentServer({
        provider,
        port,
        voters: 'name,email\nAda,ada@athens.example\n',
        settings: { address: nginx.address },
      })
      try {
        const { nonce, with: withToken } = anOpenEntry(desk.terms)
        const query = new URLSearchParams({ nonce, return: 'http://127.0.0.1:4711/' })
        const { hash } = await logInByForm(`${nginx.address}log-in?${query}`, 'ada')
        const entry = withToken(await fetchTokenOf(nginx.address, hash))
        assert.ok(entry.token.length > 10_000)
        const enter = async (body: object): Promise<number> => {
          const sent = { method: 'POST', body: JSON.stringify(body) }
          return (await fetch(`${nginx.address}entries`, sent)).status
        }
        assert.equal(await enter(entry), 200)
        assert.equal(await enter({ ...entry, salt: 'x'.repeat(200_000) }), 400)
        await desk.stop()
        assert.equal(await enter(entry), 502)
        assert.equal((await fetch(`${nginx.address}log-in?${query}`)).status, 502)
        use(nginx, { called: ['127.0.0.1', 'entries', 'Mozilla', 'node'], nonce, entry })
      } finally {
        await desk.stop()
        await nginx.stop()
        await provider.stop()
      }
    })
  }

  it('T38 passes long log-ins on to an enrolment server, and logs nothing about voters, also when the server is away', () =>
    enrolled(DESK_BLOCK, (nginx, voter) => assert.deepEqual(forbiddenIn([nginx.written()], [voter]), [])))

  it('keeps entries in memory, as its log would say if it had one', () =>
    enrolled(DESK_BLOCK.replace(/error_log .*;/, ''), (nginx, voter) => {
      assert.doesNotMatch(nginx.written(), /temporary file/)
      assert.deepEqual(forbiddenIn([nginx.written()], [voter]), ['127.0.0.1', 'entries', voter.nonce])
    }))

  it('holds a watch until an election changes, and ends it at the node if the client goes away', () =>
    inTemporaryDirectory(async (directory) => {
      const [block = ''] = serverBlocks('guides/pages.md')
      const [chain, clock] = [aChain(), createManualClock(0)]
      const node = aWatchedChain(chain, clock)
      const [port = 0] = await findFreePorts(1)
      await writeFile(join(directory, 'index.html'), '<!doctype html>')
      const web = await startWebServer({
        directory,
        pages: directory,
        settings: { listen: `127.0.0.1:${port}`, address: 'https://vote.athens.example/' },
        genesis: genesisFile(chain.genesis),
        answer: (_protocol, ...request) => node.answer(...request),
        logger: SILENT,
      })
      const nginx = await startNginx(join(directory, 'nginx'), block, port)
      const client = createHttpTransport(chain.networkId)
      const watch = async (since: number, signal?: AbortSignal): Promise<number | undefined> => {
        const request = encodeWatchRequest({ subjects: [''], since, scope: 'course' })
        for await (const chunk of client.request(nginx.address, 'watch', request, signal))
          return unwrap(decodeChanges(chunk)).changed[0]?.height
      }
      // The node has a timer for each request that it holds.
      const untilHeld = async (isHeld: boolean): Promise<void> => {
        while ((clock.nextTimer() !== undefined) !== isHeld) await wait(10)
      }
      try {
        const first = watch(0)
        await untilHeld(true)
        fill(chain, numberedDrafts(1, 1))
        node.commit()
        assert.equal(await first, 1)
        const gone = new AbortController()
        const second = assert.rejects(watch(1, gone.signal))
        await untilHeld(true)
        gone.abort()
        await Promise.all([second, untilHeld(false)])
      } finally {
        await web.stop()
        await nginx.stop()
      }
    }))

  for (const page of ['guides/pages.md', 'guides/programmers.md'])
    it(`T38 logs nothing about visitors when the node does not answer (${page})`, () =>
      inTemporaryDirectory(async (directory) => {
        const [block, ...others] = serverBlocks(page)
        assert.ok(block !== undefined && others.length === 0)
        const nginx = await startNginx(join(directory, 'nginx'), block, (await findFreePorts(1))[0]!)
        assert.equal((await fetch(nginx.address)).status, 502)
        await nginx.stop()
        assert.doesNotMatch(nginx.written(), /client/)
      }))
})
