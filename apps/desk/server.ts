/**
 * The desk's HTTP server. It listens only on 127.0.0.1, and admits only the browser that opened the URL
 * printed at start-up (`session.ts`). Its pages work without scripts. Their content security policy forbids
 * inline scripts and content from other origins. Each address is the `path` of a page in `pages/index.ts`.
 */

import { randomUUID } from 'node:crypto'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify'
import { toHex } from '../../core/base/bytes.ts'
import { ignoreError } from '../../core/base/unknown.ts'
import { limitHttpSocketsAndRequests } from '../../network/http/server-limits.ts'
import { ServerCloser } from '../../node/system/http/server-closer.ts'
import { systemRandom } from '../../node/system/random.ts'
import type { Texts } from '../locales/compiled/desk.ts'
import { say } from '../office/base/diagnostics/message.ts'
import { Refusal } from '../office/base/diagnostics/refusal.ts'
import { encryptBelow } from '../office/base/files/encryption.ts'
import { html } from '../office/base/format/html.ts'
import { HANDOVER_BYTES_MAX, VOTERS_BYTES_MAX } from '../office/base/limits.ts'
import { FormAnswers } from './answers.ts'
import { isAsset, readAsset } from './assets.ts'
import { drawBarePage, drawForwarding, HTML_TYPE } from './bare-page.ts'
import { releaseLock, takeLock } from './instance-lock.ts'
import { textsFor } from './languages.ts'
import { FORM_BYTES_MAX, KEYS_OPEN_MS } from './limits.ts'
import { BackgroundWork } from './model/background-work.ts'
import { Keyring } from './model/keyring.ts'
import { NetworkCache } from './model/network-cache.ts'
import { PRACTICE, Practice } from './model/practice/practice.ts'
import { readForm } from './pages/forms.ts'
import { linkButton } from './pages/frame/components.ts'
import { drawDocument, type PageLayout } from './pages/frame/document.ts'
import { errorHtml, errorText } from './pages/frame/errors.ts'
import { showUnlocked, submitUnlocked } from './pages/frame/locked.ts'
import { goToPage, messageScreen } from './pages/frame/patterns.ts'
import { PLAN_FIELD } from './pages/frame/signing.ts'
import { settleEdits, takeEdits, withEdits } from './pages/frame/unsent.ts'
import { workNotice } from './pages/frame/working.ts'
import { PAGES } from './pages/index.ts'
import { findNetworkNotices } from './pages/invitation/notices.ts'
import { findKeyNotices } from './pages/keys/replace.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type DownloadResponse,
  hasErrors,
  type PageResponse,
} from './pages/page.ts'
import { buttonParagraph } from './pages/parts.ts'
import { PRACTICE_PAGES, practiceTexts } from './pages/practice/pages.ts'
import { cookieOf, createSession, type DeskSession, isAllowed, isSecret } from './session.ts'
import { isListOfNames, keyKindOf } from './store/files.ts'
import { DeskFolder } from './store/folder.ts'
import { findListKind, heldOffices } from './store/keys.ts'
import { changeUnsent } from './store/unsent.ts'

export interface DeskOptions {
  /** The desk's folder. Default: `psephos-desk` in the home directory. */
  readonly folder?: string | undefined
  /** The port to listen on at 127.0.0.1. Default: any free port. */
  readonly port?: number | undefined
}

export interface RunningDesk {
  /** The address that opens the desk in a browser. It gives access to the desk until the desk stops. */
  readonly url: string
  readonly folder: string
  /** Whether another process already runs the desk for this folder. If so, `stop` does nothing. */
  readonly isOther: boolean
  /** Whether work runs in the background. */
  readonly isWorking: () => boolean
  /** Resolves when the clerk presses the button that closes the desk. The caller must then call `stop`. */
  readonly closed: Promise<void>
  /** Interrupts all work, and resolves when everything is closed. */
  stop(): Promise<void>
}

