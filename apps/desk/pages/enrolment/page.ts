/**
 * The enrolment page. The clerk imports the enrolment servers' files, sees who has not enrolled, and signs
 * the rolls when enrolment is over.
 */

import { join } from 'node:path'
import { isBeforeCount } from '../../../../core/ledger/record/status.ts'
import { finalFrom } from '../../../enrolment/evidence/completeness.ts'
import type { MergeWarning } from '../../../enrolment/evidence/merge.ts'
import { LATE_ENTRY_MS } from '../../../enrolment/limits.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { peopleOn, type RollPeople } from '../../../office/acts/roll/disclosure.ts'
import { madeRollsAct } from '../../../office/acts/roll/source-acts.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { listProblems } from '../../../office/base/diagnostics/problem.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import { requireUnlocked } from '../../../office/base/files/encryption.ts'
import { readInput } from '../../../office/base/files/read-write.ts'
import { type Html, html, listed, userText } from '../../../office/base/format/html.ts'
import { VOTERS_BYTES_MAX } from '../../../office/base/limits.ts'
import { readRoll } from '../../../office/register/codes/roll.ts'
import {
  countAgain,
  type EvidenceInputs,
  expectedOf,
  importEvidence,
  isStale,
  removeEvidence,
} from '../../model/enrolment/evidence.ts'
import { findOverlaps, type RollOverlap } from '../../model/enrolment/other-groups.ts'
import { loadExchangeGaps, signAll } from '../../model/enrolment/signing.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { enrolledIn, namerOf } from '../../model/tasks/enrolment.ts'
import type { ElectionFolder } from '../../store/election.ts'
import {
  type CountedEvidence,
  enrolmentFile,
  loadCounted,
  loadRollHashes,
  missingPath,
  rollPath,
} from '../../store/enrolment.ts'
import {
  electionPage,
  type FormAction,
  type FormOutcome,
  unknownElection,
} from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  actions,
  heading,
  IN_ENGLISH,
  lead,
  list,
  type PageContent,
  paragraph,
  remark,
  stack,
} from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { button, choices, electionFileForm, electionForm, field } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { translate } from '../frame/message.ts'
import { buttonLine, messageScreen, submitRow, toOptions } from '../frame/patterns.ts'
import { reasonHtml } from '../frame/reason.ts'
import { type DeskPage, type DeskPageRequest, type DeskScreen, type FieldErrors, linkTo } from '../page.ts'
import { foldedText } from '../parts.ts'
import { namesText, timeText } from '../phrases.ts'
import { redrawing, refuseForm, requireFile } from '../refusals.ts'
import { showRollSigning } from '../voters/signing.ts'
import { compareRolls, drawEvidenceFiles, drawOtherRoll, drawRemoval } from './agreement.ts'

export const enrolmentPage: DeskPage = electionPage({
  path: 'enrolment',
  show: drawEnrolment,
  actions: { sign: withInputs(sign), twice: withInputs(sign) },
  submit: withInputs(changeFiles),
  // Counting the evidence requires the rolls that are accepted right now, so the election must not come from
  // the cache.
  readsAnew: true,
})

/** Serves the list of people who have not enrolled as a download, so that the clerk can remind them. */
export const missingPage: DeskPage = electionPage({
  path: 'missing',
  show: async (request, election) => {
    const counted = await loadCounted(election.folder)
    if (counted?.hasMissing !== true) return unknownElection(request)
    const content = await readInput(missingPath(election.folder, counted), VOTERS_BYTES_MAX)
    return savedFile('missing.csv', content, 'csv')
  },
})

