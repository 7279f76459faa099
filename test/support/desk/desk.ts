/**
 * Starts a clerk's desk for tests, with its own directory and an in-memory network that answers over HTTP.
 * Also simulates a browser without scripts.
 */
import { strict as assert } from 'node:assert'
import { mkdir, writeFile } from 'node:fs/promises'
import { type IncomingHttpHeaders, type OutgoingHttpHeaders, request } from 'node:http'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type DeskOptions, type RunningDesk, startDesk } from '../../../apps/desk/server.ts'
import { saveOfficeKey } from '../../../apps/office/founding/officer-keys.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { checkTransaction } from '../../../core/ledger/kinds/check.ts'
import type { Transaction } from '../../../core/ledger/transactions/transaction.ts'
import { MIN_SCRYPT_N } from '../../../node/keys/limits.ts'
import { inTemporaryDirectory } from '../basics/temporary-directory.ts'
import { type PeerLies, viewOf } from '../client/certified-peers.ts'
import { aWebPeer } from '../client/web-peers.ts'
import {
  aChain,
  aGenesis,
  aTrustee,
  extend,
  privateKeyOf,
  type TestChain,
} from '../ledger/ledger-builders.ts'
import { FolderWatch, type WatchedDesk } from './folder-watch.ts'
import { htmlErrors } from './html.ts'
import { ruleViolations } from './page-rules.ts'
import { signingForm } from './signing-form.ts'

/** The passphrase of all keys of a test's desk. */
export const PASSPHRASE = 'five green apples'

/** Milliseconds between two looks at work that goes on. */
const LOOK_MS = 100

/** An answer of the desk. */
export interface DeskReply {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly text: string
  /** The same, for files that are no text. */
  readonly bytes: Uint8Array
  /** The page that was shown in the end, relative to the others. */
  readonly page: string
}

/** Pages that are no part of the desk: letters and reports to print, and the voters' page. */
const DOCUMENTS = /^(?:practice\/)?(?:letters-file|declaration-file|kept|vote|trial-letter)\b/

/** The address of the answer to a form. A reply names the form's page instead. */
const ANSWER = /[?&]answer=/

/** The problems of a roll that needs an acceptance. */
const EXPOSING = /data-code="(?:weights|few-voters|disclosure-accepted)"/

/** A simulated browser without scripts. */
export interface DeskBrowser {
  /** The opened desk, such as `127.0.0.1:4711`. */
  readonly host: string
  readonly place: string
  readonly cookie: string
  /** The desk's folder, if it is watched. */
  readonly folder?: string | undefined
  /** Opens a page. Its HTML must be valid. */
  open(page: string): Promise<DeskReply>
  /** Sends a form, and stops at a signing page. */
  post: DeskBrowser['send']
  /** Presses the button of a signing page. Accepts a roll's disclosure if the page demands that. */
  sign(preview: DeskReply, passphrase?: string): Promise<DeskReply>
  /**
   * Sends a form, and follows to the next page. A field can be a file. If the form has a passphrase and leads
   * to a signing page, also signs there.
   */
  send(page: string, fields: Readonly<Record<string, string | Uint8Array | File[]>>): Promise<DeskReply>
}

/** Sends a request with exactly these headers. */
export function requestPage(
  url: string,
  headers: OutgoingHttpHeaders = {},
  method = 'GET',
  body: Uint8Array = new Uint8Array(0),
  onHeaders?: () => void,
): Promise<Omit<DeskReply, 'page'>> {
  return new Promise((resolve, reject) => {
    const sent = request(url, { method, headers }, async (response) => {
      onHeaders?.()
      const bytes = Buffer.concat(await response.toArray())
      resolve({ status: response.statusCode ?? 0, headers: response.headers, text: bytes.toString(), bytes })
    })
    sent.on('error', reject).end(body)
  })
}

/**
 * Opens a desk at the address that it printed. A desk in this process can be `watched`. A browser that `unlocks`
 * types the passphrase when a page asks only for that.
 */
