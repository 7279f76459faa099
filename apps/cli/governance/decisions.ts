/**
 * Describes the validators' decisions as text and as JSON. The output shows names instead of keys, and gives
 * deadlines as block heights.
 */

import { heightText } from '../../../client/governance/intent.ts'
import { lastHeightOfMotion } from '../../../client/governance/measure-summary.ts'
import { isVacancy } from '../../../client/governance/vacancy.ts'
import { certifiedGenesis } from '../../../client/queries/offices.ts'
import type { CertifiedGenesis, CertifiedGovernance } from '../../../client/types.ts'
import { unreachable } from '../../../core/base/assert.ts'
import { equalBytes, toHex } from '../../../core/base/bytes.ts'
import { groupBy } from '../../../core/base/collections.ts'
import { collect } from '../../../core/base/lists.ts'
import { maxFaulty, quorum } from '../../../core/base/quorum.ts'
import { lastArgument, shell } from '../../../core/base/shell.ts'
import { durationText, listText } from '../../../core/base/text.ts'
import {
  findOvertakenAmendments,
  isSame,
  noticeBlocks,
} from '../../../core/ledger/governance/measure-rules.ts'
import { RELEASE } from '../../../core/ledger/kinds/release.ts'
import { APPROVAL_NOTICES } from '../../../core/ledger/limits.ts'
import { newestOf } from '../../../core/ledger/protocol-version.ts'
import {
  type Amended,
  type Amendment,
  amendedAt,
  holdersOf,
  SETTLED_AHEAD,
} from '../../../core/ledger/state/amendments.ts'
import type { Conviction } from '../../../core/ledger/state/evidence-ssz.ts'
import type { OpenMotion } from '../../../core/ledger/state/governance-ssz.ts'
import {
  canTakeEffectEarly,
  type Measure,
  OFFICES,
  type OfficeChange,
} from '../../../core/ledger/state/measure.ts'
import type { Genesis, Parameters } from '../../../core/ledger/types.ts'
import type { Card } from '../../../node/home/card.ts'
import type { Home } from '../../../node/keys/files/home-keys.ts'
import { localTime } from '../../office/base/format/local-time.ts'
import { indent, oneLine } from '../../office/base/format/text.ts'
import { includesBytes, joinLines } from '../../office/base/lists.ts'
import type { ConnectionOptions, NetworkConnection } from '../../office/network/connection.ts'
import { nameOf } from '../../office/network/party-names.ts'
import type { SigningKey } from '../../office/network/session.ts'
import type { CommandContext } from '../context.ts'
import { headed } from '../wording.ts'

export interface GovernanceState {
  readonly read: CertifiedGovernance
  readonly genesis: CertifiedGenesis
  readonly convictions: readonly Conviction[]
  readonly network: Amended
  /** The genesis file after all decisions, also those that are not in force yet. */
  readonly decided: Genesis
}

export async function readGovernanceState({ client, trust }: NetworkConnection): Promise<GovernanceState> {
  const { convictions } = await client.validators()
  const read = await client.governance()
  const network = { genesis: trust.genesis, inside: { amendments: read.amendments } }
  const genesis = certifiedGenesis(trust.genesis, read)
  return { read, genesis, convictions, network, decided: genesis.at(Number.POSITIVE_INFINITY) }
}

export interface DecideOptions extends ConnectionOptions {
  readonly timeout: number
  /** The command with which the other validators approve, if it is not `governance approve`. */
  readonly approval?: string
}

/** A command that acts with the key of a seated validator. */
export interface ValidatorSession {
  readonly connection: NetworkConnection
  readonly validator: SigningKey
  /** The state that the operator sees. */
  readonly state: GovernanceState
  readonly home: Home
  readonly options: DecideOptions
  readonly context: CommandContext
}

/** Returns who joins and leaves by a motion or a decision. */
export function changesIn({ measure }: { readonly measure: Measure }): readonly OfficeChange[] {
  return measure.kind === 'offices' ? measure.changes : []
}

/** Returns one line for each address in a measure. */
export function addressLines(measure: Measure): readonly string[] {
  return collect(changesIn({ measure }), ({ joining }) =>
    joining?.addresses.map((address) => `address of ${joining.name}: ${address}`),
  )
}

/** Says how long a quiet network takes for so many blocks. */
export function blocksText(blocks: number, { genesis }: GovernanceState): string {
  return durationText(blocks * genesis.next.parameters.heartbeatMs)
}

