/**
 * Decides what a trustee loses if it forgets the months before a given one, and whether it may
 * (docs/guides/forgetting.md).
 *
 * The plan judges an election by its status, because registrars can move a closing. Any finalised block of
 * the first kept month or later is recent enough for this: a later draft cannot close before that block, and
 * an election that has ended stays so.
 */

import { memberOf } from '../../../client/group/member.ts'
import { minOf } from '../../../core/base/collections.ts'
import { unique, without } from '../../../core/base/lists.ts'
import { shell } from '../../../core/base/shell.ts'
import { exchangeIn } from '../../../core/election/exchange/exchange.ts'
import { fewestToBlock } from '../../../core/election/tally/result.ts'
import { canOpenOnlineBallots } from '../../../core/ledger/record/secrecy.ts'
import {
  type ElectionStatus,
  hasEnded,
  hasEndedWithoutResult,
  hasResult,
  isDraft,
  statusOf,
  type WithStatus,
} from '../../../core/ledger/record/status.ts'
import { trusteePlace } from '../../../core/ledger/record/trustees.ts'
import type { ElectionWithCeremony } from '../../../core/ledger/types.ts'
import {
  deriveCeremonySecrets,
  hasPublishedStep,
  type SecretHolder,
} from '../../../node/keys/trustee/dkg-secrets.ts'
import { formatMonth, type MonthKey, timeToMonthNumber } from '../../../node/keys/trustee-months.ts'
import { deriveTrusteePublicKey } from '../../../node/keys/trustee-secrets.ts'
import { oneLine } from '../base/format/text.ts'
import type { ChainView } from './chain-view.ts'

/**
 * What becomes of the trustee's share of an election:
 * - `forgotten`: it is destroyed.
 * - `needed`: its month cannot be forgotten yet.
 * - `later`: it stays, because its month is kept.
 * - `seed`: it stays, because it was made with the seed.
 * - `unknown`: no key of this home fits it. While the election needs that key, nothing can be forgotten,
 *   because the operator would then destroy the older backup that has it.
 */
export type ShareOutcome = 'forgotten' | 'needed' | 'later' | 'seed' | 'unknown'

export interface PlannedElection {
  readonly uuid: string
  readonly name: string
  readonly status: ElectionStatus
  /** The month of the drafted closing, such as `2031-03`. */
  readonly month: string
  readonly fate: ShareOutcome
  /** Why the trustee still needs the key. */
  readonly need: string | undefined
  readonly hasReturnCodes: boolean
  /** The ballots are safe once `enough` of the `members`, or one mandatory trustee, have forgotten. */
  readonly holders: { readonly enough: number; readonly members: number; readonly mandatory: number }
}

export interface ForgetPlan {
  /** The first month that the trustee has now, and the first one that it keeps. */
  readonly from: number
  readonly before: number
  /** The latest value of `before` that is allowed. If it is `from`, nothing can be forgotten. */
  readonly latest: number
  readonly height: number
  /** The elections in which the trustee has a share or may get one, in the order of their drafts. */
  readonly elections: readonly PlannedElection[]
  /** The absent elections that the operator has given up, and that would otherwise be obstacles. */
  readonly givenUp: readonly string[]
  /** Why the trustee may not forget. Empty if it may. */
  readonly obstacles: readonly ForgetObstacle[]
}

export interface ForgetObstacle {
  readonly code: 'month-not-over' | 'chain-behind' | 'key-needed'
  readonly detail: string
}

export interface ForgetRequest {
  /** Default: the latest month that is allowed. */
  readonly before?: number | undefined
  /** The uuids of elections that the network does not have, and that will never be held. */
  readonly giveUp: readonly string[]
  readonly now: number
  /** The uuids of the elections that the trustee's own records name. */
  readonly recorded: readonly string[]
}

/** An election in which the trustee has a part. */
interface Share extends Omit<PlannedElection, 'month' | 'fate' | 'need'> {
  readonly month: number
  readonly source: 'month' | 'seed' | 'unknown'
  /** For an exchange with a result, the uuid of the election whose tickets its key opens. */
  readonly serves: string | undefined
  /** Whether the registrars can still open its sealed ballots. */
  readonly isSealed?: boolean
}

