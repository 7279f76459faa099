/**
 * Implements `psephos light sync`, `watch`, `events`, `block`, `show` and `check`. These commands follow the chain by
 * its block headers, and trust a header only if a quorum has signed it.
 */

import { readdir } from 'node:fs/promises'
import { setTimeout as wait } from 'node:timers/promises'
import type { EventOptions } from '../../../client/api/events.ts'
import type { Client } from '../../../client/connection/client.ts'
import { asResult } from '../../../client/error.ts'
import { encodeForkFile, verifyForkFile } from '../../../client/light/fork-file.ts'
import type { TrustedHead } from '../../../client/light/light-block.ts'
import type { LightSyncResult } from '../../../client/light/sync.ts'
import {
  type ForkEvidence,
  type LightStore,
  memoryLightStore,
  openLightStore,
} from '../../../client/light/trusted-store.ts'
import { FORK_CHARACTERS_MAX, STALE_AFTER_MS } from '../../../client/limits.ts'
import type { CertifiedGenesis, TrustRoot } from '../../../client/types.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { present } from '../../../core/base/present.ts'
import { shell } from '../../../core/base/shell.ts'
import { durationText } from '../../../core/base/text.ts'
import { isUuid } from '../../../core/election/setup/election.ts'
import { longestRestMs } from '../../../core/ledger/protocol-version.ts'
import { peerName } from '../../../node/chain/validators/validator-peers.ts'
import { buildBlockJson } from '../../../node/web/api/chain.ts'
import type { BlockDetails } from '../../../node/web/api/chain-types.ts'
import { StorageError } from '../../../storage/errors.ts'
import { openLevelDatabase } from '../../../storage/level-database.ts'
import { ignoring, interrupted, OfficeError, ofFile, orFail, usageError } from '../../office/base/error.ts'
import { makePrivateDirectory, readText, writeNewFile } from '../../office/base/files/read-write.ts'
import { clockTime } from '../../office/base/format/local-time.ts'
import { pairs, table } from '../../office/base/format/text.ts'
import { FOR_PERSON, FOR_SCRIPTS, type Wording } from '../../office/base/format/wording.ts'
import { type ConnectionOptions, trustOf, withClient } from '../../office/network/connection.ts'
import { foundersOf, namesOf } from '../../office/network/party-names.ts'
import { loadNetwork } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { LIGHT_WATCH_MS } from '../limits.ts'
import { countInWords } from '../wording.ts'

export interface LightOptions extends ConnectionOptions {
  /** The directory that stores verified headers. Without this option, nothing is stored. */
  readonly store?: string
  /** For how many days the client trusts the newest header that it has verified. */
  readonly trustingPeriod?: number
}

const DAY_MS = 86_400_000

export async function runLightSync(options: LightOptions, context: CommandContext): Promise<void> {
  await withLight(options, context, async ({ trust, store, client }) => {
    const start = store.newest()
    const wording = context.columns('stderr') === undefined ? FOR_SCRIPTS : FOR_PERSON
    const origin =
      start.height === 0 ? 'the genesis file' : `height ${start.height} of ${wording.time(start.time)}`
    context.progress(`following the chain from ${origin} on`)
    const followed = await client.light.sync({ signal: context.signal() }).catch(interrupted)
    await saveFork(store.fork() ?? store.settledFork(), options, context)
    const { head, from, peers, blocks, requests, bytes } = orFail(followed)
    const now = Date.now()
    if (peers.length < 2)
      context.warn('only one peer was asked; name a second one with --peer, so that the two can be compared')
    if (now - head.time > longestRestMs(store.at(head.height)?.header.version) + STALE_AFTER_MS)
      context.warn(
        `the newest head is ${durationText(now - head.time)} old: ` +
          'either the network makes no new blocks, or these peers withhold them; ask other peers with --peer',
      )

    // Fetching the validators' names can fail even though the sync has succeeded. The output then uses the
    // names from the original genesis file, and shows the key of any validator that is not in that file.
    const genesis = await asResult(client.genesis())
    const members = genesis.ok ? genesis.value : foundersOf(trust)
    const named = context.isForPerson ? members.next.validators : []
    const rows = peers.map(({ peer, height, time }) => [
      peerName(named, peer),
      height,
      durationText(now - time),
    ])

    context.say(
      headText(head, members, now, context),
      '',
      table([['peer', 'height', 'age'], ...rows]),
      atTerminal(`\nThe chain is verified up to height ${head.height}.`),
      inPipe(`\n${blocks} headers verified from height ${from} on; ${requests} requests, ${bytes} bytes.`),
    )
    const heads = peers.map(({ peer, height, time }) => ({ peer, height, time: isoTime(time) }))
    context.end({
      network: toHex(trust.networkId),
      head: headJson(head),
      from,
      blocks,
      requests,
      bytes,
      peers: heads,
    })
  })
}

