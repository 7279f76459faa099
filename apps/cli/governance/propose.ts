/**
 * Implements `psephos governance propose`, with which a validator proposes a measure. Proposing also counts
 * as that validator's approval. If the same is proposed already, the command approves that motion.
 */

import {
  buildJoining,
  buildLeaving,
  buildParameterChange,
  defaultHeight,
  heightText,
  type IntentRejection,
  isSameChange,
  type MeasureIntent,
  scheduleMeasure,
} from '../../../client/governance/intent.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { countWhere } from '../../../core/base/lists.ts'
import { ok, type Result } from '../../../core/base/result.ts'
import { shell } from '../../../core/base/shell.ts'
import { RELEASE } from '../../../core/ledger/kinds/release.ts'
import { PARAMETER_NAMES } from '../../../core/ledger/parameters.ts'
import { newestOf } from '../../../core/ledger/protocol-version.ts'
import { amendedAt, holdersOf } from '../../../core/ledger/state/amendments.ts'
import { OFFICES, type Office } from '../../../core/ledger/state/measure.ts'
import type { Genesis } from '../../../core/ledger/types.ts'
import { OfficeError, orFail, usageError } from '../../office/base/error.ts'
import { checkAge } from '../../office/founding/founding.ts'
import { requireCurrentNetwork } from '../../office/network/require-version.ts'
import type { CommandContext } from '../context.ts'
import { readCard } from '../founding/genesis.ts'
import { sayAdvice } from '../say-advice.ts'
import { requireUsableAddresses } from './addresses.ts'
import {
  type DecideOptions,
  type GovernanceState,
  governanceJson,
  governanceText,
  hasJoined,
  type ValidatorSession,
} from './decisions.ts'
import { confirmEffects } from './effects.ts'
import { sendMotion, withValidator } from './governance.ts'
import { findLeader } from './pursue.ts'

type BuildIntent = (decided: Genesis) => Result<MeasureIntent, IntentRejection>
/** Whether the decisions so far make a wish true at a height. */
type Holds = (state: GovernanceState, height: number) => boolean

export interface ProposeOptions extends DecideOptions {
  /**
   * The first height at which the measure applies. The default leaves the other validators time to approve.
   */
  readonly at?: number
}

export async function runProposeUpgrade(
  { protocol: version, ...options }: ProposeOptions & { readonly protocol: number },
  context: CommandContext,
): Promise<void> {
  const known = newestOf(RELEASE)
  const buildIntent = (): Result<MeasureIntent, IntentRejection> => {
    if (version > known)
      context.warn(
        `this release knows the protocol up to version ${known}: ` +
          `install one that knows version ${version} before it takes effect`,
      )
    return ok({ kind: 'upgrade', version })
  }
  const holds: Holds = ({ read: { governance } }, height) =>
    governance.version === version ||
    (governance.upgrade?.version === version &&
      (options.at === undefined || governance.upgrade.from <= height))
  await propose(buildIntent, holds, options, context)
}

export async function runProposeJoin(
  file: string,
  options: ProposeOptions & { readonly inPlaceOf?: string },
  context: CommandContext,
): Promise<void> {
  const card = await readCard(file)
  orFail(checkAge(card, Date.now()))
  const holds: Holds = (state, height) => hasJoined(card, options.inPlaceOf, state, height)
  await propose((decided) => buildJoining(card, options.inPlaceOf, decided), holds, options, context)
}

export async function runProposeLeave(
  name: string,
  options: ProposeOptions & { readonly office?: readonly Office[] },
  context: CommandContext,
): Promise<void> {
  const countOffices = (genesis: Genesis): number =>
    countWhere(options.office ?? OFFICES, (office) =>
      holdersOf(genesis, office).some((party) => party.name === name),
    )
  const holds: Holds = ({ genesis, read, network }, height) =>
    countOffices(genesis.at(height)) === 0 &&
    // A name that never had the office is a mistake.
    read.amendments.some(
      (_, i) =>
        countOffices(amendedAt(network.genesis, read.amendments.slice(0, i), Number.POSITIVE_INFINITY)) > 0,
    )
  await propose((decided) => buildLeaving(name, options.office, decided), holds, options, context)
}

export async function runProposeParameter(
  text: string,
  value: number,
  options: ProposeOptions,
  context: CommandContext,
): Promise<void> {
  const name = PARAMETER_NAMES.find((parameter) => parameter === text)
  if (name === undefined)
    throw usageError(`there is no parameter "${text}"; there are ${PARAMETER_NAMES.join(', ')}`)
  const holds: Holds = ({ genesis }, height) => genesis.at(height).parameters[name] === value
  await propose((decided) => buildParameterChange(name, value, decided), holds, options, context)
}

async function propose(
  buildIntent: BuildIntent,
  holds: Holds,
  options: ProposeOptions,
  context: CommandContext,
): Promise<void> {
  await withValidator(options, context, (session) => proposeAs(session, buildIntent, holds))
}

/** Proposes a measure, or approves its motion, unless it is decided already. */
export async function proposeAs(
  session: ValidatorSession,
  buildIntent: BuildIntent,
  holds: Holds,
): Promise<void> {
  const { state, options, context } = session
  const { read, genesis } = state
  const { at } = options as ProposeOptions
  const usual = defaultHeight(read.height, genesis.next)
  const isInTime = at === undefined ? holds(state, usual) : holds(state, at) && !holds(state, at - 1)
  if (isInTime && holds(state, Number.POSITIVE_INFINITY)) {
    sayAdvice(context, 'Nothing to do: this is decided already.', '', governanceText(state, options.home))
    return context.end({ motion: null, decided: true, ...governanceJson(state) })
  }

  // If the measure overtakes decided ones, its names mean the holders before those.
  const afterAll = buildIntent(state.decided)
  const isOffices = !afterAll.ok || afterAll.value.kind === 'offices'
  const inTime = isOffices ? buildIntent(genesis.at(at ?? usual)) : afterAll
  const intent = inTime.ok ? inTime : afterAll
  const sooner = 'to overtake it, give an earlier height with --at'
  if (!intent.ok && intent.error.code === 'unknown-party' && buildIntent(genesis.next).ok)
    throw new OfficeError(
      'unknown-party',
      `this party's departure is decided already (psephos governance list); ${sooner}`,
    )

  const again = `${sooner}, or propose this again then`
  const measure = orFail(
    scheduleMeasure(orFail(intent), at, { ...read, overtakes: true }, genesis.next, again),
  )
  if (measure.kind !== 'upgrade') requireCurrentNetwork(read)
  // A removal that undoes a later admission needs the height of that admission.
  const isUsual = at === undefined && (measure.kind === 'upgrade' || measure.from === usual)
  const wish = { measure, timing: isUsual ? 'usual' : 'exact' } as const
  const leader = findLeader(wish, state)
  requireUsableAddresses(measure, state.decided)
  // A motion for a much earlier height would split the approvals with this one. Ignore motions for later heights.
  // Otherwise a party could propose its own removal for next year, and this error would advise approving that.
  const same = read.governance.motions.find(
    ({ measure: open }) => open.from <= measure.from && isSameChange(open, measure),
  )
  if (at === undefined && leader === undefined && same !== undefined)
    throw new OfficeError(
      'motion-exists',
      `this is already proposed, ${heightText(same.measure)}; ` +
        'propose another height with --at, or approve it with ' +
        shell`psephos governance approve ${toHex(same.id)} --home DIR`,
    )
  await confirmEffects(session, leader?.measure ?? measure)
  await sendMotion(session, wish)
}