/** Whether a card holds its office at a height, in place of the named party. A seat may await its acceptance. */
export function hasJoined(
  card: Card,
  inPlaceOf: string | undefined,
  { network, read }: GovernanceState,
  height: number = Number.POSITIVE_INFINITY,
): boolean {
  const amendments = read.amendments.map((amendment) => ({ ...amendment, isAccepted: true }))
  const holders = holdersOf(amendedAt(network.genesis, amendments, height), card.office)
  const others = holders.filter(({ publicKey }) => toHex(publicKey) !== card.publicKey)
  return others.length < holders.length && others.every(({ name }) => name !== inPlaceOf)
}

export function governanceJson(state: GovernanceState): object {
  const { height, keys, governance } = state.read
  const { version, upgrade, motions } = governance
  return {
    height,
    protocol: version,
    knownTo: newestOf(RELEASE),
    upgrade: upgrade && { protocol: upgrade.version, from: upgrade.from, decidedAt: upgrade.decided },
    coming: listComing(state).map((amendment) => decidedView(amendment, state)),
    convicted: listConvicted(state),
    needed: quorum(keys.length),
    motions: motions.map((motion) => motionView(motion, state)),
  }
}

/** Returns the amendments that are decided but not yet in force. */
function listComing({ read }: GovernanceState): readonly Amendment[] {
  return read.amendments.filter(({ measure }) => measure.from > read.height)
}

/** Returns the validators that signed conflicting messages, and so can no longer take part in decisions. */
function listConvicted(state: GovernanceState) {
  return state.convictions
    .filter(({ validator }) => includesBytes(state.read.keys, validator))
    .map(({ validator, slot, evidence, height }) => ({
      name: nameOf(state.genesis, 'validator', validator),
      publicKey: toHex(validator),
      contradictedAt: slot.height,
      evidence: toHex(evidence),
      convictedAt: height,
    }))
}

type Decided = ReturnType<typeof decidedView>

function decidedView({ measure, decided, isAccepted }: Amendment, state: GovernanceState) {
  const changes = isAccepted ? [] : changesIn({ measure })
  // A new validator must accept its seat before a deadline; otherwise the decision lapses.
  const joining = changes.find(({ office }) => office === 'validator')?.joining
  const awaits = joining && { name: joining.name, until: measure.from - SETTLED_AHEAD }
  return { ...measureView(measure, state), decidedAt: decided, awaits }
}

function motionView({ id, measure, approvals }: OpenMotion, state: GovernanceState) {
  const { read, genesis } = state
  const named = (hasApproved: boolean): readonly string[] =>
    read.keys.flatMap((key, i) =>
      approvals.includes(i) === hasApproved && !isConvicted(state, key)
        ? nameOf(genesis, 'validator', key)
        : [],
    )

  return {
    id: toHex(id),
    ...measureView(measure, state),
    until: lastHeightOfMotion(measure, genesis.next, read),
    approved: named(true),
    missing: named(false),
  }
}

function measureView(measure: Measure, state: GovernanceState) {
  return {
    what: measure.kind,
    measure: measureText(measure, state),
    from: measure.from,
    isLatest: canTakeEffectEarly(measure) || undefined,
    changes:
      measure.kind === 'offices'
        ? measure.changes.map(({ office, leaving, joining, isRotation }) => ({
            office,
            isRotation,
            leaving: leaving && { name: nameOf(state.genesis, office, leaving), publicKey: toHex(leaving) },
            joining: joining && {
              name: joining.name,
              publicKey: toHex(joining.publicKey),
              addresses: joining.addresses.length > 0 ? joining.addresses : undefined,
            },
          }))
        : undefined,
  }
}

/** Describes a measure without its height, for example `City of Athens joins as validator and trustee`. */
export function measureText(measure: Measure, state: GovernanceState): string {
  switch (measure.kind) {
    case 'upgrade':
      return `protocol version ${measure.version}`
    case 'offices':
      // Name each party only once, even if it joins or leaves several offices.
      return [...groupBy(measure.changes, (change) => whoText(change, state))]
        .map(
          ([who, changes]) =>
            `${who} as ${listText(changes.map(({ office }) => office))}${reasonText(changes, state)}`,
        )
        .join('; ')
    case 'parameters':
      return Object.entries(measure.values)
        .map(([name, value]) => `${name} ${value}`)
        .join(', ')
    case 'addresses':
      return `the addresses of ${nameOf(state.genesis, 'validator', measure.validator)}`
    case 'removeFile':
      return `the removal of a file of election ${measure.uuid}, because of "${oneLine(measure.reason)}"`
    case 'liftHold': {
      const { uuid, holder, reason } = measure
      const [name = toHex(holder).slice(0, 16)] = OFFICES.flatMap(
        (office) => state.genesis.nameOf(office, holder) ?? [],
      )
      return `the lifting of the hold of ${name} on election ${uuid}, because of "${oneLine(reason)}"`
    }
    default:
      return unreachable(measure)
  }
}