/** Starts the desk. If a desk is already running for this folder, returns that desk instead. */
export async function startDesk({ folder: path, port = 0 }: DeskOptions): Promise<RunningDesk> {
  const folder = await openRealFolder(path ?? join(homedir(), 'psephos-desk'))
  const session = createSession(systemRandom)
  const work = new BackgroundWork()
  const connection = openNetwork(folder)
  const keyring = new Keyring(folder)
  const practice = new Practice(folder)

  const server = fastify({ bodyLimit: FORM_BYTES_MAX, exposeHeadRoutes: false })
  limitHttpSocketsAndRequests(server.server)
  const closer = new ServerCloser(server.server)
  server.removeAllContentTypeParsers()
  const whole = async (_: unknown, body: Buffer): Promise<Buffer> => body
  server.addContentTypeParser('application/x-www-form-urlencoded', { parseAs: 'buffer' }, whole)
  server.addContentTypeParser(
    /^multipart\/form-data/,
    { parseAs: 'buffer', bodyLimit: VOTERS_BYTES_MAX + FORM_BYTES_MAX },
    whole,
  )

  server.setErrorHandler<Error & { readonly statusCode?: number }>(async (error, http, reply) => {
    const { statusCode = 500 } = error
    const texts = await loadClerkTexts(folder, http)
    const story = statusCode === 413 ? texts.errors['file-too-large'] : errorText(texts, error)
    await sendNotice(reply.code(statusCode), texts, texts.problem, story)
  })

  let host = ''
  let isStopping = false
  server.addHook('onRequest', async (http, reply) => {
    reply.headers(HEADERS)
    const isOpening = http.method === 'GET' && /^\/(?:\?|$)/.test(http.url)
    const isForDesk = http.headers.host === host
    // Refuse unauthorised requests before their body is read.
    if (!isForDesk || !(isOpening || isAllowed(session, http, host))) await refuseLocked(http, reply)
    else if (isStopping && !isOpening) {
      // Refuse a request that arrives while the desk stops.
      const texts = await loadClerkTexts(folder, http)
      await sendNotice(reply.code(503), texts, texts.closing.closed, texts.closing.closedStory)
    }
  })
  server.get('/', async (http, reply) => open(session, await loadClerkTexts(folder, http), http, reply))

  const { promise: closed, resolve: close } = Promise.withResolvers<void>()
  const service = { folder, work, keyring, connection, practice, session, close, answers: new FormAnswers() }
  const answering = new Set<Promise<void>>()
  const handler = async (http: FastifyRequest, reply: FastifyReply): Promise<void> => {
    const answered = handleRequest(service, http, reply)
    answering.add(answered)
    await answered.finally(() => answering.delete(answered))
    await reply
  }
  server.get('/*', handler)
  server.post('/*', handler)
  for (const path of ['compare', 'restore', 'recover', 'disposal'])
    server.post(`/:place/${path}`, { bodyLimit: HANDOVER_BYTES_MAX }, handler)

  let ownUrl = ''
  const listen = async (): Promise<string> => {
    host ||= await listenOnLoopback(server, port)
    ownUrl = `http://${host}/?key=${session.secret}`
    return ownUrl
  }

  const release = encryptBelow(
    join(folder.path, 'elections'),
    (kind) => keyring.fileKey(kind),
    ([_uuid, ...segments]) => (isListOfNames(segments) ? findListKind(folder) : keyKindOf(segments)),
  )
  const url = await takeLock(folder.path, listen, await loadClerkTexts(folder)).catch(
    async (error: unknown) => {
      release()
      await closer.close()
      throw error
    },
  )

  const isOther = url !== ownUrl
  if (isOther) {
    release()
    await closer.close()
  } else {
    // A file that cannot be deleted must not keep the desk from starting. The next start tries again.
    await Promise.allSettled([practice.finishDeleting(), changeUnsent(folder.path, () => false)])
  }

  const stop = async (): Promise<void> => {
    if (isOther) return
    // The desk listens until the end, because a second desk would otherwise take over the folder.
    isStopping = true
    await work.stop()
    await closer.drainOpenConnections()

    // A handler can outlive its connection, and start further work. After `release`, it would write plain files.
    const interrupt = (): Promise<unknown> => Promise.all([work.stop(), connection.stop(), practice.stop()])
    if (answering.size > 0) await Promise.allSettled([interrupt(), ...answering])
    await interrupt()
    keyring.lock()
    release()

    // Ignore a failure to remove the lock file, because the next desk to start replaces a stale lock file.
    await releaseLock(folder.path, ownUrl).catch(ignoreError)
    await closer.close()
  }

  return { url, isOther, closed, stop, folder: folder.path, isWorking: () => work.isRunning }
}

/** Returns the address and the port at which the server listens. */
async function listenOnLoopback(server: FastifyInstance, port: number): Promise<string> {
  try {
    return new URL(await server.listen({ host: '127.0.0.1', port })).host
  } catch (error) {
    throw new Refusal('address-in-use', say.connection.portInUse({ port: `${port}` }), 'correct-setting', {
      setting: 'port',
    }).causedBy(error)
  }
}

