/**
 * Who has enrolled: brings what the enrolment desks have, says who is missing, and signs the lists when
 * enrolment is over.
 */
import { equalBytes, fromHex, toHex } from '../../../core/base/index.ts'
import { finalFrom } from '../../enrolment/completeness.ts'
import { LATE_ENTRY_MS } from '../../enrolment/limits.ts'
import { OfficeError } from '../../office/error.ts'
import { type Html, html } from '../../office/html.ts'
import { VOTERS_BYTES_MAX } from '../../office/limits.ts'
import type { Prompter } from '../../office/prompter.ts'
import { shown } from '../elections/shown.ts'
import { type ElectionVisit, visitElection } from '../elections/situation.ts'
import { unknownElection } from '../elections/tasks-page.ts'
import type { ElectionFolder, StoredList } from '../folder/election.ts'
import { formatOf } from '../format.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  button,
  choices,
  field,
  fileForm,
  form,
  hidden,
  passphraseField,
  readyText,
} from '../frame/parts.ts'
import { workReport } from '../frame/working.ts'
import { isPassphrase } from '../keys/offices.ts'
import { type Answer, linkTo, type Mistakes, type Page, type Screen, type Visit } from '../page.ts'
import { enrolledIn } from '../tasks/enrolment.ts'
import { agreementOf, filesHtml, otherListHtml, removalHtml } from './agreement.ts'
import { type Counted, countedIn, missingPath, rollHashes } from './counted.ts'
import {
  bringEvidence,
  confirmCount,
  countAgain,
  type Expected,
  isStale,
  removeEvidence,
} from './evidence.ts'
import { gapsHtml } from './gaps.ts'
import { type Overlap, overlapOfAll } from './other-groups.ts'
import { signAll } from './signing.ts'

export const enrolmentPage: Page = {
  path: 'enrolment',
  show: shown('enrolment', screenOf),
  take,
}

/** The list of people who have not enrolled, for reminders. */
export const missingPage: Page = {
  path: 'missing',
  show: async (visit) => {
    const election = await visitElection(visit, visit.query.election ?? '')
    const counted = election && (await countedIn(election.folder))
    if (election === undefined || counted?.hasMissing !== true) return unknownElection(visit)
    const content = await visit.folder.read(VOTERS_BYTES_MAX, ...missingPath(election.folder, counted))
    return { content, type: 'text/csv; charset=utf-8', saveAs: 'missing.csv' }
  },
}

async function screenOf(visit: Visit, election: ElectionVisit, mistakes: Mistakes = {}): Promise<Screen> {
  const { texts, now } = visit
  const { uuid, journal, folder, reading } = election
  const t = texts.enrolment
  const back = [linkTo('election', { election: uuid }), texts.draft.toTasks] as const
  const common = { title: t.title, back, mistakes }
  if (reading.value === undefined || journal.voters === undefined) {
    const obstacle = reading.value === undefined ? 'not-published' : 'no-voters'
    return { ...common, body: html`<p class="panel">${texts.elections.obstacles[obstacle]}</p>` }
  }
  const counted = await countedIn(folder)
  const agreement = counted && (await agreementOf(election, counted))
  const overlap = counted && agreement?.isToSign ? await overlapOfAll(election, counted) : undefined
  return {
    ...common,
    body: html`${workReport(visit, linkTo('enrolment', { election: uuid }))}
${counted === undefined ? undefined : countedHtml(visit, election, counted)}
${await otherListHtml(visit, election)}
${agreement?.isSigned ? html`<p class="panel">${t.signed}</p>` : undefined}
${counted && agreement && filesHtml(visit, election, counted, agreement)}
${overlap?.twice.length ? html`<p class="panel">${t.twice({ names: formatOf(texts).names(overlap.twice) })}</p>` : undefined}
${overlap && (await gapsHtml(texts, election, counted?.rolls))}
${counted && (overlap ? signing(visit, election, counted, overlap, mistakes) : awaitedHtml(texts, election, counted))}
${
  !takesFiles(election)
    ? undefined
    : fileForm(
        'enrolment',
        html`<h2 id="bring">${t.bringTitle}</h2><p>${t.story}</p>${hidden('election', uuid)}
${field({ name: 'evidence', label: t.file, hint: t.fileHint, type: 'file' }, mistakes)}
${actions(button(t.bring, 'bring', counted !== undefined && now > counted.closesAt ? 'secondary' : undefined))}`,
      )
}
${counted && takesFiles(election) ? removalHtml(texts, election, counted, mistakes) : undefined}`,
  }
}

