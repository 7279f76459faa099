/** Implements `psephos roll check`, `publish` and `sign`. */

import type { Client } from '../../../client/connection/client.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { shell } from '../../../core/base/shell.ts'
import { filesOf } from '../../../core/election/rules/appearance.ts'
import { keepHeapSmall } from '../../../node/system/process/garbage-collection.ts'
import { custodyText } from '../../office/acts/draft/custody.ts'
import type { DisclosureOptions } from '../../office/acts/requests/disclosure.ts'
import { needsReturnKey } from '../../office/acts/roll/checks.ts'
import { planSettledRolls, ROLL, type SettledRollPlan } from '../../office/acts/roll/earlier-paper.ts'
import {
  type CheckedRoll,
  checkRoll,
  planRolls,
  type RollInput,
  type RollPlan,
  type RollStanding,
} from '../../office/acts/roll/roll-signing.ts'
import { subjectOf, viewSubject } from '../../office/acts/roll/view.ts'
import { englishLines } from '../../office/acts/view-lines.ts'
import { problemLine } from '../../office/base/diagnostics/problem.ts'
import { OfficeError, usageError } from '../../office/base/error.ts'
import { count } from '../../office/base/format/text.ts'
import { FOR_PERSON } from '../../office/base/format/wording.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { namesOf } from '../../office/network/party-names.ts'
import { fetchCodeGroup, mayNamePapers, requirePapers } from '../../office/network/queries/papers.ts'
import { readRoll, rollOfPeople } from '../../office/register/codes/roll.ts'
import { isReserveWithPaper } from '../../office/register/rolls/exchange/compare.ts'
import { runAct, warnOfProblems } from '../confirm.ts'
import { type OfficeKeyOptions, withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { inPipe } from '../layout/layout.ts'
import { sayMeetingStep } from '../meeting/setup.ts'
import { yesAdvice } from '../prompter.ts'
import { comparisonText, reportPapers, rollJson } from '../series/registrar.ts'
import { confirmAllotment, confirmListInUse, type VoterListOption } from '../voters.ts'
import { openPaperList, type PaperListOptions } from './carry.ts'
import { returnKeyAdvice } from './return-key.ts'

export async function runCheck(
  file: string,
  options: RollOptions & ConnectionOptions & { readonly election?: string },
  context: CommandContext,
): Promise<void> {
  const { election } = options
  if (election === undefined) {
    if ((options.home ?? options.genesis ?? options.peer) !== undefined)
      throw usageError('say with --election UUID which election of the network the roll is for')
    const checked = await checkRoll(
      file,
      { ...options, list: await confirmListInUse(options, context) },
      context,
    )
    warnOfProblems(context, checked)
    return context.end(printSoundRoll(file, { ...checked, isExchanged: false }, context))
  }

  const content = mayNamePapers(election) ? undefined : await readRoll(file)
  await withNetwork(options, context, async ({ client }) => {
    const plan = await planFile(client, election, options, context, (input) =>
      planRolls(client, election, file, { ...input, content }, context),
    )
    const genesis = await client.genesis()
    const { parts, details } = viewSubject(subjectOf(plan), { genesis })
    context.show(...adviseFiles(plan, context), ...englishLines([parts, details]))
    warnOfProblems(context, plan)
    if (plan.series) return reportPapers(election, plan, context)

    const checked = plan.rolls[0]!
    const {
      member: { registrarThreshold },
      roll,
      isExchanged,
      isPublished,
      isAccepted,
    } = checked
    const signers = namesOf(genesis, 'registrar', checked.signers)
    const sound = printSoundRoll(file, checked, context)

    if (isExchanged)
      context.say(`It follows from the exchanges of election ${election}: their archives were verified here.`)
    const state = isAccepted
      ? `Election ${election} has accepted it`
      : `It is published for election ${election}`
    context.say(
      !isPublished
        ? `Nobody has published it for election ${election} yet.`
        : `${state}. Signed by ${signers.join(', ') || 'nobody yet'}; ${registrarThreshold} must sign.`,
      roll.fingerprint && signers.length > 0 && 'Their signatures cover exactly this register.',
      ...custodyText(plan.custody),
    )
    context.end({
      ...sound,
      isPublished,
      accepted: isAccepted,
      signers,
      registrarThreshold,
      custody: plan.custody,
    })
  })
}

/** Prints what the check of a file has found, and returns the same for `--json`. */
function printSoundRoll(
  file: string,
  checked: Omit<CheckedRoll, keyof RollStanding | 'terms'>,
  context: CommandContext,
): object {
  const { roll, weights, compared, isExchanged } = checked
  const hash = toHex(roll.hash)
  const { voters, totalWeight } = rollOfPeople(roll)
  context.say(`${file} is a sound roll, with the hash ${hash}.`, comparisonText(checked, [checked]))
  return { voters, totalWeight, hash, weights, compared, isExchanged: isExchanged || undefined }
}

export const runPublish: typeof runSign = (id, file, options, context) =>
  runSign(id, file, { ...options, publishes: true }, context)

export async function runSign(
  id: string,
  file: string,
  options: SignOptions,
  context: CommandContext,
): Promise<void> {
  keepHeapSmall()
  const content = mayNamePapers(id) ? undefined : await readRoll(file)
  await withOffice('registrar', options, context, async (session) => {
    const ask = async (fact: string) =>
      (await context.confirms([fact], 'Do these ballots still count?')) ? 'count' : 'void'
    const plan = await planFile(session.client, id, options, context, async (input) =>
      planSettledRolls(session, id, file, {
        ...input,
        registrar: session.key.publicKey,
        signer: { key: options.key, signingKey: session.key },
        content,
        earlierPaper: options.earlierPaper ?? (context.ask && ask),
        paperList: await openPaperList(id, options, context),
      }),
    )
    // A person must not sign a reserve without its register. A script may keep it elsewhere, and is warned.
    const first = plan.rolls[0]!
    if (
      !options.publishes &&
      first.compared !== 'people' &&
      (await isReserveWithPaper(session.client, first.member))
    )
      throw usageError(
        "without this reserve's register, you cannot strike off its paper voters, who could then count twice. " +
          'Get it from the maker of the roll, and add --voters FILE --register FILE',
      )

    const isAccepted = plan.rolls.every(({ member }) => member.roll !== undefined)
    const sign: typeof ROLL.sign = async (approved) => {
      await confirmProblems(plan, isAccepted, context)
      return ROLL.sign(approved, session)
    }
    const asking = {
      isRoutine: true,
      isUnasked: isAccepted,
      accepting: options,
      input: adviseFiles(plan, context),
    }
    const { rolls, strikes } = (await runAct({ view: ROLL.view, sign }, plan, session, context, asking))
      .outcome
    if (strikes) context.say('', ...strikes)
    else adviseCarry(plan, options, context)

    if (plan.series) reportPapers(id, { ...plan, rolls }, context)
    else reportRoll(rolls[0]!, context)
  })
}

/** Gives the command that signs the strikes of the earlier paper voters later. */
function adviseCarry(
  { earlier, elections }: SettledRollPlan,
  options: SignOptions,
  context: CommandContext,
): void {
  if (typeof earlier !== 'object' || earlier.voters.length === 0) return

  const { oldRegister, paperList, voters, otherRegisters = [], register = [] } = options
  const files = ['--register', earlier.register, '--old-register', oldRegister!]
  const others = [...otherRegisters, ...register.slice(1)]
  if (others.length > 0) files.push('--other-registers', ...others)
  if (paperList) files.push('--paper-list', paperList)
  if (paperList && voters) files.push('--voters', voters)
  context.say(
    'The copy takes strikes once it has its roll and its key. Then sign those of the earlier paper voters:',
    shell`  psephos roll carry ${elections[0]!} ${files} ${context.given.key} ${context.given.network}`,
  )
}

function reportRoll(checked: CheckedRoll, context: CommandContext): void {
  const { member, weights, compared, isExchanged } = checked
  const { uuid: election, registrarThreshold } = member
  const { voters, hash, accepted, signatures } = rollJson(checked)
  const awaitsKey = needsReturnKey(member) || undefined
  const lists = isExchanged ? [] : ['--voters', 'LIST', '--register', 'REGISTER']
  const more = count(registrarThreshold - signatures, 'more registrar')
  const opening = member.terms.opensByHand ? '' : ` Voting opens: ${FOR_PERSON.time(member.opensAt)}.`
  const done = context.isForPerson
    ? `The roll of ${count(voters, 'voter')} is accepted.${opening}`
    : `The roll of election ${election} is accepted: ${voters} voters, hash ${hash}.`
  context.say(
    accepted
      ? done
      : `The roll of election ${election} is complete; ${more} must sign it: ` +
          shell`psephos roll sign ${election} FILE ${lists} ${context.given.registrar}`,
    // A person who was asked has read these lines.
    !context.ask && comparisonText(checked, [checked]),
    awaitsKey && returnKeyAdvice(context),
  )
  if (accepted) sayMeetingStep(member, context)
  context.end({
    election,
    voters,
    hash,
    accepted,
    signatures,
    registrarThreshold,
    awaitsReturnKey: awaitsKey,
    weights,
    compared,
    isExchanged,
  })
}

type RollOptions = RollInput & VoterListOption
type SignOptions = RollOptions &
  OfficeKeyOptions &
  PaperListOptions &
  DisclosureOptions & { readonly earlierPaper?: 'count' | 'void' }

/** The problems that need an answer of their own. Those about absent voters are moot once a roll is accepted. */
const GRAVE = [
  'outside-trustees',
  'short-exchange',
  'unsealed',
  'partly-sealed',
  'signatures-lapse',
  'last-roll',
  'code-revived',
]
const ABSENT = ['without-ticket', 'omitted']

/** Plans the rolls, after the registrar has confirmed the list. The doubts about the list were printed with it. */
async function planFile<P extends RollPlan>(
  client: Client,
  id: string,
  options: RollOptions,
  context: CommandContext,
  makePlan: (input: RollInput) => Promise<P>,
): Promise<P> {
  const group = await fetchCodeGroup(client, id)
  const series = group.only ? undefined : requirePapers(group).series
  const list = await confirmListInUse({ ...options, series }, context)
  if (list && series) await confirmAllotment(series, list, context)
  const plan = await makePlan({ ...options, list, notesPath: true })
  return { ...plan, problems: plan.problems.filter(({ code }) => !['voters', 'papers'].includes(code)) }
}

function adviseFiles({ rolls }: RollPlan, { given }: CommandContext): readonly string[] {
  return rolls
    .filter(({ member }) => filesOf(member.appearance).length > 0)
    .map(
      ({ member }) =>
        'A terminal cannot show pictures and documents, which can mislead voters. ' +
        shell`Look at them: psephos election files ${member.uuid} --out DIRECTORY ${given.network}`,
    )
}

/** Asks about each grave problem. Without a terminal, only omitting voters needs `--yes`. */
async function confirmProblems(
  { problems }: RollPlan,
  isAccepted: boolean,
  context: CommandContext,
): Promise<void> {
  for (const code of isAccepted ? GRAVE : [...GRAVE, ...ABSENT]) {
    const lines = problems.filter((problem) => problem.code === code).map(problemLine)
    if (lines.length === 0) continue

    if (context.ask) context.show('', ...lines)
    const question = 'Sign despite this?'
    if (!(await (code === 'omitted' ? context.agrees(inPipe(), question) : context.confirms([], question))))
      throw new OfficeError(
        'not-confirmed',
        `nothing was signed. ${lines.join(' ')}${yesAdvice(context, 'To sign')}`,
      )
  }
}