/** Opens a desk's folder. Refuses that of a practice, whose keys the real desk's pages would give out. */
async function openRealFolder(path: string): Promise<DeskFolder> {
  const folder = await DeskFolder.open(path)
  // The pages report a damaged genesis file.
  const trust = await folder.trust().catch(ignoreError)
  if (trust?.genesis.practice !== true) return folder
  throw new Refusal('not-a-desk', say.connection.isPractice({ folder: folder.path }))
}

const HEADERS = {
  'cache-control': 'no-store',
  'content-security-policy': [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self' data:",
    "connect-src 'self'",
    "frame-src 'self'",
    "form-action 'self'",
    "base-uri 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types 'none'",
  ].join('; '),
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  // With `no-referrer`, browsers would send `Origin: null` with the forms.
  'referrer-policy': 'same-origin',
  'x-content-type-options': 'nosniff',
}

/** Browsers may keep the assets, because these hold no secret and get a new address at each start of the desk. */
const ASSET_HEADERS = { 'cache-control': 'private, max-age=86400' }

/**
 * Swaps the secret in the URL for a session cookie. Responds with a self-refreshing page instead of an HTTP
 * redirect. After a redirect, browsers would not send the `SameSite=Strict` cookie, because the navigation
 * did not start on one of the desk's pages.
 */
async function open(
  session: DeskSession,
  texts: Texts,
  http: FastifyRequest,
  reply: FastifyReply,
): Promise<void> {
  const { key = '' } = http.query as { readonly key?: unknown }
  if (!isSecret(session, String(key))) return refuseLocked(http, reply)
  const icon = html`<link rel="icon" href="/${session.place}/icon.svg">`
  await reply
    .header('set-cookie', cookieOf(session))
    .type(HTML_TYPE)
    .send(drawForwarding(texts, `/${session.place}/elections`, icon))
}

/** Refuses a request. The answer reveals nothing from the desk's folder, not even the clerk's language. */
async function refuseLocked({ headers }: FastifyRequest, reply: FastifyReply): Promise<void> {
  const texts = await textsFor('', headers['accept-language'])
  await sendNotice(reply.code(403), texts, texts.locked, texts.lockedStory)
}

/**
 * Sends a bare page without the desk's usual layout. Used for requests that do not reach any of the desk's
 * pages.
 */
async function sendNotice(reply: FastifyReply, texts: Texts, title: string, story: string): Promise<void> {
  await reply
    .type(HTML_TYPE)
    .send(drawBarePage(texts, title, html`<body><h1>${title}</h1><p>${story}</p></body>`))
}

/** The desk's connection to its network. The connection is opened on first use. */
interface OpenNetwork {
  readonly current: () => Promise<NetworkCache | undefined>
  readonly saveLearnt: () => Promise<void>
  readonly stop: () => Promise<void>
}

function openNetwork(folder: DeskFolder): OpenNetwork {
  let network: NetworkCache | undefined
  const saveLearnt = async (): Promise<void> => {
    if (network === undefined) return
    const { addresses, unsavedTrust: trust } = network
    const { isUnsaved } = addresses
    addresses.isUnsaved = false
    network.unsavedTrust = undefined
    // If the disk is full, the desk learns both again at its next start.
    if (isUnsaved) await folder.settings.change((settings) => addresses.stored(settings)).catch(ignoreError)
    if (trust) await folder.saveCheckpoint(trust).catch(ignoreError)
  }

  return {
    saveLearnt,
    current: async () => {
      const trust = network === undefined ? await folder.trust() : undefined
      if (trust !== undefined) network ??= new NetworkCache(trust, await folder.settings.read())
      return network
    },
    stop: () => saveLearnt().then(() => network?.stop()),
  }
}

interface Service {
  readonly folder: DeskFolder
  readonly work: BackgroundWork
  readonly keyring: Keyring
  readonly connection: OpenNetwork
  readonly practice: Practice
  readonly session: DeskSession
  readonly answers: FormAnswers
  readonly close: () => void
}

/** The pages that act on the real desk even if the clerk comes from the practice. */
const SHARED_PAGES: readonly string[] = ['close', 'language']

