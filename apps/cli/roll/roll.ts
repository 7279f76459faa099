/** Implements `psephos roll check`, `publish`, `sign` and `strike`. */

import { toHex } from '../../../core/base/index.ts'
import { isSeriesId, MIN_BATCH_TICKETS, undecidedStrikes } from '../../../core/ledger/index.ts'
import { keepHeapSmall } from '../../../node/garbage.ts'
import { usageError } from '../../office/error.ts'
import { custodyText } from '../../office/records/custody.ts'
import { votersAre } from '../../office/records/paper-text.ts'
import { withoutSpares } from '../../office/voters/roll.ts'
import type {
  CheckedRoll,
  RollCheckOptions,
  SignedRoll,
  SigningOptions,
} from '../../office/voters/roll-signing.ts'
import { checkRoll, publishRollFile, signRollFile } from '../../office/voters/roll-signing.ts'
import { type StrikeOptions, strikeVoters } from '../../office/voters/strike.ts'
import type { Context } from '../context.ts'
import { runCheckPapers, runSignPapers, runStrikePapers } from '../series/registrar.ts'
import { RETURN_KEY_ADVICE } from './return-key.ts'

export async function runCheck(file: string, options: RollCheckOptions, context: Context): Promise<void> {
  const { voters: list, election } = options
  if (election !== undefined && isSeriesId(election)) return runCheckPapers(election, file, options, context)
  if (election === undefined && (options.home ?? options.genesis ?? options.peer) !== undefined)
    throw usageError('say with --election UUID which election of the network the roll is for')
  const {
    roll,
    weights,
    standing,
    compared,
    custody,
    isExchanged = false,
  } = await checkRoll(file, options, context)
  const hash = toHex(roll.hash)
  const { voters, totalWeight } = withoutSpares(roll)
  context.say(
    `${file} is a sound roll: ` +
      `${voters} different credentials, total weight ${totalWeight}, hash ${hash}.`,
    ...sparesText(roll),
    ...(isExchanged && compared === 'nothing' ? [] : comparedText(compared, list)),
    ...(isExchanged
      ? [`It follows from the exchanges of election ${election}: their archives were verified here.`]
      : []),
    ...(standing === undefined ? [] : [standingText(standing, election)]),
    ...(custody === undefined ? [] : custodyText(custody)),
  )
  context.end({
    ok: true,
    voters,
    totalWeight,
    hash,
    weights,
    compared,
    ...(isExchanged && { isExchanged }),
    ...standing,
    ...(custody && { custody }),
  })
}

/** Says which properties of the roll were compared with the list of voters, and which were not. */
function comparedText(compared: CheckedRoll['compared'], list: string | undefined): readonly string[] {
  switch (compared) {
    case 'nothing':
      return [
        'NOT COMPARED: who is on the roll. ' +
          'If another registrar made it, add --voters FILE and --register FILE.',
      ]
    case 'numbers':
      return [
        `It has as many voters as ${list}, with the same weights.`,
        'NOT COMPARED: whether they are the same people. ' +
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

function sparesText({ spares }: CheckedRoll['roll']): readonly string[] {
  return spares
    ? [`It also has ${spares.length} spare codes, which cannot vote until they are given out.`]
    : []
}

function standingText(
  { isPublished, accepted, signers, registrarThreshold }: NonNullable<CheckedRoll['standing']>,
  election: string | undefined,
): string {
  if (!isPublished) return `Nobody has published it for election ${election} yet.`
  const by = signers.length === 0 ? 'nobody yet' : signers.join(', ')
  const state = accepted ? `Election ${election} has accepted it` : `It is published for election ${election}`
  return `${state}. Signed by ${by}; ${registrarThreshold} must sign.`
}

type Act = (uuid: string, file: string, options: SigningOptions, context: Context) => Promise<void>

/** Turns `act`, which publishes or signs a roll, into a command handler that also prints the roll's state. */
const reporting =
  (act: typeof signRollFile): Act =>
  async (uuid, file, options, context) => {
    keepHeapSmall()
    return isSeriesId(uuid)
      ? runSignPapers(uuid, file, { ...options, publishes: act === publishRollFile }, context)
      : report(uuid, await act(uuid, file, options, context), options.voters, context)
  }

export const runPublish: Act = reporting(publishRollFile)
export const runSign: Act = reporting(signRollFile)

function report(
  election: string,
  { roll, ...signed }: SignedRoll,
  list: string | undefined,
  context: Context,
): void {
  const { accepted, signatures, registrarThreshold, compared, isExchanged } = signed
  const { voters } = withoutSpares(roll)
  const hash = toHex(roll.hash)
  const lists = isExchanged ? '' : '--voters LIST --register REGISTER '
  const missing = registrarThreshold - signatures
  const more = missing === 1 ? '1 more registrar' : `${missing} more registrars`
  context.say(
    accepted
      ? `The roll of election ${election} is accepted: ${voters} voters, hash ${hash}.`
      : `The roll of election ${election} is complete; ${more} must sign it: ` +
          `psephos roll sign ${election} FILE ${lists}--key REGISTRAR.key ...`,
    ...sparesText(roll),
    ...(isExchanged && compared === 'nothing' ? [] : comparedText(compared, list)),
    ...(signed.awaitsReturnKey ? RETURN_KEY_ADVICE : []),
  )
  context.end({ ok: true, election, voters, hash, ...signed })
}

export async function runStrike(
  uuid: string,
  file: string,
  options: StrikeOptions,
  context: Context,
): Promise<void> {
  if (isSeriesId(uuid)) return runStrikePapers(uuid, file, options, context)
  const { voters, struck: done } = await strikeVoters(uuid, file, options, context)
  if (done === undefined) {
    context.say('\nNobody was struck off. To strike them off, repeat the command with --yes')
    return context.end({ ok: true, done: false, voters })
  }
  const { lists, record } = done
  const { registrarThreshold } = record.draft
  const { named = 0, struck = 0, withdrawn = 0 } = record.paper ?? {}
  const { waiting = 0, absent = 0 } = record.tickets ?? {}
  const undecided = undecidedStrikes(record)
  const outcome = lists === 0 ? 'You had already struck off all of them.' : 'Done, and final.'
  context.say(
    `\n${outcome} In all, ${votersAre(struck)} struck off now; ${withdrawn} of them had cast a ballot.`,
    ...(waiting === 0
      ? []
      : [
          `${waiting} more will be: the trustees open their tickets in batches of at least ` +
            `${MIN_BATCH_TICKETS} of the same exchange, and the rest after the closing. ` +
            'The count waits for that.',
        ]),
    ...(absent === 0
      ? []
      : [`${absent} have never handed in a credential, so they could not vote electronically.`]),
    ...(undecided === 0
      ? []
      : [
          `${undecided} more are not struck off until ${registrarThreshold} registrars have named them: ` +
            'each registrar runs this command, with a list that they have checked.',
        ]),
  )
  const { tickets } = record
  const counts = {
    voters,
    lists,
    named,
    struck,
    withdrawn,
    registrarThreshold,
    ...(tickets && { tickets: { named: tickets.named, waiting, absent, opened: tickets.opened } }),
  }
  context.end({ ok: true, done: true, election: uuid, ...counts })
}