export async function aBrowser(
  url: string,
  watched?: WatchedDesk,
  unlocks = true,
  ask: typeof requestPage = requestPage,
): Promise<DeskBrowser> {
  const watch = new FolderWatch(watched)
  const { host, origin } = new URL(url)
  const opened = await requestPage(url)
  const cookie = /^[^;]+/.exec(opened.headers['set-cookie']?.[0] ?? '')?.[0] ?? ''
  const place = /url=\/([\w-]+)\//.exec(opened.text)?.[1] ?? ''
  const follow = async (reply: Omit<DeskReply, 'page'>, page: string): Promise<DeskReply> => {
    const { location } = reply.headers
    if (location !== undefined) {
      const target = location.slice(place.length + 2)
      return open(target, ANSWER.test(target) ? page : target)
    }
    if (
      reply.headers['content-type']?.startsWith('text/html') === true &&
      !/^(?:letters|declaration)-file/.test(page)
    ) {
      assert.deepEqual(await htmlErrors(reply.text), [], page)
      if (!DOCUMENTS.test(page)) assert.deepEqual(ruleViolations(page, reply.text), [], page)
    }
    if (!unlocks || reply.status !== 200 || !reply.text.includes('action="unlock"')) return { ...reply, page }
    const hidden = (name: string): string =>
      new RegExp(`name="${name}" value="([^"]*)"`).exec(reply.text)?.[1]?.replaceAll('&amp;', '&') ?? ''
    const next = await post('unlock', { next: hidden('next'), form: hidden('form'), passphrase: PASSPHRASE })
    return next.page === 'unlock' ? { ...next, page } : next
  }
  const open = async (address: string, page = address): Promise<DeskReply> => {
    const get = (): ReturnType<typeof requestPage> => ask(`${origin}/${place}/${address}`, { cookie })
    const reply = await follow(await watch.get(page, get), page)
    if (reply.status !== 202) return reply
    await wait(LOOK_MS)
    return open(address, page)
  }
  const post: DeskBrowser['send'] = async (page, fields) => {
    const data = new FormData()
    for (const [name, value] of Object.entries(fields))
      if (typeof value === 'string') data.set(name, value)
      else if (Array.isArray(value)) for (const file of value) data.append(name, file)
      else data.set(name, new Blob([Buffer.from(value)]), 'file')
    const encoded = new Response(data)
    const headers = { cookie, origin, 'content-type': encoded.headers.get('content-type') ?? '' }
    const body = new Uint8Array(await encoded.arrayBuffer())
    const reply = await watch.post(() => ask(`${origin}/${place}/${page}`, headers, 'POST', body))
    assert.ok(!reply.text.includes('<main id="main">'), `${page} answers a POST with a screen`)
    return follow(reply, page)
  }
  const sign: DeskBrowser['sign'] = ({ page, text }, passphrase = PASSPHRASE) => {
    const form = signingForm(text)
    assert.ok(form, `${page} is no signing page`)
    return post(page.startsWith('practice/') ? `practice/${form.action}` : form.action, {
      ...form.fields,
      ...(EXPOSING.test(text) && text.includes('name="disclosure"') && { disclosure: 'yes' }),
      passphrase,
    })
  }
  const send: DeskBrowser['send'] = async (page, fields) => {
    const reply = await post(page, fields)
    const { passphrase, plan } = fields
    const isPreview = plan === undefined && reply.status === 200 && signingForm(reply.text) !== undefined
    return isPreview && typeof passphrase === 'string' ? sign(reply, passphrase) : reply
  }
  return { host, place, cookie, folder: watched?.folder, open, post, sign, send }
}

/** A desk and its network. */
export interface DeskScene {
  readonly browser: DeskBrowser
  readonly chain: TestChain
  readonly folder: string
  /** The web address of the network's only node. */
  readonly peer: string
  /** Ends the node, as if the network were away. */
  silence(): Promise<void>
  /** Stops the desk and starts it again with the same folder. */
  restart(options?: { readonly unlocks: boolean }): Promise<DeskBrowser>
}