/** A request for a page, with the place that it names. */
interface Visit {
  readonly request: DeskPageRequest
  /** Undefined if the desk has no page at `path`. */
  readonly page: DeskPage | undefined
  readonly path: string
  /** The path with its query. */
  readonly url: string
  /** Whether the page is one of the real desk, and not of its practice. */
  readonly isReal: boolean
}

/** Answers a request for a page or an asset. It does not wait until the browser has read. */
async function handleRequest(service: Service, http: FastifyRequest, reply: FastifyReply): Promise<void> {
  const { session, connection, answers } = service
  const address = parseAddress(session, http.url)
  if (isAsset(address.path)) {
    const { type, content } = await readAsset(address.path)
    return void reply.headers(ASSET_HEADERS).type(type).send(content)
  }

  if (http.method === 'POST') await connection.saveLearnt()
  const visit = await openVisit(service, address, http, reply)
  if (visit === undefined) return void reply.redirect(`/${session.place}/try`, 303)

  const answering = http.method === 'POST' ? takeForm(visit, answers, http) : showPage(visit, answers)
  const answer = await answering.catch((error: unknown) => drawFailure(visit.request, error))

  if ('goTo' in answer) reply.redirect(`${address.base}${answer.goTo}`, 303)
  else if ('content' in answer) sendFile(reply, answer)
  else await sendScreen(reply, visit, answer)
}

interface PageAddress extends Pick<Visit, 'path' | 'url'> {
  /** The part before `path`, such as `/Xm3q/practice/`. */
  readonly base: string
  readonly isPractice: boolean
  /** Whether the address is one of this run of the desk. */
  readonly isOwn: boolean
}

