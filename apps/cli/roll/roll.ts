/** Implements `psephos roll check`, `publish` and `sign`. */

import { custodyLines } from '../../../client/custody/index.ts'
import { votesText } from '../../../client/format/index.ts'
import type { Client } from '../../../client/index.ts'
import { shell, toHex } from '../../../core/base/index.ts'
import { openingOf, provisionsOf } from '../../../core/ledger/index.ts'
import { keepHeapSmall } from '../../../node/system/index.ts'
import {
  type ApprovedPlan,
  awaitsReturnKey,
  type CheckedRoll,
  checkRoll,
  custodyText,
  planRolls,
  type RollInput,
  type RollPlan,
  rollStatusOf,
  signRolls,
} from '../../office/acts/index.ts'
import { count, OfficeError, usageError } from '../../office/base/index.ts'
import {
  type ConnectionOptions,
  fetchCodeGroup,
  isPaperGroup,
  mayNamePapers,
  namesOf,
} from '../../office/network/index.ts'
import { isReserveWithPaper, letterCounts, readRoll, rollOfPeople } from '../../office/register/index.ts'
import { completeCommands } from '../advice.ts'
import { confirmWarnings, warnOfProblems } from '../confirm.ts'
import { type OfficeKeyOptions, withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { sayMeetingStep } from '../meeting/setup.ts'
import { reportPapers } from '../series/registrar.ts'
import { confirmAllotment, confirmListInUse, type VoterListOption } from '../voters.ts'
import { FOR_PERSON, FOR_SCRIPTS, type Wording, wordingOf } from '../wording.ts'
import { type EarlierPaperOptions, settleEarlierPaper } from './earlier-paper.ts'
import { returnKeyAdvice } from './return-key.ts'

export async function runCheck(
  file: string,
  options: RollOptions & ConnectionOptions & { readonly election?: string },
  context: CommandContext,
): Promise<void> {
  const { voters: list, election } = options
  if (election === undefined) {
    if ((options.home ?? options.genesis ?? options.peer) !== undefined)
      throw usageError('say with --election UUID which election of the network the roll is for')
    const checked = await checkRoll(
      file,
      { ...options, list: await confirmListInUse(options, context) },
      context,
    )
    warnOfProblems(context, checked)
    return context.end(printSoundRoll(file, { ...checked, isExchanged: false }, list, context))
  }

  const content = mayNamePapers(election) ? undefined : await readRoll(file)
  await withNetwork(options, context, async ({ client }) => {
    const plan = await showRolls(client, election, file, { ...options, content }, context)
    if (isPaperGroup(plan.group)) return reportPapers(election, plan, context)

    const { record, roll, isExchanged } = plan.rolls[0]!
    const status = rollStatusOf(record, roll)
    const signers = namesOf(await client.genesis(), 'registrar', status?.signers ?? [])
    const { registrarThreshold } = record.draft
    const sound = printSoundRoll(file, plan.rolls[0]!, list, context)

    if (isExchanged)
      context.say(`It follows from the exchanges of election ${election}: their archives were verified here.`)
    const state = status?.accepted
      ? `Election ${election} has accepted it`
      : `It is published for election ${election}`
    context.say(
      status === undefined
        ? `Nobody has published it for election ${election} yet.`
        : `${state}. Signed by ${signers.join(', ') || 'nobody yet'}; ${registrarThreshold} must sign.`,
      ...(roll.fingerprint && signers.length > 0 ? ['Their signatures cover exactly this register.'] : []),
      ...custodyText(plan.custody),
    )
    const standing = { isPublished: status !== undefined, accepted: status?.accepted === true }
    context.end({ ...sound, ...standing, signers, registrarThreshold, custody: plan.custody })
  })
}

/** Prints what the check of a file has found, and returns the same for `--json`. */
function printSoundRoll(
  file: string,
  { roll, weights, compared, isExchanged }: Omit<CheckedRoll, 'record' | 'terms'>,
  list: string | undefined,
  context: CommandContext,
): { readonly ok: true; readonly [field: string]: unknown } {
  const hash = toHex(roll.hash)
  const { voters, totalWeight } = rollOfPeople(roll)
  context.say(
    `${file} is a sound roll: ${voters} different credentials, total weight ` +
      `${votesText(totalWeight, roll.weightScale)}, hash ${hash}.`,
    ...sparesText(roll),
    ...comparedText({ compared, isExchanged }, list, wordingOf(context)),
  )
  return { ok: true, voters, totalWeight, hash, weights, compared, ...(isExchanged && { isExchanged }) }
}

/** Says which properties of the roll were compared with the list of voters, and which were not. */
function comparedText(
  { compared, isExchanged }: Pick<CheckedRoll, 'compared' | 'isExchanged'>,
  list: string | undefined,
  { stress }: Wording,
): readonly string[] {
  switch (compared) {
    case 'nothing':
      if (isExchanged) return []
      return [
        `${stress('Not compared')}: who is on the roll. ` +
          'If another registrar made it, add --voters FILE and --register FILE.',
      ]
    case 'numbers':
      return [
        `It has as many voters as ${list}, with the same weights.`,
        `${stress('Not compared')}: whether they are the same people. ` +
          'If another registrar made the roll, add --register FILE.',
      ]
    case 'people':
      return [
        `By the register, each credential belongs to a different person in ${list}, with the right weight.`,
        'This does not show that these people have their credentials, ' +
          'or that the maker of the credentials has deleted them.',
      ]
  }
}

function sparesText(roll: CheckedRoll['roll']): readonly string[] {
  const { spareLetters } = letterCounts(roll)
  return spareLetters > 0
    ? [`It also has ${count(spareLetters, 'spare code')}. A spare code cannot vote until it is given out.`]
    : []
}

export const runPublish: typeof runSign = (id, file, options, context) =>
  runSign(id, file, { ...options, publishes: true }, context)

export async function runSign(
  id: string,
  file: string,
  options: RollOptions & OfficeKeyOptions & EarlierPaperOptions,
  context: CommandContext,
): Promise<void> {
  keepHeapSmall()
  const content = mayNamePapers(id) ? undefined : await readRoll(file)
  await withOffice('registrar', options, context, async (session) => {
    const signing = {
      registrar: session.key.publicKey,
      signer: { key: options.key, signingKey: session.key },
    }
    const plan = await showRolls(session.client, id, file, { ...options, ...signing, content }, context)
    if (!options.publishes) await requireReservesRegister(session.client, plan.rolls[0]!)

    const settle = await settleEarlierPaper(session, plan.rolls[0]!, file, options, context)
    const approved = await confirmRolls(plan, options.voters, context)
    const rolls = await signRolls(approved, session)
    await settle?.(approved)
    if (isPaperGroup(plan.group)) reportPapers(id, { ...plan, rolls }, context)
    else reportRoll(rolls[0]!, options.voters, context)
  })
}

/** Fails if a person signs a reserve without its register. A script may keep it elsewhere, and is warned. */
async function requireReservesRegister(client: Client, { record, compared }: CheckedRoll): Promise<void> {
  if (compared === 'people' || !(await isReserveWithPaper(client, record))) return
  throw usageError(
    "without this reserve's register, you cannot strike off its paper voters, who could then count twice. " +
      'Get it from the maker of the roll, and add --voters FILE --register FILE',
  )
}

function reportRoll(
  { roll, record, weights, compared, isExchanged }: CheckedRoll,
  list: string | undefined,
  context: CommandContext,
): void {
  const { uuid: election, registrarThreshold } = record.draft
  const { accepted = false, signers = [] } = rollStatusOf(record, roll) ?? {}
  const signatures = signers.length
  const signed = {
    accepted,
    signatures,
    registrarThreshold,
    ...(awaitsReturnKey(record) && { awaitsReturnKey: true }),
  }

  const { voters } = rollOfPeople(roll)
  const hash = toHex(roll.hash)
  const lists = isExchanged ? [] : ['--voters', 'LIST', '--register', 'REGISTER']
  const missing = registrarThreshold - signatures
  const more = missing === 1 ? '1 more registrar' : `${missing} more registrars`
  const opening = provisionsOf(record).opensByHand
    ? ''
    : ` Voting opens: ${FOR_PERSON.time(openingOf(record))}.`
  const outcome = accepted
    ? [
        atTerminal(`The roll of ${count(voters, 'voter')} is accepted.${opening}`),
        inPipe(`The roll of election ${election} is accepted: ${voters} voters, hash ${hash}.`),
      ]
    : [
        `The roll of election ${election} is complete; ${more} must sign it: ` +
          shell`psephos roll sign ${election} FILE ${lists} --key REGISTRAR.key ${context.given.network}`,
      ]

  context.say(
    ...outcome,
    // A person has read these lines before the question.
    inPipe(...sparesText(roll), ...comparedText({ compared, isExchanged }, list, FOR_SCRIPTS)),
    ...(signed.awaitsReturnKey ? returnKeyAdvice(context) : []),
  )
  if (accepted) sayMeetingStep(record, context)
  context.end({ ok: true, election, voters, hash, ...signed, weights, compared, isExchanged })
}

type RollOptions = RollInput & VoterListOption

const NEW_DRAFT = 'Tell the other registrars, and ask the administrator for a new draft'
const WITHOUT_VOTERS = [
  'sign a roll without these voters. Nobody can add them once it is accepted',
  'Compare the roll with entries or evidence that you have collected yourself; to sign without being asked, add --yes',
] as const

/** The problems that need an answer of their own: what the registrar is about to do, and the advice after a no. */
const QUESTIONS: Readonly<Record<string, readonly [string, string]>> = {
  'outside-trustees': [
    'sign this roll, although the outside trustees could read every ballot',
    'Ask the administrator who holds the keys of the outside trustees',
  ],
  'short-exchange': ['sign a roll without these voters. Sign only if they had enough time', NEW_DRAFT],
  unsealed: ['rely on a register without a valid seal', 'Ask for the register as it was made with the codes'],
  'partly-sealed': ['sign a roll that was put together from parts', 'Ask the registrar who made the codes'],
  'signatures-lapse': ['replace a roll that other registrars have signed', 'Their signatures still stand'],
  'last-roll': ['publish the last roll that this election takes', 'Check the list of voters first'],
  'code-revived': ['sign a roll on which revoked codes can vote', 'Ask for a new roll of the copy'],
  'without-ticket': WITHOUT_VOTERS,
  omitted: WITHOUT_VOTERS,
}

/** Plans the rolls, and prints their elections and the plan's problems. */
async function showRolls(
  client: Client,
  id: string,
  file: string,
  options: RollOptions,
  context: CommandContext,
): Promise<RollPlan> {
  const group = await fetchCodeGroup(client, id)
  const series = isPaperGroup(group) ? group.series : undefined
  const list = await confirmListInUse({ ...options, series }, context)
  if (list && series) await confirmAllotment(series, list, context)
  const hasCards = wordingOf(context, 'stderr').isForPerson
  const plan = await planRolls(client, id, file, { ...options, list, notesPath: true, hasCards }, context)

  for (const line of plan.rolls.flatMap(({ terms }) => terms)) {
    const text = completeCommands(line, context.given)
    context.show(options.registrar ? context.preview(text) : text)
  }
  // The doubts about the list were printed with the list.
  warnOfProblems(context, {
    problems: plan.problems.filter(({ code }) => !['voters', 'papers'].includes(code)),
  })
  return plan
}

/** Asks about the terms and each grave problem. Without a terminal, only omitting voters needs `--yes`. */
async function confirmRolls(
  plan: RollPlan,
  list: string | undefined,
  context: CommandContext,
): Promise<ApprovedPlan<RollPlan>> {
  const { dangers, facts } = custodyLines(plan.custody)
  // A terminal has shown this on the cards, unless `--yes` has hidden them.
  context.show(inPipe(...dangers, ...facts), ...(context.ask ? [] : [atTerminal(...dangers)]))
  if (context.columns('stdout') ?? context.columns('stderr')) showComparison(plan, list, context)

  const isAccepted = plan.rolls.every(({ record }) => record.roll !== undefined)
  const advice = 'Sign only if voters were told the same, and have enough time.'
  const terms = [
    inPipe(`You are about to sign this roll. ${advice}`),
    ...(context.ask ? [atTerminal(advice)] : []),
  ]
  const what = plan.rolls.length > 1 ? `these ${plan.rolls.length} rolls` : 'this roll'
  const question = `Sign ${what} of ${count(rollOfPeople(plan.all.roll).voters, 'voter')}?`
  if (!isAccepted && !(await context.confirms(terms, question)))
    throw new OfficeError('not-confirmed', `nothing was signed. ${NEW_DRAFT}`)

  const codes = plan.problems.map(({ code }) => code)
  const settled = isAccepted ? ['without-ticket', 'omitted'] : []
  const questions = Object.entries(QUESTIONS)
    .filter(([code]) => codes.includes(code) && !settled.includes(code))
    .map(([code, [act, advice]]) => ({
      act,
      advice,
      needsYes: code === 'omitted',
    }))
  return confirmWarnings(context, plan, questions)
}

/** Tells a person the size of the roll, and how far it was compared. Scripts get that after the signature. */
function showComparison(
  { all, rolls, group }: RollPlan,
  list: string | undefined,
  context: CommandContext,
): void {
  const { roll, compared } = all
  const { voters, totalWeight } = rollOfPeople(roll)
  const votes = roll.isWeighted ? `, with a total weight of ${votesText(totalWeight, roll.weightScale)}` : ''
  context.show(`The roll has ${count(voters, 'voter')}${votes}.`, ...sparesText(roll))

  const isExchanged = rolls.every((checked) => checked.isExchanged)
  if (compared === 'people') context.show(...comparedText({ compared, isExchanged }, list, FOR_PERSON))
  if (compared === 'people' || (compared === 'nothing' && isExchanged)) return

  const gap =
    compared === 'numbers'
      ? `only the numbers of this roll are compared with ${list}, not the people`
      : 'this roll is not compared with a list'
  const files = [list === undefined && '--voters FILE', !isPaperGroup(group) && '--register FILE'].filter(
    Boolean,
  )
  context.warn(
    `${gap}. If you did not make it, ${context.ask ? 'answer no, and ' : ''}add ${files.join(' ')}.`,
  )
}
