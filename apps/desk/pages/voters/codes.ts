/**
 * The page on which a registrar makes a voting code for each voter, publishes and signs the roll, and saves the
 * file for the other registrars. The roll contains no names.
 */

import { hasFields } from '../../../../core/base/collections.ts'
import { isCorrectedElectionCopy } from '../../../../core/ledger/record/group.ts'
import type { ApprovedSession } from '../../../office/acts/plan.ts'
import { replacementProblems } from '../../../office/acts/roll/maker.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { listProblems } from '../../../office/base/diagnostics/problem.ts'
import { isFailure } from '../../../office/base/error.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { ownRecord } from '../../model/members.ts'
import { partNames } from '../../model/safekeeping/registers.ts'
import { findTask, hasCodesElsewhere, isToDo, mayMakeCodes, othersRolls } from '../../model/tasks/index.ts'
import { useList } from '../../model/voters/code-sets.ts'
import { hasCodesFor, planCodes, publishCodes, publishedRolls } from '../../model/voters/codes.ts'
import { readPart } from '../../model/voters/comparison.ts'
import { hashList } from '../../model/voters/list.ts'
import { makerOf } from '../../model/voters/maker.ts'
import type { StoredList } from '../../store/election.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import { details, type PageContent } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { drawMessage } from '../frame/errors.ts'
import { button, electionForm } from '../frame/fields.ts'
import { handoverForm } from '../frame/handover.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { redrawing } from '../refusals.ts'
import { backupForm } from '../safekeeping/backup.ts'
import { handOverRoll } from '../safekeeping/register.ts'
import { askAboutNames, readAnswers, type UnclearNames } from './identities.ts'
import { drawOutcome, showRollSigning } from './signing.ts'
import { drawTableLinks } from './table.ts'

export const codesPage: DeskPage = electionPage({
  path: 'codes',
  show,
  actions: { handover: redrawing(handover, show) },
  submit: async (request, election, form) =>
    isToDo(election.snapshot, 'codes') || mayMakeCodes(election.snapshot)
      ? showCodesSigning(request, election, form)
      : undefined,
  // Bypass the cache, because the same registrar may have made the codes at another desk a moment ago.
  readsAnew: true,
})

/** Serves the roll without encryption. With the `register` query parameter, serves its register instead. */
export const rollPage: DeskPage = electionPage({
  path: 'roll',
  show: async (request, election) => {
    if (election.snapshot.files.roll === undefined) return unknownElection(request)

    const name = partNames(election).at(request.query.register === undefined ? 0 : -1)!
    return savedFile(name, await readPart(election, name), name.split('.')[1] as 'json' | 'csv' | 'zip')
  },
})

async function show(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<PageResponse> {
  const { codes: t, elections } = request.texts
  const { snapshot, members } = election
  const task = findTask(snapshot, 'codes')
  if (task?.state === 'todo') return showCodesSigning(request, election)

  const isOwn = task?.state === 'done' && snapshot.files.roll !== undefined
  const standing = isOwn ? request.texts.compare.done : t.ofOthers({ name: nameMaker(election) })
  const obstacle = task?.obstacle ?? (hasCodesElsewhere(snapshot) ? 'other-desk' : undefined)
  const text = obstacle ? elections.obstacles[obstacle] : standing
  const todo = isOwn && [
    members[0]!.record.draft.registrars.length > 1 &&
      (await handoverForm(request, election, 'codes', errors)),
    backupForm(request, election),
  ]

  return {
    title: t.title,
    errors,
    body: [drawOutcome(request, election, text, todo), drawTakeover(request, election)],
  }
}

function nameMaker({ snapshot }: DeskElection): string {
  const maker = makerOf(snapshot)
  return maker === undefined ? '' : snapshot.nameOf(maker)
}

/** Offers to make the codes in another registrar's place. */
export function drawTakeover({ texts }: DeskPageRequest, election: DeskElection): PageContent {
  const form = electionForm('codes', election.uuid, button(texts.codes.takeOver, undefined, 'secondary'))
  return (
    mayMakeCodes(election.snapshot) &&
    details(texts.codes.takeOver, [
      drawMessage(texts, say.roll.problems['rival-roll']({ name: nameMaker(election) })),
      form,
    ])
  )
}

async function handover(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse | undefined> {
  return election.snapshot.files.roll === undefined ? undefined : handOverRoll(request, election, form)
}

/** The signing page for the codes of the list in use, or of an `offered` list that replaces it. */
export async function showCodesSigning(
  request: DeskPageRequest,
  election: DeskElection,
  form?: SubmittedForm,
  offered?: StoredList,
): Promise<PageResponse> {
  const { uuid, folder, progress, snapshot } = election
  const voters = offered ?? progress.voters!
  const answers = readAnswers(form)
  const path = offered ? 'voters' : 'codes'
  const fields = {
    ...(offered && { does: 'take', seen: form!.text('seen') }),
    ...(hasFields(answers) && { answers: JSON.stringify(answers) }),
  }
  const planned = await planCodes(request, election, voters, answers).catch((error: unknown) => {
    if (isFailure(error, 'voter-unclear')) return error
    throw error
  })
  if (planned instanceof Error)
    return askAboutNames(
      request,
      { path, fields: { election: uuid, ...fields } },
      planned.values as UnclearNames,
    )

  const { problems: doubts, onRolls, ...codes } = planned
  const record = ownRecord(election)
  const needsLetters = !codes.keepsCodes && record !== undefined && isCorrectedElectionCopy(record)

  const [rival] = othersRolls(snapshot)
  const isElsewhere = hasCodesElsewhere(snapshot)
  const isResumed = hasCodesFor(election, voters)
  const replaces = offered !== undefined || (isElsewhere && !codes.keepsCodes)
  const digests = { list: await hashList(folder, voters), published: publishedRolls(election) }
  const t = say.roll.problems
  const problems = listProblems({
    'other-desk': isElsewhere && t['other-desk'],
    'rival-roll': rival !== undefined && t['rival-roll']({ name: snapshot.nameOf(rival.publisher) }),
  })

  const signing = {
    source: { kind: 'codes', ...codes, ...digests, replaces, isResumed, needsLetters } as const,
    problems: [
      ...problems,
      ...(isResumed ? [] : replacementProblems(election.members.map(({ record }) => ({ record })))),
      ...doubts,
    ],
    people: onRolls,
    more: !offered && details(request.texts.voters.title, drawTableLinks(request.texts, uuid)),
    path,
    fields,
    next: linkTo('codes', uuid),
    sign: async (_: unknown, session: ApprovedSession) => {
      // Store the list first. If the roll cannot be replaced, the clerk needs it to check another registrar's roll.
      if (offered) await useList(folder, offered)
      await publishCodes(request, election, voters, session, answers)
    },
  }

  return showRollSigning(request, election, signing, form)
}
