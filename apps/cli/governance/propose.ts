/**
 * Implements `psephos governance propose`, with which a validator proposes a measure. Proposing also counts
 * as that validator's approval.
 */
import {
  buildJoining,
  buildLeaving,
  buildParameterChange,
  type CertifiedGovernance,
  defaultHeight,
  heightText,
  type IntentRejection,
  isSameChange,
  type MeasureIntent,
  scheduleMeasure,
} from '../../../client/index.ts'
import { ok, type Result, shell, toHex } from '../../../core/base/index.ts'
import {
  applies,
  atStep,
  type Genesis,
  type Measure,
  newestOf,
  type Office,
  PARAMETER_NAMES,
  RELEASE,
  signTransaction,
  transactionId,
} from '../../../core/ledger/index.ts'
import { isFailure, OfficeError, orFail, usageError, versionIn } from '../../office/base/index.ts'
import { checkAge } from '../../office/founding/index.ts'
import { type NetworkConnection, pollUntil, type SigningKey } from '../../office/network/index.ts'
import type { CommandContext } from '../context.ts'
import { readCard } from '../founding/genesis.ts'
import { requireUsableAddresses } from './addresses.ts'
import type { GovernanceState } from './decisions.ts'
import { confirmEffects } from './effects.ts'
import { type DecideOptions, nextMotionStep, sendAndReport, withValidator } from './governance.ts'
import { confirmUpgrade } from './releases.ts'

type BuildIntent = (decided: Genesis) => Result<MeasureIntent, IntentRejection>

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
  await propose(buildIntent, options, context)
}

export async function runProposeJoin(
  file: string,
  options: ProposeOptions & { readonly inPlaceOf?: string },
  context: CommandContext,
): Promise<void> {
  const card = await readCard(file)
  orFail(checkAge(card, Date.now()))
  await propose((decided) => buildJoining(card, options.inPlaceOf, decided), options, context)
}

export async function runProposeLeave(
  name: string,
  options: ProposeOptions & { readonly office?: readonly Office[] },
  context: CommandContext,
): Promise<void> {
  await propose((decided) => buildLeaving(name, options.office, decided), options, context)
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
  await propose((decided) => buildParameterChange(name, value, decided), options, context)
}

async function propose(
  buildIntent: BuildIntent,
  options: ProposeOptions,
  context: CommandContext,
): Promise<void> {
  await withValidator(options, context, async (connection, validator, state) => {
    const { read, genesis } = state
    const measure = buildMeasure(buildIntent, options.at, state)
    requireUsableAddresses(measure, genesis.at(Number.POSITIVE_INFINITY))
    if (options.at === undefined) requireNew(measure, read.governance)
    await confirmEffects(connection, measure, state, options, context, options.at === undefined)
    await sendMotion(connection, validator, read, measure, options, context)
  })
}

/** Builds and schedules a measure. If it overtakes decided ones, its names mean the holders before those. */
function buildMeasure(
  buildIntent: BuildIntent,
  at: number | undefined,
  { read, genesis }: GovernanceState,
): Measure {
  const overtakes = applies('overtaking', versionIn(read))
  const from = at ?? defaultHeight(read.height, genesis.next)
  const afterAll = buildIntent(genesis.at(Number.POSITIVE_INFINITY))
  const isOffices = !afterAll.ok || afterAll.value.kind === 'offices'
  const inTime = overtakes && isOffices ? buildIntent(genesis.at(from)) : afterAll
  const intent = inTime.ok ? inTime : afterAll

  const sooner = overtakes
    ? 'to overtake it, give an earlier height with --at'
    : 'protocol version 6 can overtake it'
  if (!intent.ok && intent.error.code === 'unknown-party' && buildIntent(genesis.next).ok)
    throw new OfficeError(
      'unknown-party',
      `this party's departure is decided already (psephos governance list); ${sooner}`,
    )
  const again = overtakes ? `${sooner}, or propose this again then` : undefined
  return orFail(scheduleMeasure(orFail(intent), at, { ...read, overtakes }, genesis.next, again))
}

/**
 * Proposes a measure, and reports the outcome. If an earlier decision takes effect before the motion is final,
 * the motion has an outdated step, and is signed again.
 */
export async function sendMotion(
  connection: NetworkConnection,
  validator: SigningKey,
  read: CertifiedGovernance,
  measure: Measure,
  options: DecideOptions,
  context: CommandContext,
): Promise<void> {
  await confirmUpgrade(measure, options, context)
  const { decisions } = read.governance
  const unsigned = { kind: 'motion', validator: validator.publicKey, decisions, measure } as const

  for (let step = nextMotionStep(read); ; ) {
    const motion = signTransaction(connection.trust.networkId, atStep(unsigned, step), validator.privateKey)
    const sent = { id: transactionId(motion), measure, height: read.height + 1, decisions }
    try {
      return await sendAndReport(connection, motion, sent, options, context)
    } catch (error) {
      if (!isFailure(error, 'wrong-step')) throw error
      const isNewer = (certified: number): boolean => certified > step
      const newest = await pollUntil(
        async () => nextMotionStep(await connection.client.governance()),
        isNewer,
      )
      if (!isNewer(newest)) throw error
      step = newest
    }
  }
}

/**
 * Refuses a proposal that differs from an open motion only in its height, because the two motions would split
 * the approvals. This check is skipped if the user gives `--at`.
 */
function requireNew(measure: Measure, { motions, upgrade }: CertifiedGovernance['governance']): void {
  if (measure.kind === 'upgrade' && upgrade?.version === measure.version)
    throw new OfficeError(
      'motion-exists',
      `this is already decided, from height ${upgrade.from} on; to move it, give --at`,
    )
  // Ignore open motions that take effect later than this proposal. Otherwise a party could propose its own
  // removal for next year, and this error would tell the other validators to approve that motion.
  const same = motions.find(({ measure: open }) => open.from <= measure.from && isSameChange(open, measure))
  if (same === undefined) return
  const id = toHex(same.id)
  throw new OfficeError(
    'motion-exists',
    `this is already proposed, ${heightText(same.measure)}; ` +
      'propose another height with --at, or approve it with ' +
      shell`psephos governance approve ${id} --home DIR`,
  )
}