async function drawEnrolment(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<DeskScreen> {
  const { texts, now } = request
  const { uuid, progress, folder, slowest } = election
  const t = texts.enrolment
  const common = { title: texts.elections.tasks.enrolment, errors }
  if (slowest === undefined || progress.voters === undefined)
    return messageScreen(common, texts.elections.obstacles[slowest ? 'no-voters' : 'not-published'])

  const counted = await loadCounted(folder)
  const agreement = counted && (await compareRolls(election, counted))
  const isOver = counted !== undefined && now > counted.closesAt
  const overlap = counted && agreement?.isToSign ? await findOverlaps(election, counted) : undefined

  const warnOf = (names: readonly string[] = [], text: (values: { names: string }) => string): PageContent =>
    names.length > 0 && paragraph(text({ names: namesText(texts, names) }))
  const content = stack([
    await drawOtherRoll(request, election),
    warnOf(overlap?.twice, (names) => translate(say.roll.problems['in-two-groups'](names), texts.tag)),
    warnOf(counted?.leftOut.map(namerOf(election.snapshot)), t.leftOut),
    warnOf(agreement?.differing, t.otherSigned),
  ])

  return {
    ...common,
    notices: [{ rank: 'act', when: content.text !== '', content }],
    body: [
      counted && [
        drawTurnout(request, election, counted),
        agreement?.isSigned && paragraph(texts.compare.done),
        drawEvidenceFiles(request, election, counted),
        overlap
          ? drawNextStep(request, election, counted, overlap, errors)
          : drawAwaited(texts, election, counted),
      ],
      // After a roll is accepted, the desk still needs its register to strike off people who vote on paper.
      isBeforeCount(slowest) &&
        electionFileForm('enrolment', uuid, [
          heading(t.bringTitle, { id: 'bring' }),
          paragraph(t.story),
          field({ name: 'evidence', label: t.file, hint: t.fileHint, type: 'file' }, errors),
          submitRow(t.bring, 'bring', isOver ? 'secondary' : undefined),
        ]),
      counted && isBeforeCount(slowest) && drawRemoval(texts, election, counted, errors),
    ],
  }
}

/**
 * Shows how many voters have enrolled. Also offers a list of those who have not, and the text of a reminder
 * for them.
 */
function drawTurnout(
  { texts, now }: DeskPageRequest,
  { uuid, name }: DeskElection,
  counted: CountedEvidence,
): Html {
  const t = texts.enrolment
  const { enrolled, eligible, desks, at, closesAt, faults, hasMissing } = counted
  if (counted.standing === 'few' && desks.length === 0) return html``
  if (counted.standing === 'differing') return paragraph(t.termsDiffer)

  const until = timeText(texts, closesAt)
  const isOpen = now < closesAt
  const asOf = t.asOf({
    desks: namesText(texts, desks),
    hasDesks: desks.length > 0,
    time: formatOf(texts).recentTime(at, now),
  })

  return stack([
    lead(translate(say.roll.enrolled({ enrolled, eligible }), texts.tag)),
    remark(html`${asOf} ${isOpen ? t.until({ time: until }) : t.over({ time: until })}`),
    hasMissing && buttonLine('missing', uuid, t.saveMissing, 'secondary'),
    hasMissing &&
      isOpen &&
      foldedText(
        texts,
        'reminder',
        t.remind,
        texts.elections.message({ body: t.reminder({ election: name, until }) }),
      ),
    faults.length > 0 && stack([heading(t.faults), drawFaults(texts, counted)]),
  ])
}

function drawFaults(texts: Texts, { faults, faultValues }: CountedEvidence): Html {
  const exact = list(faults, 'bullets', IN_ENGLISH)
  const sentences: Readonly<Record<string, string>> = texts.reasons.enrolment satisfies Record<
    MergeWarning['code'],
    string
  >
  const items = faultValues.map(({ code, registrar, people, more }) => {
    const server = registrar === '' ? undefined : html`${userText(registrar)}: `
    const others = more === 0 ? undefined : ` ${texts.reasons.more({ count: more })}`
    return html`${server}${sentences[code] ?? code} ${listed(people)}${others}`
  })
  return reasonHtml(texts, list(items), exact)
}

function isSignable({ standing, at, closesAt, rolls }: CountedEvidence, now: number): boolean {
  const isFinal = Math.min(now, at) >= finalFrom({ closesAt })
  return standing !== 'differing' && standing !== 'few' && rolls.length > 0 && isFinal
}

/** Names the registrars from whom an up-to-date evidence file is still needed. */
function drawAwaited(texts: Texts, { snapshot }: DeskElection, { awaited }: CountedEvidence): PageContent {
  const names = namesText(texts, awaited.map(namerOf(snapshot)))
  return awaited.length > 0 && paragraph(texts.enrolment.awaited({ names }))
}

/** Says what is missing, or leads to the signing page. */
function drawNextStep(
  { texts, now }: DeskPageRequest,
  election: DeskElection,
  counted: CountedEvidence,
  { isUnknown, twice }: RollOverlap,
  errors: FieldErrors,
): PageContent {
  const { closesAt, at, rolls, standing } = counted
  const t = texts.enrolment
  const missing = drawAwaited(texts, election, counted)
  if (standing === 'differing' || standing === 'few') return stack([paragraph(t.few), missing])
  if (now < closesAt) return missing
  // Enrolment servers still accept entries for a while after enrolment closes, so a file exported during that
  // period might be incomplete.
  if (at < finalFrom(counted))
    return stack([paragraph(t.bringAgain({ minutes: LATE_ENTRY_MS / 60_000 })), missing])
  if (rolls.length === 0) return stack([missing, paragraph(t.nobody)])

  const options = toOptions(['yes', 'no'], { yes: t.completeYes, no: texts.noOrUnsure })
  const question = { name: 'complete', legend: t.complete, hint: t.completeHint, value: '', options }
  // If some people are in two groups, the clerk can sign anyway as a last resort. Offer this only if the
  // stored count is up to date, because counting the evidence again might remove the duplicates.
  const isLastResort = twice.length > 0 && !isStale(counted, expectedOf(election, election.progress.voters!))

  return electionForm('enrolment', election.uuid, [
    isUnknown && paragraph(t.groupUnknown),
    missing,
    (isUnknown || counted.standing === 'doubtful') && choices(question, errors),
    actions(button(t.review, 'sign'), isLastResort && button(t.signTwice, 'twice', 'secondary')),
  ])
}

/** Gives an action the inputs for counting. Ignores its form if evidence cannot be imported now. */
function withInputs(
  action: (...args: [...Parameters<FormAction>, EvidenceInputs]) => FormOutcome,
): FormAction {
  return redrawing(async (request, election, form) => {
    const { voters } = election.progress
    return voters && isBeforeCount(election.slowest)
      ? action(request, election, form, expectedOf(election, voters))
      : undefined
  }, drawEnrolment)
}

/** Imports the form's file, or removes the files of the chosen registrar. */
async function changeFiles(
  request: DeskPageRequest,
  { uuid, folder }: DeskElection,
  form: SubmittedForm,
  expected: EvidenceInputs,
): Promise<undefined> {
  const file = form.does === 'remove' ? undefined : await requireFile(request, form, 'evidence')
  const registrar = form.text('registrar')
  if (file === undefined && registrar === '') refuseForm({ registrar: request.texts.enrolment.noRegistrar })

  // The count reads the list of voters, but cannot ask for the passphrase.
  await requireUnlocked(join(folder.path, expected.voters.file))
  await request.work.begin(linkTo('enrolment', uuid), (reporter) =>
    file
      ? importEvidence(folder, file.bytes, expected, reporter)
      : removeEvidence(folder, registrar, expected, reporter),
  )
}

async function sign(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
  expected: EvidenceInputs,
): FormOutcome {
  const { texts, now } = request
  const { folder } = election

  const allowsTwice = form.does === 'twice'
  const seen = await loadCounted(folder)
  if (seen === undefined || !isSignable(seen, now)) return undefined
  const agreement = await compareRolls(election, seen)
  if (!agreement.isToSign) return undefined

  const approved = await summariseCount(folder, seen)
  const { isUnknown, twice } = await findOverlaps(election, seen)
  const isComplete = form.isYes('complete')
  if (!isComplete && (seen.standing === 'doubtful' || isUnknown))
    refuseForm({ complete: texts.enrolment.incomplete })

  const problems = [
    ...listProblems({
      'in-two-groups': allowsTwice && say.roll.problems['in-two-groups']({ names: namesText(texts, twice) }),
    }),
    ...(await loadExchangeGaps(election, seen.rolls)),
  ]

  // The rolls of exchanges have no votes.
  const people = new Map<string, RollPeople>()
  for (const roll of seen.isExchange ? [] : seen.rolls.filter(({ voters }) => voters > 0))
    people.set(roll.election, peopleOn(await readRoll(rollPath(folder, seen, roll))))

  let counted = seen
  return showRollSigning(
    request,
    election,
    {
      source: {
        kind: 'enrolment',
        enrolled: seen.enrolled,
        eligible: seen.eligible,
        approved,
        twice,
        isComplete,
        allowsTwice,
      },
      problems,
      people,
      signers: agreement.signers,
      takers: enrolledIn(election.snapshot),
      path: 'enrolment',
      fields: { does: form.does, complete: form.text('complete') },
      onApproved: async (_, { reporter }) => {
        if (isStale(seen, expected)) counted = await countAgain(folder, expected, reporter)
        const isSame = isSignable(counted, now) && (await summariseCount(folder, counted)) === approved
        if (!isSame || (counted.standing === 'doubtful' && !isComplete))
          throw new Refusal('plan-changed', say.evidence.countChanged)
      },
      act: madeRollsAct((session) => signAll(election, counted, { isComplete, allowsTwice }, session)),
      // The clerk has confirmed that no more files will come.
      onSigned: async () => void (await enrolmentFile(folder).set({ standing: 'agreed' })),
    },
    form,
  )
}

/**
 * Summarises the rolls and faults that the clerk approves by signing. If counting the evidence again gives a
 * different summary, the clerk must review the page again.
 */
async function summariseCount(folder: ElectionFolder, counted: CountedEvidence): Promise<string> {
  return JSON.stringify([counted.enrolled, counted.faults, [...(await loadRollHashes(folder, counted))]])
}
