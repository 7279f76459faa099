/**
 * Carries out the registrars' part of return codes (docs/specification/return-codes.md). The *printer*, a
 * draft's first registrar, makes the codes with their secret, and shares that secret among the trustees in
 * the *return key*. Without this key, the election is abandoned at its opening.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { type CertifiedMember, type Member, memberFor } from '../../../../client/group/member.ts'
import { mapAsync } from '../../../../core/base/lists.ts'
import { returnKeyBody } from '../../../../core/ledger/drafts/return-key.ts'
import { applies } from '../../../../core/ledger/protocol-version.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { lacksReturnKey } from '../../../../core/ledger/record/preconditions.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord, Party } from '../../../../core/ledger/types.ts'
import { systemRandom } from '../../../../node/system/random.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { oneLine } from '../../base/format/text.ts'
import { returnCodesError } from '../../importing/drafts/return-codes.ts'
import { fetchMember } from '../../network/queries/members.ts'
import { recordsRead } from '../../network/queries/records.ts'
import { requireCurrent } from '../../network/require-version.ts'
import { type SigningSession, signAs } from '../../network/session.ts'
import { pollRecord, sendAndWait } from '../../network/transactions.ts'
import {
  belongsTo,
  isSharedBy,
  loadReturnSecrets,
  type ReturnSecret,
  requireOwner,
  secretOf,
} from '../../register/codes/return-secret.ts'
import type { RollFile } from '../../register/codes/roll.ts'
import { type ActPlan, type ApprovedPlan, type ApprovedSession, coveredBy } from '../plan.ts'
import type { UnreportedAct } from '../view.ts'
import { checkReturnKey, isFixedMaker, needsReturnKey, otherMakerRefusal } from './checks.ts'
import { rollStatusOf } from './roll-transactions.ts'
import { testTrustees } from './trustees-test.ts'

/** The state of one election's return key. It is `unneeded` if the election was abandoned or has other codes. */
export interface ReturnKeyStatus {
  readonly election: string
  readonly name: string
  readonly state: 'sent' | 'awaits-roll' | 'awaits-ceremony' | 'unneeded'
}

/** The content has the state of each secret in a directory. Signing sends the keys that are `due`. */
export interface ReturnKeyPlan extends ActPlan<readonly (ReturnKeyStatus['state'] | 'due')[]> {
  readonly secrets: readonly (ReturnSecret & { readonly read: CertifiedMember })[]
}

/** Signing also tests the trustees through the voters' `pages`. */
export function returnKeyAct(
  pages?: readonly string[],
): UnreportedAct<ReturnKeyPlan, readonly ReturnKeyStatus[]> {
  const { title, action, story } = say.returnKey
  return {
    view: ({ secrets }) => ({
      title,
      action,
      subject: recordsRead(secrets),
      parts: story,
    }),
    sign: (plan, session) => signReturnKeys(plan, session, pages),
  }
}

/** Fails if an election has return codes, but its draft would not keep their promise. */
export async function requireFitForReturnCodes(client: Client, record: ElectionRecord): Promise<void> {
  if (!provisionsOf(record).returnCodes || record.roll !== undefined) return
  const { institutionOf } = await client.genesis()
  const byInstitution = new Map<string, Party>()
  for (const trustee of record.draft.trustees) {
    const institution = institutionOf(trustee.publicKey)
    // Before protocol version 7, the chain does not tell a stolen key from a rotated one.
    if (institution !== undefined && !(institution.isRevoked && applies('markedRotations', record)))
      byInstitution.set(institution.holder.name, trustee)
  }

  const fault = returnCodesError(record.draft, [...byInstitution.values()])
  if (fault !== undefined) throw new Refusal('return-codes-unfit', say.returnKey.unfit({ fault }))
}

/**
 * Fails unless a registrar may sign a roll with return codes. The printer needs the roll's secret in
 * `directory`. The others need the printer's signature, because no other roll ever gets a return key.
 */
