/**
 * Writes and recognises the lines of spare codes in a register. In place of a name, such a line has the
 * number of the spare's letter, its weight and the register's secret, so the seal covers all three.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { addTo, sumBigInts } from '../../../../core/base/collections.ts'
import { sortDescending, tabulate } from '../../../../core/base/lists.ts'
import { MAX_SPARES } from '../../../../core/election/rules/limits.ts'
import { MAX_TOTAL_WEIGHT, MAX_VOTERS } from '../../../../core/ledger/limits.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import type { ListedPerson } from '../../importing/voters/directory.ts'
import { scaleOf } from '../../importing/voters/scale.ts'
import type { ListedVoter } from '../../importing/voters/voter-list.ts'
import { weightsOf } from './weight-report.ts'

export interface SpareCode {
  readonly number: number
  readonly weight: bigint
  readonly weightScale?: bigint
  /** The key of the tags by which registrars name an added voter in public. */
  readonly secret: string
}

/** The private spare codes. They have a file of their own, so that no mail merge sends them out. */
export const SPARE_CODES_FILE = 'spare-codes.csv'

const VOTERS_PER_SPARE = 20
const SPARES_MIN = 5
/** A meeting also needs a spare for each proxy. */
const MEETING_SPARES_MIN = 20

const LINE = /^\[spare ([1-9]\d{0,5}) weight ([1-9]\d{0,15})(?:\/([1-9]\d{0,15}))? key ([\da-f]{32})\]$/

export function spareIn({ name }: ListedPerson): SpareCode | undefined {
  const [, number, weight = '', scale, secret = ''] = LINE.exec(name) ?? []
  return number === undefined
    ? undefined
    : { number: Number(number), weight: BigInt(weight), ...(scale && { weightScale: BigInt(scale) }), secret }
}

/** Returns a spare with the name under which a register lists it. */
export function spareLine<T extends SpareCode>(spare: T): T & ListedVoter {
  const { number, weight, weightScale = 1n, secret } = spare
  const votes = weightScale === 1n ? weight : `${weight}/${weightScale}`
  return { ...spare, name: `[spare ${number} weight ${votes} key ${secret}]` }
}

export function isPerson(line: ListedPerson): boolean {
  return !LINE.test(line.name)
}

/** Leaves out the spares with which a roll would have too many entries or votes. */
export function fittingSpares<T extends Pick<ListedVoter, 'weight'>>(
  voters: readonly ListedVoter[],
  spares: readonly T[],
): readonly T[] {
  let room = MAX_TOTAL_WEIGHT - sumBigInts(weightsOf(voters))
  const fitting: T[] = []
  for (const spare of spares) {
    if (spare.weight > room || voters.length + fitting.length >= MAX_VOTERS) continue
    room -= spare.weight
    fitting.push(spare)
  }
  return fitting
}

/** Counts the usual spares of a list: one for 20 voters, and one of each weight, so that any code can be replaced. */
export function countUsualSpares(
  voters: readonly Pick<ListedVoter, 'weight'>[],
  hasProxies: boolean,
): number {
  const least = hasProxies ? MEETING_SPARES_MIN : SPARES_MIN
  const weights = new Set(weightsOf(voters)).size
  return Math.min(Math.max(least, Math.ceil(voters.length / VOTERS_PER_SPARE), weights), MAX_SPARES)
}

/** Makes the lines of spares. Each weight gets one, the commonest first; the rest go in proportion. */
export function newSpares(voters: readonly ListedVoter[], count = 0): readonly ListedVoter[] {
  if (count === 0) return []
  if (count > MAX_SPARES) throw new Refusal('usage', say.register.mostSpares({ most: MAX_SPARES }))

  const sizes = new Map<bigint, number>()
  for (const { weight } of voters) addTo(sizes, weight)
  const kinds = sortDescending(sizes, ([, amount]) => amount).slice(0, count)
  const weights = kinds.flatMap(([weight, size]) => Array<bigint>(size).fill(weight))
  const length = count - kinds.length
  const rest = tabulate(length, (i) => weights[Math.floor(((i + 0.5) * weights.length) / length)]!)

  const secret = toHex(systemRandom(16))
  const weightScale = scaleOf(voters)
  const wanted = [...kinds.map(([weight]) => weight), ...rest].map((weight) => ({ weight }))
  return fittingSpares(voters, wanted).map(({ weight }, i) =>
    spareLine({ number: i + 1, weight, weightScale, secret }),
  )
}
