/**
 * Builds a measure (a change to the network that a validator proposes) from the user's input: a card, a name
 * or a parameter. If the ledger could never accept the measure, this file refuses it before anything is sent,
 * and says what to do instead. The ledger applies its own rules later
 * (`core/ledger/governance/measure-rules.ts`).
 */

import { equalBytes, fromHex, toHex } from '../../core/base/bytes.ts'
import { includesAll, intersect } from '../../core/base/lists.ts'
import { type CodedError, ok, type Result, refuse } from '../../core/base/result.ts'
import { shell } from '../../core/base/shell.ts'
import { durationText, listText } from '../../core/base/text.ts'
import { parametersFault } from '../../core/ledger/genesis.ts'
import { isSame, noticeBlocks } from '../../core/ledger/governance/measure-rules.ts'
import { APPROVAL_NOTICES, MAX_MEASURE_BYTES } from '../../core/ledger/limits.ts'
import { type Amendment, changesValidators, holdersOf } from '../../core/ledger/state/amendments.ts'
import {
  canTakeEffectEarly,
  encodeMeasure,
  type FileRemoval,
  type HoldLifting,
  type Measure,
  OFFICES,
  type Office,
  type OfficeChange,
} from '../../core/ledger/state/measure.ts'
import type { Genesis, GenesisValidator, Parameters, Party } from '../../core/ledger/types.ts'
import type { CertifiedGovernance } from '../types.ts'
import { isVacancy } from './vacancy.ts'

/**
 * The number of blocks after which a decision takes effect on a test network. It is small, so that this takes
 * seconds instead of an hour.
 */
export const TESTNET_NOTICE_BLOCKS = 10
/** How many blocks the motion of a lone validator gets to reach the chain, even while blocks come quickly. */
const LONE_MOTION_BLOCKS = 60
/** How long validators get at least to approve an upgrade, unless theirs is a test network. */
const UPGRADE_APPROVAL_MS = 86_400_000

/** What a measure needs of a party's card. The keys are in hexadecimal. */
type Card = { readonly name: string; readonly publicKey: string } & (
  | { readonly office: 'validator'; readonly trustee: string; readonly addresses: readonly string[] }
  | { readonly office: 'administrator' | 'registrar' }
)

/** A measure without the height at which it takes effect. */
export type MeasureIntent =
  | { readonly kind: 'upgrade'; readonly version: number }
  | { readonly kind: 'offices'; readonly changes: readonly OfficeChange[]; readonly isLatest?: true }
  | { readonly kind: 'parameters'; readonly values: Partial<Parameters> }
  | Omit<FileRemoval, 'from'>
  | Omit<HoldLifting, 'from'>

export type IntentRejection = CodedError<'measure-invalid' | 'unknown-party' | 'office-missing'>
type Intended = Result<MeasureIntent, IntentRejection>

/** The two offices (roles) that an institution holds by default: validator and trustee. */
const INSTITUTION: readonly Office[] = ['validator', 'trustee']

/**
 * Builds the measure that adds the card's owner to the network. If `inPlaceOf` is given, the owner replaces
 * the party with that name, and otherwise fills a vacancy if there is one. `decided` is the genesis file as
 * amended by all decisions so far.
 */
export function buildJoining(card: Card, inPlaceOf: string | undefined, decided: Genesis): Intended {
  const joining = seatsOf(card)
  const seats = joining.map(({ office, holder }) => ({
    office,
    holder,
    before: holdersOf(decided, office).find((party) =>
      inPlaceOf === undefined ? isVacancy(party) : party.name === inPlaceOf,
    ),
  }))

  if (inPlaceOf !== undefined && seats.every(({ before }) => before === undefined))
    return refuseUnknownParty(
      inPlaceOf,
      decided,
      joining.map(({ office }) => office),
    )
  for (const { office, holder, before } of seats) {
    const fault = findSeatFault(office, holder, before, decided)
    if (fault !== undefined) return refuse('measure-invalid', fault)
  }

  const changes = seats.map(({ office, holder, before }) => ({
    office,
    ...(before && { leaving: before.publicKey }),
    joining: holder,
  }))
  return ok({ kind: 'offices', changes })
}

