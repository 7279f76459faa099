/**
 * The act that signs the rolls in a file, for commands and programs.
 *
 * It settles the paper voters of a copy's original, as part of the signature under the copy's roll. The ledger only
 * counts strikes, so a new paper voter can hide an earlier one from it. Therefore a registrar must say whether the
 * earlier ballots count, and if so, signs the strikes of their voters with the roll. If the copy takes none yet,
 * a note beside the key lets the release ask for each of them.
 */

import { memberFor } from '../../../../client/group/member.ts'
import { readOriginals } from '../../../../client/queries/group.ts'
import { canStrikeVotersOff } from '../../../../core/ledger/record/status.ts'
import { say } from '../../base/diagnostics/message.ts'
import type { Problem } from '../../base/diagnostics/problem.ts'
import { ignoring, usageError } from '../../base/error.ts'
import { count } from '../../base/format/text.ts'
import { fetchCodeGroup } from '../../network/queries/papers.ts'
import { recordsIn } from '../../network/queries/records.ts'
import type { SigningSession } from '../../network/session.ts'
import { registerIn } from '../../register/codes/credentials-file.ts'
import { readRegisterFile } from '../../register/codes/register.ts'
import { readRoll } from '../../register/codes/roll.ts'
import { type ApprovedPlan, coveredBy } from '../plan.ts'
import { fetchUncarried, noteCarried } from '../release/carried-notes.ts'
import { checkOwnRegisters } from '../release/noted-registers.ts'
import { earlierPaperVoters } from '../release/release.ts'
import {
  type CarriedStrikes,
  type CarryFiles,
  fetchAllCarried,
  hadPaperVoting,
  listAbsent,
} from '../strike/carried-strikes.ts'
import { listVoters, planStrikes, STRIKE } from '../strike/strike.ts'
import { fetchRollExchanges } from '../strike/strike-keys.ts'
import type { Act } from '../view.ts'
import { viewerOf } from '../view-lines.ts'
import {
  type CheckedRoll,
  fetchSignedRolls,
  planRolls,
  type RollInput,
  type RollPlan,
  signRolls,
} from './roll-signing.ts'
import { describeRoll, planSource, subjectOf, viewRoll } from './view.ts'

type Answer = 'count' | 'void'

export interface SettledRollInput extends RollInput, Pick<CarryFiles, 'paperList' | 'voters'> {
  /** Whether the earlier paper ballots count. A function is asked only if there can be any. */
  readonly earlierPaper?: Answer | ((fact: string) => Promise<Answer>) | undefined
}

export interface SettledRollPlan extends RollPlan {
  /** Undefined if no paper ballot can be older than a correction. */
  readonly earlier: (CarriedStrikes & { readonly register: string }) | 'void' | undefined
}

export interface SettledRolls {
  readonly rolls: readonly CheckedRoll[]
  /** The report of the strikes, if they were signed. */
  readonly strikes?: readonly string[]
}