/** Files can be brought after a list is accepted, too: its register is needed for voters on paper. */
function takesFiles({ reading }: ElectionVisit): boolean {
  return ['draft', 'frozen', 'open'].includes(reading.value?.record.phase ?? '')
}

/** How many have enrolled, and whom to remind. */
function countedHtml(
  { texts, now }: Visit,
  { uuid, name, situation }: ElectionVisit,
  counted: Counted,
): Html {
  const t = texts.enrolment
  const { enrolled, eligible, desks, at, closesAt, faults, hasMissing } = counted
  if (counted.standing === 'few' && desks.length === 0) return html``
  if (counted.standing === 'differing') return html`<p class="panel">${texts.errors['terms-differ']}</p>`
  const until = formatOf(texts).time(closesAt)
  const isOpen = now < closesAt
  const asOf = t.asOf({
    desks: formatOf(texts).names(desks),
    hasDesks: desks.length > 0,
    time: formatOf(texts).recentTime(at, now),
  })
  const undated = (counted.undated ?? []).map((key) => situation.nameOf(fromHex(key)!))
  return html`<p class="lead">${t.counted({ enrolled, eligible })}</p>
<p class="quiet">${asOf} ${isOpen ? t.until({ time: until }) : t.over({ time: until })}</p>
${undated.length === 0 ? undefined : html`<p class="panel">${t.undated({ names: formatOf(texts).names(undated) })}</p>`}
${hasMissing ? html`<p><a class="button secondary" href="${linkTo('missing', { election: uuid })}">${t.saveMissing}</a></p>` : undefined}
${hasMissing && isOpen ? html`<details><summary>${t.remind}</summary>${readyText(texts, 'reminder', t.remind, t.reminder({ election: name, until }))}</details>` : undefined}
${faults.length === 0 ? undefined : html`<div class="panel"><h2>${t.faults}</h2>${faultList(faults)}</div>`}`
}

function faultList(faults: readonly string[]): Html {
  return html`<ul lang="en" dir="ltr">${faults.map((fault) => html`<li>${fault}</li>`)}</ul>`
}