function whoText({ office, leaving, joining }: OfficeChange, { genesis }: GovernanceState): string {
  if (leaving === undefined) return `${joining?.name} joins`
  const before = nameOf(genesis, office, leaving)
  if (joining === undefined) return `${before} leaves`
  if (isVacancy({ name: before, publicKey: leaving })) return `${joining.name} joins`
  return before === joining.name ? `${before} gets a new key` : `${joining.name} takes the place of ${before}`
}

/**
 * Returns a note on a rotation, or if a leaving validator was convicted of signing conflicting messages. That
 * note names the evidence, so that anybody can check it.
 */
function reasonText(changes: readonly OfficeChange[], { convictions }: GovernanceState): string {
  const conviction = convictions.find(({ validator }) =>
    changes.some(({ leaving }) => leaving !== undefined && equalBytes(leaving, validator)),
  )
  if (conviction === undefined)
    return changes.some(({ isRotation }) => isRotation) ? ' (the old key finishes its elections)' : ''
  const evidence = toHex(conviction.evidence)
  return ` (the old key contradicted itself at height ${conviction.slot.height}: evidence ${evidence})`
}

/** Says how long the network takes at most to reach height `at`, assuming that it keeps making blocks. */
function inTime(at: number, state: GovernanceState): string {
  const blocks = at - state.genesis.height
  return `in ${blocks} blocks, ${blocksText(blocks, state)} at most`
}

/** Says that a measure is decided, or how the others approve it. */
export function outcomeText(
  measure: Measure,
  state: GovernanceState,
  approval?: string,
  home = 'DIR',
): string {
  const { governance, amendments } = state.read
  const motion = governance.motions.find((open) => isSame(open.measure, measure))
  if (motion !== undefined) {
    const { measure: what, from, until, approved } = motionView(motion, state)
    const missing = quorum(state.read.keys.length) - approved.length
    const validatorsHave = missing === 1 ? 'One more validator has' : `${missing} more validators have`
    return joinLines(
      `Proposed: ${what}, ${whenText(motion.measure, state)}.`,
      measure.kind === 'upgrade' && switchText(from, state),
      `${validatorsHave} to approve it, ${deadlineText(until, state)}:`,
      `  ${approval ?? shell`psephos governance approve ${toHex(motion.id)} --home DIR`}`,
    )
  }

  if (measure.kind === 'addresses')
    return (
      `Published: ${measureText(measure, state)}.\n` +
      'If the node still runs with its old settings, restart it now. Then check it: ' +
      shell`psephos doctor --home ${home}`
    )

  const amendment = amendments.find((decided) => isSame(decided.measure, measure))
  if (amendment !== undefined) {
    const { measure: what, awaits } = decidedView(amendment, state)
    return joinLines(
      `Decided: ${what}, ${heightText(amendment.measure)}.`,
      awaits && awaitsText(awaits, state),
    )
  }

  const { upgrade } = governance
  if (upgrade === undefined) return governanceText(state, home)
  return (
    `Decided: protocol version ${upgrade.version}, from height ${upgrade.from} on. ` +
    `Every node needs a release that knows it by then.\n${switchText(upgrade.from, state)}`
  )
}

/** Says when an upgrade takes effect. It counts from now, because the last block can be as old as a rest. */
function switchText(from: number, { genesis }: GovernanceState): string {
  const time = Date.now() + (from - genesis.height) * genesis.next.parameters.heartbeatMs
  return `That is about ${localTime(time)}, or earlier if the network is busy.`
}

/** Names the height of a measure, and says when it comes. */
function whenText(measure: Measure, state: GovernanceState): string {
  return `${heightText(measure)}, ${inTime(measure.from, state)}`
}

/** Names the last height for an act, and says when it comes. */
function deadlineText(until: number, state: GovernanceState): string {
  return `up to height ${until}, ${inTime(until, state)}`
}

function awaitsText({ name, until }: NonNullable<Decided['awaits']>, state: GovernanceState): string {
  return (
    `${name} must accept ${deadlineText(until, state)}. ` +
    'Its node does so by itself when it runs and has caught up. Otherwise the whole decision lapses.'
  )
}

