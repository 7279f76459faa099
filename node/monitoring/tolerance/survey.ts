/**
 * Turns what a node has heard into the survey from which the tolerance follows. It is pure.
 *
 * 1. A link exists if one end names it, unless the other end would name it too and does not. It is unknown
 *    between two servers without rows: older releases, and nodes that are three hops away.
 * 2. A validator that is heard, but has no known path to this node, has unknown links. It has just stopped, or a
 *    stranger forwards its votes. While the rows settle, all missing links between reachable servers are unknown
 *    too. Otherwise the last node to report a stop would look like the only link to the stopped one.
 * 3. A silent validator does not sign. But if the silent ones are a quorum, they may go on without this node.
 * 4. A trustee's key is on its validator's node, unless that node tells another key. Else its place is unknown.
 *    A node that has rotated its keys tells the present one, and keeps the earlier ones that are needed.
 *
 * Remaining risks: a node with a trustee's key may still refuse to decrypt, for example after a restore. An
 * exchange's key counts only while tickets wait for it.
 */

import { toHex } from '../../../core/base/bytes.ts'
import { present } from '../../../core/base/present.ts'
import { quorum } from '../../../core/base/quorum.ts'
import { exchangeUuidsWhile } from '../../../core/election/exchange/exchange.ts'
import { exchangeFault } from '../../../core/ledger/record/exchange.ts'
import { awaitsTickets } from '../../../core/ledger/record/preconditions.ts'
import { hasResult } from '../../../core/ledger/record/status.ts'
import {
  allTrustees,
  type MissingDecryptions,
  missingDecryptions,
} from '../../../core/ledger/record/trustees.ts'
import {
  electionCeremony,
  electionRecord,
  liveElections,
  type State,
} from '../../../core/ledger/state/state.ts'
import type { ElectionRecord, Genesis, Party } from '../../../core/ledger/types.ts'
import type { LinkRow } from '../../../network/messages/links.ts'
import type { PeerName } from '../../../network/types.ts'
import { listSilent, type ValidatorPresence, type Vitals } from '../health/vitals.ts'
import { MAX_RELAYS } from './limits.ts'
import type { Members } from './members.ts'
import type { Survey, SurveyedElection, SurveyedKey, SurveyedServer } from './tolerance.ts'

export interface SurveyInputs {
  readonly state: State
  /** The genesis file with the amendments that apply to the next block. */
  readonly genesis: Genesis
  readonly members: Members
  readonly vitals: Pick<Vitals, 'validators' | 'isCatchingUp'>
  readonly self: PeerName
  readonly rows: ReadonlyMap<PeerName | undefined, LinkRow>
  /** Whether some rows may not show the latest change yet. */
  readonly isSettling: boolean
  readonly isInDoubt: (peer: PeerName) => boolean
}

interface Server {
  readonly name: string
  readonly peer: PeerName | undefined
  readonly publicKey?: string
  /** Set for a validator of the next block. */
  readonly presence?: ValidatorPresence
}

type Link = 'yes' | 'no' | 'unknown'

/** Builds the survey. `self` is this node's position among the servers. */
export function buildSurvey(inputs: SurveyInputs): Survey & { readonly self: number } {
  const servers = listServers(inputs)
  const linkOf = createLinkJudge(servers, inputs)

  const surveyed = servers.map((server, position): SurveyedServer => {
    const links = servers.slice(0, position).map((other) => linkOf(server, other))
    const listAll = (kind: Link): readonly number[] => links.flatMap((link, i) => (link === kind ? [i] : []))
    return present({
      name: server.name,
      publicKey: server.publicKey,
      isSeated: server.presence !== undefined,
      signs: judgeSigning(server, inputs),
      unlinked: listAll('no'),
      unsure: listAll('unknown'),
    })
  })
  const self = servers.findIndex(({ peer }) => peer === inputs.self)
  return { servers: surveyed, elections: listElections(servers, inputs), self }
}

/** Lists the validators, then the other members that are connected or have a needed key, and then the relays. */
function listServers({ state, genesis, members, vitals, self, rows }: SurveyInputs): readonly Server[] {
  const servers: Server[] = []
  const peers = new Set<PeerName | undefined>()
  const add = (server: Server): void => {
    servers.push(peers.has(server.peer) ? { ...server, peer: undefined } : server)
    peers.add(server.peer)
  }

  const hasSeat = vitals.validators.some(({ isSelf }) => isSelf)
  const seated = genesis.validators.map(({ publicKey }) => toHex(publicKey))
  for (const presence of vitals.validators) {
    const publicKey = seated[presence.index] ?? ''
    const published = members.validators.get(publicKey)?.peer
    const peer = presence.isSelf ? self : hasSeat && published === self ? undefined : published
    add({ name: presence.name, publicKey, presence, peer })
  }

  const named = new Set([self, ...[...rows.values()].flatMap(({ peer, links }) => [peer, ...links])])
  const trustees = liveElections(state).flatMap(({ draft }) => allTrustees(draft))
  const needed = new Set(trustees.map(({ publicKey }) => members.holders.get(toHex(publicKey))))
  const names = new Set(vitals.validators.map(({ name }) => name))
  for (const [publicKey, { name, peer }] of [...members.validators].reverse()) {
    const isRelevant = needed.has(publicKey) || (peer !== undefined && named.has(peer))
    if (!isRelevant || seated.includes(publicKey) || (peer !== undefined && peers.has(peer))) continue
    add({ name: names.has(name) ? `${name} (other node)` : name, publicKey, peer })
  }

  const relays = [...named].filter((peer) => !peers.has(peer))
  for (const peer of relays.slice(0, MAX_RELAYS)) add({ name: peer, peer })
  return servers
}

