/**
 * Defines the HTTP routes of an enrolment server. Pages from any origin may send requests (CORS), because a
 * page sends each entry to the servers of all registrars. The server sets no cookies and does not log
 * requests. Its limits apply to all clients together rather than per IP address, because a whole office can
 * share one address.
 */
import { createServer, type RequestListener, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Readable } from 'node:stream'
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify'
import { decodeForm, isFormType, maxFormBytes } from '../../network/http/form.ts'
import { limitHttpSocketsAndRequests } from '../../network/http/server-limits.ts'
import { hostOfIp } from '../../network/sockets/connection-pruning.ts'
import { ServerCloser } from '../../node/system/http/server-closer.ts'
import type { HttpAddress } from '../../node/system/listen-address.ts'
import type { Logger } from '../../node/system/log/logger.ts'
import { MemoryQuota } from '../../node/system/memory-quota.ts'
import { createTlsServer } from '../../node/web/tls-server.ts'
import { type WatchedCertificate, watchTlsCertificateFiles } from '../../node/web-host/certificate-watch.ts'
import { OfficeError } from '../office/base/error.ts'
import { RejectedEntryError, STATUS } from './error.ts'
import {
  CONNECTIONS_MAX,
  ENTRY_BYTES_MAX,
  ENTRY_VALUES_MAX,
  FAILURE_LOG_MS,
  REQUEST_TIMEOUT_MS,
  SMALL_REQUEST_BYTES,
  UNFINISHED_BYTES_MAX,
} from './limits.ts'
import { TRIAL_STATE } from './log-in/log-in-state.ts'
import type { DayCount } from './serving/day-count.ts'
import type { EnrolmentServer } from './serving/enrolment-server.ts'

export interface ServerOptions {
  readonly listen: HttpAddress
  /**
   * The URL that voters use. Requests are accepted with or without this URL's path as a prefix, because a
   * proxy might strip it.
   */
  readonly address: string
  /**
   * The paths of the TLS certificate and its key, in PEM format. If they are not set, a proxy must provide
   * TLS.
   */
  readonly certificate?: string | undefined
  readonly certificateKey?: string | undefined
}

export interface RunningServer {
  readonly port: number
  stop(): Promise<void>
}

const HEADERS = {
  'access-control-allow-origin': '*',
  'cache-control': 'no-store',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
}

const MALFORMED = new RejectedEntryError('malformed', 'the request is malformed or too long')

const RETRY_LATER = { 'retry-after': '30' }

const TRIAL_TEXT =
  'If you run "psephos enrolment check --log-in", paste the address of this page there now. ' +
  'Never give the address to another person.\n'

export async function startServer(
  enrolment: EnrolmentServer,
  options: ServerOptions,
  { count, logger }: { readonly count: DayCount; readonly logger: Logger },
): Promise<RunningServer> {
  const { listen } = options
  const path = new URL(options.address).pathname
  const tls = await watchCertificate(options, logger)
  const app = fastify({
    rewriteUrl: ({ url = '/' }) => (path !== '/' && url.startsWith(path) ? url.slice(path.length - 1) : url),
    serverFactory: (handler) => {
      const server = tls === undefined ? createServer(handler) : serveTls(tls, handler)
      server.requestTimeout = REQUEST_TIMEOUT_MS
      server.headersTimeout = REQUEST_TIMEOUT_MS
      limitHttpSocketsAndRequests(server, CONNECTIONS_MAX)
      return server
    },
  })

  const closer = new ServerCloser(app.server, (responses) => responses.forEach(refuseStopping))
  defineRoutes(app, enrolment, count, logger)

  try {
    await app.listen({ host: listen.host, port: listen.port })
  } catch (error) {
    tls?.stop()
    const { code } = error as NodeJS.ErrnoException
    throw new OfficeError(
      'address-invalid',
      `the server cannot listen on ${listen.host}:${listen.port} (${code}): set another listen`,
      error,
    )
  }

  return {
    port: (app.server.address() as AddressInfo).port,
    stop: async () => {
      tls?.stop()
      await closer.close()
    },
  }
}

