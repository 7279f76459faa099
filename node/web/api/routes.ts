/**
 * Serves the HTTP API under `api/`, which gives news sites and other software the elections, results,
 * polls and blocks as JSON and CSV. Most responses are cached for a few seconds and shared by all clients.
 */
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { noBoardText } from '../../../client/archive/export.ts'
import { asResult } from '../../../client/error.ts'
import type { GroupResult } from '../../../client/queries/group-result.ts'
import { countGroup, requireResult } from '../../../client/queries/results.ts'
import { archiveStatusOf } from '../../../client/records/archive-status.ts'
import { groupTable } from '../../../client/records/result-rows.ts'
import type { CertifiedElection } from '../../../client/types.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { csvLine } from '../../../core/base/csv.ts'
import { isDisposed } from '../../../core/ledger/record/disposal.ts'
import { RequestQueue } from '../../system/request-queue.ts'
import { computeEtag } from '../files.ts'
import { DATA_HEADERS } from '../headers.ts'
import { API_QUEUES, API_SECONDS, MAX_API_BYTES, RETRY_AFTER_S } from '../limits.ts'
import { ResponseCache } from '../response-cache.ts'
import type { ReadyFile } from '../static.ts'
import {
  fetchBallotDetails,
  fetchBlockDetails,
  fetchMotionList,
  fetchNewestHeader,
  fetchValidatorList,
} from './chain.ts'
import { ApiError, type ApiReader, type ProvenValue } from './chain-reader.ts'
import type { ApiErrorCode, ApiFailure, ApiResponses, ArchiveDownload, CsvRows } from './types.ts'
import {
  buildElectionDetailsJson,
  buildElectionListCsv,
  buildElectionListJson,
  buildElectionResultJson,
  buildFactorProofsJson,
  buildPollResultJson,
  requireElectionCompanion,
} from './views.ts'

/** A response with its HTTP status. */
export interface ApiResponse {
  readonly status: number
  readonly file: ReadyFile
  /** Set for an error. */
  readonly code?: ApiErrorCode
}

/** A value to write as JSON, a table, or the finished text of a JSON file. */
type Content = object | CsvRows | string

/** Fetches the content for a URL. `id` is the part of the URL that names an election, a poll or a height. */
type FetchContent<T> = (read: ApiReader, id: string, tracker: string) => Promise<T | string>

const ADDRESSES: { readonly [Path in keyof ApiResponses]: FetchContent<ApiResponses[Path]> } = {
  'elections.json': async (read) =>
    buildElectionListJson(await read((client) => asResult(client.elections()))),
  'elections.csv': async (read) => {
    const { value } = await read((client) => asResult(client.elections()))
    return buildElectionListCsv(value.elections)
  },
  'elections/{uuid}.json': async (read, uuid) => buildElectionDetailsJson(await fetchElection(read, uuid)),
  'elections/{uuid}/result.json': async (read, id) =>
    buildElectionResultJson(await fetchElectionGroupResult(read, id)),
  'elections/{uuid}/result.csv': async (read, id) =>
    groupTable((await fetchElectionGroupResult(read, id)).value),
  'elections/{uuid}/proofs.json': async (read, uuid) =>
    buildFactorProofsJson((await read((client) => asResult(client.result(uuid)))).value.record),
  'elections/{uuid}/companion.json': async (read, uuid) =>
    requireElectionCompanion((await fetchElection(read, uuid)).value.record),
  'elections/{uuid}/status.json': async (read, uuid) =>
    archiveStatusOf((await fetchElection(read, uuid)).value.record),
  'elections/{uuid}/archive.bel.gz': async (read, uuid) => {
    const { record } = (await fetchElection(read, uuid)).value
    if (isDisposed(record))
      throw new ApiError(
        'disposed',
        `election ${uuid} was disposed of; elections/${uuid}.json says when and by whom`,
      )
    if (record.board === undefined) throw new ApiError('no-archive', noBoardText(record))
    return { archive: uuid }
  },
  'elections/{uuid}/ballots/{tracker}.json': fetchBallotDetails,
  'polls/{id}.json': async (read, id) =>
    buildPollResultJson(await read((client) => asResult(client.pollResult(id)))),
  'polls/{id}.csv': async (read, id) =>
    groupTable((await read((client) => asResult(client.pollResult(id)))).value),
  'head.json': fetchNewestHeader,
  'blocks/{height}.json': fetchBlockDetails,
  'validators/{height}.json': fetchValidatorList,
  'motions.json': fetchMotionList,
}

function fetchElection(read: ApiReader, uuid: string): Promise<ProvenValue<CertifiedElection>> {
  return read((client) => asResult(client.electionWithoutVotes(uuid)))
}

/** Reads the result of an election, a poll or a series. Fails with `not-tallied` if there is none. */
function fetchElectionGroupResult(read: ApiReader, id: string): Promise<ProvenValue<GroupResult>> {
  return read((client) => asResult(client.group(id).then(countGroup).then(requireResult)))
}

type Path = keyof ApiResponses
type QueueName = keyof typeof API_QUEUES

/** The addresses of which a visitor can name endlessly many, and whose answers need the node's disk. */
const QUEUE_BY_PATH: Readonly<Partial<Record<Path, QueueName>>> = {
  'blocks/{height}.json': 'blocks',
  'validators/{height}.json': 'blocks',
  'elections/{uuid}/ballots/{tracker}.json': 'ballots',
}

