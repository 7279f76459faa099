/** Gives a node's report its failure tolerance, and says whether the node can be stopped or deleted. */
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { isDraft } from '../../../core/ledger/record/status.ts'
import { trusteePlace } from '../../../core/ledger/record/trustees.ts'
import { genesisAt } from '../../../core/ledger/state/amendments.ts'
import { electionCeremony, governance, liveElections, type State } from '../../../core/ledger/state/state.ts'
import type { ElectionRecord, Genesis } from '../../../core/ledger/types.ts'
import type { PeerName, Transport } from '../../../network/types.ts'
import type { BlockSync } from '../../block-sync/block-sync.ts'
import type { Chain } from '../../chain/chain.ts'
import {
  findSameNode,
  isPeerOfValidator,
  validatorsForGossip,
} from '../../chain/validators/validator-peers.ts'
import type { ValidatorSets } from '../../chain/validators/validator-sets.ts'
import { judgeKey } from '../../home/key-standing.ts'
import type { Clock } from '../../system/time/clock.ts'
import type { Trustees } from '../../trustee/trustees.ts'
import { MAX_WAITING_ELECTIONS } from '../health/limits.ts'
import type { Vitals } from '../health/vitals.ts'
import { type LinkLoss, PeerLinks } from './links.ts'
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

/** How far a change of this node's keys has come (`keys/files/key-sets.ts`). The elections need an old key. */
export interface Rotation extends Retirement {
  /** `missing`: the validators have seated a key at this node, or will, and the node lacks that key. */
  readonly step: 'unproposed' | 'proposed' | 'decided' | 'done' | 'missing'
  /** For a motion or decision, the latest height at which the new keys apply. */
  readonly from?: number
}

interface OwnKeys {
  readonly validatorSets: Pick<ValidatorSets, 'ownKeys'>
  readonly trustees: Pick<Trustees, 'list'>
}

interface Dependencies {
  readonly transport: Transport
  readonly clock: Clock
  readonly chain: Pick<Chain, 'state'>
  readonly sync: Pick<BlockSync, 'isPeerANode'>
  /** Returns the peers of the settings. */
  readonly peers: () => readonly string[]
  readonly maySign: () => boolean
  readonly releases?: { readonly isHistoryNeeded: boolean } | undefined
}

export class ToleranceMonitor {
  readonly links: PeerLinks
  readonly #keys: OwnKeys
  readonly #dependencies: Dependencies
  readonly #members = new WeakMap<object, Members>()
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
    this.links = new PeerLinks(() => this.#findPresentTrustee(), {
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
    const validators = judgeValidators(vitals, { ...survey, ...tolerance }, (key) => this.#lastLoss(key))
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

  #lastLoss(publicKey: string): LinkLoss | undefined {
    const peer = this.#listMembers().validators.get(publicKey)?.peer
    return peer === undefined ? undefined : this.links.lastLoss(peer)
  }

  /** Returns the key of this node's trustee in office, or else of its oldest one. */
  #findPresentTrustee(): Uint8Array | undefined {
    const own = this.#keys.trustees.list().map(({ publicKey }) => publicKey)
    const { trustees } = nextGenesisOf(this.#dependencies.chain.state())
    return own.findLast((key) => trustees.some(({ publicKey }) => equalBytes(publicKey, key))) ?? own[0]
  }

  /** Returns undefined unless this node was a validator, and has lost all its offices for good. */
  findRetirement(vitals: Vitals): Retirement | undefined {
    const state = this.#dependencies.chain.state()
    const { validatorSets, trustees } = this.#keys
    const own = new Set(
      [...validatorSets.ownKeys, ...trustees.list().map(({ publicKey }) => publicKey)].map(toHex),
    )
    const wasValidator = [...own].some((key) => this.#listMembers().validators.has(key))
    if (vitals.isCatchingUp || !wasValidator || this.findRotation(vitals)?.step === 'missing')
      return undefined

    const files = [nextGenesisOf(state), ...listComingGenesisFiles(state)]
    const holders = files.flatMap((file) => [...file.validators, ...file.trustees])
    if (holders.some(({ publicKey }) => own.has(toHex(publicKey)))) return undefined
    return nameElections(this.#listOwnElections())
  }

  /** Returns undefined if this node has one key set that fits the chain, or if it has left the network. */
  findRotation({ isCatchingUp }: Vitals): Rotation | undefined {
    const { chain, transport } = this.#dependencies
    const [state, { ownKeys }] = [chain.state(), this.#keys.validatorSets]
    if (isCatchingUp || ownKeys.length === 0) return undefined

    const { motions } = governance(state)
    const standings = ownKeys.map((publicKey) => judgeKey(publicKey, state, state.head.height, motions))
    const pending =
      standings.find(({ is }) => is === 'decided') ?? standings.find(({ is }) => is === 'proposed')
    const inOffice = this.#findPresentTrustee()
    const kept = nameElections(this.#listOwnElections((key) => key !== inOffice))
    if (ownKeys.length > 1 && pending !== undefined && 'measure' in pending)
      return { ...kept, step: pending.is, from: pending.measure.from }

    const seat = genesisAt(state, Number.POSITIVE_INFINITY).validators.find((validator) =>
      isPeerOfValidator(validator, transport.self),
    )
    if (seat !== undefined && !ownKeys.some((publicKey) => equalBytes(publicKey, seat.publicKey)))
      return { ...kept, step: 'missing' }
    if (ownKeys.length === 1 || !standings.some(({ is }) => is === 'seated')) return undefined
    return { ...kept, step: standings.at(-1)?.is === 'unused' ? 'unproposed' : 'done' }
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
    // A node that changes its keys stays the same server.
    const canSpare = ({ validators }: Genesis): boolean => {
      const seats = validators.map((seat) => findSameNode(nextGenesisOf(state).validators, seat) ?? seat)
      return canSpareForBlocks(reseatServers(servers, seats, 'no'), self)
    }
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
    if (this.#dependencies.releases?.isHistoryNeeded)
      harms.push('Its peers still fetch the history, and no other node is known to have all of it.')
    return harms
  }

  /** Includes elections whose ceremony has left this trustee out, because an exchange has its own ceremony. */
  #listOwnElections(isWanted: (key: Uint8Array) => boolean = () => true): readonly ElectionRecord[] {
    const keys = this.#keys.trustees
      .list()
      .map(({ publicKey }) => publicKey)
      .filter(isWanted)
    if (keys.length === 0) return []
    const records = liveElections(this.#dependencies.chain.state())
    return records.filter(({ draft }) => keys.some((key) => trusteePlace(draft, key) !== undefined))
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
    return this.#members.getOrInsertComputed(state.inside.amendments, () => listMembers(state))
  }
}

function nameElections(records: readonly ElectionRecord[]): Retirement {
  const first = records.slice(0, MAX_WAITING_ELECTIONS)
  return { count: records.length, elections: first.map(({ draft: { uuid, name } }) => ({ uuid, name })) }
}

function nextGenesisOf(state: State): Genesis {
  return genesisAt(state, state.head.height + 1)
}

/** Lists the amended genesis files that the decided changes will bring. */
function listComingGenesisFiles(state: State): readonly Genesis[] {
  const coming = state.inside.amendments.filter(({ measure }) => measure.from > state.head.height + 1)
  return coming.map(({ measure }) => genesisAt(state, measure.from))
}