/** Plans the rolls like {@link planRolls}. For a copy, fails until the earlier paper voters are settled. */
export async function planSettledRolls(
  session: SigningSession,
  id: string,
  file: string,
  input: SettledRollInput,
): Promise<SettledRollPlan> {
  const { client, reporter } = session
  const group = await fetchCodeGroup(client, id)
  const copy = group.members[0]!.record
  const originals = group.only ? recordsIn(await readOriginals(client, copy)) : []
  if (originals.length === 0)
    return { ...(await planRolls(client, id, file, input, reporter)), earlier: undefined }

  const roll = input.content ?? (await readRoll(file))
  const isExchanged = (await fetchRollExchanges(client, copy, roll.voters)).length > 0
  const hasOldTickets = (await fetchRollExchanges(client, originals.at(-1)!)).length > 0

  // Registers of tickets only find the earlier paper voters. They say nothing about a roll of credentials.
  const { oldRegister, paperList, earlierPaper, ...rest } = input
  const comparing = {
    ...rest,
    content: roll,
    register: isExchanged ? undefined : input.register,
    ...(oldRegister !== undefined && !hasOldTickets && { oldRegister }),
  }
  const plan = await planRolls(client, id, file, comparing, reporter)

  const [register = await registerIn(plan.directory), ...more] = input.register ?? []
  const voters = earlierPaperVoters(memberFor(copy), originals.map(memberFor), true)
  if (voters === 0 && typeof paperList !== 'object') {
    // Paper voters who had not enrolled have no strike. A roll of letters has a seal, or no register at hand.
    const hasLetters = async (): Promise<boolean> =>
      (await readRegisterFile(id, register).catch(ignoring('file-not-found')))?.hasSeal ?? true
    if (!(await hadPaperVoting(client, copy)) || (!isExchanged && (await hasLetters())))
      return { ...plan, earlier: undefined }
  }

  const fact =
    voters === 0
      ? 'Voters who had not enrolled may have voted on paper before the correction.'
      : `${count(voters, 'voter')} voted on paper before the correction.`
  const answer = typeof earlierPaper === 'function' ? await earlierPaper(fact) : earlierPaper
  if (answer === undefined) throw usageError(`nothing was signed. ${fact}`).withRemedy('settle-paper')
  if (answer === 'void') return { ...plan, earlier: 'void' }
  if (oldRegister === undefined || (isExchanged && input.register === undefined)) {
    const message = 'nothing was signed, because only registers show these voters.'
    if (input.publishes) throw usageError(message).withRemedy('give-both-registers')

    // The publisher has found the voters. This registrar gets no note, so the release asks for them.
    const warning: Problem = {
      code: 'copy-unchecked',
      message: () => `${fact} Without registers, you sign none of their strikes.`,
      remedy: 'compare-paper',
    }
    return { ...plan, warnings: [warning], earlier: undefined }
  }

  const otherRegisters = [...more, ...(input.otherRegisters ?? [])]
  const carried = await fetchAllCarried(client, copy, {
    ...input,
    register,
    oldRegister,
    otherRegisters,
    rollSize: roll.voters,
  })
  // The comparison with the list has checked the registers of credentials.
  const tickets = carried.registers.filter(
    ({ read }) => ![id, carried.original.draft.uuid].includes(read.record.draft.uuid),
  )
  const warnings: Problem[] = [...listAbsent(carried)]
  if (voters > 0 && carried.voters.length + carried.settled + carried.absent.length === 0)
    warnings.push({
      code: 'copy-unchecked',
      message: () => `${oldRegister} has none of them. Carry them over with an earlier register.`,
    })

  const content = { ...plan.content, carried: carried.voters.map(({ credential }) => credential) }
  const problems = [...plan.problems, ...(await checkOwnRegisters(session, tickets))]
  return { ...plan, content, problems, warnings, earlier: { ...carried, register } }
}

/** Signs the rolls, and the strikes of the earlier paper voters if the copy takes them. */
async function signSettledRolls(
  plan: ApprovedPlan<SettledRollPlan>,
  session: SigningSession,
): Promise<SettledRolls> {
  const { client, reporter } = session
  const { earlier } = plan
  const uuid = plan.elections[0]!
  if (earlier) await noteCarried(session, uuid, earlier)
  const rolls = await signRolls(plan, session)
  if (typeof earlier !== 'object' || earlier.voters.length === 0) return { rolls }

  // The registrar has approved these names with the roll, but has not seen what a strike does to cast ballots.
  const read = await client.election(uuid)
  if (!canStrikeVotersOff(read.record) || read.record.ballots > 0) return { rolls }
  const strikes = await planStrikes(client, [{ read }], earlier.voters, reporter)
  const outcomes = await STRIKE.sign(coveredBy(plan, strikes), session)
  return { rolls, strikes: STRIKE.report(outcomes, strikes, viewerOf(session)).lines }
}

/** Returns the rolls if the chain has all that {@link signSettledRolls} would send. */
export async function fetchSettledRolls(
  plan: SettledRollPlan,
  session: SigningSession,
): Promise<readonly CheckedRoll[] | undefined> {
  const { earlier } = plan
  const rolls = await fetchSignedRolls(plan, session)
  if (rolls === undefined || earlier === undefined) return rolls

  const { record } = rolls[0]!.member
  await noteCarried(session, record.draft.uuid, earlier)
  if (earlier === 'void' || !canStrikeVotersOff(record)) return rolls
  return (await fetchUncarried(session.client, record, earlier.voters)).length > 0 ? undefined : rolls
}

export const ROLL: Act<SettledRollPlan, SettledRolls, { readonly isAccepted: boolean }> = {
  view(plan, viewer) {
    const source = planSource(subjectOf(plan), { kind: 'file', ...describeRoll(plan.all, plan.rolls) }, [])
    const { earlier } = plan
    const { signers } = plan.rolls.at(-1)!
    const view = viewRoll({ ...source, signers, isCarried: earlier && earlier !== 'void' }, viewer)
    if (typeof earlier !== 'object' || earlier.voters.length === 0) return view

    const { length: count } = earlier.voters
    const tickets = plan.rolls[0]!.isExchanged && say.strike.tickets({ count })
    return { ...view, parts: [view.parts, say.strike.action({ count }), listVoters(earlier.voters), tickets] }
  },
  sign: signSettledRolls,
  report: ({ rolls, strikes = [] }) => ({ lines: strikes, json: describeSigned(rolls) }),
}

export function describeSigned(signed: readonly CheckedRoll[]): { readonly isAccepted: boolean } {
  return { isAccepted: signed.every(({ isAccepted }) => isAccepted) }
}