function defineRoutes(
  app: FastifyInstance,
  enrolment: EnrolmentServer,
  count: DayCount,
  logger: Logger,
): void {
  const refuse = (reply: FastifyReply, refused: RejectedEntryError): FastifyReply => {
    const { code, message } = refused
    count.add(code)
    if (STATUS[code] === 503) reply.headers(RETRY_LATER)
    reply.code(STATUS[code])

    // A person sees this text only if the browser cannot be redirected back to the voters' page.
    const isPerson = reply.request.headers.accept?.includes('text/html') === true
    const text = `This log-in cannot go on: ${message}. Go back to the page where you began it.\n`
    return isPerson ? reply.type('text/plain; charset=utf-8').send(text) : reply.send(refused.body)
  }

  // Pages send their JSON in a form. Any other body is JSON itself, whatever its content type.
  app.removeAllContentTypeParsers()
  app.addContentTypeParser('*', createJsonParser())
  app.addHook('onRequest', async (_request, reply) => void reply.headers(HEADERS))
  app.setNotFoundHandler((_request, reply) => reply.code(404).send({ error: 'there is no such address' }))
  app.setErrorHandler((error: Error & { readonly statusCode?: number }, _request, reply) => {
    if (error instanceof RejectedEntryError) return refuse(reply, error)
    const { statusCode = 500 } = error
    if (statusCode < 500) return refuse(reply, MALFORMED)

    // Log only the first failure in a series, because a line for each request would show when people enrol.
    // Never log the error's message, because it could quote what a person sent.
    if (Date.now() - count.failedAt > FAILURE_LOG_MS)
      logger.error('requests fail', { error: error.name, code: (error as NodeJS.ErrnoException).code })
    count.failedAt = Date.now()
    return refuse(reply, new RejectedEntryError('busy', 'the server cannot store this now; try again later'))
  })

  app.options('*', (_request, reply) =>
    reply
      .headers({
        'access-control-allow-methods': 'GET, POST',
        'access-control-allow-headers': 'content-type',
        'access-control-max-age': '86400',
      })
      .code(204)
      .send(),
  )

  app.get('/', (_request, reply) => {
    const { registrar, provider } = enrolment.notice
    const text =
      `This is an enrolment server of ${registrar}. Voters log in with ${provider} on the voters' page ` +
      `of their election.\n`
    return reply.type('text/plain; charset=utf-8').send(text)
  })
  app.get('/enrolment.json', (_request, reply) => reply.send(enrolment.notice))

  app.get('/log-in', async (request, reply) => {
    const { nonce = '', return: to = '' } = request.query as Readonly<Record<string, unknown>>
    const returnTo = enrolment.returnAddress(String(to))
    if (returnTo === undefined)
      throw new RejectedEntryError(
        'malformed',
        'a log-in returns to a page that the settings of this server name',
      )
    const address = await enrolment.logIn(String(nonce), returnTo).catch((error: unknown) => {
      if (!(error instanceof RejectedEntryError)) throw error
      count.add(error.code)
      return `${returnTo}#log-in-refused=${error.code}`
    })
    return reply.redirect(address, 303)
  })

  app.get('/logged-in', async (request, reply) => {
    const { url } = request
    const { state } = request.query as Readonly<Record<string, unknown>>
    if (String(state).startsWith(TRIAL_STATE)) return reply.type('text/plain; charset=utf-8').send(TRIAL_TEXT)
    const address = await enrolment.loggedIn(url.slice(url.indexOf('?')), hostOf(request))
    // Only the first `#` counts, because the provider chooses the text of a token.
    const refusal = /^[^#]*#log-in-refused=(.*)/.exec(address)?.[1]
    if (refusal !== undefined) count.add(refusal)
    return reply.redirect(address, 303)
  })

  app.post('/token', async (request) => enrolment.token(request.body))
  app.post('/entries', async (request) => {
    const receipt = await enrolment.enter(request.body, hostOf(request))
    count.add('entries')
    return receipt
  })
  app.post('/standing', (request) => enrolment.standing(request.body, hostOf(request)))
}

/** Tells a client that still waits when the server stops to try again. */
function refuseStopping(response: ServerResponse): void {
  const { body } = new RejectedEntryError('busy', 'the server is stopping; try again later')
  response.writeHead(STATUS.busy, { ...HEADERS, ...RETRY_LATER, 'content-type': 'application/json' })
  response.end(JSON.stringify(body))
}

function hostOf({ socket }: FastifyRequest): string {
  return hostOfIp(socket.remoteAddress ?? '')
}

/**
 * Returns a parser for JSON request bodies. All bodies that are still being received share one memory limit.
 */
function createJsonParser(): (request: FastifyRequest, body: Readable) => Promise<unknown> {
  const room = new MemoryQuota(UNFINISHED_BYTES_MAX, UNFINISHED_BYTES_MAX)
  return (request, body) => {
    const held = { host: hostOf(request), end: () => void body.destroy() }
    return readJson(body, isFormType(request.headers['content-type']), (bytes) =>
      room.tryReserve(held, bytes),
    ).finally(() => room.release(held))
  }
}

/**
 * Reads a JSON body into a single buffer, and parses it. A list of chunks would waste memory if the body
 * arrived byte by byte.
 */
async function readJson(body: Readable, isForm: boolean, take: (bytes: number) => boolean): Promise<unknown> {
  const maxBytes = isForm ? maxFormBytes(ENTRY_BYTES_MAX) : ENTRY_BYTES_MAX
  let bytes = Buffer.alloc(0)
  let length = 0
  let taken = 0

  try {
    for await (const part of body.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      const end = length + part.length
      if (end > maxBytes) throw MALFORMED
      if (end > bytes.length) bytes = Buffer.concat([bytes], Math.min(2 * end, maxBytes))
      if (end > SMALL_REQUEST_BYTES && bytes.length > taken) {
        if (!take(bytes.length - taken))
          throw new RejectedEntryError('busy', 'the server is busy; try again later')
        taken = bytes.length
      }
      length += part.copy(bytes, length)
    }

    const json = isForm ? decodeForm(bytes.subarray(0, length)) : bytes.subarray(0, length)
    if (json === undefined || json.length > ENTRY_BYTES_MAX) throw MALFORMED

    const text = new TextDecoder().decode(json)
    if (countValues(text) > ENTRY_VALUES_MAX)
      throw new RejectedEntryError('malformed', 'the request has too many values')
    return JSON.parse(text)
  } catch (error) {
    throw error instanceof RejectedEntryError
      ? error
      : new RejectedEntryError('malformed', 'the body is no JSON')
  }
}

async function watchCertificate(
  { address, certificate, certificateKey: key }: ServerOptions,
  logger: Logger,
): Promise<WatchedCertificate | undefined> {
  const watched = await watchTlsCertificateFiles(
    '.',
    { certificate, key, address },
    {
      expiring: (expires) => logger.warn('the certificate of the server expires soon', { expires }),
      refused: ({ detail }) => logger.error('the new certificate cannot be used', { reason: detail }),
      renewed: (expires) => logger.info('the server has a new certificate', { expires }),
    },
  )

  if (!watched.ok) throw new OfficeError('settings-invalid', watched.error.detail)
  return watched.value
}

/** Creates a TLS server that picks up a renewed certificate without a restart. */
function serveTls(certificate: WatchedCertificate, handler: RequestListener): Server {
  const { server, setCertificate } = createTlsServer(certificate.current)
  certificate.onRenewal(setCertificate)
  return server.on('request', handler)
}

/** Estimates the number of values in JSON by counting opening brackets and commas outside strings. */
function countValues(json: string): number {
  let count = 0
  let isInString = false
  for (let i = 0; i < json.length; i++) {
    const character = json[i]!
    if (character === '"') isInString = !isInString
    else if (isInString && character === '\\') i++
    else if (!isInString && '[{,'.includes(character)) count++
  }
  return count
}
