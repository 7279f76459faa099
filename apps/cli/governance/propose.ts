/**
 * Implements `psephos governance propose`, with which a validator proposes a measure. Proposing also counts
 * as that validator's approval.
 */
import type { CertifiedGovernance } from '../../../client/index.ts'
import { ok, type Result, shell, toHex } from '../../../core/base/index.ts'
import {
  atStep,
  type Genesis,
  type Measure,
  motionStep,
  newestOf,
  type Office,
  type OpenMotion,
  PARAMETER_NAMES,
  RELEASE,
  signTransaction,
  transactionId,
} from '../../../core/ledger/index.ts'
import { OfficeError, orFail, usageError } from '../../office/error.ts'
import { checkAge } from '../../office/founding/founding.ts'
import type { Connection } from '../../office/network.ts'
import type { SigningKey } from '../../office/offices.ts'
import type { Context } from '../context.ts'
import { readCard } from '../founding/genesis.ts'
import { requireUsableAddresses } from './addresses.ts'
import { type DecideOptions, decide, withValidator } from './governance.ts'
import {
  heightText,
  type Intent,
  type IntentRefusal,
  isSameChange,
  joiningOf,
  leavingOf,
  parameterOf,
  scheduled,
} from './intent.ts'

export interface ProposeOptions extends DecideOptions {
  /**
   * The first height at which the measure applies. The default leaves the other validators time to approve.
   */
  readonly at?: number
}

export async function runProposeUpgrade(
  { protocol: version, ...options }: ProposeOptions & { readonly protocol: number },
  context: Context,
): Promise<void> {
  const known = newestOf(RELEASE)
  const intentOf = (): Result<Intent, IntentRefusal> => {
    if (version > known)
      context.warn(
        `this release knows the protocol up to version ${known}: ` +
          `install one that knows version ${version} before height ${options.at}`,
      )
    return ok({ kind: 'upgrade', version })
  }
  await propose(intentOf, options, context)
}

export async function runProposeJoin(
  file: string,
  options: ProposeOptions & { readonly inPlaceOf?: string },
  context: Context,
): Promise<void> {
  const card = await readCard(file)
  orFail(checkAge(card, Date.now()))
  await propose((decided) => joiningOf(card, options.inPlaceOf, decided), options, context)
}

export async function runProposeLeave(
  name: string,
  options: ProposeOptions & { readonly office?: readonly Office[] },
  context: Context,
): Promise<void> {
  await propose((decided) => leavingOf(name, options.office, decided), options, context)
}

export async function runProposeParameter(
  text: string,
  value: number,
  options: ProposeOptions,
  context: Context,
): Promise<void> {
  const name = PARAMETER_NAMES.find((one) => one === text)
  if (name === undefined)
    throw usageError(`there is no parameter "${text}"; there are ${PARAMETER_NAMES.join(', ')}`)
  await propose((decided) => parameterOf(name, value, decided), options, context)
}

async function propose(
  intentOf: (decided: Genesis) => Result<Intent, IntentRefusal>,
  options: ProposeOptions,
  context: Context,
): Promise<void> {
  await withValidator(options, context, async (connection, validator, { read, genesis }) => {
    const intent = orFail(intentOf(genesis.at(Number.POSITIVE_INFINITY)))
    const measure = orFail(scheduled(intent, options.at, read, genesis.next))
    requireUsableAddresses(measure, genesis.at(Number.POSITIVE_INFINITY))
    if (options.at === undefined) requireNew(measure, read.governance.motions)
    await sendMotion(connection, validator, read, measure, options, context)
  })
}

/** Proposes a measure, and reports the outcome. */
export async function sendMotion(
  connection: Connection,
  validator: SigningKey,
  read: CertifiedGovernance,
  measure: Measure,
  options: DecideOptions,
  context: Context,
): Promise<void> {
  const { decisions } = read.governance
  const unsigned = { kind: 'motion', validator: validator.publicKey, decisions, measure } as const
  const step = motionStep(read, read.height + 1)
  const motion = signTransaction(connection.trust.networkId, atStep(unsigned, step), validator.privateKey)
  const sent = { id: transactionId(motion), measure, height: read.height + 1, decisions }
  await decide(connection, motion, sent, options, context)
}

/**
 * Refuses a proposal that differs from an open motion only in its height, because the two motions would split
 * the approvals. This check is skipped if the user gives `--at`.
 */
function requireNew(measure: Measure, motions: readonly OpenMotion[]): void {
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