export interface DeskSceneOptions {
  /** Whose key the desk has. Default: the first registrar's. */
  readonly registrar?: string
  /** A desk whose chain this one shares. */
  readonly beside?: Pick<DeskScene, 'chain'>
  /** Starts the desk. Default: in this process. */
  readonly start?: (options: DeskOptions) => Promise<Pick<RunningDesk, 'url' | 'stop'> & Partial<WatchedDesk>>
  /** The protocol version of the network. Default: the newest. */
  readonly protocolVersion?: number
  /** The number of administrators in the network. Default: 1. */
  readonly administrators?: number
  /** The number of registrars in the network. Default: 2. */
  readonly registrars?: number
  readonly validators?: number
  /** The number of trustees in the network. Default: 1. */
  readonly trustees?: number
  /** Called with each batch that the desk sends, before the network checks it. */
  readonly sent?: (batch: readonly Transaction[], chain: TestChain) => void
  /** Called when the network has taken transactions, before the desk gets the answer. */
  readonly taken?: () => void
  /** Changes the node's answers. */
  readonly lies?: PeerLies
}

/** Calls `use` with a desk that has its network, and the keys of the first administrator and a registrar. */
export function atADesk(
  use: (scene: DeskScene) => Promise<void>,
  {
    registrar = 'registrar 1',
    beside,
    start = startDesk,
    protocolVersion,
    administrators = 1,
    registrars = 2,
    validators = 2,
    trustees = 1,
    sent,
    taken,
    lies,
  }: DeskSceneOptions = {},
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const version = protocolVersion === undefined ? {} : { protocolVersion }
    const parties = Array.from({ length: trustees }, (_, i) => aTrustee(`trustee ${i + 1}`))
    const chain =
      beside?.chain ??
      aChain(
        aGenesis({ noticeBlocks: 2, trustees: parties, validators, registrars, administrators, ...version }),
      )
    extend(chain, [])
    const submit: PeerLies['submit'] = (batch) => {
      sent?.(batch, chain)
      const checked = batch.map((one) => checkTransaction(chain.state, one, chain.state.head.time + 1))
      const valid = batch.filter((_, i) => checked[i]!.ok)
      if (valid.length > 0) {
        extend(chain, valid)
        taken?.()
      }
      return checked.map((one) => (one.ok ? { code: 'accepted', detail: '' } : one.error))
    }
    const node = await aWebPeer(chain.networkId, () => viewOf(chain), { ...lies, submit })
    const folder = join(directory, 'desk')
    await mkdir(folder)
    await writeFile(join(folder, 'desk.json'), JSON.stringify({ version: 1, peers: [node.address] }))
    await writeFile(join(folder, 'genesis.json'), genesisFile(chain.genesis))
    for (const [office, name] of [
      ['administrator', 'administrator 1'],
      ['registrar', registrar],
    ] as const) {
      await mkdir(join(folder, 'keys', office), { recursive: true })
      const protection = { passphrase: PASSPHRASE, scryptN: MIN_SCRYPT_N }
      await saveOfficeKey(
        join(folder, 'keys', office, `${office}.key`),
        privateKeyOf(name),
        { office, name },
        protection,
      )
    }
    let desk = await start({ folder })
    const browse = (unlocks = true): Promise<DeskBrowser> =>
      aBrowser(desk.url, desk.isWorking && { folder, isWorking: desk.isWorking }, unlocks)
    try {
      await use({
        browser: await browse(),
        chain,
        folder,
        peer: node.address,
        silence: () => node.stop(),
        restart: async (options) => {
          await desk.stop()
          desk = await start({ folder })
          return browse(options?.unlocks)
        },
      })
    } finally {
      await desk.stop()
      await node.stop().catch(() => undefined)
    }
  })
}
