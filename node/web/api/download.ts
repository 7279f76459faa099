/**
 * Sends an election's archive as a gzip file (RFC 1952). The node makes the next chunk only when the client
 * has read the last one, so a download needs little memory, and ends when the client leaves.
 *
 * The response is a file and not a `Content-Encoding`, because then every client gets gzip's checksum. A
 * plain archive that a proxy has cut off could look like an earlier board.
 */
import { finished } from 'node:stream/promises'
import { constants, createGzip } from 'node:zlib'
import { createSemaphore } from '../../../client/rpc/semaphore.ts'
import { assert } from '../../../core/base/assert.ts'
import { encodeUuid } from '../../../network/messages/queries.ts'
import { NetworkError } from '../../../network/network-error.ts'
import type { HttpCall } from '../connections/call.ts'
import { DATA_HEADERS } from '../headers.ts'
import { MAX_COMPRESSED_CHUNKS } from '../limits.ts'
import type { RpcOutcome, WebRpc } from '../rpc.ts'
import { sendFile } from '../static.ts'
import { createUnavailableResponse } from './routes.ts'

const runLimited = createSemaphore()

/** Sends the archive of an election that has a board. Rejects if the download breaks off. */
export async function sendGzippedElectionArchive(
  uuid: string,
  host: string,
  call: HttpCall,
  rpc: Pick<WebRpc, 'serveLongResponse'>,
): Promise<RpcOutcome> {
  const headers = {
    ...DATA_HEADERS,
    'cache-control': 'no-store, no-transform',
    'content-disposition': `attachment; filename="${uuid}.bel.gz"`,
    'content-type': 'application/gzip',
  }
  if (call.method === 'HEAD') {
    call.respondToHead(headers)
    return 'done'
  }

  try {
    const request = { protocol: 'archive', host, body: encodeUuid(uuid), call } as const
    return await rpc.serveLongResponse(request, (ask, signal) =>
      call.stream(headers, gzipChunks(skipLeadingProofChunk(ask(signal)))),
    )
  } catch (error) {
    if (call.hasResponseBegun || !(error instanceof NetworkError)) throw error
    const { file, status } = await createUnavailableResponse()
    sendFile(file, call, status)
    return 'busy'
  }
}

/** Drops the first chunk of the node's response, which is the proof of the election. */
async function* skipLeadingProofChunk(answer: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let count = 0
  for await (const chunk of answer) if (count++ > 0) yield chunk
  assert(count > 1, 'an election with a board has an archive')
}

/** Compresses chunks into one gzip file. Takes the next chunk only when the caller wants more. */
async function* gzipChunks(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const gzip = createGzip({ level: constants.Z_BEST_SPEED })
  const output: Uint8Array[] = []
  const ended = finished(gzip.on('data', (bytes: Uint8Array) => output.push(bytes)))
  // Only the last step waits for the end. A failure before it also reaches the write that caused it.
  ended.catch(() => undefined)
  const write = (chunk: Uint8Array): Promise<void> =>
    new Promise((resolve, reject) => gzip.write(chunk, (error) => (error ? reject(error) : resolve())))

  try {
    for await (const chunk of chunks) {
      await runLimited('gzip', MAX_COMPRESSED_CHUNKS, () => write(chunk))
      if (output.length > 0) yield Buffer.concat(output.splice(0))
    }

    gzip.end()
    await ended
    yield Buffer.concat(output)
  } finally {
    gzip.destroy()
  }
}
