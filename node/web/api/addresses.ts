/**
 * Serves the HTTP API under `api/`, which gives news sites and other software the elections, results and
 * polls as JSON and CSV. Each response is cached for a few seconds and shared by all clients.
 */
import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { asResult } from '../../../client/index.ts'
import { POLL_HEADING, pollRows, resultHeading, resultRows } from '../../../client/records/index.ts'
import { csvLine, utf8 } from '../../../core/base/index.ts'
import { ANSWER_HEADERS } from '../headers.ts'
import { API_SECONDS, MAX_API_BYTES } from '../limits.ts'
import { SharedAnswers } from '../shared-answers.ts'
import type { ReadyFile } from '../static.ts'
import { ApiError, type Reading } from './reading.ts'
import type { ApiAnswers, ApiErrorCode, ApiFailure, Table } from './types.ts'
import {
  companionView,
  ELECTIONS_HEADING,
  electionRows,
  electionsView,
  electionView,
  pollView,
  proofsView,
  resultView,
} from './views.ts'

/** An answer with its HTTP status. */
export interface ApiAnswer {
  readonly status: number
  readonly file: ReadyFile
}

/** A value to write as JSON, a table, or the finished text of a JSON file. */
type Content = object | Table | string

/** Creates the content for a URL. `id` is the part of the URL that names an election or a poll. */
type Make<T> = (read: Reading, id: string) => Promise<T | string>

const ADDRESSES: { readonly [Path in keyof ApiAnswers]: Make<ApiAnswers[Path]> } = {
  'elections.json': async (read) => electionsView(await read((client) => asResult(client.elections()))),
  'elections.csv': async (read) => {
    const { value } = await read((client) => asResult(client.elections()))
    return [ELECTIONS_HEADING, ...electionRows(value.elections)]
  },
  'elections/{uuid}.json': async (read, uuid) =>
    electionView(await read((client) => asResult(client.electionWithoutVotes(uuid)))),
  'elections/{uuid}/result.json': async (read, uuid) =>
    resultView(await read((client) => asResult(client.result(uuid)))),
  'elections/{uuid}/result.csv': async (read, uuid) => {
    const { record, result } = (await read((client) => asResult(client.result(uuid)))).value
    return [resultHeading(record.draft.questions), ...resultRows(record, result)]
  },
  'elections/{uuid}/proofs.json': async (read, uuid) =>
    proofsView((await read((client) => asResult(client.result(uuid)))).value.record),
  'elections/{uuid}/companion.json': async (read, uuid) =>
    companionView((await read((client) => asResult(client.electionWithoutVotes(uuid)))).value.record),
  'polls/{id}.json': async (read, id) => pollView(await read((client) => asResult(client.poll(id)))),
  'polls/{id}.csv': async (read, id) => {
    const poll = (await read((client) => asResult(client.poll(id)))).value
    const questions = poll.electorates[0]?.read.record.draft.questions ?? []
    return [resultHeading(questions, POLL_HEADING), ...pollRows(poll)]
  },
}

const PATTERNS = Object.entries(ADDRESSES).map(([path, make]) => ({
  pattern: new RegExp(`^${path.replaceAll('.', '\\.').replace(/\{\w+\}/, '([^/]+)')}$`),
  make,
}))

/** The message for every error that is caused by this node or its network, and not by the request. */
const UNAVAILABLE =
  'this node cannot answer now; try again in a minute, or ask the node of another institution'
/** Error codes that are answered with 404: the URL, the election, or a part of it does not exist. */
const NOT_FOUND: readonly ApiErrorCode[] = [
  'unknown-address',
  'unknown-election',
  'not-tallied',
  'no-proofs',
  'no-companion',
]

/**
 * Answers a request for a path below `api/`, given without that prefix. `isRead` is false for methods other
 * than GET and HEAD. Errors are JSON with a code and a message.
 */
export type Api = (address: string, isRead: boolean) => Promise<ApiAnswer>

/** Creates the API, which gets its data through `reading`. */
export function createApi(reading: Reading): Api {
  const shared = new SharedAnswers<ApiAnswer>(
    API_SECONDS * 1000,
    MAX_API_BYTES,
    // Never cache a 503. Otherwise an attacker could provoke one, and all clients would get it.
    ({ status, file }) => (status === 503 ? Number.POSITIVE_INFINITY : file.content.length),
  )
  const make = async (address: string): Promise<ApiAnswer> => {
    try {
      for (const { pattern, make } of PATTERNS) {
        const found = pattern.exec(address)
        if (found !== null) return await answerOf(200, await make(reading, found[1] ?? ''))
      }
      throw new ApiError('unknown-address', 'there is no such address; begin with api/elections.json')
    } catch (error) {
      if (!(error instanceof ApiError)) throw error
      const code = NOT_FOUND.find((one) => one === error.code)
      return code ? errorAnswer(404, code, error.message) : errorAnswer(503, 'unavailable', UNAVAILABLE)
    }
  }
  return async (address, isRead) =>
    isRead
      ? (await shared.get(address, () => make(address)))!
      : errorAnswer(405, 'read-only', 'these addresses can only be read: use GET')
}

function errorAnswer(status: number, code: ApiErrorCode, message: string): Promise<ApiAnswer> {
  return answerOf(status, { error: { code, message } } satisfies ApiFailure)
}

async function answerOf(status: number, value: Content): Promise<ApiAnswer> {
  // The CSV starts with a byte order mark. Without it, Excel would decode the text with the local code page.
  const [type, text] = Array.isArray(value)
    ? ['text/csv', `\ufeff${value.map((cells) => `${csvLine(cells)}\n`).join('')}`]
    : ['application/json', typeof value === 'string' ? value : `${JSON.stringify(value)}\n`]
  const content = utf8(text)
  const headers = {
    ...ANSWER_HEADERS,
    'cache-control': status === 200 ? `public, max-age=${API_SECONDS}` : 'no-cache',
    'content-type': `${type}; charset=utf-8`,
  }
  const etag = `W/"${createHash('sha256').update(content).digest('base64url').slice(0, 22)}"`
  return { status, file: { name: '', content, headers, etag, gzip: await promisify(gzip)(content) } }
}
