/**
 * The acts for a registrar who approves the source of rolls. Such rolls can come into being only at the signature,
 * because codes are random and exchanges take long to verify.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { collect } from '../../../../core/base/lists.ts'
import { say, warn } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { includesBytes } from '../../base/lists.ts'
import { fetchMember } from '../../network/queries/members.ts'
import { readRoll } from '../../register/codes/roll.ts'
import type { ListedPeople } from '../../register/rolls/exchange/credentials.ts'
import { custodyProblems } from '../draft/custody.ts'
import { type ApprovedSession, coveredBy, requireSignable } from '../plan.ts'
import { planRollRetraction, ROLL_RETRACTION, signedRollOf } from '../requests/retract.ts'
import type { UnreportedAct } from '../view.ts'
import { takesRoll } from './checks.ts'
import { originOf, planRollSecrecy, type RollPeople } from './disclosure.ts'
import { fetchEnrolled } from './enrolled-papers.ts'
import { planRolls, type RollInput, type RollPlan, signRolls, standingOf } from './roll-signing.ts'
import { planSource, type RollSource, type RollSubject, type SourcePlan, viewRoll } from './view.ts'

/** What a front end knows of the rolls before they exist. */
export interface SourceFacts
  extends Pick<SourcePlan, 'signers' | 'takers' | 'problems' | 'disclosure' | 'isCarried'> {
  /** The people on each election's roll, by uuid. A roll that exists has its own `disclosure` instead. */
  readonly people?: ReadonlyMap<string, RollPeople> | undefined
}

/** Plans a signature like {@link planSource}, with the acceptance that the people on the rolls need. */
export function planSourceRolls(
  subject: RollSubject,
  source: RollSource,
  { people, problems, disclosure, signers, takers, isCarried }: SourceFacts,
): SourcePlan {
  const secrecy = planRollSecrecy(
    collect(subject.terms, (terms) => {
      const own = people?.get(terms.election.draft.uuid)
      return own && { ...originOf(terms), ...own, signers }
    }),
  )
  const plan = planSource(subject, source, [...secrecy.problems, ...problems])
  return { ...plan, disclosure: disclosure ?? secrecy.disclosure, signers, takers, isCarried }
}

export type SourceAct = UnreportedAct<SourcePlan, unknown>

/** Signs rolls that were compared before. The approved source names the hash of their plan. */
export function comparedRollsAct(compared: RollPlan): SourceAct {
  return { view: viewRoll, sign: (approved, session) => signRolls(coveredBy(approved, compared), session) }
}

interface MadeInput extends RollInput {
  /** The hashes of the rolls that the registrar has seen. If the network has another by now, nothing is signed. */
  readonly known?: readonly Uint8Array[]
  /** The codes of further problems that the registrar has seen. */
  readonly seen?: readonly string[]
}

/** Signs the rolls that `make` writes and passes to {@link signMadeRolls}. */
export function madeRollsAct(make: (session: ApprovedSession) => Promise<unknown>): SourceAct {
  return { view: viewRoll, sign: (approved, session) => make({ ...session, approved }) }
}

/** Checks and signs the rolls in a file that was made from the approved source. Their problems become warnings. */
export async function signMadeRolls(
  session: ApprovedSession,
  id: string,
  file: string,
  { known, seen = [], ...input }: MadeInput,
): Promise<void> {
  const { client, key, keyFile, reporter } = session
  const signer = keyFile === undefined ? undefined : { key: keyFile, signingKey: key }
  const plan = await planRolls(client, id, file, { ...input, registrar: key.publicKey, signer }, reporter)
  for (const { member, roll } of plan.rolls)
    if (known && member.pendingRolls.some(({ hash }) => !includesBytes([roll.hash, ...known], hash)))
      throw new Refusal('plan-changed', say.roll.errors.publishedMeanwhile)

  // The approved plan may have known only an estimate of the roll.
  if (session.approved.disclosure?.reason === undefined) requireSignable(plan)
  const shown = [
    ...seen,
    'weights',
    ...(plan.disclosure?.codes ?? []),
    'short-exchange',
    'signatures-lapse',
    'last-roll',
    ...custodyProblems(plan.custody).map(({ code }) => code),
  ]
  for (const { code, message } of plan.problems) if (!shown.includes(code)) warn(reporter, message)
  await signRolls(coveredBy(session.approved, plan), session)
}

/** Signs a roll that every registrar makes alike, unless a roll is accepted or the exchange was abandoned. */
export async function signIfOpen(
  session: ApprovedSession,
  uuid: string,
  file: string,
  listed?: ListedPeople,
): Promise<void> {
  const member = await fetchMember(session.client, uuid)
  const { isPublished } = standingOf(member, await readRoll(file))
  if (member.roll && !isPublished) warn(session.reporter, say.otherListAccepted({ election: uuid }))
  if (takesRoll(member))
    await signMadeRolls(session, uuid, file, { publishes: !isPublished, listed, withoutAbandoned: true })
}

/**
 * Takes back the signatures under other rolls of ballot papers than those with these `hashes`. Old and new ones must
 * never stand together, because the other registrars could complete a mixture. Returns whether any roll is accepted.
 */
export async function retractOutdated(
  session: ApprovedSession,
  id: string,
  hashes: ReadonlyMap<string, string>,
): Promise<boolean> {
  const papers = await fetchEnrolled(session.client, id)
  const outdated = papers.filter((paper) => {
    const signed = signedRollOf(paper, session.key)
    return signed !== undefined && toHex(signed) !== hashes.get(paper.uuid)
  })
  if (outdated.length > 0)
    await ROLL_RETRACTION.sign(
      coveredBy(session.approved, planRollRetraction(outdated, session.key)),
      session,
    )
  return papers.some(({ roll }) => roll !== undefined)
}
