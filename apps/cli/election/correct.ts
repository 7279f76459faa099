/** Implements `psephos election withdraw` and `copy`, with which an administrator corrects a mistake. */

import { join, parse } from 'node:path'
import { stringify } from 'yaml'
import { withdrawnName } from '../../../client/changes/lines.ts'
import { type Member, memberOf } from '../../../client/group/member.ts'
import type { GroupModel } from '../../../client/group/model.ts'
import { readDescription } from '../../../client/queries/translations.ts'
import { compact } from '../../../core/base/lists.ts'
import { ok } from '../../../core/base/result.ts'
import { shell } from '../../../core/base/shell.ts'
import { jsonFileText } from '../../../core/base/text.ts'
import { filesOf } from '../../../core/election/rules/appearance.ts'
import { REQUEST_ACT } from '../../office/acts/requests/act.ts'
import { planDraftWithdrawal } from '../../office/acts/requests/changes.ts'
import { electionName } from '../../office/acts/requests/faults.ts'
import { checkedReason } from '../../office/acts/requests/requests.ts'
import { groupForActs } from '../../office/acts/requests/subjects.ts'
import { orFail, usageError } from '../../office/base/error.ts'
import { requireFree, writeNewFile } from '../../office/base/files/read-write.ts'
import { oneLine } from '../../office/base/format/text.ts'
import { joinLines } from '../../office/base/lists.ts'
import { copyWithFiles } from '../../office/importing/drafts/appearance/copy.ts'
import { copyOf, findCopyObstacle, originalOf, pollCopyOf } from '../../office/importing/drafts/copy.ts'
import type { ConnectionOptions } from '../../office/network/connection.ts'
import { fetchModel, fetchWholeModel } from '../../office/network/queries/members.ts'
import { uuidsOf } from '../../office/network/queries/records.ts'
import { findDraftingFault, requireCurrent, versionIn } from '../../office/network/require-version.ts'
import { runAct } from '../confirm.ts'
import { type OfficeKeyOptions, withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { atTerminal, inPipe } from '../layout/layout.ts'

export function runWithdraw(
  id: string,
  options: OfficeKeyOptions & { readonly reason: string },
  context: CommandContext,
): Promise<void> {
  const reason = checkedReason(options.reason)
  return withOffice('administrator', options, context, async (session) => {
    const group = await fetchWholeModel(session.client, id)
    const plan = planDraftWithdrawal(groupForActs(group).selected, reason, session.key)
    const members = plan.requests.map(memberOf)
    if (members.length === 0) {
      context.say(`${id} has ended already, so nothing is left to withdraw.`)
      return context.end({ withdrawn: [] })
    }

    await runAct(REQUEST_ACT, plan, session, context)
    const advice = adviseAfterWithdrawal(group, id, members[0]!, context)
    context.say(...members.map((member) => `Election ${electionName(member)} is withdrawn.`), ...advice)
    context.end({ withdrawn: uuidsOf(members) })
  })
}

/** Says how to go on after withdrawing `id`, and what becomes of printed letters. */
function adviseAfterWithdrawal(
  group: GroupModel,
  id: string,
  first: Member,
  { given }: CommandContext,
): readonly string[] {
  const { uuid, corrects } = first
  const copy = shell`psephos election copy ${uuid} --out FILE ${given.network}`
  const kind = corrects === undefined ? group.kind : 'copy'

  if (!first.isVotedOn)
    return ['Correct your file, and give psephos meeting draft again. The new meeting needs new letters.']
  if (kind === 'meeting') return ['If the meeting goes on, word the motion again: psephos meeting word']
  const isOfAllPapers = kind === 'papers' && id === group.id
  if (isOfAllPapers && first.terms.returnCodes)
    return [
      'Correct your draft file and draft it again. With return codes, voters need new letters in any case.',
    ]
  if (isOfAllPapers)
    return [
      'Correct your draft file and draft it again. That makes a new series, which needs new letters.',
      'To keep printed letters, correct each ballot paper instead: psephos election copy UUID',
    ]
  if (kind === 'papers')
    return [
      `To correct only this ballot paper: ${copy}`,
      'If you draft your corrected file instead, all its papers form a new series, which needs new letters.',
    ]
  if (corrects !== undefined)
    return [
      `Correct the file of this copy, and draft it again. It still corrects election ${corrects}.`,
      'Letters that were printed for the withdrawn copy do not lead to the next one.',
    ]
  if (id === uuid && group.addsUp)
    return [`To hold only this electorate again, in its place in the poll: ${copy}`]
  if (group.addsUp)
    return [
      'A poll is corrected as a whole. Once all its electorates have ended, draft your corrected file.',
      'The new poll needs another name, other questions or other times, and new letters.',
    ]
  return [
    'Correct your draft file and draft it again. The new election needs new letters.',
    `If letters are printed already, see whether they can stay valid: ${copy}`,
  ]
}

export async function runCopy(
  id: string,
  options: ConnectionOptions & { readonly out: string },
  context: CommandContext,
): Promise<void> {
  const { out } = options
  await requireFree(out)
  await withNetwork(options, context, async ({ client }) => {
    const group = await fetchModel(client, id)
    if (group.series !== undefined)
      throw usageError(
        shell`name one ballot paper; to list them, run psephos election show ${id} ${context.given.network}`,
      )

    const { addsUp: isPoll, selected: reads } = group
    requireCurrent(reads)
    const isElectorate = !isPoll && (await fetchWholeModel(client, id)).addsUp
    const obstacle = reads.map((read) => findCopyObstacle(read)).find(Boolean)
    // On an older network, no copy could follow the ending that these remedies advise.
    if (obstacle?.remedy === 'cancel-first' || obstacle?.remedy === 'withdraw-first')
      orFail(findDraftingFault(versionIn(await client.governance())) ?? ok(undefined))
    if (obstacle) throw obstacle

    const member = reads[0]!
    const offices = await client.genesis()
    const hasExchange = (await client.exchanges(member)).length > 0
    const copy = {
      ...(isPoll ? pollCopyOf(group.name, group.members, offices) : copyOf(member, offices)),
      ...(hasExchange && { exchange: true }),
    }

    const { dir, name } = parse(out)
    if (filesOf(member.appearance).length > 0) await requireFree(join(dir, `${name}.files`))
    const file = await copyWithFiles(client, member, copy, dir, `${name}.files`)
    const text = /\.json$/i.test(out) ? jsonFileText(file) : stringify(file, YAML_STYLE)
    await writeNewFile(out, text, 0o644)

    for (const warning of listCopyWarnings(member, hasExchange, isElectorate)) context.warn(warning)
    if (isPoll) context.warn('a poll needs another name, other questions or other times for a new id')

    const check = isElectorate
      ? 'Check the times in the file. Keep its texts, rules and registrars, so that it fits the poll.'
      : 'Correct the file, and check its times. Keep its registrars.'
    const trustees = 'You can name other trustees.'
    const keepsCodes = !isPoll && !hasExchange
    const votersNote = 'Tell the voters. Those who have voted must vote again.'
    context.say(
      `${out} is a copy of ${id}. Nothing is published yet.`,
      atTerminal(
        `${check} ${trustees}`,
        keepsCodes
          ? codesNotes(member, "the copy's roll")
          : 'The old codes and log-ins are not valid for the copy.',
        votersNote,
        'The same administrator drafts the copy:',
        shell`  psephos election draft ${out} --key ADMINISTRATOR.key ${context.given.network}`,
      ),
      inPipe(
        `1. ${check}`,
        `   ${trustees}`,
        '2. The same administrator drafts it: psephos election draft',
        keepsCodes
          ? '3. The registrars make and sign its roll (psephos credentials copy, psephos roll publish).'
          : '3. The registrars make and sign new rolls. The old codes and log-ins are not valid there.',
        keepsCodes && codesNotes(member, 'that roll').replace(/^/gm, '   '),
        `4. ${votersNote}`,
        !isPoll &&
          member.votersOnPaper > 0 &&
          '5. If the paper ballots stay valid, the registrars strike their voters off again: psephos roll carry',
      ),
    )
    context.end({
      file: out,
      ...(isPoll ? { poll: id } : { corrects: originalOf(member) }),
    })
  })
}

const YAML_STYLE = {
  defaultStringType: 'QUOTE_DOUBLE',
  defaultKeyType: 'PLAIN',
  aliasDuplicateObjects: false,
  lineWidth: 0,
} as const

function codesNotes(original: Member, roll: string): string {
  const { returnCodes, maker } = original.terms
  return joinLines(
    returnCodes
      ? 'Because of the return codes, all voters get new codes and new letters.'
      : `Old letters stay valid only if ${roll} is made from the same codes.`,
    maker && 'If the maker cannot do that, name another registrar under "maker".',
  )
}

function listCopyWarnings(member: Member, hasExchange: boolean, isElectorate: boolean): readonly string[] {
  const hasFile = readDescription(member.description).file !== undefined
  return compact([
    member.planned.opensAt <= Date.now() && 'opensAt has passed; write a new time into the file',
    hasFile && 'the translations are not on the chain; copy them from your first draft file',
    hasExchange && '"exchange" lacks its times and sizes; copy them from your first draft file',
    ...(isElectorate ? [] : member.changes).map(
      ({ request: { change } }) =>
        change.kind === 'withdraw' &&
        `"${oneLine(withdrawnName(change, member))}" has withdrawn; remove this name from the file`,
    ),
  ])
}