const ROUTES = Object.entries(ADDRESSES).map(([path, fetchContent]) => {
  // A tracker may contain slashes.
  const source = path.replaceAll('.', '\\.').replace('{tracker}', '(.+)')
  return {
    pattern: new RegExp(`^${source.replace(/\{\w+\}/, '([^/]+)')}$`),
    fetchContent,
    queue: QUEUE_BY_PATH[path as Path],
  }
})

const UNKNOWN_ADDRESS = `there is no such address; below api/ there are events, ${Object.keys(ADDRESSES).join(', ')}`
/** The message for every error that is caused by this node or its network, and not by the request. */
const UNAVAILABLE =
  'this node cannot answer now; try again in a minute, or ask the node of another institution'
const STATUS: Readonly<Record<ApiErrorCode, number>> = {
  'invalid-parameter': 400,
  'unknown-address': 404,
  'unknown-election': 404,
  'unknown-block': 404,
  'not-tallied': 404,
  'no-archive': 404,
  'no-proofs': 404,
  'no-companion': 404,
  'read-only': 405,
  disposed: 410,
  unavailable: 503,
}

/**
 * Answers a request for a path below `api/`, given without that prefix. `isRead` is false for methods other
 * than GET and HEAD, and `host` is a pseudonym of the client's address. Errors are JSON with a code and a
 * message.
 */
export type Api = (address: string, isRead: boolean, host?: string) => Promise<ApiResponse | ArchiveDownload>

/** Creates the API, which gets its data through `read`. */
export function createPublicApiHandler(read: ApiReader): Api {
  const cache = createApiResponseCache()
  // Blocks have a cache of their own, so that they never take the room of a result.
  const blockCache = createApiResponseCache()
  const queues = {
    blocks: new RequestQueue(API_QUEUES.blocks),
    ballots: new RequestQueue(API_QUEUES.ballots),
  }

  return async (address, isRead, host = '') => {
    if (!isRead) return createErrorResponse('read-only', 'these addresses can only be read: use GET')

    const route = ROUTES.find(({ pattern }) => pattern.test(address))
    const load = (): ReturnType<Api> => fetchApiRouteResponse(address, route, read)
    if (route?.queue === undefined) return cache.getOrLoad(address, load)
    const cached = blockCache.get(address)
    if (cached !== undefined) return cached

    // Wait outside the cache, so that the refusal of one host does not reach the others.
    const releaseSlot = await queues[route.queue].acquireSlot(host)
    if (releaseSlot === undefined) return createUnavailableResponse()
    const response = route.queue === 'blocks' ? blockCache.getOrLoad(address, load) : load()
    return response.finally(releaseSlot)
  }
}

/** Returns the response of a node that is busy or has failed. */
export function createUnavailableResponse(): Promise<ApiResponse> {
  return createErrorResponse('unavailable', UNAVAILABLE)
}

function createApiResponseCache(): ResponseCache<ApiResponse | ArchiveDownload> {
  return new ResponseCache(API_SECONDS * 1000, MAX_API_BYTES, (response) => {
    if ('archive' in response) return 0
    // Never cache a 503. Otherwise an attacker could provoke one, and all clients would get it. Never cache
    // a missing block either, because the head may name it a moment later.
    const isTransient = response.code === 'unavailable' || response.code === 'unknown-block'
    return isTransient ? Number.POSITIVE_INFINITY : response.file.content.length
  })
}

async function fetchApiRouteResponse(
  address: string,
  route: (typeof ROUTES)[number] | undefined,
  read: ApiReader,
): ReturnType<Api> {
  if (route === undefined) return createErrorResponse('unknown-address', UNKNOWN_ADDRESS)

  try {
    const [, id = '', tracker = ''] = route.pattern.exec(address) ?? []
    const content = await route.fetchContent(read, id, tracker)
    if (typeof content === 'object' && 'archive' in content) return content

    // No cache keeps a ballot, because programs ask again until it is final.
    const mayCache = route.queue !== 'ballots'
    return await createResponse(200, content, mayCache)
  } catch (error) {
    if (!(error instanceof ApiError)) throw error
    if (error.code in STATUS) return createErrorResponse(error.code as ApiErrorCode, error.message)
    return createUnavailableResponse()
  }
}

export async function createErrorResponse(code: ApiErrorCode, message: string): Promise<ApiResponse> {
  const failure: ApiFailure = { error: { code, message } }
  return { ...(await createResponse(STATUS[code], failure)), code }
}

async function createResponse(status: number, value: Content, mayCache = false): Promise<ApiResponse> {
  const { type, text } = formatResponse(value)
  const headers: Record<string, string> = {
    ...DATA_HEADERS,
    'access-control-expose-headers': 'etag, retry-after',
    'cache-control': mayCache ? `public, max-age=${API_SECONDS}` : 'no-cache',
    'content-type': `${type}; charset=utf-8`,
  }
  if (status === 503) headers['retry-after'] = String(RETRY_AFTER_S)

  const content = utf8(text)
  const etag = computeEtag(content)
  return { status, file: { name: '', content, headers, etag, gzip: await promisify(gzip)(content) } }
}

function formatResponse(value: Content): { readonly type: string; readonly text: string } {
  if (typeof value === 'string') return { type: 'application/json', text: value }
  if (!Array.isArray(value)) return { type: 'application/json', text: `${JSON.stringify(value)}\n` }

  // The CSV starts with a byte order mark. Without it, Excel would decode the text with the local code page.
  return { type: 'text/csv', text: `\ufeff${value.map((cells) => `${csvLine(cells)}\n`).join('')}` }
}
