/** Says whether a registrar can publish a roll, sign one, or send a return key. The checks need no files. */

import { isRegistrarOf, type Member, type MemberWithCeremony } from '../../../../client/group/member.ts'
import type { CertifiedGenesis } from '../../../../client/types.ts'
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { MAKER_SEAT } from '../../../../core/ledger/record/maker.ts'
import { lacksReturnKey } from '../../../../core/ledger/record/preconditions.ts'
import { hasEndedWithoutResult, isDraft } from '../../../../core/ledger/record/status.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { nameOf } from '../../network/party-names.ts'
import { recordsIn } from '../../network/queries/records.ts'
import { requireCurrent } from '../../network/require-version.ts'
import type { Asker, Scope } from '../offer.ts'

const { errors } = say.roll

/** The elections that an id names. Ballot papers take their rolls together. */
interface Named {
  readonly selected: readonly Member[]
}

/** With `genesis`, a refusal names the registrar who must act. */
type RollAsker = Pick<Asker, 'registrar'> & { readonly genesis?: Pick<CertifiedGenesis, 'nameOf'> }

/** Whether an election or exchange can still accept a roll. */
export function takesRoll(member: Member): boolean {
  return member.roll === undefined && !hasEndedWithoutResult(member)
}

/** Returns the only registrar that can make the codes; undefined if any registrar can. */
export function findFixedMaker({ terms, registrars }: Member): Uint8Array | undefined {
  // Only the first registrar can publish the return key, whose secret lies with the codes.
  return (terms.maker ?? terms.returnCodes) && registrars[MAKER_SEAT]
}

export function isFixedMaker(member: Member, registrar: Uint8Array | undefined): boolean {
  const maker = findFixedMaker(member)
  return maker !== undefined && registrar !== undefined && equalBytes(maker, registrar)
}

/** Returns the elections for which the asker can publish a roll. */
export function checkRollPublication(group: Named, asker: RollAsker): Scope {
  const members = selectOpen(group, asker, 'wrong-phase')
  const barred = members.find((member) => findFixedMaker(member) && !isFixedMaker(member, asker.registrar))
  if (barred) throw otherMakerRefusal(barred, asker)
  return { members }
}

/** Returns the elections that have a published roll which the asker can sign. */
export function checkRollSignature(group: Named, asker: RollAsker): Scope {
  const open = selectOpen(group, asker, 'refused')
  const members = open.filter(({ pendingRolls }) =>
    pendingRolls.some(({ received, chunks }) => received === chunks),
  )
  if (members.length === 0) throw new Refusal('roll-unknown', errors.none({ election: open[0]!.uuid }))
  return { members }
}

/** Returns the elections whose return key the asker can send now. */
export function checkReturnKey(
  { selected }: { readonly selected: readonly MemberWithCeremony[] },
  { registrar }: RollAsker,
): Scope {
  const waiting = selected.filter(needsReturnKey)
  const { title: name, uuid: election } = waiting[0] ?? selected[0]!
  if (waiting.length === 0) throw new Refusal('wrong-phase', say.returnKey.unneeded({ name }))
  requireCurrent(recordsIn(waiting))

  const own = waiting.filter((member) => isFixedMaker(member, registrar))
  if (own.length === 0) throw new Refusal('not-printer', say.returnKey.notPrinter({ election }))
  const members = own.filter(({ roll, ceremony }) => roll !== undefined && ceremony.step === 'done')
  if (members.length === 0) throw new Refusal('wrong-phase', say.returnKey.early({ name }))
  return { members }
}

/** Whether an election cannot open until its printer sends the return key. */
export function needsReturnKey(member: Member): boolean {
  return isDraft(member) && lacksReturnKey(member.record)
}

function selectOpen({ selected }: Named, { registrar }: RollAsker, endedCode: string): readonly Member[] {
  requireCurrent(recordsIn(selected))
  const open = selected.filter(takesRoll)
  if (open.length === 0) {
    const member = selected.find((one) => !hasEndedWithoutResult(one)) ?? selected[0]!
    if (!hasEndedWithoutResult(member)) throw acceptedRefusal(member)
    const { reason = '–' } = member
    throw new Refusal(endedCode, errors.abandoned({ name: member.title, reason }))
  }

  const own = open.filter((member) => isRegistrarOf(member, registrar))
  if (own.length === 0) throw new Refusal('unknown-registrar', say.request.notYours)
  return own
}

/** Says that an election has accepted a roll. */
export function acceptedRefusal({ uuid: election, voters, roll }: Member, code = 'roll-exists'): Refusal {
  return new Refusal(code, errors.accepted({ election, voters, hash: toHex(roll!.hash) }))
}

/** Says which registrar must make the codes, and sign their roll first. */
export function otherMakerRefusal(member: Member, { genesis }: Pick<RollAsker, 'genesis'>): Refusal {
  const name = genesis ? nameOf(genesis, 'registrar', findFixedMaker(member)!) : errors.firstRegistrar
  return member.terms.maker
    ? new Refusal('not-maker', errors.notMaker({ name }))
    : new Refusal('not-printer', errors.notPrinter({ name }))
}
