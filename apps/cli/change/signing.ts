/** The steps that all commands of `psephos change` share: show the requests, ask, sign, and report. */
import type { CertifiedGenesis } from '../../../client/index.ts'
import { isSameChange, isSameRequest } from '../../../core/ledger/index.ts'
import { electionName, registrarIndex, signRequests } from '../../office/changes/requests.ts'
import {
  type ChangeStatus,
  outcomeOf,
  type RequestedChange,
  requestId,
  waitingRequests,
} from '../../office/changes/standing.ts'
import { outcomeJson, outcomeLines, requestLines } from '../../office/changes/text.ts'
import { OfficeError } from '../../office/error.ts'
import type { Connection } from '../../office/network.ts'
import type { OfficeOptions, SigningKey } from '../../office/offices.ts'
import { count, indent } from '../../office/text.ts'
import type { Context } from '../context.ts'

/** A registrar who is connected to the network. */
export interface Registrar {
  readonly connection: Connection
  readonly key: SigningKey
  readonly genesis: CertifiedGenesis
}

/** The result of a command, as `--json` prints it. */
export interface Reported {
  readonly ok: true
  /** Whether the change is made in all elections. */
  readonly made: boolean
  readonly requests: readonly object[]
}

/** Shows requests and `notes`, signs them if the registrar agrees, and prints how they then stand. */
export async function confirmAndSign(
  { connection, key, genesis }: Registrar,
  signings: readonly RequestedChange[],
  notes: readonly string[],
  options: Pick<OfficeOptions, 'timeout'>,
  context: Context,
): Promise<Reported> {
  const preview = byElection(signings, (one) => [
    ...requestLines(one),
    effectLine(one, key),
    ...rivalLines(one),
  ])
  await requireAgreement([preview, '', ...notes, 'The reason stays public for ever.'], context)
  const outcomes = await signRequests(connection, signings, key, options.timeout)
  const reported = report(outcomes, genesis, context)
  const lapsed = outcomes.find(({ state }) => state === 'lapsed')
  if (lapsed === undefined) return reported
  throw new OfficeError(
    'change-invalid',
    `your signature came too late for ${electionName(lapsed.record)}; see psephos change list`,
  )
}

export async function requireAgreement(lines: readonly string[], context: Context): Promise<void> {
  if (context.isJson) context.progress(lines.join('\n'))
  if (await context.agrees(lines.join('\n'))) return
  throw new OfficeError('not-confirmed', 'nothing was signed. To sign, repeat the command with --yes')
}

/** Prints how requests stand. */
export function report(
  outcomes: readonly ChangeStatus[],
  genesis: CertifiedGenesis,
  context: Context,
): Reported {
  context.say(
    '',
    byElection(outcomes, (one) => outcomeLines(one, genesis)),
  )
  const made = outcomes.every(({ state }) => state === 'made')
  return { ok: true, made, requests: outcomes.map((one) => outcomeJson(one, genesis)) }
}

/** Writes lines below the name of their election. Elections with the same lines share them. */
function byElection<T extends RequestedChange>(
  all: readonly T[],
  linesOf: (one: T) => readonly string[],
): string {
  const groups = new Map<string, readonly string[]>()
  for (const one of all) {
    const text = indent(linesOf(one).join('\n'))
    groups.set(text, [...(groups.get(text) ?? []), `Election ${electionName(one.record)}`])
  }
  return [...groups].flatMap(([text, names]) => [...names, text]).join('\n')
}

function effectLine(signing: RequestedChange, key: SigningKey): string {
  const { signers, missing } = outcomeOf(signing)
  if (signers.includes(registrarIndex(signing.record, key))) return 'You have signed this request already.'
  return missing === 1
    ? 'Your signature makes this change.'
    : `After yours, it needs ${count(missing - 1, 'more signature')}.`
}

function rivalLines({ record, request }: RequestedChange): readonly string[] {
  return waitingRequests([record])
    .filter((one) => isSameChange(one.request.change, request.change) && !isSameRequest(one.request, request))
    .map((one) => `Request ${requestId(one.request)} asks for the same, but its signatures count separately.`)
}
