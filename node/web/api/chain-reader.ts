/**
 * Reads the chain for the HTTP API (`api/`). It uses the project's own client library, so that the code for
 * reading elections exists only once. The client asks only this node, and verifies the responses as it would
 * for any other node. The node's raw responses are kept, because the API passes them on as proofs.
 */

import { AsyncLocalStorage } from 'node:async_hooks'
import { type Client, wrapReader } from '../../../client/connection/client.ts'
import { connect } from '../../../client/connection/connect.ts'
import type { ClientError } from '../../../client/error.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { type Result, unwrap } from '../../../core/base/result.ts'
import { parseGenesis } from '../../../core/ledger/genesis.ts'
import type { HttpResponder } from '../../../network/http/responses.ts'
import { CLIENT_ONLY } from '../../../network/http/transport.ts'
import type { Protocol, Transport } from '../../../network/types.ts'
import { API_CLIENT } from '../../web-link/messages.ts'

/** A value that the client library read, with the node's raw responses that prove the value. */
export interface ProvenValue<T> {
  readonly value: T
  /**
   * Returns the chunks of the node's response to a request, or else to the last request of a protocol. Empty
   * if the client did not send such a request. Of several responses, it takes the last one that `isWanted`.
   */
  readonly answerTo: (
    protocol: Protocol,
    request?: Uint8Array,
    isWanted?: (chunks: readonly Uint8Array[]) => boolean,
  ) => readonly Uint8Array[]
}

/** Runs one query with the client. Fails with an {@link ApiError}. */
export type ApiReader = <T>(
  ask: (client: Client) => Promise<Result<T, ClientError>>,
) => Promise<ProvenValue<T>>

/** An error from the HTTP API (`api/`), with a machine-readable code. */
export class ApiError extends Error {
  override readonly name = 'ApiError'
  readonly code: string

  constructor(code: string, message: string) {
    super(message)
    this.code = code
  }
}

/** The chunks of the node's raw responses, by protocol and request. */
type RecordedResponses = Map<string, readonly Uint8Array[][]>

/** Opens a client whose only peer is this node. */
export async function openApiReader(
  options: { readonly genesis: Uint8Array; readonly networkId: Uint8Array },
  ask: HttpResponder,
): Promise<ApiReader> {
  const recording = new AsyncLocalStorage<RecordedResponses>()
  const trust = { genesis: unwrap(parseGenesis(options.genesis)), networkId: options.networkId }
  const createTransport = async (): Promise<Transport> => createRecordingTransport(ask, recording)
  // A busy node is not asked again, because the repeated request would keep its slot for minutes.
  const { reader } = await connect({ trust, peers: [API_CLIENT] }, { createTransport, inLineMs: 0 })
  const client = wrapReader(reader)

  return async (query) => {
    const responses: RecordedResponses = new Map()
    const result = await recording.run(responses, () => query(client))
    if (!result.ok) throw new ApiError(result.error.code, result.error.detail)
    return {
      value: result.value,
      answerTo: (protocol, request, isWanted = () => true) =>
        responses.get(buildRecordedResponseKey(protocol, request))?.findLast(isWanted) ?? [],
    }
  }
}

function buildRecordedResponseKey(protocol: Protocol, request?: Uint8Array): string {
  return request === undefined ? protocol : `${protocol} ${toHex(request)}`
}

/** Creates a transport whose only peer is this node, and which records responses for the running query. */
function createRecordingTransport(
  ask: HttpResponder,
  recording: AsyncLocalStorage<RecordedResponses>,
): Transport {
  return {
    ...CLIENT_ONLY,
    self: 'the web pages',
    stop: async () => undefined,
    peers: () => [{ id: API_CLIENT, addresses: [API_CLIENT] }],
    dial: async () => API_CLIENT,
    request: (_, protocol, request, signal = new AbortController().signal) => {
      const chunks: Uint8Array[] = []
      const responses = recording.getStore()
      const key = buildRecordedResponseKey(protocol, request)
      responses
        ?.set(key, [...(responses.get(key) ?? []), chunks])
        .set(buildRecordedResponseKey(protocol), [chunks])
      return recordChunks(ask(protocol, API_CLIENT, request, signal), chunks)
    },
  }
}

async function* recordChunks(
  response: AsyncIterable<Uint8Array>,
  chunks: Uint8Array[],
): AsyncGenerator<Uint8Array> {
  for await (const chunk of response) {
    chunks.push(chunk)
    yield chunk
  }
}
