/**
 * The enrolment page. The clerk imports the enrolment desks' files, sees who has not enrolled, and signs the
 * rolls when enrolment is over.
 */

import { equalBytes, fromHex, toHex } from '../../../../core/base/index.ts'
import { isBeforeCount, isVoid } from '../../../../core/ledger/index.ts'
import { finalFrom } from '../../../enrolment/evidence/completeness.ts'
import type { MergeFault } from '../../../enrolment/evidence/merge.ts'
import { LATE_ENTRY_MS } from '../../../enrolment/limits.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import { OfficeError } from '../../../office/error.ts'
import { type Html, html, listed, userText } from '../../../office/html.ts'
import { VOTERS_BYTES_MAX } from '../../../office/limits.ts'
import type { Prompter } from '../../../office/prompter.ts'
import { type Counted, countedIn, missingPath, rollHashes } from '../../model/enrolment/counted.ts'
import {
  bringEvidence,
  confirmCount,
  countAgain,
  type Expected,
  isStale,
  removeEvidence,
} from '../../model/enrolment/evidence.ts'
import { type Overlap, overlapOfAll } from '../../model/enrolment/other-groups.ts'
import { signAll } from '../../model/enrolment/signing.ts'
import type { DeskElection } from '../../model/situation.ts'
import { enrolledIn } from '../../model/tasks/enrolment.ts'
import type { ElectionFolder, StoredList } from '../../store/election.ts'
import { isPassphrase } from '../../store/keys.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  details,
  heading,
  largePanel,
  lead,
  linkButton,
  list,
  panel,
  paragraph,
  remark,
  stack,
} from '../frame/components.ts'
import {
  button,
  choices,
  electionFileForm,
  electionForm,
  field,
  passphraseField,
  readyText,
} from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { reasonHtml } from '../frame/reason.ts'
import { sawOther, seenField } from '../frame/seen.ts'
import { workReport } from '../frame/working.ts'
import {
  type FieldErrors,
  linkTo,
  type Page,
  type PageRequest,
  type PageResponse,
  type Screen,
} from '../page.ts'
import { agreementOf, filesHtml, otherListHtml, removalHtml } from './agreement.ts'
import { gapsHtml } from './gaps.ts'

export const enrolmentPage: Page = electionPage({
  path: 'enrolment',
  show: screenOf,
  actions: { remove, sign, twice: sign },
  submit: bring,
  // Counting the evidence requires the rolls that are accepted right now, so the election must not come from
  // the cache.
  readsAnew: true,
})

/** Serves the list of people who have not enrolled as a download, so that the clerk can remind them. */
export const missingPage: Page = electionPage({
  path: 'missing',
  show: async (request, election) => {
    const counted = await countedIn(election.folder)
    if (counted?.hasMissing !== true) return unknownElection(request)
    const content = await request.folder.read(VOTERS_BYTES_MAX, ...missingPath(election.folder, counted))
    return { content, type: 'text/csv; charset=utf-8', saveAs: 'missing.csv' }
  },
})

