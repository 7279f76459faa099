import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { get } from 'node:http'
import { join } from 'node:path'
import { MAX_HTTP_TOKEN_LENGTH, MIN_PASSPHRASE_LENGTH } from '../../../../../node/keys/limits.ts'
import { readHttpToken } from '../../../../../node/keys/private-file.ts'
import {
  createJsonResponse,
  type HttpServer,
  type OperatorEndpoint,
  startOperatorHttpServer,
} from '../../../../../node/monitoring/api/server.ts'
import { failsWith } from '../../../../support/basics/failures.ts'
import { inTemporaryDirectory } from '../../../../support/basics/temporary-directory.ts'

const LOOPBACK = { host: '127.0.0.1', port: 0, isLoopback: true }
const ENDPOINTS: readonly OperatorEndpoint[] = [
  { path: '/status', answer: (query) => createJsonResponse(query, 'bad' in query ? 503 : 200) },
  { path: '/livez', isProbe: true, answer: () => createJsonResponse({}) },
  { path: '/metrics', answer: () => Promise.reject(new Error('the disk is gone')) },
]

async function serving<T>(token: string | undefined, use: (server: HttpServer) => Promise<T>): Promise<T> {
  const server = await startOperatorHttpServer({ address: LOOPBACK, ...(token && { token }) }, ENDPOINTS)
  try {
    return await use(server)
  } finally {
    await server.stop()
  }
}

describe('the HTTP server of a daemon', () => {
  it('answers what can be read, and nothing that would change anything', () =>
    serving(undefined, async ({ url }) => {
      const answer = await fetch(`${url}/status?verbose`)
      assert.equal(answer.status, 200)
      assert.deepEqual(await answer.json(), { verbose: '' })
      assert.equal((await fetch(`${url}/status?bad=1`)).status, 503)
      for (const method of ['POST', 'PUT', 'DELETE'])
        assert.equal((await fetch(`${url}/status`, { method })).status, 404, method)
      assert.equal((await fetch(`${url}/else`)).status, 404)
    }))

  it('answers HEAD with the headers of GET, which keep the response from caches and other sites', () =>
    serving(undefined, async ({ url }) => {
      const answer = await fetch(`${url}/status?name=ü`, { method: 'HEAD' })
      const names = [
        'content-length',
        'cache-control',
        'cross-origin-resource-policy',
        'x-content-type-options',
      ]
      assert.deepEqual(
        [answer.status, ...names.map((name) => answer.headers.get(name))],
        [200, '14', 'no-store', 'same-origin', 'nosniff'],
      )
    }))

  it('answers 500 with the reason if an endpoint fails, and goes on', () =>
    serving(undefined, async ({ url }) => {
      const answer = await fetch(`${url}/metrics`)
      assert.deepEqual([answer.status, (await answer.json()).message], [500, 'the disk is gone'])
      assert.equal((await fetch(`${url}/status`)).status, 200)
    }))

  it('with a token answers only probes without it, and hides which paths there are', () =>
    serving('the right token', async ({ url }) => {
      const status = async (path: string, authorization?: string): Promise<number> =>
        (await fetch(`${url}${path}`, { headers: authorization === undefined ? {} : { authorization } }))
          .status
      for (const wrong of [undefined, '', 'Bearer', 'Bearer the right toke', 'the right token'])
        for (const path of ['/status', '/else', '/status?/livez', '/livez/../status'])
          assert.equal(await status(path, wrong), 401, `${path} ${wrong}`)
      assert.equal(await status('/livez'), 200)
      for (const scheme of ['Bearer', 'bearer'])
        assert.equal(await status('/status', `${scheme} the right token`), 200)
    }))

  it("takes the token as a browser's password, with any name", () =>
    serving('a:token', async ({ url }) => {
      const ask = (credentials: string): Promise<Response> =>
        fetch(`${url}/status`, { headers: { authorization: `Basic ${btoa(credentials)}` } })
      for (const right of [':a:token', 'Ada:a:token']) assert.equal((await ask(right)).status, 200, right)
      for (const wrong of ['a:token', 'a:token:', ':', 'Ada:a'])
        assert.equal((await ask(wrong)).status, 401, wrong)
      assert.match((await ask(':')).headers.get('www-authenticate') ?? '', /^Bearer, Basic realm=/)
    }))

  it('without a token answers nobody who asks for another host: a page whose name was made to lead here', async () => {
    const status = (url: string, host: string, authorization = ''): Promise<number | undefined> =>
      new Promise((resolve, reject) => {
        const request = get(`${url}/status`, { headers: { host, authorization } }, (answer) => {
          answer.resume()
          resolve(answer.statusCode)
        })
        request.once('error', reject)
      })
    await serving(undefined, async ({ url }) => {
      for (const own of ['127.0.0.1:9700', '127.0.0.1', 'localhost:9700', 'LOCALHOST', '[::1]:9700', '[::1]'])
        assert.equal(await status(url, own), 200, own)
      for (const other of [
        'votes.example',
        'votes.example:9700',
        '127.0.0.1.votes.example',
        '192.0.2.1:9700',
      ])
        assert.equal(await status(url, other), 403, other)
    })
    const token = 'the right token'
    await serving(token, async ({ url }) =>
      assert.equal(await status(url, 'node-1.city.example', `Bearer ${token}`), 200),
    )
  })

  it('says so where the port is taken', () =>
    serving(undefined, async ({ url }) => {
      const address = { ...LOOPBACK, port: Number(new URL(url).port) }
      await failsWith('address-in-use', () => startOperatorHttpServer({ address }, ENDPOINTS), /httpListen/)
    }))
})

describe('the token of a daemon', () => {
  it('is one line of a file in the home that other users may not read', () =>
    inTemporaryDirectory(async (directory) => {
      const settings = { name: 'a', listen: [], peers: [], logLevel: 'info', httpTokenFile: 'token' } as const
      const tokenIn = async (text: string, mode = 0o600): Promise<string | undefined> => {
        await writeFile(join(directory, `token${text.length}-${mode}`), text, { mode })
        const httpTokenFile = `token${text.length}-${mode}`
        return readHttpToken({ directory, settings: { ...settings, httpTokenFile } })
      }
      assert.equal(await tokenIn('0123456789abcdef\n'), '0123456789abcdef')
      assert.equal((await tokenIn('x'.repeat(MAX_HTTP_TOKEN_LENGTH)))?.length, MAX_HTTP_TOKEN_LENGTH)
      assert.equal(await tokenIn('0123456789abcdef\n', 0o640), '0123456789abcdef')
      await failsWith('key-exposed', () => tokenIn('0123456789abcdef\n', 0o644))
      await failsWith('key-invalid', () => tokenIn('two words of a token'))
      await failsWith('key-invalid', () => tokenIn('x'.repeat(MIN_PASSPHRASE_LENGTH - 1)))
      await failsWith('key-invalid', () => tokenIn('x'.repeat(MAX_HTTP_TOKEN_LENGTH + 1)))
    }))
})
