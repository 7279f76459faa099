/**
 * The page on which a second registrar compares a published roll with its own list of voters, stores the
 * register, and signs the roll.
 */

import { toHex } from '../../../../core/base/bytes.ts'
import { hashOfPlan } from '../../../office/acts/plan.ts'
import { hasSignedBefore } from '../../../office/acts/roll/maker.ts'
import { standingOf } from '../../../office/acts/roll/roll-signing.ts'
import { comparedRollsAct } from '../../../office/acts/roll/source-acts.ts'
import { COMPARISON_LIMITS, describeRoll } from '../../../office/acts/roll/view.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { listProblems } from '../../../office/base/diagnostics/problem.ts'
import type { Html } from '../../../office/base/format/html.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { NEW_LETTERS } from '../../model/safekeeping/registers.ts'
import { hasSignedOthersRoll, othersRolls } from '../../model/tasks/index.ts'
import { hasOwnKey } from '../../model/tasks/task.ts'
import { comparedIn, compareParts, comparingOf, keepCompared } from '../../model/voters/comparison.ts'
import { namesMaker } from '../../model/voters/maker.ts'
import { electionPage } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { paragraph } from '../frame/components.ts'
import { codeOf } from '../frame/errors.ts'
import { choices, electionFileForm, fileField } from '../frame/fields.ts'
import { handoverParts } from '../frame/handover.ts'
import { translate } from '../frame/message.ts'
import { buttonLine, submitRow, toOptions } from '../frame/patterns.ts'
import { PLAN_FIELD } from '../frame/signing.ts'
import { unlocked, unlockField } from '../frame/unlock.ts'
import { showPart } from '../frame/view.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { orRefuse, redrawing } from '../refusals.ts'
import { drawTakeover } from './codes.ts'
import { collectPlainParts, drawPlainFields } from './plain-parts.ts'
import { drawOutcome, showRollSigning } from './signing.ts'

export const comparePage: DeskPage = electionPage({
  path: 'compare',
  show,
  submit: redrawing(submit, askForFile),
})

/** Shows the last comparison for signing, or else asks for the file. */
async function show(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { texts } = request
  const { snapshot } = election
  const compared = request.query.file === undefined ? comparedIn(request, election) : undefined
  if (compared === undefined || (await comparingOf(election)) !== 'sign')
    return askForFile(request, election, form ? { '': texts.signing.changed } : {})

  const { all, rolls, problems, disclosure } = compared.plan
  const last = rolls.at(-1)!
  const member = election.members.find(({ uuid }) => uuid === last.member.uuid)
  const standing = member && standingOf(member, last.roll)
  // A named maker can have signed another register since the comparison.
  if (!standing?.isPublished || (namesMaker(snapshot) && standing.signers.length === 0))
    return askForFile(request, election, {
      '': translate(
        say.roll.errors.unpublished({ hash: toHex(last.roll.hash), election: last.member.uuid }),
        texts.tag,
      ),
    })

  const doubts = listProblems({
    'rival-roll': snapshot.files.roll !== undefined && say.roll.problems['own-codes'],
    'withdraws-signature': hasSignedOthersRoll(snapshot) && say.roll.problems['withdraws-signature'],
  })
  const digests = { rolls: hashOfPlan(compared.plan), list: compared.list }

  return showRollSigning(
    request,
    election,
    {
      source: { kind: 'file', ...describeRoll(all), ...digests, needsLetters: NEW_LETTERS in compared.parts },
      problems: [...doubts, ...problems],
      disclosure,
      more: await showPart(texts, COMPARISON_LIMITS),
      signers: standing.signers,
      path: 'compare',
      back: [linkTo('compare', election.uuid, { file: 'other' }), texts.voters.other],
      onApproved: () => keepCompared(request, election, compared),
      act: comparedRollsAct(compared.plan),
    },
    form,
  )
}

async function askForFile(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors,
): Promise<DeskScreen> {
  const { texts } = request
  const { uuid, snapshot, progress, papers } = election
  const t = texts.compare
  const rolls = othersRolls(snapshot)
  const comparing = await comparingOf(election)
  const common = { title: texts.elections.tasks.compare, errors }

  if (rolls.length === 0 || comparing === undefined) {
    const isSigned = hasOwnKey(snapshot, rolls[0]?.signers)
    return { ...common, body: drawOutcome(request, election, isSigned ? t.done : t.notNeeded) }
  }
  if (progress.voters === undefined)
    return {
      ...common,
      body: [paragraph(t.listFirst), buttonLine('voters', uuid, texts.elections.tasks.voters)],
    }

  const publisher = rolls.map((roll) => snapshot.nameOf(roll.publisher)).join(' / ')
  // This clerk, who must sign a named maker's roll, may have signed an earlier one at this desk.
  const hasLapsed = progress.comparedLists && hasSignedBefore(election.slowest!, snapshot.registrar!)
  const trust = papers ? undefined : askForTrust(request, linkTo('compare', uuid))
  return {
    ...common,
    body: [
      comparing === 'sign' && hasLapsed && paragraph(t.lapsed),
      paragraph(comparing === 'sign' ? t.story({ publisher }) : t.keepStory),
      electionFileForm('compare', uuid, [
        fileField('file', texts.registrarFile, errors),
        drawPlainFields(request, election, errors, trust),
        await unlockField(request, 'registrar', errors),
        submitRow(comparing === 'sign' ? t.open : t.keep),
      ]),
      drawTakeover(request, election),
    ],
  }
}

/**
 * Asks whether the clerk trusts the sender of a register. The question appears only if the last imported
 * register had no valid seal. A seal proves who made the register.
 */
function askForTrust({ texts: { compare: t }, work }: DeskPageRequest, pageUrl: string): Html | undefined {
  if (codeOf(work.at(pageUrl)?.error) !== 'register-unproven') return undefined

  const options = toOptions(['yes', 'no'], { yes: t.trust, no: t.noTrust })
  return choices({ name: 'trust', legend: t.trustQuestion, options })
}

async function submit(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse | undefined> {
  if (form.names.includes(PLAN_FIELD) || form.names.includes('carry')) return show(request, election, form)
  if ((await comparingOf(election)) === undefined || election.progress.voters === undefined) return undefined

  const { key } = orRefuse(await unlocked(request, 'registrar', form))
  // The parts come from the form's encrypted file, or else from its plain files.
  const file = await form.file('file')
  const { parts } = orRefuse(
    await (file
      ? handoverParts(request, election, form, 'roll', file.bytes)
      : collectPlainParts(request, election, form)),
  )

  const unproven = form.isYes('trust') ? 'trust' : 'refuse'
  await request.work.begin(linkTo('compare', election.uuid), (reporter) =>
    compareParts(request, election, { parts, key, unproven }, reporter),
  )
  return undefined
}