function seatsOf(card: Card): readonly { readonly office: Office; readonly holder: GenesisValidator }[] {
  const holder = (publicKey: string, addresses: readonly string[]): GenesisValidator => ({
    name: card.name,
    publicKey: fromHex(publicKey) ?? new Uint8Array(0),
    addresses,
  })
  if (card.office !== 'validator') return [{ office: card.office, holder: holder(card.publicKey, []) }]
  return [
    { office: 'validator', holder: holder(card.publicKey, card.addresses) },
    { office: 'trustee', holder: holder(card.trustee, []) },
  ]
}

function findSeatFault(
  office: Office,
  { name, publicKey }: Party,
  before: Party | undefined,
  decided: Genesis,
): string | undefined {
  const holders = holdersOf(decided, office)
  const same = holders.find((holder) => toHex(holder.publicKey) === toHex(publicKey))
  if (same !== undefined)
    return (
      `"${same.name}" is already ${office} with the key of this card; ` +
      `for a new key, "${name}" must make a new card`
    )

  const namesake = holders.find((holder) => holder.name === name)
  if (namesake === undefined || namesake === before) return undefined
  return (
    `there already is a ${office} "${name}" with another key, so a new ${office} needs another name. ` +
    shell`If this card is for their new key, add --in-place-of ${name}`
  )
}

/**
 * Builds the measure that removes a party from the given offices. If `offices` is undefined, an institution
 * stops being both validator and trustee, and any other party leaves its only office.
 */
export function buildLeaving(
  name: string,
  offices: readonly Office[] | undefined,
  decided: Genesis,
): Intended {
  const held = OFFICES.filter((office) => holdersOf(decided, office).some((holder) => holder.name === name))
  if (held.length === 0) return refuseUnknownParty(name, decided, offices ?? OFFICES)
  const isClear = held.length === 1 || includesAll(INSTITUTION, held)
  if (offices === undefined && !isClear)
    return refuse('office-missing', `"${name}" is ${listText(held)}; say with --office what it gives up`)

  const left = offices === undefined ? held : intersect(OFFICES, offices)
  const missing = left.find((office) => !held.includes(office))
  if (missing !== undefined) return refuseUnknownParty(name, decided, [missing])
  const last = left.find((office) => office !== 'trustee' && holdersOf(decided, office).length === 1)
  if (last !== undefined)
    return refuse('measure-invalid', `"${name}" is the last ${last}; another one must join first`)

  const changes = left.map((office) => ({
    office,
    leaving: holdersOf(decided, office).find((holder) => holder.name === name)!.publicKey,
  }))
  return ok({ kind: 'offices', changes })
}

function refuseUnknownParty(
  name: string,
  decided: Genesis,
  offices: readonly Office[],
): ReturnType<typeof refuse<'unknown-party'>> {
  const those = offices
    .filter((office) => !(office === 'trustee' && offices.includes('validator')))
    .map((office) => {
      const names = holdersOf(decided, office).map((holder) => holder.name)
      const holders = names.length === 0 ? 'none' : names.join(', ')
      return `${office}s are ${holders}`
    })
  return refuse('unknown-party', `nobody with the name "${name}" holds such an office; ${those.join('; ')}`)
}

export function buildParameterChange(
  name: keyof Parameters,
  value: number,
  { parameters }: Genesis,
): Intended {
  const fault = parametersFault({ ...parameters, [name]: value })
  if (fault !== undefined) return refuse('measure-invalid', fault)
  return parameters[name] === value
    ? refuse('measure-invalid', `${name} already is ${value}`)
    : ok({ kind: 'parameters', values: { [name]: value } })
}

/**
 * Returns the height at which a measure takes effect by default. This height leaves the other validators time
 * to approve the measure.
 */
