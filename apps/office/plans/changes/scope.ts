/** Finds the elections that a change is about. */

import {
  type CertifiedPoll,
  type Client,
  haveSameQuestions,
  latestCopy,
  readSeries,
  unlessUnknown,
} from '../../../../client/index.ts'
import {
  closingOf,
  companionOf,
  type ElectionRecord,
  faultOfChange,
  hasResult,
  isBeforeCount,
  isRoster,
  isSeriesId,
  membershipOf,
  type PlanChange,
  pollIdIn,
  type Withdrawal,
} from '../../../../core/ledger/index.ts'
import { pollOf } from '../../reading/chain/polls.ts'
import { namesOn } from '../../reading/drafts/labels.ts'
import type { ProposedChange } from './requests.ts'

/** Returns an election, or the members of a poll or series as last corrected. */
export async function electionsOf(client: Client, id: string): Promise<readonly ElectionRecord[]> {
  if (isSeriesId(id)) {
    const { members } = await readSeries(client.election, id)
    return members.map(({ read }) => read.record)
  }
  const poll = await pollOf(client, id)
  return poll === undefined ? [(await client.election(id)).record] : holdersIn(client, poll)
}

function holdersIn(client: Client, { electorates }: CertifiedPoll): Promise<readonly ElectionRecord[]> {
  return Promise.all(
    electorates.map(async ({ read }) => (await latestCopy(client.election, read)).read.record),
  )
}

/** Returns the first election in a chain of corrected copies. */
export async function readOrigin(
  client: Pick<Client, 'election'>,
  record: ElectionRecord,
): Promise<ElectionRecord> {
  const { corrects } = companionOf(record)
  return corrects === undefined ? record : readOrigin(client, (await client.election(corrects)).record)
}

/** The elections that one request can name: all members of a poll, series or meeting, or one election. */
export type ElectionFamily = Pick<ChangeScope, 'all' | 'isPoll'>

/** Reads the family of the election, poll or series with this id. */
export async function readFamily(client: Client, id: string): Promise<ElectionFamily> {
  const named = await electionsOf(client, id)
  if (named.length > 1) return { all: named, isPoll: !isSeriesId(id) }
  const origin = await readOrigin(client, named[0]!)
  const member = membershipOf(origin)
  const members = member
    ? await electionsOf(client, member.id)
    : await electoratesWith(client, origin.draft.uuid)
  // A copy without a roll, or an election that is corrected, holds no place among the members.
  const isMember = members?.some(({ draft }) => draft.uuid === named[0]!.draft.uuid)
  return isMember ? { all: members!, isPoll: member === undefined } : { all: named, isPoll: false }
}

export interface ChangeScope {
  /** The chosen election, or all ballot papers of the chosen series. A roster brings its motions. */
  readonly own: readonly ElectionRecord[]
  /** All groups of its poll or all papers of its series. They share their closing. */
  readonly all: readonly ElectionRecord[]
  readonly isPoll: boolean
}

/** Reads the elections that belong with `own`. Throws if one cannot be read, so that no change misses it. */
export async function scopeOf(client: Client, own: readonly ElectionRecord[]): Promise<ChangeScope> {
  const alone = { own, all: own, isPoll: false }
  if (own.length !== 1) return alone
  const record = own[0]!
  if (membershipOf(record)?.series.kind === 'meeting' && !isRoster(record)) return alone
  const family = await readFamily(client, record.draft.uuid)
  if (!isRoster(record)) return family.all.length > 1 ? { own, ...family } : alone
  const all = [
    record,
    ...family.all.slice(1).filter((one) => isBeforeCount(one) && isChangeable(one, Date.now())),
  ]
  return { ...alone, own: all, all }
}

/** Returns the electorates of an election's poll; undefined if it is in none, or only looks like it. */
export async function electoratesWith(
  client: Client,
  uuid: string,
): Promise<readonly ElectionRecord[] | undefined> {
  const id = pollIdIn(uuid)
  if (id === undefined) return undefined
  const poll = await unlessUnknown(client.poll(id))
  if (poll === undefined) return undefined
  const firsts = await Promise.all(poll.electorates.map(({ read }) => readOrigin(client, read.record)))
  return firsts.some(({ draft }) => draft.uuid === uuid) ? holdersIn(client, poll) : undefined
}

export function isChangeable(record: ElectionRecord, now: number): boolean {
  return !hasResult(record) && faultOfChange(record, { kind: 'cancel' }, now) === undefined
}

/** Returns the elections that must change together. Only a ballot paper has its own text and candidates. */
export function affectedBy(
  kind: PlanChange['kind'],
  { own, all, isPoll }: ChangeScope,
): readonly ElectionRecord[] {
  return !isPoll && (kind === 'cancel' || kind === 'withdraw') ? own : all
}

/** An answer, a list or a candidate on a list, with its withdrawal from each election that has it. */
export interface WithdrawableCandidate {
  readonly id: string
  readonly name: string
  readonly wishes: readonly (ProposedChange & { readonly change: Withdrawal })[]
}

/** Lists the candidates. A poll's electorates share one ballot, but two papers can have two of one name. */
export function candidatesOf(
  records: readonly ElectionRecord[],
  isPoll: boolean,
): readonly WithdrawableCandidate[] {
  const all = new Map<string, WithdrawableCandidate>()
  const isOneBallot = isPoll && haveSameQuestions(records)
  for (const record of records)
    for (const [question, { answers }] of record.draft.questions.entries())
      for (const [answer, row] of answers.entries())
        for (const [i, name] of namesOn([row].flat()).entries()) {
          const change: Withdrawal = {
            kind: 'withdraw',
            question,
            answer,
            ...(i > 0 && { candidate: i - 1 }),
          }
          const id = [isOneBallot ? 'all' : record.draft.uuid, question, answer, change.candidate].join()
          all.set(id, { id, name, wishes: [...(all.get(id)?.wishes ?? []), { record, change }] })
        }
  return [...all.values()]
}

/** What a registrar wants to happen to some elections. */
export type ChangeIntent =
  | { readonly kind: 'cancel' | 'close' }
  | { readonly kind: 'move'; readonly to: number }
  | { readonly kind: 'withdraw'; readonly candidate: WithdrawableCandidate }

/** Returns the change that an intent means in each election. */
export function wishesOf(
  records: readonly ElectionRecord[],
  intent: ChangeIntent,
): readonly ProposedChange[] {
  if (intent.kind === 'withdraw') return intent.candidate.wishes
  if (intent.kind === 'move')
    return records.map((record) => ({ record, change: { ...intent, from: closingOf(record) } }))
  return records
    .filter((record) => intent.kind === 'cancel' || records.length === 1 || !isRoster(record))
    .map((record) => ({ record, change: { kind: intent.kind } }))
}