const ELSEWHERE =
  'No key of this home fits it, so destroy no backup: an older one may have its key. ' +
  'Restore that backup, or wait until the election has ended'

/** Makes the plan. Changes nothing, and throws if the view cannot read an election. */
export async function planForgetting(
  holder: SecretHolder & { readonly months: MonthKey },
  view: ChainView,
  wish: ForgetRequest,
): Promise<ForgetPlan> {
  const statuses = new Map<string, WithStatus>()
  const shares: Share[] = []
  const publicKey = deriveTrusteePublicKey(holder.seed)
  for await (const election of view.elections()) {
    statuses.set(election.record.draft.uuid, { status: statusOf(election.record) })
    const index = trusteePlace(election.record.draft, publicKey)
    const part = index === undefined ? undefined : findShare(holder, index, election)
    if (part) shares.push({ ...part, isSealed: canOpenOnlineBallots(election.record, view.time) })
  }

  const isGivenUp = (uuid: string): boolean => !statuses.has(uuid) && wish.giveUp.includes(uuid)
  const needs = shares.map((share) => explainNeed(share, statuses, isGivenUp))
  const missing = without(wish.recorded, statuses)
  const unexplained = missing.filter((uuid) => !isGivenUp(uuid))

  const from = holder.months.month
  const limit = minOf(
    shares.filter((_, i) => needs[i] !== undefined),
    ({ month }) => month,
    timeToMonthNumber(Math.min(wish.now, view.time)),
  )
  const elsewhere = shares.flatMap(({ uuid, source }, i) =>
    source === 'unknown' && needs[i] !== undefined ? keyNeeded(uuid, `${needs[i]}. ${ELSEWHERE}`) : [],
  )
  const latest = unexplained.length + elsewhere.length > 0 ? from : Math.max(from, limit)

  const { before = latest } = wish
  const elections = shares.map(({ source, serves: _, isSealed: __, ...share }, i): PlannedElection => {
    const affected = needs[i] === undefined ? 'forgotten' : 'needed'
    const fate = source !== 'month' ? source : share.month < before ? affected : 'later'
    return { ...share, month: formatMonth(share.month), fate, need: needs[i] }
  })
  const served = shares.flatMap(({ serves }, i) => (elections[i]!.fate === 'forgotten' && serves) || [])

  const obstacles = [
    ...findTimeObstacles(before, wish.now, view),
    ...elsewhere,
    ...elections.flatMap(({ uuid, fate, need }) => (fate === 'needed' ? keyNeeded(uuid, need!) : [])),
    ...unexplained.map((uuid) =>
      keyNeeded(uuid, `the trustee has answered its key ceremony, but the network lacks it. ${giveUp(uuid)}`),
    ),
  ]
  const givenUp = unique([...missing, ...served].filter(isGivenUp))
  return { from, before, latest, height: view.height, elections, givenUp, obstacles }
}

/** Returns undefined if the trustee has no share and will get none, or has forgotten it already. */
function findShare(holder: SecretHolder, index: number, election: ElectionWithCeremony): Share | undefined {
  const { record, ceremony } = election
  const { uuid, name, closesAt, questions, trusteeThreshold } = record.draft
  const source = findSource(holder, index, election)
  const members = ceremony.members.length
  const enough = fewestToBlock(members, trusteeThreshold)
  return (
    source && {
      uuid,
      name,
      status: statusOf(record),
      month: timeToMonthNumber(closesAt),
      source,
      serves: hasResult(record) ? exchangeIn(questions)?.election : undefined,
      hasReturnCodes: record.returnKey !== undefined,
      holders: { enough, members, mandatory: ceremony.mandatory.length },
    }
  )
}

function findSource(
  holder: SecretHolder,
  index: number,
  election: ElectionWithCeremony,
): Share['source'] | undefined {
  const secrets = hasPublishedStep(election, index)
    ? deriveCeremonySecrets(holder, index, election)
    : undefined
  if (secrets?.ok === false && secrets.error.code !== 'forgotten') return 'unknown'
  // A draft can still get a new attempt at its ceremony, which takes the month key.
  if (isDraft(election.record)) return 'month'
  return secrets?.ok ? secrets.value.source : undefined
}

