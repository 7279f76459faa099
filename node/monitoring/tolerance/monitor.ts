/** Gives a node's report its failure tolerance, and says whether the node can be stopped or deleted. */
import { equalBytes, toHex } from '../../../core/base/index.ts'
import {
  type ElectionRecord,
  electionCeremony,
  type Genesis,
  genesisAt,
  isDraft,
  liveElections,
  type State,
  trusteePlace,
} from '../../../core/ledger/index.ts'
import type { PeerName, Transport } from '../../../network/index.ts'
import type { BlockSync } from '../../block-sync/block-sync.ts'
import type { Chain } from '../../chain/chain.ts'
import { validatorsForGossip } from '../../chain/validators/validator-peers.ts'
import type { Clock } from '../../system/time/clock.ts'
import { MAX_WAITING_ELECTIONS } from '../health/limits.ts'
import type { Vitals } from '../health/vitals.ts'
import { PeerLinks } from './links.ts'
import { listMembers, type Members } from './members.ts'
import { buildSurvey } from './survey.ts'
import {
  canSpareForBlocks,
  computeTolerance,
  listDependentElections,
  reseatServers,
  type Survey,
  type SurveyedServer,
  type Tolerance,
} from './tolerance.ts'
import { type JudgedValidator, judgeValidators } from './validator-states.ts'
import { describeUnknowns, describeWeakPoints, formatNames, summariseTolerance } from './words.ts'

/** How many more servers may fail. `counts` has a limited number of elections. */
export interface ToleranceReport extends Tolerance {
  /** The answer in one sentence. */
  readonly text: string
  /** Why the tolerance is lower than the network's size allows. Empty if it is not. */
  readonly weakPoints: readonly string[]
  /** Why the tolerance is unknown. Empty if it is known. */
  readonly unknowns: readonly string[]
  /** The harm that a stop of this node may do now. Empty if it can be stopped. */
  readonly stopHarms: readonly string[]
  /** The validators, the former members whose keys are needed, and the nodes between them. */
  readonly servers: readonly SurveyedServer[]
}

export interface Retirement {
  /** The number of unfinished elections that have this node's trustee. */
  readonly count: number
  /** A limited number of these elections. */
  readonly elections: readonly { readonly uuid: string; readonly name: string }[]
}

/** This node's public keys. */
interface OwnKeys {
  readonly validator: Uint8Array | undefined
  readonly trustee: Uint8Array | undefined
}

interface Dependencies {
  readonly transport: Transport
  readonly clock: Clock
  readonly chain: Pick<Chain, 'state'>
  readonly sync: Pick<BlockSync, 'isPeerANode'>
  /** Returns the peers of the settings. */
  readonly peers: () => readonly string[]
  readonly maySign: () => boolean
}

export class ToleranceMonitor {
  readonly links: PeerLinks
  readonly #keys: OwnKeys
  readonly #dependencies: Dependencies
  #members: { readonly of: object; readonly members: Members } | undefined
  /** Any peer can ask for a report, so the search runs only if the survey has changed. */
  #last: { readonly survey: string; readonly tolerance: Tolerance } | undefined

  constructor(keys: OwnKeys, dependencies: Dependencies) {
    const { transport, clock, chain, sync, peers, maySign } = dependencies
    this.#keys = keys
    this.#dependencies = dependencies

    const isConfigured = (peer: PeerName): boolean =>
      peers().some((address) => address.endsWith(`/p2p/${peer}`))
    const isSeated = (peer: PeerName): boolean =>
      validatorsForGossip(nextGenesisOf(chain.state()).validators).peers.has(peer)
    this.links = new PeerLinks(keys.trustee, {
      transport,
      clock,
      isKnown: (peer) => this.#listMembers().peers.has(peer) || isConfigured(peer),
      mayRelay: (peer) => isSeated(peer) || isConfigured(peer),
      isNode: (peer) => sync.isPeerANode(peer),
      maySign,
    })
  }