export function defaultHeight(height: number, next: Genesis): number {
  return height + 1 + (1 + APPROVAL_NOTICES) * noticeBlocks(next)
}

/**
 * Returns the height at which an upgrade takes effect by default. The network does not rest until then, so
 * each block takes at most a heartbeat.
 */
export function upgradeHeight(height: number, next: Genesis): number {
  const notice = noticeBlocks(next)
  if (next.validators.length === 1) return height + 1 + LONE_MOTION_BLOCKS + notice
  // A network that one institution founded may still have its short notice.
  const day =
    notice > TESTNET_NOTICE_BLOCKS ? Math.ceil(UPGRADE_APPROVAL_MS / next.parameters.heartbeatMs) : 0
  return Math.max(defaultHeight(height, next), height + 1 + day + notice)
}

/** Returns the last height at which a key that the intent removes takes office; 0 if none was admitted. */
function admissionHeight(intent: MeasureIntent, amendments: readonly Amendment[]): number {
  const isUndone = ({ office, joining }: OfficeChange): boolean =>
    intent.kind === 'offices' &&
    intent.changes.some(
      (change) =>
        change.office === office &&
        change.leaving &&
        joining &&
        equalBytes(change.leaving, joining.publicKey),
    )
  return (
    amendments.findLast(({ measure }) => measure.kind === 'offices' && measure.changes.some(isUndone))
      ?.measure.from ?? 0
  )
}

/** Whether two measures differ at most in when they take effect. */
export function isSameChange(first: MeasureIntent | Measure, second: MeasureIntent | Measure): boolean {
  const undated = (measure: MeasureIntent | Measure): Measure =>
    measure.kind === 'offices'
      ? { kind: 'offices', changes: measure.changes, from: 0 }
      : { ...measure, from: 0 }
  return isSame(undated(first), undated(second))
}

/** Says when a measure takes effect: `from height 9 on`, or `by height 9` if it may do so earlier. */
export function heightText(measure: Measure): string {
  return canTakeEffectEarly(measure) ? `by height ${measure.from}` : `from height ${measure.from} on`
}

/**
 * Adds the height at which a measure takes effect: `at`, or by default a height that leaves the other
 * validators time to approve. `again` is the advice if the measure must wait for another change of validators.
 * With `overtakes`, it need not wait for one of a later height.
 */
export function scheduleMeasure(
  intent: MeasureIntent,
  at: number | undefined,
  {
    height,
    amendments,
    overtakes,
  }: Pick<CertifiedGovernance, 'height' | 'amendments'> & { readonly overtakes?: boolean },
  next: Genesis,
  again = 'propose this again then',
): Result<Measure, IntentRejection> {
  const notice = noticeBlocks(next)
  const first = height + 1 + notice
  const wanted = at ?? (intent.kind === 'upgrade' ? upgradeHeight : defaultHeight)(height, next)
  if (wanted < first)
    return refuse(
      'measure-invalid',
      `height ${wanted} is too early; the first possible is ${first}, ` +
        'and only if all others approve at once; leave out --at to give them time',
    )

  // A removal before the key's admission would have no effect. At the same height, the key never takes
  // office.
  const from = Math.max(wanted, admissionHeight(intent, amendments))
  const measure = { ...intent, from }
  if (encodeMeasure(measure).length > MAX_MEASURE_BYTES)
    return refuse('measure-invalid', 'the card has too many addresses; make one with one or two addresses')

  const pending = amendments.find(
    (amendment) => changesValidators(amendment.measure) && amendment.measure.from > height + 1,
  )
  if (pending === undefined || measure.kind === 'upgrade' || !changesValidators(measure)) return ok(measure)
  if (overtakes && from < pending.measure.from) return ok(measure)
  const time = durationText((pending.measure.from - height) * next.parameters.heartbeatMs)
  return refuse(
    'measure-invalid',
    `only one validator can change at a time, and another change applies ${heightText(pending.measure)}, ` +
      `in ${time} at most; ${again}`,
  )
}