function expectedOf({ reading, situation }: ElectionVisit, voters: StoredList): Expected {
  const registrars = reading.value!.record.draft.registrars.map(toHex)
  const registrarName = (key: string): string => situation.nameOf(fromHex(key)!)
  const isPublished = enrolledIn(situation).some(({ roll, rolls }) => roll !== undefined || rolls.length > 0)
  // The next file can bring voters for an exchange that has none so far.
  const open = enrolledIn({ ...situation, files: { ...situation.files, exchangesWithVoters: undefined } })
    .filter(({ roll, phase }) => roll === undefined && phase !== 'abandoned')
    .map(({ draft }) => draft.uuid)
  // The accepted roll of a reserve counts later if its first exchange is abandoned.
  const living = (situation.exchanges ?? [])
    .map(({ record }) => record)
    .filter(({ phase }) => phase !== 'abandoned')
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
function isDoubtful({ reading }: ElectionVisit, { standing, desks }: Counted): boolean {
  if (standing !== undefined) return standing === 'doubtful'
  return desks.length < reading.value!.record.draft.registrars.length
}

function isSignable({ standing, at, closesAt, rolls }: Counted, now: number): boolean {
  const isFinal = Math.min(now, at) >= finalFrom({ closesAt })
  return standing !== 'differing' && standing !== 'few' && rolls.length > 0 && isFinal
}

/** Names the registrars whose current files are missing. */
function awaitedHtml(
  texts: Visit['texts'],
  { situation }: ElectionVisit,
  { awaited = [] }: Counted,
): Html | undefined {
  const names = awaited.map((key) => situation.nameOf(fromHex(key)!))
  return names.length === 0
    ? undefined
    : html`<p>${texts.enrolment.awaited({ names: formatOf(texts).names(names) })}</p>`
}

function signing(
  { texts, now }: Visit,
  election: ElectionVisit,
  counted: Counted,
  { isUnknown, twice }: Overlap,
  mistakes: Mistakes,
): Html | undefined {
  const { uuid, custody } = election
  const { closesAt, at, rolls, enrolled, standing } = counted
  const t = texts.enrolment
  const missing = awaitedHtml(texts, election, counted)
  if (standing === 'differing' || standing === 'few')
    return html`<div class="panel"><p>${t.few}</p>${missing}</div>`
  if (now < closesAt) return missing
  // The desks take entries for a while after the end, so earlier files can lack some.
  if (at < finalFrom(counted))
    return html`<p class="panel">${t.bringAgain({ minutes: LATE_ENTRY_MS / 60_000 })}</p>${missing}`
  if (rolls.length === 0) return html`${missing}<p class="panel">${t.nobody}</p>`
  const options = [
    { value: 'yes', text: t.completeYes },
    { value: 'no', text: t.completeNo },
  ]
  const question = { name: 'complete', legend: t.complete, hint: t.completeHint, value: '', options }
  // A new count can leave these people out.
  const isLastResort = twice.length > 0 && !isStale(counted, expectedOf(election, election.journal.voters!))
  return form(
    'enrolment',
    html`${custody}<h2>${t.signTitle}</h2><p>${t.signStory({ count: enrolled })}</p>${hidden('election', uuid)}
${isUnknown ? html`<p class="panel">${t.groupUnknown}</p>` : undefined}
${missing}${isUnknown || isDoubtful(election, counted) ? choices(question, mistakes) : undefined}
${isLastResort ? html`<p class="panel">${t.twice({ names: formatOf(texts).names(twice) })}</p>` : undefined}
${passphraseField(texts, 'registrar', mistakes)}
${actions(button(t.sign, 'sign'), isLastResort ? button(t.signTwice, 'twice', 'secondary') : undefined)}`,
  )
}

async function take(visit: Visit, sent: Form): Promise<Answer> {
  const { texts, folder: desk, work, now } = visit
  // Which files count depends on the rolls that are accepted now.
  visit.town?.forget(sent.text('election'))
  const election = await visitElection(visit, sent.text('election'))
  if (election === undefined) return unknownElection(visit)
  const { uuid, folder, journal } = election
  const place = linkTo('enrolment', { election: uuid })
  const { voters } = journal
  if (voters === undefined || !takesFiles(election)) return { goTo: place }
  const expected = expectedOf(election, voters)
  if (sent.text('does') === 'remove') {
    const key = sent.text('registrar')
    if (key === '') return screenOf(visit, election, { registrar: texts.enrolment.noRegistrar })
    await work.begin(place, (person) => removeEvidence(folder, key, expected, quiet(person)))
    return { goTo: place }
  }
  const allowsTwice = sent.text('does') === 'twice'
  if (sent.text('does') !== 'sign' && !allowsTwice) {
    const file = await sent.file('evidence')
    if (file === undefined) return screenOf(visit, election, { evidence: texts.enrolment.noFile })
    await work.begin(place, (person) => bringEvidence(folder, file.bytes, expected, quiet(person)))
    return { goTo: place }
  }
  const seen = await countedIn(folder)
  if (seen === undefined || !isSignable(seen, now)) return { goTo: place }
  if (!(await agreementOf(election, seen)).isToSign) return { goTo: place }
  const isComplete = sent.text('complete') === 'yes'
  if (!isComplete && (isDoubtful(election, seen) || (await overlapOfAll(election, seen)).isUnknown))
    return screenOf(visit, election, { complete: texts.enrolment.incomplete })
  const passphrase = sent.exact('passphrase')
  if (!(await isPassphrase(desk, 'registrar', passphrase)))
    return screenOf(visit, election, { passphrase: texts.errors['passphrase-wrong'] })
  await work.begin(
    place,
    async (person) => {
      // A new count deletes the lists of the old one.
      const approved = await outcomeOf(folder, seen)
      const counted = isStale(seen, expected) ? await countAgain(folder, expected, quiet(person)) : seen
      const isSame = isSignable(counted, now) && (await outcomeOf(folder, counted)) === approved
      if (!isSame || (isDoubtful(election, counted) && !isComplete))
        throw new OfficeError('count-changed', 'the new count differs, so nothing was signed')
      try {
        await signAll(visit, election, counted, { isComplete, allowsTwice }, person)
        await confirmCount(folder)
      } finally {
        // With the election, the desk forgets what it has read of the exchanges.
        visit.town!.forget(uuid)
      }
    },
    passphrase,
  )
  return { goTo: place }
}

/** What the clerk agrees to by signing. If a new count changes it, the clerk must see the page again. */
async function outcomeOf(folder: ElectionFolder, counted: Counted): Promise<string> {
  return JSON.stringify([counted.enrolled, counted.faults, [...(await rollHashes(folder, counted))]])
}

/** The page shows what the files say, so warnings would repeat it. */
function quiet(person: Prompter): Prompter {
  return { ...person, warn: () => {} }
}