  /** Returns the tolerance and the validators' states. Both follow from one survey, so they agree. */
  assess(vitals: Vitals): {
    readonly tolerance: ToleranceReport
    readonly validators: readonly JudgedValidator[]
  } {
    const { chain, transport } = this.#dependencies
    const state = chain.state()
    const survey = buildSurvey({
      state,
      genesis: nextGenesisOf(state),
      members: this.#listMembers(),
      vitals,
      self: transport.self,
      rows: this.links.collectRows(),
      isSettling: this.links.isSettling(),
      isInDoubt: (peer) => this.links.isInDoubt(peer),
    })

    const text = JSON.stringify(survey)
    if (this.#last?.survey !== text) this.#last = { survey: text, tolerance: computeTolerance(survey) }
    const { tolerance } = this.#last
    const validators = judgeValidators(vitals, { ...survey, ...tolerance }, (key) => this.#lostAgoMs(key))
    const up = validators.filter(({ state }) => state === 'up').map(({ name }) => name)

    const report = {
      ...tolerance,
      counts: tolerance.counts.slice(0, MAX_WAITING_ELECTIONS),
      text: summariseTolerance(tolerance),
      weakPoints: describeWeakPoints(tolerance),
      unknowns: describeUnknowns(tolerance, up),
      stopHarms: this.#listStopHarms(survey, vitals),
      servers: survey.servers,
    }
    return { tolerance: report, validators }
  }

  #lostAgoMs(publicKey: string): number | undefined {
    const peer = this.#listMembers().validators.get(publicKey)?.peer
    return peer === undefined ? undefined : this.links.lostAgoMs(peer)
  }

  /** Returns undefined unless this node was a validator, and has lost all its offices for good. */
  findRetirement({ isCatchingUp }: Vitals): Retirement | undefined {
    const state = this.#dependencies.chain.state()
    const { validator, trustee } = this.#keys
    if (isCatchingUp || validator === undefined || !this.#listMembers().validators.has(toHex(validator)))
      return undefined

    const isOwn = ({ publicKey }: { readonly publicKey: Uint8Array }): boolean =>
      [validator, trustee].some((key) => key !== undefined && equalBytes(key, publicKey))
    const files = [nextGenesisOf(state), ...listComingGenesisFiles(state)]
    if (files.some(({ validators, trustees }) => [...validators, ...trustees].some(isOwn))) return undefined

    const elections = this.#listOwnElections().map(({ draft: { uuid, name } }) => ({ uuid, name }))
    return { count: elections.length, elections: elections.slice(0, MAX_WAITING_ELECTIONS) }
  }

  #listStopHarms(survey: Survey & { readonly self: number }, vitals: Vitals): readonly string[] {
    if (vitals.isCatchingUp) return ['It is catching up, so it does not know who needs it.']
    const state = this.#dependencies.chain.state()
    const { servers, self } = survey
    const elections = listDependentElections(survey, self)
    const ceremonies = this.#listOwnElections()
      .filter((record) => isDraft(record) && electionCeremony(state, record.draft.uuid)?.step !== 'done')
      .map(({ draft }) => draft)
    // The task `retired` gives the same advice. No other node replaces such a key if a trustee fails.
    const kept = this.findRetirement(vitals)?.elections ?? []
    const nameAll = (named: readonly { readonly name: string }[]): string =>
      formatNames([...new Set(named.map(({ name }) => `"${name}"`))])

    const harms: string[] = []
    const canSpare = ({ validators }: Genesis): boolean =>
      canSpareForBlocks(reseatServers(servers, validators, 'no'), self)
    if (vitals.isValidator && vitals.validators.length === vitals.quorum)
      harms.push('A network of this size needs every validator, so ballots wait during any stop.')
    else if (!canSpareForBlocks(servers, self))
      harms.push('Without it, too few validators are known to vote and to reach each other.')
    else if (!listComingGenesisFiles(state).every(canSpare))
      harms.push('Without it, too few validators are left when a decided change takes effect.')
    if (elections.length > 0)
      harms.push(`Without it, too few trustees are known to count ${nameAll(elections)}.`)
    else if (kept.length > 0)
      harms.push(`It has left the network, but its key is needed to count ${nameAll(kept)}.`)
    if (ceremonies.length > 0) harms.push(`It is helping to make the key of ${nameAll(ceremonies)}.`)
    if (this.#isLiveCopy()) harms.push('It is a live copy of the only validator, whose results wait for it.')
    return harms
  }

  /** Includes elections whose ceremony has left this trustee out, because an exchange has its own ceremony. */
  #listOwnElections(): readonly ElectionRecord[] {
    const { trustee } = this.#keys
    const records = liveElections(this.#dependencies.chain.state())
    return records.filter(({ draft }) => trustee !== undefined && trusteePlace(draft, trustee) !== undefined)
  }

  /** Whether the only validator has this node in its settings, or may have. */
  #isLiveCopy(): boolean {
    const { chain, transport } = this.#dependencies
    const { validators } = nextGenesisOf(chain.state())
    const [peer] = validatorsForGossip(validators).peers
    if (validators.length > 1 || peer === undefined || peer === transport.self) return false
    if (this.#listMembers().peers.has(transport.self)) return false
    return this.links.collectRows().get(peer)?.links.includes(transport.self) ?? true
  }

  #listMembers(): Members {
    const state = this.#dependencies.chain.state()
    const of = state.inside.amendments
    if (this.#members?.of !== of) this.#members = { of, members: listMembers(state) }
    return this.#members.members
  }
}

function nextGenesisOf(state: State): Genesis {
  return genesisAt(state, state.head.height + 1)
}

/** Lists the amended genesis files that the decided changes will bring. */
function listComingGenesisFiles(state: State): readonly Genesis[] {
  const coming = state.inside.amendments.filter(({ measure }) => measure.from > state.head.height + 1)
  return coming.map(({ measure }) => genesisAt(state, measure.from))
}
