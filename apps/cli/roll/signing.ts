/** Plans the rolls that a command names, shows them, and asks the registrar's questions. */
import type { Client } from '../../../client/index.ts'
import { isSeriesId } from '../../../core/ledger/index.ts'
import { OfficeError } from '../../office/error.ts'
import { type Approved, approve, hashOfPlan } from '../../office/plan.ts'
import { problemLine } from '../../office/problem.ts'
import { custodyProblems, custodyText } from '../../office/records/custody.ts'
import { fetchPapers } from '../../office/series/papers.ts'
import { planRolls, type RollInput, type RollPlan } from '../../office/voters/roll-signing.ts'
import type { Context } from '../context.ts'
import { confirmAllotment, type ListOption, listInUse } from '../voters.ts'

export type RollOptions = RollInput & ListOption

const NEW_DRAFT = 'Tell the other registrars, and ask the administrator for a new draft'
const WITHOUT_VOTERS = [
  'sign a roll without these voters. Nobody can add them once it is accepted',
  'Compare the roll with entries or evidence that you have collected yourself; to sign without being asked, add --yes',
] as const

/** The problems that need an answer of their own: what the registrar is about to do, and the advice after a no. */
const QUESTIONS: Readonly<Record<string, readonly [string, string]>> = {
  terms: ['sign this roll. Sign only if voters were told the same, and have enough time', NEW_DRAFT],
  'outside-trustees': [
    'sign this roll, although the outside trustees could read every ballot',
    'Ask the administrator who holds the keys of the outside trustees',
  ],
  'early-reserve': [
    'sign the roll of a reserve that is not needed',
    'Sign when the first exchange is abandoned',
  ],
  'short-exchange': ['sign a roll without these voters. Sign only if they had enough time', NEW_DRAFT],
  unsealed: ['rely on a register without a valid seal', 'Ask for the register as it was made with the codes'],
  'partly-sealed': ['sign a roll that was put together from parts', 'Ask the registrar who made the codes'],
  'without-ticket': WITHOUT_VOTERS,
  omitted: WITHOUT_VOTERS,
}

/** Plans the rolls, and prints their elections and the plan's problems. */
export async function showRolls(
  client: Client,
  id: string,
  file: string,
  options: RollOptions,
  context: Context,
): Promise<RollPlan> {
  const list = await listInUse(options, context)
  if (list && isSeriesId(id)) await confirmAllotment((await fetchPapers(client, id)).series, list, context)
  const plan = await planRolls(client, id, file, { ...options, list }, context)
  for (const line of plan.rolls.flatMap(({ terms }) => terms)) context.progress(line)
  // The text about who can decrypt has these problems in more detail.
  const told = custodyProblems(plan.custody).map(({ code }) => code)
  for (const problem of plan.problems) if (!told.includes(problem.code)) context.warn(problemLine(problem))
  return plan
}

/** Asks about the terms and each grave problem. Without a terminal, only omitting voters needs `--yes`. */
export async function confirmRolls(plan: RollPlan, context: Context): Promise<Approved<RollPlan>> {
  for (const line of custodyText(plan.custody)) context.progress(line)
  const codes = ['terms', ...plan.problems.map(({ code }) => code)]
  const isAccepted = plan.rolls.every(({ record }) => record.roll !== undefined)
  const settled = isAccepted ? ['terms', 'without-ticket', 'omitted'] : []
  for (const [code, [act, advice]] of Object.entries(QUESTIONS)) {
    if (!codes.includes(code) || settled.includes(code)) continue
    const what = `You are about to ${act}.`
    if (!(await (code === 'omitted' ? context.agrees(what) : context.confirms([what]))))
      throw new OfficeError('not-confirmed', `nothing was signed. ${advice}`)
  }
  return approve(plan, hashOfPlan(plan))
}
