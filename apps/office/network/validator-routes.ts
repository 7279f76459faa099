/**
 * Reaches a validator at whichever of its addresses answers first, over libp2p or over HTTP. The client gets
 * one address for each validator, so that a validator cannot confirm its own answer.
 */

import { setMaxListeners } from 'node:events'
import { setOf } from '../../../core/base/collections.ts'
import { unique } from '../../../core/base/lists.ts'
import { reasonOf } from '../../../core/base/text.ts'
import type { GenesisValidator } from '../../../core/ledger/types.ts'
import { isWebAddress, normaliseWebAddress } from '../../../network/http/requests.ts'
import { isConnectionLost, NetworkError } from '../../../network/network-error.ts'
import { listValidatorPageUrls } from '../../../network/page-addresses.ts'
import { raceStaggered } from '../../../network/peers/happy-eyeballs.ts'
import type { PeerName, Transport } from '../../../network/types.ts'
import { ADDRESS_HEAD_START_MS } from '../base/limits.ts'

export type AddressedValidators = readonly Pick<GenesisValidator, 'addresses'>[]

const PROBE = 'governance'

/** Returns the name that a transport gives the peer at an address. */
function peerNameOf(address: string): PeerName {
  return normaliseWebAddress(address) ?? address.split('/p2p/').at(-1)!
}

/**
 * Maps the validators' peer ids to their web addresses. A peer id that two cards claim gets none, so that a
 * validator cannot answer in another's name. A web address that two cards share belongs to neither, because
 * the node behind it would count twice.
 */
function mapWebAddresses(validators: AddressedValidators): ReadonlyMap<PeerName, string> {
  const ids = validators.map(({ addresses }) => peerNameOf(addresses[0] ?? ''))
  const pages = validators.map((validator) => listValidatorPageUrls([validator])[0])
  const isUnique = <T>(item: T, list: readonly T[]): boolean => list.indexOf(item) === list.lastIndexOf(item)

  const byId = new Map<PeerName, string>()
  for (const [i, id] of ids.entries()) {
    const page = pages[i]
    if (page !== undefined && isUnique(page, pages) && isUnique(id, ids)) byId.set(id, page)
  }
  return byId
}

/** Adds the web addresses of the validators that these peers reach over libp2p. */
export function addWebAddresses(
  peers: readonly string[],
  validators: AddressedValidators,
): readonly string[] {
  const names = setOf(peers, peerNameOf)
  const missing = [...mapWebAddresses(validators)].filter(([id, page]) => names.has(id) && !names.has(page))
  return [...peers, ...missing.map(([, page]) => page)]
}

/** The ways to one validator. */
interface Route {
  /** Its peer id. It is the validator's name at every address, so that a ban holds for all of them. */
  readonly id: PeerName
  /** In the order in which to try them. */
  readonly addresses: string[]
  /** The transport's name for the address that has answered last. */
  peer?: PeerName
  /** Whether a request has failed since then. */
  isBroken?: boolean
  dialling?: Promise<PeerName> | undefined
}

export class ValidatorRoutes {
  /** The routes, by peer id and by web address. */
  readonly #routes = new Map<PeerName, Route>()

  /** Notes which peers are one validator, and returns the peers with only its first address. */
  group(peers: readonly string[], validators: AddressedValidators): readonly string[] {
    const listed = setOf(peers, peerNameOf)
    for (const [id, page] of mapWebAddresses(validators)) {
      if (!listed.has(id) || !listed.has(page) || this.#routes.has(page)) continue
      const route = this.#routes.get(id) ?? { id, addresses: [] }
      this.#routes.set(id, route).set(page, route)
    }

    const first = peers.map((address) => {
      const { addresses = [] } = this.#routes.get(peerNameOf(address)) ?? {}
      if (!addresses.includes(address)) addresses.push(address)
      return addresses[0]!
    })
    return unique(first)
  }

  /** Returns a transport that dials all addresses of a validator if it is given one of them. */
  wrap(transport: Transport): Transport {
    const routes = this.#routes
    const stopping = new AbortController()
    // Each validator's race listens to this signal.
    setMaxListeners(0, stopping.signal)

    const peers: Transport['peers'] = () =>
      transport.peers().flatMap((peer) => {
        const route = routes.get(peer.id)
        if (route === undefined) return peer
        return route.peer === peer.id && !route.isBroken ? { ...peer, id: route.id } : []
      })

    const redial = async (route: Route): Promise<PeerName> => {
      try {
        route.peer = await dialFirst(transport, route.addresses, stopping.signal)
        route.isBroken = false
        return route.id
      } finally {
        route.dialling = undefined
      }
    }

    return {
      ...transport,
      peers,
      stop: () => {
        stopping.abort(new NetworkError('stopped', 'the host stops'))
        return transport.stop()
      },
      dial: async (address, signal) => {
        const route = routes.get(peerNameOf(address))
        if (route === undefined) return transport.dial(address, signal)
        if (peers().some(({ id }) => id === route.id)) return route.id
        route.dialling ??= redial(route)
        return awaitUnlessAborted(route.dialling, signal)
      },
      request: async function* (name, ...request) {
        const route = routes.get(name)
        try {
          yield* transport.request(route?.peer ?? name, ...request)
        } catch (error) {
          if (route !== undefined && isConnectionLost(error)) route.isBroken = true
          throw error
        }
      },
    }
  }
}

function awaitUnlessAborted<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    const giveUp = (): void => reject(new NetworkError('aborted', 'given up'))
    if (signal?.aborted) giveUp()
    signal?.addEventListener('abort', giveUp, { once: true })
    work.then(resolve, reject).finally(() => signal?.removeEventListener('abort', giveUp))
  })
}

/** Returns the peer at the first address that answers. The error has the reason for each address. */
async function dialFirst(
  transport: Transport,
  addresses: readonly string[],
  stop: AbortSignal,
): Promise<PeerName> {
  const failures = new Map<string, unknown>()
  const dial = async (address: string, signal: AbortSignal): Promise<PeerName> => {
    try {
      const peer = await transport.dial(address, signal)
      // Dialling a web address opens no connection, so ask a question that every node answers.
      if (isWebAddress(peer)) for await (const _ of transport.request(peer, PROBE, new Uint8Array(), signal));
      return peer
    } catch (error) {
      failures.set(address, error)
      throw error
    }
  }

  return raceStaggered(addresses, ADDRESS_HEAD_START_MS, stop, dial).catch((cause: unknown) => {
    stop.throwIfAborted()
    const reasons = addresses.map((address) => {
      const reason = reasonOf(failures.get(address)).replace(`${address}: `, '').replace(`${PROBE}: `, '')
      return `${address}: ${reason}`
    })
    const whys = [...failures.values()].map((error) =>
      error instanceof NetworkError ? error.why : undefined,
    )
    const why = whys.find((reason) => reason === 'busy' || reason === 'away')
    throw new NetworkError('unreachable', reasons.join('; '), cause, why)
  })
}
