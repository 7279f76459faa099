/** Implements `psephos election draft`. */

import { memberOf } from '../../../client/group/member.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import { shell } from '../../../core/base/shell.ts'
import { hasLetters } from '../../office/acts/draft/view.ts'
import { briefTime, localTime, machineTimeZone } from '../../office/base/format/local-time.ts'
import { oneLine, table } from '../../office/base/format/text.ts'
import { codesFolder } from '../../office/register/codes/codes-folder.ts'
import { draftedTable, listedExchanges } from '../../office/register/rolls/exchange/view.ts'
import type { CommandContext } from '../context.ts'
import { sparesArgs } from '../credentials/spares-option.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'
import { printerAdvice } from '../roll/return-key.ts'
import { reportDraftedPapers } from '../series/election.ts'
import { type DraftOptions, publishFile } from './publish.ts'

export async function runDraft(file: string, options: DraftOptions, context: CommandContext): Promise<void> {
  const drafted = await publishFile(file, options, context)
  if (drafted === undefined) {
    context.say('Nothing was drafted, because of --dry-run.')
    return context.end({ done: false })
  }

  const { plan, election, weights } = drafted
  const { papers, poll } = plan
  const { voters = 'voters.csv' } = options
  if (papers !== undefined) return reportDraftedPapers(papers, hasLetters(plan) && voters, context)

  const { height, corrects, terms, trustees } = memberOf(election)
  const draft = plan.content.drafts[0]!
  const exchanges = plan.content.exchanges.map(listedExchanges)
  const { uuid } = draft
  const { network, registrar } = context.given
  const period = `It opens on ${localTime(draft.opensAt)} and closes on ${localTime(draft.closesAt)}.`
  const show = shell`  psephos election show ${poll?.id ?? uuid} ${network}`
  const hasExchange = exchanges.length > 0
  const times = { opensAt: isoTime(draft.opensAt), closesAt: isoTime(draft.closesAt) }

  if (poll !== undefined) {
    const { id } = poll
    const electorates = poll.names.map((name, i) => ({
      name,
      election: plan.elections[i]!,
      exchanges: exchanges[i],
    }))
    context.say(
      `Poll ${id} is drafted: an election for each electorate, ` +
        `all of which open on ${localTime(draft.opensAt)} and close on ${localTime(draft.closesAt)}.`,
      '',
      table([['uuid', 'electorate'], ...electorates.map(({ name, election }) => [election, name])]),
      '',
      ...exchanges.flatMap((views, i) => [
        `Exchanges of ${oneLine(poll.names[i]!)}:`,
        draftedTable(views),
        '',
      ]),
      hasExchange
        ? 'Each exchange needs its own roll before it opens, and each election the one that ' +
            'psephos roll exchange UUID writes afterwards. Their trustees make the keys by themselves.'
        : 'Before they open, each of them needs its own roll (psephos credentials, psephos roll publish). ' +
            'Their trustees make the keys by themselves.',
      'To see how far they are:',
      show,
    )
    return context.end({ poll: id, ...times, electorates, weights })
  }

  const running = `Make sure that they are running: ${trustees.map(({ name }) => name).join(', ')}.`
  if (hasExchange) {
    const views = exchanges[0]!
    context.say(
      `Election ${uuid} is drafted with its exchanges (final at height ${height}).`,
      period,
      '',
      draftedTable(views),
      '',
      `Their trustees make the keys by themselves. ${running}`,
      'Each exchange needs its own roll before it opens, with the tickets of the voters who logged in. ' +
        'When all are decrypted, write the roll of the election:',
      shell`  psephos roll exchange ${uuid} --out ./roll ${network}`,
      inPipe('To see how far they are:', show),
    )
    return context.end({
      election: uuid,
      height,
      ...times,
      exchanges: views,
      weights,
    })
  }

  const advice = printerAdvice(draft, context)

  const { folder, hasCodes } = await codesFolder(uuid)
  const roll = `${folder}/roll.json`
  const shown = advice.length > 0 ? ['--draft', 'show.json'] : []
  const flags = ['--voters', voters, '--election', uuid, ...shown, '--out', folder]
  const save = advice.length > 0 && shell`  psephos election show ${uuid} --json ${network} > show.json`
  const generate = shell`  psephos credentials generate ${flags} ${sparesArgs(draft)}`
  const publish = shell`  psephos roll publish ${uuid} ${roll} ${registrar}`
  const canKeepCodes = corrects !== undefined && !terms.returnCodes
  const copy = shell`  psephos credentials copy OLD-FOLDER ${flags} ${network}`
  const making = canKeepCodes
    ? [
        'To keep the old letters valid, make it from their folder of codes:',
        copy,
        'Or make new codes, which need new letters:',
        generate,
        'Then publish it:',
      ]
    : [generate]

  const full = inPipe(
    `Election ${uuid} is drafted (final at height ${height}).`,
    period,
    `Before it opens, its trustees make its key by themselves. ${running}`,
    'To see their progress, and who has to act next:',
    show,
    `Its roll must also be published before it opens${canKeepCodes && !hasCodes ? '.' : ':'}`,
    save,
    ...(hasCodes ? [] : making),
    publish,
  )

  const first = canKeepCodes
    ? ['To keep the old letters valid, first copy their codes:', copy]
    : ['First make the voting codes:', save, generate]
  const brief = atTerminal(
    `Election ${uuid} is drafted: "${oneLine(draft.name)}".`,
    `Its roll must be signed before ${briefTime(draft.opensAt, machineTimeZone())}, or it is abandoned.`,
    ...(hasCodes ? ['Publish the roll:', publish] : first),
  )

  context.say(brief, full, ...advice)
  context.end({ election: uuid, height, ...times, weights })
}