export async function runLightWatch(options: LightOptions, context: CommandContext): Promise<void> {
  const signal = context.signal()
  await withLight(options, context, async ({ trust, client }) => {
    const { network, validators } = trust.genesis
    const isTerminal = context.columns('stderr') !== undefined
    if (isTerminal) context.show(`following ${network}; Ctrl+C stops`)

    let trouble = ''
    const showTrouble = (detail: string): void => {
      if (detail !== trouble)
        context.warn(isTerminal ? detail.replace(/\w+/g, (word) => peerName(validators, word)) : detail)
      trouble = detail
    }

    let last: TrustedHead | undefined
    let heads = 0
    const showHead = ({ head, peers }: LightSyncResult): void => {
      trouble = ''
      if (head.blockId === last?.blockId) return
      heads++
      last = head
      const { height, time, blockId } = head
      const when = isTerminal ? clockTime(time) : isoTime(time)
      const line = `height ${height}  ${when}  ${blockId.slice(0, 16)}  by ${countInWords(peers.length, 'peer')}`
      context.show(isTerminal ? line : `${network}  ${line}`)
    }

    while (!signal.aborted) {
      const followed = await client.light.sync({ signal }).catch(unlessAborted)
      if (followed === undefined) break
      if (followed.ok) showHead(followed.value)
      else {
        await saveFork(client.light.fork(), options, context)
        const { code, detail } = followed.error
        // Keep watching after `no-peer` and `untrusted-answer`, because the peers may recover.
        if (code !== 'no-peer' && code !== 'untrusted-answer') orFail(followed)
        showTrouble(detail)
      }
      await wait(LIGHT_WATCH_MS, undefined, { signal }).catch(unlessAborted)
    }

    context.end({ network: toHex(trust.networkId), heads, head: last && headJson(last) })
  })
}

export async function runLightEvents(
  options: LightOptions & EventOptions,
  context: CommandContext,
): Promise<void> {
  const signal = context.signal()
  await withLight(options, context, async ({ client }) => {
    try {
      await warnOfUnknownFilters(client, options, context)
      for await (const event of client.events({ ...options, signal })) if (!context.emit(event)) return
    } catch (error) {
      if (error instanceof RangeError) throw usageError(error.message.replace(/^"(\w+)"/, '--$1'))
      if (signal.aborted) return
      await saveFork(client.light.fork(), options, context)
      throw error
    }
  })
}

/** Warns of a filter that matches nothing yet, because a typing error would look like a quiet network. */
async function warnOfUnknownFilters(
  client: Client,
  { election = [], organiser = [] }: EventOptions,
  context: CommandContext,
): Promise<void> {
  for (const id of [election].flat().filter(isUuid)) {
    const group = await asResult(client.group(id))
    if (!group.ok && group.error.code === 'unknown-election')
      context.warn(`found no election with the id ${id}; waiting until it is drafted`)
  }

  for (const text of [organiser].flat()) {
    const key = text.length === 64 ? fromHex(text) : undefined
    if (key === undefined) continue
    const genesis = await asResult(client.genesis())
    if (genesis.ok && genesis.value.nameOf('administrator', key) === undefined)
      context.warn(`found no administrator with the key ${text}; waiting until one joins`)
  }
}

export async function runLightBlock(
  height: number,
  options: LightOptions,
  context: CommandContext,
): Promise<void> {
  await withLight(options, context, async ({ store, client }) => {
    try {
      const { head } = orFail(await client.light.sync({ signal: context.signal() }).catch(interrupted))
      if (height > head.height)
        throw new OfficeError(
          'unknown-block',
          `there is no block ${height} yet: the peers' newest is ${head.height}; name a lower height`,
        )

      const block = await client.block(height)
      const view = await buildBlockJson(block)
      const genesis = await client.genesis()
      const { network, validators } = genesis.at(height)
      const signers = block.head.certificate.signatures.map(({ validator }) => validators[validator]?.name)

      context.say(
        pairs([
          ['network', network],
          ['height', String(height)],
          ['time', context.time(Date.parse(view.time))],
          ['block', view.block],
          ['parent', view.parent],
          ['state', view.stateRoot],
          ['signed by', `${signers.length} of ${validators.length}: ${signers.join(', ')}`],
        ]),
        '',
        transactionsText(view),
      )
      context.end(view)
    } finally {
      await saveFork(store.fork() ?? store.settledFork(), options, context)
    }
  })
}

export async function runLightShow(
  options: LightOptions & { readonly store: string },
  context: CommandContext,
): Promise<void> {
  const trust = await trustOf(options)
  if ((await listFiles(options.store)) === undefined)
    throw new OfficeError(
      'store-missing',
      `there is no store at ${options.store}; make one with ` +
        shell`psephos light sync --store ${options.store} ${context.given.network}`,
    )

  await withStore(trust, options.store, context, async (store) => {
    const head = store.newest()
    const fork = store.fork()
    const heights = store.blocks().map(({ header }) => header.height)
    context.say(headText(head, foundersOf(trust), Date.now(), context))
    context.say(`\nKept headers: ${heights.join(', ') || 'none, only the genesis'}`)
    context.say(fork === undefined ? 'No fork was found.' : forkText(fork))

    context.end({
      ok: fork === undefined,
      network: toHex(trust.networkId),
      head: { ...headJson(head), ageMs: Date.now() - head.time },
      heights,
      fork: fork && { height: fork.first.header.height, blocks: [fork.first.id, fork.second.id] },
    })
    if (fork !== undefined) throw new OfficeError('fork', forkText(fork))
  })
}