export async function requirePrintersRoll(
  client: Client,
  member: Member,
  { roll, directory }: { readonly roll: RollFile; readonly directory: string },
  publicKey: Uint8Array,
): Promise<void> {
  const { record, uuid } = member
  if (!member.terms.returnCodes || member.roll !== undefined) return

  if (isFixedMaker(member, publicKey)) {
    const returnSecret = (await loadReturnSecrets(directory)).find(({ election }) => election === uuid)
    if (returnSecret && (await belongsTo(returnSecret, roll.hash)))
      return requireOwner(returnSecret, publicKey)
    throw new Refusal(
      'return-secret-missing',
      say.returnKey.lacksRollSecret({ election: uuid, directory }),
      'make-own-codes',
    )
  }

  const hasSigned = (now: ElectionRecord): boolean =>
    rollStatusOf(now, roll)?.signers.some((signer) => isFixedMaker(memberFor(now), signer)) === true
  // The printer's signature follows its roll, and may not have reached these peers yet.
  if (rollStatusOf(record, roll) && hasSigned(await pollRecord(client, uuid, hasSigned))) return
  throw otherMakerRefusal(member, { genesis: await client.genesis() })
}

/** Finds the return keys that are due for the codes in a directory. */
export async function planReturnKeys(client: Client, directory: string): Promise<ReturnKeyPlan> {
  const stored = await loadReturnSecrets(directory)
  if (stored.length === 0) throw new Refusal('return-secret-missing', say.returnKey.noSecret({ directory }))

  const secrets = await mapAsync(stored, async (returnSecret) => ({
    ...returnSecret,
    read: await fetchMember(client, returnSecret.election),
  }))
  requireCurrent(recordsRead(secrets))
  const content = await mapAsync(secrets, fetchKeyState)
  const elections = stored.map(({ election }) => election)
  return { act: 'return-key', office: 'registrar', elections, content, problems: [], secrets }
}

/** Sends the due keys, and tests the trustees through the voters' `pages`. It can be repeated. */
async function signReturnKeys(
  { content, secrets }: ApprovedPlan<ReturnKeyPlan>,
  session: SigningSession,
  pages: readonly string[] = [],
): Promise<readonly ReturnKeyStatus[]> {
  for (const [i, secret] of secrets.entries()) if (content[i] === 'due') await sendKey(secret, session)

  const states = content.map((state) => (state === 'due' ? 'sent' : state))
  const members = secrets.map(({ read }) => read)
  await testTrustees(
    session,
    members.filter((_, i) => states[i] === 'sent'),
    pages,
    session.reporter,
  )
  return members.map(({ uuid, title }, i) => ({ election: uuid, name: title, state: states[i]! }))
}

/** Sends the keys that the printer's own signatures have made due. Returns the elections after that. */
export async function sendDueReturnKeys(
  signed: readonly Member[],
  directory: string,
  session: ApprovedSession,
): Promise<readonly Member[]> {
  const { client, key } = session
  const isDue = signed.some(
    (member) => member.roll && needsReturnKey(member) && isFixedMaker(member, key.publicKey),
  )
  if (!isDue || (await loadReturnSecrets(directory)).length === 0) return signed

  // The approval of a roll covers its return key, without which the election cannot open.
  const plan = await planReturnKeys(client, directory)
  await signReturnKeys(coveredBy(session.approved, plan), session)
  return mapAsync(signed, ({ uuid }) => fetchMember(client, uuid))
}

async function fetchKeyState({
  read: member,
  ...returnSecret
}: ReturnKeyPlan['secrets'][number]): Promise<ReturnKeyStatus['state'] | 'due'> {
  const { returnKey, roll } = member.record
  if (returnKey && !hasEndedWithoutResult(member) && isSharedBy(returnSecret, returnKey)) return 'sent'
  if (!needsReturnKey(member)) return 'unneeded'
  if (roll === undefined) return 'awaits-roll'
  if (!(await belongsTo(returnSecret, roll.hash))) return 'unneeded'
  return member.ceremony.step === 'done' ? 'due' : 'awaits-ceremony'
}

async function sendKey(
  { read, ...returnSecret }: ReturnKeyPlan['secrets'][number],
  session: SigningSession,
): Promise<void> {
  const { uuid, title: name } = read
  session.reporter.progress(`sending the return key of "${oneLine(name)}"`)
  checkReturnKey({ selected: [read] }, { registrar: session.key.publicKey })

  const secret = secretOf(returnSecret, session.key)
  const key = signAs(session, returnKeyBody(session.trust.networkId, read, secret, systemRandom))
  const { record } = await sendAndWait(
    session,
    uuid,
    [key],
    (now) => !needsReturnKey(memberFor(now)),
    session.timeoutS,
  )
  if (lacksReturnKey(record)) throw new Refusal('refused', say.returnKey.late({ election: uuid }))
}

/** Returns the elections that have their return key, and can still use it. */
export function selectKeyed<M extends Member>(members: readonly M[]): readonly M[] {
  return members.filter((member) => member.hasReturnKey && !hasEndedWithoutResult(member))
}