function parseAddress(session: DeskSession, whole: string): PageAddress {
  const [, place, ...parts] = whole.replace(/[?#].*$/s, '').split('/')
  const isPractice = parts[0] === PRACTICE
  const base = isPractice ? `/${session.place}/${PRACTICE}/` : `/${session.place}/`
  const path = parts.slice(isPractice ? 1 : 0).join('/')
  return { base, path, url: whole.slice(base.length), isPractice, isOwn: place === session.place }
}

/** Finds the desk and the page of an address. Returns undefined if it names a practice that does not exist. */
async function openVisit(
  { folder, work, keyring, connection, practice, close }: Service,
  { base, path, url, isPractice, isOwn }: PageAddress,
  http: FastifyRequest,
  reply: FastifyReply,
): Promise<Visit | undefined> {
  const isReal = !isPractice || SHARED_PAGES.includes(path)
  const desk = isReal ? { folder, work, keyring, network: await connection.current() } : await practice.desk()
  if (desk === undefined) return undefined

  const texts = await loadClerkTexts(folder, http)
  const request: DeskPageRequest = {
    ...desk,
    texts: isReal ? texts : practiceTexts(texts),
    practice,
    now: Date.now(),
    address: `http://${http.headers.host}${base}`,
    query: http.query as DeskPageRequest['query'],
    close: () => void reply.raw.once('close', close),
  }
  const page = (isReal ? PAGES : PRACTICE_PAGES).find((candidate) => isOwn && candidate.path === path)
  return { request, page, path, url, isReal }
}

function isAvailable(page: DeskPage, { network }: DeskPageRequest): boolean {
  return network !== undefined || page.needsNoNetwork === true
}

/** Draws a page, or the kept answer to one of its forms. */
async function showPage({ request, page, url }: Visit, answers: FormAnswers): Promise<PageResponse> {
  const { texts, query, now } = request
  if (page === undefined) return messageScreen(texts.noPage, linkButton('elections', texts.elections.title))
  if (!isAvailable(page, request)) return { goTo: 'network' }
  if (query.answer === undefined) return showUnlocked(request, url, page.show)

  const answer = answers.visit(query.answer, now)
  if (answer !== undefined && 'screen' in answer) return answer.screen
  if (answer !== undefined && page.onlyReads)
    return showUnlocked(request, url, (opened) => page.submit!(opened, answer.form))
  const { answer: _, ...rest } = query
  return goToPage(page.path, rest as Record<string, string>)
}

/** Handles a form. Answers with a file or a redirection, and never with a screen (`answers.ts`). */
async function takeForm(
  { request, page, path, url }: Visit,
  answers: FormAnswers,
  http: FastifyRequest,
): Promise<PageResponse> {
  const type = http.headers['content-type'] ?? ''
  const posted = await readForm(new Uint8Array((http.body as Buffer | undefined) ?? []), type)
  if (path === 'unsent') return takeEdits(request, posted)
  if (page?.submit === undefined || !isAvailable(page, request)) return { goTo: url }

  const { submit } = page
  const form = { ...posted, names: posted.names.filter((name) => !name.startsWith('unsent')) }
  if (page.onlyReads) return { goTo: answers.keep(path, form, { form }, request.now + KEYS_OPEN_MS) }

  const outcome = await submitUnlocked(request, form, (opened) => {
    // A signature needs the plan of the present state.
    if (form.names.includes(PLAN_FIELD)) opened.network?.forgetAll()
    return submit(opened, form)
  }).catch((error: unknown) => drawFailure(request, error))
  const answer = await settleEdits(request, form, outcome)

  if (!('body' in answer)) {
    answers.forgetScreens()
    return answer
  }

  // A screen must not outlast the keys that were open when it was drawn.
  const until = Math.min(Date.now() + KEYS_OPEN_MS, request.keyring.until ?? Infinity)
  return { goTo: answers.keep(path, form, { screen: answer }, until) }
}

function sendFile(reply: FastifyReply, { content, type, saveAs, policy }: DownloadResponse): void {
  if (saveAs !== undefined)
    reply.headers({
      'content-disposition': dispositionOf(saveAs, policy !== undefined),
      // Tells the open page that its wait is over (`late-answer.ts`). The default path keeps it from other desks.
      'set-cookie': `psephos-download=${randomUUID()}; SameSite=Strict`,
    })
  if (policy !== undefined) reply.header('content-security-policy', policy)
  const isWhole = typeof content === 'string' || content instanceof Uint8Array
  reply.type(type).send(isWhole ? Buffer.from(content) : Readable.from(content))
}

/** Names a download as RFC 6266 says. Only a name of letters, digits and dashes needs no encoding. */
function dispositionOf(name: string, isShown: boolean): string {
  const plain = name.replace(/[^\w.-]/g, '_')
  const exact = plain === name ? '' : `; filename*=UTF-8''${encodeURIComponent(name)}`
  return `${isShown ? 'inline' : 'attachment'}; filename="${plain}"${exact}`
}

async function sendScreen(
  reply: FastifyReply,
  { request, page, path, url, isReal }: Visit,
  screen: DeskScreen,
): Promise<void> {
  const { texts, network, folder, keyring, now } = request
  // A change of language reloads `here`. A kept screen has only one language, so its back link stands in.
  const isKept = request.query.answer !== undefined && !page?.onlyReads
  const here = isKept ? (screen.back?.[0] ?? 'elections') : url
  const layout: PageLayout = {
    texts,
    path,
    place: here,
    now,
    isPractice: network?.isPractice,
    unlockedUntil: keyring.until,
    isRegisterOpen: (keyring.fileKey('register') ?? keyring.fileKey('names')) !== undefined,
    silentSince: network?.silentSince,
    network: network && (network.trust.genesis.network || toHex(network.trust.networkId).slice(0, 8)),
    // Ignore a damaged key here, so that the "keys" page can still be drawn and can report the damage.
    offices: await heldOffices(folder).catch(() => []),
    notices: [
      workNotice(request, here),
      ...(isReal ? await findKeyNotices(request, path, screen.errors) : []),
      ...(isReal ? await findNetworkNotices(request, path) : []),
    ],
  }

  const status = page === undefined ? 404 : statusOf(screen)
  reply
    .code(status)
    .type(HTML_TYPE)
    .send(drawDocument(await withEdits(request, screen, here), layout))
}

/**
 * Loads the texts in the clerk's language. If the settings file is damaged, uses the browser's language, so
 * that the page can still report the damage.
 */
async function loadClerkTexts({ settings }: DeskFolder, http?: FastifyRequest): Promise<Texts> {
  const { language } = await settings.read().catch(() => ({ language: '' }))
  return textsFor(language, http?.headers['accept-language'])
}

/**
 * Returns the HTTP status of a page. Status 202 tells the browser script that background work is still
 * running.
 */
function statusOf({ errors = {}, isWaiting }: DeskScreen): number {
  if (isWaiting) return 202
  return hasErrors(errors) ? 422 : 200
}

/** Returns the page for an unexpected error. */
function drawFailure({ texts }: DeskPageRequest, error: unknown): DeskScreen {
  return {
    title: texts.problem,
    body: [errorHtml(texts, error), buttonParagraph('elections', texts.elections.title)],
  }
}
