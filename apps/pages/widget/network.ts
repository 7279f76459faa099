/**
 * Connects to the network that the attribute `network` names: an id, then web addresses of nodes. The id is the
 * network id or a present id (`client/light/present-id.ts`), so no node can bring another genesis file or checkpoint.
 */

import { connect } from '../../../client/connection/connect.ts'
import { orThrow, PsephosError } from '../../../client/error.ts'
import { parseAndVerifyCheckpoint } from '../../../client/light/checkpoint-file.ts'
import { presentIds } from '../../../client/light/present-id.ts'
import type { ChainReader } from '../../../client/queries/certified-reads.ts'
import { CHECKPOINT_FILE } from '../../../client/site.ts'
import type { TrustRoot } from '../../../client/types.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { collect, unique } from '../../../core/base/lists.ts'
import { networkIdOf, parseGenesis } from '../../../core/ledger/genesis.ts'
import { createPageTransport } from '../../../network/hosts/page-transport.ts'
import { normaliseWebAddress } from '../../../network/http/requests.ts'

/** How long a node may take to send its genesis file and checkpoint. */
const FILES_WAIT_MS = 30_000

export interface WidgetNetwork {
  readonly reader: ChainReader
  /** Returns the address of a node that has answered lately, if any has. */
  readonly findSite: () => string
}

/** The clients of this page, by the attribute. They store nothing. */
const networks = new Map<string, Promise<WidgetNetwork>>()

/** Returns the page's client of a network. After a failure, the next call tries again. */
export function connectOnce(attribute: string): Promise<WidgetNetwork> {
  const opening = networks.get(attribute) ?? open(attribute)
  networks.set(attribute, opening)
  opening.catch(() => networks.delete(attribute))
  return opening
}

async function open(attribute: string): Promise<WidgetNetwork> {
  const [id = '', ...addresses] = attribute.split(/\s+/)
  const peers = unique(collect(addresses, normaliseWebAddress))
  if (!/^[0-9a-f]{64}$/.test(id) || peers.length === 0)
    throw new PsephosError(
      'wrong-network',
      `network="${attribute}" needs an id of 64 hexadecimal digits, then web addresses, with spaces between them`,
    )

  const stop = new AbortController()
  const timer = setTimeout(() => stop.abort(), FILES_WAIT_MS)
  try {
    const { trust, site } = await Promise.any(
      peers.map(async (site) => ({ site, trust: await fetchTrust(site, id, stop.signal) })),
    )
    const { reader } = await connect(
      { trust, peers: unique([site, ...peers]) },
      { createTransport: createPageTransport, wallClock: () => Date.now() },
    )
    // The client puts silent peers last.
    return { reader, findSite: () => reader.peers.addresses().find((peer) => peers.includes(peer)) ?? site }
  } catch (error) {
    const errors: readonly unknown[] = error instanceof AggregateError ? error.errors : [error]
    throw errors.find((one) => one instanceof PsephosError) ?? new PsephosError('no-peer', errors.join('; '))
  } finally {
    clearTimeout(timer)
    stop.abort()
  }
}

/** Fetches the files that give this id. Drops later changes of validators, for which only this node would vouch. */
async function fetchTrust(site: string, id: string, signal: AbortSignal): Promise<TrustRoot> {
  const fetchFile = async (name: string): Promise<Uint8Array> => {
    const response = await fetch(site + name, { signal, credentials: 'omit', referrerPolicy: 'no-referrer' })
    if (!response.ok) throw new Error(`${site}${name}: HTTP status ${response.status}`)
    return new Uint8Array(await response.arrayBuffer())
  }

  const file = await fetchFile('genesis.json')
  const genesis = parseGenesis(file)
  if (!genesis.ok) throw new Error(`${site}genesis.json: ${genesis.error.detail}`)
  const founding = { genesis: genesis.value, networkId: networkIdOf(file) }
  if (toHex(founding.networkId) === id) return founding

  const checkpoint = orThrow(parseAndVerifyCheckpoint(await fetchFile(CHECKPOINT_FILE), founding))
  const count = presentIds(founding.networkId, checkpoint).indexOf(id) + 1
  if (count === 0) throw new PsephosError('wrong-network', `${site} has no network with the id ${id}`)
  return { ...founding, checkpoint: { changes: checkpoint.changes.slice(0, count), addresses: [] } }
}
