/** Implements `psephos roll check`, `publish` and `sign`. */

import { toHex } from '../../../core/base/index.ts'
import { isSeriesId } from '../../../core/ledger/index.ts'
import { keepHeapSmall } from '../../../node/garbage.ts'
import { usageError } from '../../office/error.ts'
import { custodyText } from '../../office/records/custody.ts'
import { withoutSpares } from '../../office/voters/roll.ts'
import type {
  CheckedRoll,
  RollCheckOptions,
  SignedRoll,
  SigningOptions,
} from '../../office/voters/roll-signing.ts'
import { checkRoll, publishRollFile, signRollFile } from '../../office/voters/roll-signing.ts'
import type { Context } from '../context.ts'
import { runCheckPapers, runSignPapers } from '../series/registrar.ts'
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