export async function runLightCheck(
  file: string,
  options: Pick<LightOptions, 'home' | 'genesis' | 'checkpoint' | 'store'>,
  context: CommandContext,
): Promise<void> {
  const trust = await trustOf(options)
  await withStore(trust, options.store, context, async (store) => {
    const checked = ofFile(file, verifyForkFile(await readText(file, FORK_CHARACTERS_MAX), trust, store))
    const { height, blocks, signedBoth } = checked
    context.say(
      `The file proves a fork of "${trust.genesis.network}" at height ${height}. ` +
        'A quorum of its validators signed each of',
      '',
      ...blocks.map((id) => `  ${id}`),
      '',
      `and these signed both: ${namesOf(foundersOf(trust), 'validator', signedBoth).join(', ')}.`,
    )
    context.end({ network: toHex(trust.networkId), height, blocks, signedBoth: signedBoth.map(toHex) })
  })
}

async function withLight(
  options: LightOptions,
  context: CommandContext,
  use: (light: {
    readonly trust: TrustRoot
    readonly store: LightStore
    readonly client: Client
  }) => Promise<void>,
): Promise<void> {
  const { trust, peers, canDial } = await loadNetwork(options, context)
  const trustingPeriodMs = options.trustingPeriod && options.trustingPeriod * DAY_MS
  await withStore(trust, options.store, context, (store) =>
    withClient(trust, peers, context, ({ client }) => use({ trust, store, client }), {
      store,
      canDial,
      wallClock: () => Date.now(),
      ...present({ trustingPeriodMs }),
    }),
  )
}

async function withStore(
  trust: TrustRoot,
  directory: string | undefined,
  context: CommandContext,
  use: (store: LightStore) => Promise<void>,
): Promise<void> {
  if (directory === undefined) return use(memoryLightStore(trust))
  const files = (await listFiles(directory)) ?? []
  if (files.length > 0 && !files.includes('CURRENT'))
    throw new OfficeError(
      'store-foreign',
      `${directory} has something else in it than a store; ` +
        'name an empty directory, or one that does not exist yet',
    )

  await makePrivateDirectory(directory)
  const database = await openLevelDatabase(directory).catch((error: unknown) => {
    if (error instanceof StorageError && error.code === 'locked')
      error.message = `another light client is using the store ${directory}; stop it, or name another --store`
    throw error
  })
  try {
    await use(orFail(await openLightStore(trust, database, context.warn)))
  } finally {
    await database.close()
  }
}

/** Lists the files of a directory; undefined if the directory does not exist. */
async function listFiles(directory: string): Promise<readonly string[] | undefined> {
  return readdir(directory).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined
    throw new OfficeError('file-unreadable', `${directory} cannot be read as a directory (${error.code})`)
  })
}

/**
 * Saves the proof of a fork next to the `--store` directory, or in the working directory if there is no
 * store. An existing file is not overwritten.
 */
async function saveFork(
  fork: ForkEvidence | undefined,
  { store }: LightOptions,
  context: CommandContext,
): Promise<void> {
  if (fork === undefined) return
  const path = `${store?.replace(/\/+$/, '') ?? 'light'}.fork-${fork.first.header.height}.json`
  await writeNewFile(path, encodeForkFile(fork), 0o644).then(
    () => context.warn(`the proof of the fork is in ${path}; send it to the institutions of the network`),
    ignoring('file-exists'),
  )
}

function headText(
  { height, time, blockId, validators }: TrustedHead,
  genesis: CertifiedGenesis,
  now: number,
  wording: Wording,
): string {
  return pairs([
    ['network', genesis.next.network],
    ['height', height === 0 ? '0: only the genesis, nothing was synchronised yet' : String(height)],
    ['time', `${wording.time(time)}, ${durationText(now - time)} ago`],
    ['block', blockId],
    ['validators', `${validators.length}: ${namesOf(genesis, 'validator', validators).join(', ')}`],
  ])
}

function transactionsText({ transactions }: BlockDetails): string {
  if (transactions.length === 0) return 'The block has no transactions.'
  const rows = transactions.map(({ kind, elections, tracker, id }) => [
    kind,
    elections.join(', '),
    tracker ?? id.slice(0, 16),
  ])
  return table([['kind', 'election', 'id or tracker'], ...rows])
}

function headJson({ height, time, blockId, validators }: TrustedHead): object {
  return { height, time: isoTime(time), block: blockId, validators: validators.map(toHex) }
}

function forkText({ first, second }: ForkEvidence): string {
  return (
    `a quorum signed two blocks at height ${first.header.height}: ${first.id} and ${second.id}; ` +
    'more than a third of the validators are faulty. ' +
    'Ask the institutions which chain continues, then follow it with their checkpoint or a new store'
  )
}

function unlessAborted(error: unknown): undefined {
  if (error instanceof Error && error.name === 'AbortError') return undefined
  throw error
}