async function screenOf(
  request: PageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<Screen> {
  const { texts, now } = request
  const { uuid, journal, folder, reading } = election
  const t = texts.enrolment
  const common = { title: t.title, errors }
  if (reading.value === undefined || journal.voters === undefined) {
    const obstacle = reading.value === undefined ? 'not-published' : 'no-voters'
    return { ...common, body: panel(texts.elections.obstacles[obstacle]) }
  }
  const counted = await countedIn(folder)
  const agreement = counted && (await agreementOf(election, counted))
  const overlap = counted && agreement?.isToSign ? await overlapOfAll(election, counted) : undefined
  return {
    ...common,
    body: [
      workReport(request, linkTo('enrolment', { election: uuid })),
      counted !== undefined && countedHtml(request, election, counted),
      await otherListHtml(request, election),
      agreement?.isSigned && panel(t.signed),
      counted && agreement && filesHtml(request, election, counted, agreement),
      overlap?.twice.length ? panel(t.twice({ names: formatOf(texts).names(overlap.twice) })) : undefined,
      overlap && (await gapsHtml(texts, election, counted?.rolls)),
      counted &&
        (overlap
          ? await signing(request, election, counted, overlap, errors)
          : awaitedHtml(texts, election, counted)),
      takesFiles(election) &&
        electionFileForm('enrolment', uuid, [
          heading(t.bringTitle, { id: 'bring' }),
          paragraph(t.story),
          field({ name: 'evidence', label: t.file, hint: t.fileHint, type: 'file' }, errors),
          actions(
            button(
              t.bring,
              'bring',
              counted !== undefined && now > counted.closesAt ? 'secondary' : undefined,
            ),
          ),
        ]),
      counted && takesFiles(election) && removalHtml(texts, election, counted, errors),
    ],
  }
}

/**
 * Whether evidence can still be imported. Importing stays possible after a roll is accepted, because the desk
 * needs the roll's register to strike off people who vote on paper.
 */
function takesFiles({ reading }: DeskElection): boolean {
  return isBeforeCount(reading.value?.record)
}

/**
 * Shows how many voters have enrolled. Also offers a list of those who have not, and the text of a reminder
 * for them.
 */
function countedHtml(
  { texts, now }: PageRequest,
  { uuid, name, situation }: DeskElection,
  counted: Counted,
): Html {
  const t = texts.enrolment
  const { enrolled, eligible, desks, at, closesAt, faults, hasMissing } = counted
  if (counted.standing === 'few' && desks.length === 0) return html``
  if (counted.standing === 'differing') return panel(texts.errors['terms-differ'])
  const until = formatOf(texts).time(closesAt)
  const isOpen = now < closesAt
  const asOf = t.asOf({
    desks: formatOf(texts).names(desks),
    hasDesks: desks.length > 0,
    time: formatOf(texts).recentTime(at, now),
  })
  const undated = (counted.undated ?? []).map((key) => situation.nameOf(fromHex(key)!))
  return stack([
    lead(t.counted({ enrolled, eligible })),
    remark(html`${asOf} ${isOpen ? t.until({ time: until }) : t.over({ time: until })}`),
    undated.length > 0 && panel(t.undated({ names: formatOf(texts).names(undated) })),
    hasMissing && paragraph(linkButton(linkTo('missing', { election: uuid }), t.saveMissing, 'secondary')),
    hasMissing &&
      isOpen &&
      details(t.remind, readyText(texts, 'reminder', t.remind, t.reminder({ election: name, until }))),
    faults.length > 0 && largePanel([heading(t.faults), faultList(texts, counted)]),
  ])
}

function faultList(texts: Texts, { faults, faultValues }: Counted): Html {
  const exact = list(faults, 'bullets', { lang: 'en', dir: 'ltr' })
  if (faultValues === undefined) return exact
  const sentences: Readonly<Record<string, string>> = texts.reasons.enrolment satisfies Record<
    MergeFault['code'],
    string
  >
  const items = faultValues.map(({ code, registrar, people, more }) => {
    const server = registrar === '' ? undefined : html`${userText(registrar)}: `
    const others = more === 0 ? undefined : ` ${texts.reasons.more({ count: more })}`
    return html`${server}${sentences[code] ?? code} ${listed(people)}${others}`
  })
  return reasonHtml(texts, list(items), exact)
}

function expectedOf({ reading, situation }: DeskElection, voters: StoredList): Expected {
  const registrars = reading.value!.record.draft.registrars.map(toHex)
  const registrarName = (key: string): string => situation.nameOf(fromHex(key)!)
  const isPublished = enrolledIn(situation).some(({ roll, rolls }) => roll !== undefined || rolls.length > 0)
  // Include exchanges without voters, because the next file can add voters to them.
  const open = enrolledIn({ ...situation, files: { ...situation.files, exchangesWithVoters: undefined } })
    .filter((one) => one.roll === undefined && !isVoid(one))
    .map(({ draft }) => draft.uuid)
  // Include reserve exchanges, because a reserve's accepted roll is used if the first exchange is abandoned.
  const living = (situation.exchanges ?? []).map(({ record }) => record).filter((one) => !isVoid(one))
  const accepted = new Map<string, string>()
  const signed: string[] = []
  for (const { draft, roll } of new Set([...enrolledIn(situation), ...living])) {
    if (roll === undefined) continue
    accepted.set(draft.uuid, toHex(roll.hash))
    if (roll.signers.some((key) => situation.registrar && equalBytes(key, situation.registrar)))
      signed.push(draft.uuid)
  }
  return { voters, registrars, registrarName, open, accepted, signed, isPublished }
}

/** Whether the clerk must confirm that no more files will come. */
function isDoubtful({ reading }: DeskElection, { standing, desks }: Counted): boolean {
  if (standing !== undefined) return standing === 'doubtful'
  return desks.length < reading.value!.record.draft.registrars.length
}

function isSignable({ standing, at, closesAt, rolls }: Counted, now: number): boolean {
  const isFinal = Math.min(now, at) >= finalFrom({ closesAt })
  return standing !== 'differing' && standing !== 'few' && rolls.length > 0 && isFinal
}

/** Names the registrars from whom an up-to-date evidence file is still needed. */
function awaitedHtml(
  texts: PageRequest['texts'],
  { situation }: DeskElection,
  { awaited = [] }: Counted,
): Html | undefined {
  const names = awaited.map((key) => situation.nameOf(fromHex(key)!))
  return names.length === 0
    ? undefined
    : paragraph(texts.enrolment.awaited({ names: formatOf(texts).names(names) }))
}

async function signing(
  { texts, now }: PageRequest,
  election: DeskElection,
  counted: Counted,
  { isUnknown, twice }: Overlap,
  errors: FieldErrors,
): Promise<Html | undefined> {
  const { uuid, custody } = election
  const { closesAt, at, rolls, enrolled, standing } = counted
  const t = texts.enrolment
  const missing = awaitedHtml(texts, election, counted)
  if (standing === 'differing' || standing === 'few') return largePanel([paragraph(t.few), missing])
  if (now < closesAt) return missing
  // Enrolment desks still accept entries for a while after enrolment closes, so a file exported during that
  // period might be incomplete.
  if (at < finalFrom(counted))
    return stack([panel(t.bringAgain({ minutes: LATE_ENTRY_MS / 60_000 })), missing])
  if (rolls.length === 0) return stack([missing, panel(t.nobody)])
  if (!election.isShownWhole) return stack([missing, custody])
  const options = [
    { value: 'yes', text: t.completeYes },
    { value: 'no', text: t.completeNo },
  ]
  const question = { name: 'complete', legend: t.complete, hint: t.completeHint, value: '', options }
  // If some people are in two groups, the clerk can sign anyway as a last resort. Offer this only if the
  // stored count is up to date, because counting the evidence again might remove the duplicates.
  const isLastResort = twice.length > 0 && !isStale(counted, expectedOf(election, election.journal.voters!))
  return electionForm('enrolment', uuid, [
    seenField([await outcomeOf(election.folder, counted), twice]),
    custody,
    heading(t.signTitle),
    paragraph(t.signStory({ count: enrolled })),
    isUnknown && panel(t.groupUnknown),
    missing,
    (isUnknown || isDoubtful(election, counted)) && choices(question, errors),
    isLastResort && panel(t.twice({ names: formatOf(texts).names(twice) })),
    passphraseField(texts, 'registrar', errors, 'signed', texts.final.list),
    actions(button(t.sign, 'sign'), isLastResort ? button(t.signTwice, 'twice', 'secondary') : undefined),
  ])
}

/** Returns the inputs for counting the evidence; undefined if evidence cannot be imported now. */
function expectedNow(election: DeskElection): Expected | undefined {
  const { voters } = election.journal
  return voters !== undefined && takesFiles(election) ? expectedOf(election, voters) : undefined
}

async function remove(
  request: PageRequest,
  election: DeskElection,
  form: Form,
): Promise<PageResponse | undefined> {
  const expected = expectedNow(election)
  if (expected === undefined) return undefined
  const key = form.text('registrar')
  if (key === '') return screenOf(request, election, { registrar: request.texts.enrolment.noRegistrar })
  await request.work.begin(linkTo('enrolment', { election: election.uuid }), (prompter) =>
    removeEvidence(election.folder, key, expected, withoutWarnings(prompter)),
  )
  return undefined
}

async function bring(
  request: PageRequest,
  election: DeskElection,
  form: Form,
): Promise<PageResponse | undefined> {
  const expected = expectedNow(election)
  if (expected === undefined) return undefined
  const file = await form.file('evidence')
  if (file === undefined) return screenOf(request, election, { evidence: request.texts.enrolment.noFile })
  await request.work.begin(linkTo('enrolment', { election: election.uuid }), (prompter) =>
    bringEvidence(election.folder, file.bytes, expected, withoutWarnings(prompter)),
  )
  return undefined
}

async function sign(request: PageRequest, election: DeskElection, form: Form): Promise<PageResponse> {
  const { texts, folder: desk, work, now } = request
  const { uuid, folder } = election
  const place = linkTo('enrolment', { election: uuid })
  const expected = expectedNow(election)
  if (expected === undefined) return { goTo: place }
  const allowsTwice = form.text('does') === 'twice'
  const seen = await countedIn(folder)
  if (seen === undefined || !isSignable(seen, now)) return { goTo: place }
  if (!(await agreementOf(election, seen)).isToSign) return { goTo: place }
  const approved = await outcomeOf(folder, seen)
  const { isUnknown, twice } = await overlapOfAll(election, seen)
  if (sawOther(form, [approved, twice])) return screenOf(request, election, { '': texts.plans.outdated })
  const isComplete = form.text('complete') === 'yes'
  if (!isComplete && (isDoubtful(election, seen) || isUnknown))
    return screenOf(request, election, { complete: texts.enrolment.incomplete })
  const passphrase = form.exact('passphrase')
  if (!(await isPassphrase(desk, 'registrar', passphrase)))
    return screenOf(request, election, { passphrase: texts.errors['passphrase-wrong'] })
  await work.begin(
    place,
    async (prompter) => {
      const counted = isStale(seen, expected)
        ? await countAgain(folder, expected, withoutWarnings(prompter))
        : seen
      const isSame = isSignable(counted, now) && (await outcomeOf(folder, counted)) === approved
      if (!isSame || (isDoubtful(election, counted) && !isComplete))
        throw new OfficeError('count-changed', 'the new count differs, so nothing was signed')
      try {
        await signAll(request, election, counted, { isComplete, allowsTwice }, prompter)
        await confirmCount(folder)
      } finally {
        // Dropping the election from the cache also drops its exchanges.
        request.network!.forget(uuid)
      }
    },
    passphrase,
  )
  return { goTo: place }
}

/**
 * Summarises the rolls and faults that the clerk approves by signing. If counting the evidence again gives a
 * different summary, the clerk must review the page again.
 */
async function outcomeOf(folder: ElectionFolder, counted: Counted): Promise<string> {
  return JSON.stringify([counted.enrolled, counted.faults, [...(await rollHashes(folder, counted))]])
}

/** Returns a prompter that drops warnings, because the page already lists the faults in the evidence. */
function withoutWarnings(prompter: Prompter): Prompter {
  return { ...prompter, warn: () => {} }
}