/** Returns a function that applies rules 1 and 2. */
function createLinkJudge(
  servers: readonly Server[],
  { rows, members, self, isSettling }: SurveyInputs,
): (a: Server, b: Server) => Link {
  const linksByPeer = new Map([...rows].map(([peer, { links }]) => [peer, new Set(links)]))
  const ask = (teller: Server, { peer }: Server): boolean | undefined =>
    peer === undefined ? undefined : linksByPeer.get(teller.peer)?.has(peer)
  const isMember = ({ peer }: Server): boolean => peer !== undefined && members.peers.has(peer)

  const judgeByRows = (a: Server, b: Server): Link => {
    const [byA, byB] = [ask(a, b), ask(b, a)]
    if ((byA === false && isMember(b)) || (byB === false && isMember(a))) return 'no'
    if (byA || byB) return 'yes'
    return byA === undefined && byB === undefined ? 'unknown' : 'no'
  }

  const reached = new Set(servers.filter(({ peer }) => peer === self))
  for (const from of reached) for (const to of servers) if (judgeByRows(from, to) !== 'no') reached.add(to)
  const isAdrift = (server: Server): boolean => server.presence?.isSilent === false && !reached.has(server)

  return (a, b) => {
    const link = judgeByRows(a, b)
    const isUnsure = isAdrift(a) || isAdrift(b) || (isSettling && reached.has(a) && reached.has(b))
    return link === 'no' && isUnsure ? 'unknown' : link
  }
}

/** Applies rule 3. */
function judgeSigning(
  { peer, presence }: Server,
  { rows, vitals: { validators, isCatchingUp }, isInDoubt }: SurveyInputs,
): SurveyedServer['signs'] {
  const row = rows.get(peer)
  if (row?.isSigning === false) return 'no'
  // A node that catches up does not follow the others' votes.
  if (isCatchingUp || (peer !== undefined && isInDoubt(peer))) return 'unknown'
  if (presence === undefined || presence.isSelf) return 'yes'

  if (!presence.isSilent) return (presence.lastHeard ?? presence.pulseAgoMs) === undefined ? 'unknown' : 'yes'

  // Nodes do not forward a vote that comes too late, so a distant validator can be silent although it signs.
  const isNamed = peer !== undefined && [...rows.values()].some(({ links }) => links.includes(peer))
  if (isNamed && presence.standsAt === undefined) return 'unknown'
  return listSilent(validators).length >= quorum(validators.length) ? 'unknown' : 'no'
}

/** Lists the keys that each unfinished election still needs, by rule 4. */
function listElections(
  servers: readonly Server[],
  { state, members, rows }: SurveyInputs,
): readonly SurveyedElection[] {
  const keys = [...members.holders.keys()]
  const peerOf = (key: string): PeerName | undefined =>
    members.validators.get(members.holders.get(key) ?? '')?.peer
  const findKey = ({ name, publicKey }: Party): SurveyedKey => {
    const key = toHex(publicKey)
    const server = servers.findIndex(({ peer, publicKey: validator }) => {
      const row = rows.get(peer)
      const isItsNode = peer !== undefined && peer === peerOf(key)
      if (row === undefined)
        return isItsNode || (validator !== undefined && validator === members.holders.get(key))
      const told = toHex(row.trustee)
      return told === key || (isItsNode && peerOf(told) === peer && keys.indexOf(told) > keys.indexOf(key))
    })
    return server < 0 ? { name } : { name: servers[server]?.name ?? name, server }
  }

  return liveElections(state).flatMap((record) => {
    const { uuid, name } = record.draft
    const findKeys = (places: readonly number[]): readonly SurveyedKey[] =>
      allTrustees(record.draft).flatMap((trustee, place) =>
        places.includes(place) ? [findKey(trustee)] : [],
      )

    return listMissingWork(state, record).map(({ mandatory, members, needed }) => ({
      uuid,
      name,
      mandatory: findKeys(mandatory),
      members: findKeys(members),
      needed,
    }))
  })
}

/**
 * Lists the different sets of trustees that a count waits for. Paper voters' tickets need the key of their
 * exchange, whose ceremony may have left out other trustees.
 */
function listMissingWork(state: State, record: ElectionRecord): readonly MissingDecryptions[] {
  const { draft, decryptions } = record
  const isTaken = (uuid: string): boolean => electionRecord(state, uuid) !== undefined
  const exchanges = [...(awaitsTickets(record) ? exchangeUuidsWhile(draft.uuid, isTaken) : [])].filter(
    (uuid) => {
      const exchange = electionRecord(state, uuid)
      return exchange !== undefined && hasResult(exchange) && exchangeFault(exchange, record) === undefined
    },
  )

  const work = [draft.uuid, ...exchanges]
    .flatMap((uuid) => electionCeremony(state, uuid) ?? [])
    .map((ceremony) => missingDecryptions({ draft, decryptions }, ceremony))
    .filter(({ mandatory, needed }) => mandatory.length + needed > 0)
  return [...new Map(work.map((missing) => [missing.members.join(), missing])).values()]
}