export function governanceText(state: GovernanceState, home = 'DIR'): string {
  const { height, governance } = state.read
  const { version, upgrade, motions } = governance
  const knownTo = newestOf(RELEASE)
  const versions = joinLines(
    `Protocol version ${version} holds at height ${height}.`,
    upgrade &&
      `Version ${upgrade.version} holds from height ${upgrade.from} on, ${inTime(upgrade.from, state)}; ` +
        `decided at height ${upgrade.decided}.`,
    upgrade &&
      upgrade.version > knownTo &&
      `This release only knows versions up to ${knownTo}: install a newer one before that height.`,
  )
  return [
    versions,
    ...headed(
      'Decided, and not in force yet:',
      listComing(state).map((amendment) => {
        const { measure, decidedAt, awaits } = decidedView(amendment, state)
        const decided = `${measure}, ${whenText(amendment.measure, state)}; decided at height ${decidedAt}`
        return indent(joinLines(decided, awaits && indent(awaitsText(awaits, state))))
      }),
    ),
    ...listConvicted(state).map(({ name, contradictedAt, evidence, convictedAt }) =>
      [
        `${name} contradicted itself at height ${contradictedAt}: ` +
          'it signed two conflicting statements, which an honest validator never does. The evidence is',
        `transaction ${evidence} in block ${convictedAt}.`,
        'Somebody else may have its key. It can no longer propose or approve decisions, ' +
          'but it still votes on blocks until the others decide that it leaves:',
        shell`  psephos governance propose leave --home ${home} ${lastArgument(name)}`,
      ].join('\n'),
    ),
    motions.length === 0 ? 'Nothing waits for approvals.' : 'Proposed, and waiting for approvals:',
    ...motions.map((openMotion) => indent(motionText(openMotion, state, home))),
  ].join('\n\n')
}

/** Describes everything that a validator agrees to when it approves the motion. */
export function proposalLines(motion: OpenMotion, state: GovernanceState): readonly string[] {
  const { measure } = motion
  const details = [
    ...changesIn(motion).flatMap(({ office, joining }) =>
      joining ? `key of ${joining.name} as ${office}: ${toHex(joining.publicKey)}` : [],
    ),
    ...addressLines(measure),
    ...overtakenLines(measure, state),
    ...noticeLines(measure, state),
  ]
  return [`${measureText(measure, state)}, ${heightText(measure)}`, ...details.map((line) => `  ${line}`)]
}

/** Says how long the notice of later decisions will last on a quiet network, if a measure stretches it. */
export function noticeLines(measure: Measure, { genesis }: GovernanceState): readonly string[] {
  if (measure.kind !== 'parameters') return []
  const { parameters: before, validators } = genesis.at(measure.from)
  const after = { ...before, ...measure.values }

  // A validator that is down lets each of its turns as the proposer time out.
  const noticeMs = (parameters: Parameters, down: number): number =>
    noticeBlocks({ parameters }) *
    (parameters.heartbeatMs + (down * parameters.roundTimeoutMs) / validators.length)
  const down = [0, Math.min(1, maxFaulty(validators.length))].find(
    (count) => noticeMs(after, count) > noticeMs(before, count),
  )
  if (down === undefined) return []
  return [
    `This stretches the notice from ${durationText(noticeMs(before, down))} to ` +
      `${durationText(noticeMs(after, down))} on a quiet network${down > 0 ? ' with one validator down' : ''}.`,
    'Every later decision waits at least that long, also the removal of a stolen key, and undoing this one.',
    `A later motion without --at waits ${durationText((1 + APPROVAL_NOTICES) * noticeMs(after, down))}.`,
  ]
}

/** Names the decisions that a measure would drop. */
export function overtakenLines(measure: Measure, state: GovernanceState): readonly string[] {
  return findOvertakenAmendments(state.network, measure).map(
    (amendment) =>
      `This drops the decision: ${measureText(amendment.measure, state)}, ${heightText(amendment.measure)}.`,
  )
}

function motionText(motion: OpenMotion, state: GovernanceState, home: string): string {
  const { id, until, approved, missing } = motionView(motion, state)
  const needed = quorum(state.read.keys.length) - approved.length
  return [
    ...proposalLines(motion, state),
    `  approved by ${listText(approved)}; ${needed} more needed of ${listText(missing)}`,
    `  ${deadlineText(until, state)}:`,
    shell`  psephos governance approve ${id} --home ${home}`,
  ].join('\n')
}

/** Whether a validator has signed conflicting messages. */
export function isConvicted({ convictions }: GovernanceState, key: Uint8Array): boolean {
  return convictions.some(({ validator }) => equalBytes(validator, key))
}
