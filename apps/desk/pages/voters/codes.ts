/**
 * The page on which a registrar makes a voting code for each voter, publishes and signs the roll, and saves the
 * file for the other registrars. The roll contains no names.
 */

import * as z from 'zod'
import { jsonOf } from '../../../../core/base/bytes.ts'
import { hasFields } from '../../../../core/base/collections.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { replacementProblems } from '../../../office/acts/roll/maker.ts'
import { madeRollsAct } from '../../../office/acts/roll/source-acts.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { listProblems } from '../../../office/base/diagnostics/problem.ts'
import { isFailure } from '../../../office/base/error.ts'
import type { VoterAnswers } from '../../../office/register/codes/changes/identity.ts'
import { MAX_NAME_QUESTIONS } from '../../limits.ts'
import type { DeskElection } from '../../model/load-election.ts'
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
import { details, type PageContent, paragraph } from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { drawMessage } from '../frame/errors.ts'
import {
  button,
  checkbox,
  electionForm,
  hidden,
  hiddenFields,
  postForm,
  selectField,
} from '../frame/fields.ts'
import { handoverForm } from '../frame/handover.ts'
import { submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo, type PageResponse } from '../page.ts'
import { redrawing } from '../refusals.ts'
import { backupForm } from '../safekeeping/backup.ts'
import { handOverRoll } from '../safekeeping/register.ts'
import { drawOutcome, showRollSigning } from './signing.ts'
import { drawTableLinks } from './table.ts'

export const codesPage: DeskPage = electionPage({
  path: 'codes',
  show,
  actions: {
    handover: redrawing(
      async (request, election, form) =>
        election.snapshot.files.roll === undefined ? undefined : handOverRoll(request, election, form),
      show,
    ),
  },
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
    members[0]!.registrars.length > 1 && (await handoverForm(request, election, 'codes', errors)),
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
  const label = texts.codes.takeOver
  return (
    mayMakeCodes(election.snapshot) &&
    details(label, [
      drawMessage(texts, say.roll.problems['rival-roll']({ name: nameMaker(election) })),
      electionForm('codes', election.uuid, button(label, undefined, 'secondary')),
    ])
  )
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
    return askAboutNames(request.texts, path, { election: uuid, ...fields }, planned.values as UnclearNames)

  const { problems: doubts, onRolls, ...codes } = planned
  const needsLetters = !codes.keepsCodes && election.single?.corrects !== undefined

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
      ...(isResumed ? [] : replacementProblems(election.members.map((member) => ({ member })))),
      ...doubts,
    ],
    people: onRolls,
    more: !offered && details(request.texts.voters.title, drawTableLinks(request.texts, uuid)),
    path,
    fields,
    next: linkTo('codes', uuid),
    // Store the list first. If the roll cannot be replaced, the clerk needs it to check another registrar's roll.
    onApproved: async () => offered && useList(folder, offered),
    act: madeRollsAct((session) => publishCodes(request, election, voters, session, answers)),
  }

  return showRollSigning(request, election, signing, form)
}

const ANSWERS = z.object({
  same: z.record(z.string(), z.string()),
  different: z.array(z.string()),
  areOthersNew: z.boolean(),
})

/** The labels of the unclear names and of the former voters, as the refusal `voter-unclear` has them. */
type UnclearNames = Readonly<Record<'names' | 'former', readonly string[]>>

/** Returns the answers of a form, with the earlier ones in its field `answers`. */
function readAnswers(form: SubmittedForm | undefined): VoterAnswers {
  if (form === undefined) return {}
  const earlier = ANSWERS.safeParse(jsonOf(form.text('answers'))).data
  const same = Object.entries(earlier?.same ?? {})
  const different = earlier?.different ?? []
  for (let i = 0; form.text(`name-${i}`) !== ''; i++) {
    const [name, who] = [form.text(`name-${i}`), form.text(`who-${i}`)]
    if (who === 'new') different.push(name)
    else if (who !== '') same.push([name, who.slice('='.length)])
  }

  const areOthersNew = earlier?.areOthersNew || form.isYes('others-new')
  return same.length + different.length > 0 || areOthersNew
    ? { same: Object.fromEntries(same), different, areOthersNew }
    : {}
}

/** Draws one question for each name. No answer is proposed, because a wrong one gives a code to the wrong person. */
function askAboutNames(
  texts: Texts,
  path: string,
  fields: Readonly<Record<string, string>>,
  { names, former }: UnclearNames,
): PageResponse {
  const t = texts.spares.identities
  const options = [
    { value: '', text: '' },
    { value: 'new', text: t.isNew },
    ...former.map((text) => ({ value: `=${text}`, text })),
  ]
  const questions = names
    .slice(0, MAX_NAME_QUESTIONS)
    .map((label, i) => [
      hidden(`name-${i}`, label),
      selectField({ name: `who-${i}`, label, chosen: '', options }),
    ])

  const body = postForm(path, [
    hiddenFields(fields),
    paragraph(t.story),
    questions,
    names.length > 1 && checkbox('others-new', t.othersNew, false),
    submitRow(texts.continue),
  ])
  return { title: t.title, body }
}