/** Says why the trustee still needs an election's month key; undefined if it does not. */
function explainNeed(
  share: Share,
  statuses: ReadonlyMap<string, WithStatus>,
  isGivenUp: (uuid: string) => boolean,
): string | undefined {
  const { source, status, serves } = share
  if (source === 'seed') return undefined
  if (!hasEnded(share)) return `it is not counted yet (${status})`
  if (share.isSealed) return 'its sealed ballots can be opened until its result is declared'
  if (serves === undefined || hasEnded(statuses.get(serves)) || isGivenUp(serves)) return undefined
  // An exchange can be over before its election is drafted.
  const state = statuses.has(serves) ? 'is not counted yet' : `is not drafted yet. ${giveUp(serves)}`
  return `it is the exchange for ${serves}, whose tickets it opens, and that election ${state}`
}

function findTimeObstacles(
  before: number,
  now: number,
  { height, time }: ChainView,
): readonly ForgetObstacle[] {
  const last = formatMonth(before - 1)
  if (timeToMonthNumber(now) < before)
    return [{ code: 'month-not-over', detail: `${last} is not over yet in UTC` }]
  if (timeToMonthNumber(time) >= before) return []

  const detail =
    `the newest known block, ${height}, is of ${formatMonth(timeToMonthNumber(time))}, so more elections may close in ` +
    `${last}. Check the clock, and let the node catch up or name other peers with --peer`
  return [{ code: 'chain-behind', detail }]
}

function keyNeeded(uuid: string, why: string): ForgetObstacle {
  return { code: 'key-needed', detail: `election ${uuid} needs its key: ${why}` }
}

function giveUp(uuid: string): string {
  return shell`If it will never be held, add --give-up ${uuid}`
}

/** An election that needs a trustee's key. */
export interface KeyNeed {
  readonly uuid: string
  /** Names the election, and says what it needs the key for. */
  readonly text: string
  /** Whether a key ceremony is still to come or to end. A removed key cannot take part. */
  readonly isCeremony: boolean
}

/** Lists the elections that need a trustee's key, for a change of keys. */
export async function listKeyNeeds(
  trustee: Uint8Array,
  view: ChainView,
  wish: Pick<ForgetRequest, 'giveUp' | 'recorded'>,
): Promise<readonly KeyNeed[]> {
  const drafted = new Set<string>()
  const served: string[] = []
  const needs: KeyNeed[] = []
  for await (const election of view.elections()) {
    const { record, ceremony, uuid, title, isVotedOn } = memberOf(election)
    drafted.add(uuid)
    if (trusteePlace(record.draft, trustee) === undefined) continue
    // An exchange's key opens tickets until the end of its election, which must have the same trustees.
    const exchange = exchangeIn(record.draft.questions)
    if (exchange && !hasEndedWithoutResult(record)) served.push(exchange.election)
    if (hasEnded(record) && !canOpenOnlineBallots(record, view.time)) continue

    const isMaking = isDraft(record) && ceremony.step !== 'done'
    const need = isMaking ? 'is making its key' : isVotedOn ? 'is not counted yet' : 'can get further motions'
    needs.push({ uuid, text: `"${oneLine(title)}" (${uuid}) ${need}`, isCeremony: isMaking || !isVotedOn })
  }

  const listAbsent = (uuids: readonly string[], why: string, isCeremony: boolean): readonly KeyNeed[] =>
    uuids
      .filter((uuid) => !drafted.has(uuid) && !wish.giveUp.includes(uuid))
      .map((uuid) => ({ uuid, text: `${uuid} ${why}. ${giveUp(uuid)}`, isCeremony }))
  return [
    ...needs,
    ...listAbsent(served, 'has an exchange, but is not drafted yet', true),
    ...listAbsent(wish.recorded, 'had a key ceremony, but the network lacks it', false),
  ]
}
