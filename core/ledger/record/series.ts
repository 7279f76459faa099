/**
 * Links the elections of a *series*, in which voters use the same voting codes: the ballot papers of one day,
 * or the motions of a meeting. A code gives unrelated public credentials in each member, because a
 * credential's secret depends on the uuid.
 *
 * A member's uuid is the series' id followed by the member's number. The id is a hash of the series and of
 * its administrator, registrars and trustees. The ledger refuses any other draft with such a uuid. So no
 * stranger can take the uuid of a later motion, and the administrator cannot give a motion other trustees.
 * If a seat of a meeting gets a successor, later motions have that successor, but keep the id.
 */
import { bigEndian, concat, toHex, utf8 } from '../../base/bytes.ts'
import { sha256 } from '../../crypto/hash.ts'
import { choicesIn } from '../../election/rules/choice.ts'
import type { ElectionSeries, PaperSeries } from '../../election/rules/provisions.ts'
import { isUuid } from '../../election/setup/election.ts'
import { base58Digits } from '../../election/voters/base58.ts'
import type { ElectionDraft } from '../types.ts'
import { companionOf, type WithCompanion } from './companion.ts'

const PREFIX = 'Set'
/** Length of the hash in base58 characters. With 164 bits, no attacker can find two series with one id. */
const HASH_LENGTH = 28
const NUMBER_LENGTH = 2
/** The digits of a member's number. They have one case, because uuids name folders on Windows and macOS. */
const DIGITS = '123456789ABCDEFG'

/** The fields of a draft that say who signs the roll and who can decrypt. */
export type Officers = Pick<
  ElectionDraft,
  'registrars' | 'registrarThreshold' | 'mandatoryTrustees' | 'trustees' | 'trusteeThreshold'
>

export interface Membership {
  readonly id: string
  readonly number: number
  readonly series: ElectionSeries
}

/** Returns a text that is the same for two elections exactly if the same parties hold their offices. */
export function officersText(administrator: Uint8Array, officers: Officers): string {
  const { registrars, registrarThreshold, mandatoryTrustees, trustees, trusteeThreshold } = officers
  const holders = [mandatoryTrustees, trustees].map((parties) => parties.map(({ publicKey }) => publicKey))
  const keys = [[administrator], registrars, ...holders].map((group) => group.map(toHex).sort())
  return JSON.stringify([keys, registrarThreshold, trusteeThreshold])
}

export function seriesId(
  networkId: Uint8Array,
  administrator: Uint8Array,
  officers: Officers,
  series: ElectionSeries,
): string {
  const members = series.kind === 'papers' ? listPaperAudiences(series) : series.motions
  const facts = JSON.stringify([officersText(administrator, officers), series.name, series.nonce, members])
  const hash = sha256(concat(utf8('psephos/series/1'), networkId, utf8(facts)))
  return PREFIX + base58Digits(bigEndian(hash), HASH_LENGTH)
}

function listPaperAudiences({ papers, audiences }: PaperSeries): readonly unknown[] {
  return papers.map((name, number) => [name, audiences?.[number]?.column, audiences?.[number]?.values])
}

export function memberUuid(id: string, number: number): string {
  return id + DIGITS.charAt(Math.floor(number / DIGITS.length)) + DIGITS.charAt(number % DIGITS.length)
}

/** Returns the uuids of all members that a series can have, by number. */
export function memberUuids(id: string, series: ElectionSeries): readonly string[] {
  const length = series.kind === 'papers' ? series.papers.length : 1 + series.motions
  return Array.from({ length }, (_, number) => memberUuid(id, number))
}

/**
 * Returns the ids for which a log-in has tickets, in order: the series' own, which is never on the chain, and those
 * of the papers. Of the papers that voters choose, it has only the one with the number `chosen`.
 */
export function enrolledUuids(id: string, series: PaperSeries, chosen?: number): readonly string[] {
  const choices = choicesIn(series)
  return [
    id,
    ...memberUuids(id, series).filter((_, number) => number === chosen || !choices.includes(number)),
  ]
}

/** Returns the uuid of the first member if `id` has the form of a series' id, and otherwise `id`. */
export function firstUuidOf(id: string): string {
  return isSeriesId(id) ? memberUuid(id, 0) : id
}

/** Whether a text has the form of a series' id. */
export function isSeriesId(text: string): boolean {
  return text.length === PREFIX.length + HASH_LENGTH && text.startsWith(PREFIX) && isUuid(text)
}

/** Returns the id of the series if the uuid has the form of a member's. */
export function seriesIdIn(uuid: string): string | undefined {
  const id = uuid.slice(0, -NUMBER_LENGTH)
  return isSeriesId(id) ? id : undefined
}

/** Returns an election's series. The ledger has checked it if the election comes from a certified record. */
export function membershipOf(election: WithCompanion): Membership | undefined {
  const { series } = companionOf(election)
  const id = seriesIdIn(election.draft.uuid)
  if (series === undefined || id === undefined) return undefined

  const number = memberUuids(id, series).indexOf(election.draft.uuid)
  return number < 0 ? undefined : { id, number, series }
}

/** Whether an election only holds the roll of a meeting. */
export function isRoster(election: WithCompanion): boolean {
  const member = membershipOf(election)
  return member?.series.kind === 'meeting' && member.number === 0
}

/** Whether an election is a motion of a meeting. */
export function isMeetingMotion(election: WithCompanion): boolean {
  const member = membershipOf(election)
  return member?.series.kind === 'meeting' && member.number > 0
}

/** Describes why a draft and the series in its uuid or companion do not fit; undefined if they do. */
export function faultOfSeries(
  networkId: Uint8Array,
  administrator: Uint8Array,
  election: WithCompanion,
  officers: Officers = election.draft,
): string | undefined {
  const { draft } = election
  const { series, provisions } = companionOf(election)
  if (series === undefined) {
    const isReserved = isSeriesId(draft.uuid) || seriesIdIn(draft.uuid) !== undefined
    return isReserved ? 'uuids of this form are reserved for series; choose another uuid' : undefined
  }

  const member = membershipOf(election)
  if (member?.id !== seriesId(networkId, administrator, officers, series))
    return 'the uuid does not belong to this series with this administrator, registrars and trustees'

  if (series.kind === 'meeting') return provisions?.opensByHand ? undefined : 'a motion must open by hand'
  return series.papers[member.number] === draft.name
    ? undefined
    : 'the series has another name for this ballot paper'
}
