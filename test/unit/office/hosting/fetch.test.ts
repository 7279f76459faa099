/** Fetching a site's files from a real server that compresses them, redirects, or breaks off. */
import { strict as assert } from 'node:assert'
import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import zlib from 'node:zlib'
import { fetchPageFile, type PageFileResponse } from '../../../../apps/office/hosting/fetch.ts'
import { utf8 } from '../../../../core/base/bytes.ts'

const PAGE = utf8('a page')

async function fetched(answer: RequestListener, bytesMax: number = PAGE.length): Promise<PageFileResponse> {
  const server = createServer(answer).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`)
  return fetchPageFile(url, bytesMax, new AbortController().signal).finally(() => {
    server.closeAllConnections()
    server.close()
  })
}

const coded =
  (coding: string, body: Uint8Array): RequestListener =>
  (_, response) =>
    response.writeHead(200, { 'content-encoding': coding }).end(body)

describe('a file of a site', () => {
  it('is decompressed up to its limit', async () => {
    const bodies = {
      gzip: zlib.gzipSync(PAGE),
      deflate: zlib.deflateSync(PAGE),
      br: zlib.brotliCompressSync(PAGE),
    }
    for (const [coding, body] of Object.entries(bodies)) {
      assert.deepEqual((await fetched(coded(coding, body))).content, PAGE, coding)
      assert.equal((await fetched(coded(coding, body), PAGE.length - 1)).content, undefined, coding)
    }
  })

  it('is asked for and read in Zstandard', async () => {
    // A frame with one uncompressed block (RFC 8878, 3.1.1).
    const frame = Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0x20, PAGE.length, 8 * PAGE.length + 1, 0, 0, ...PAGE)
    const { content } = await fetched((request, response) =>
      request.headers['accept-encoding']?.includes('zstd')
        ? coded('zstd', frame)(request, response)
        : response.end(),
    )
    assert.deepEqual(content, PAGE)
  })

  it('keeps all values of a repeated header, also after a redirect', async () => {
    const { url, headers } = await fetched((request, response) =>
      request.url === '/'
        ? response.writeHead(302, { location: 'vote/' }).end('This page has moved.')
        : response.writeHead(200, ['content-type', 'text/html', 'content-type', 'text/plain']).end(PAGE),
    )
    assert.deepEqual([url.pathname, headers.get('content-type')], ['/vote/', 'text/html, text/plain'])
  })

  it('is found behind a redirect whose own body is damaged', async () => {
    const { content } = await fetched((request, response) =>
      request.url === '/'
        ? response.writeHead(301, { location: 'vote/', 'content-encoding': 'gzip' }).end('Moved.')
        : response.end(PAGE),
    )
    assert.deepEqual(content, PAGE)
  })

  it('is not awaited for ever if the server switches protocols', () =>
    assert.rejects(
      fetched((_, response) => response.writeHead(101, { connection: 'upgrade', upgrade: 'h2c' }).end()),
      { code: 'site-unreachable', message: 'the connection broke' },
    ))

  it('is not taken if it is damaged or cut off', async () => {
    const cut: RequestListener = (_, response) =>
      response.writeHead(200, { 'content-length': 6 }).write('a', () => response.destroy())
    for (const answer of [coded('gzip', PAGE), cut])
      await assert.rejects(fetched(answer), { code: 'site-unreachable', message: 'the connection broke' })
  })
})
