/**
 * The page that publishes an election. It shows the draft once more, warns that a published wording cannot
 * be changed, and asks the clerk to type the election's name.
 */

import { ok, type Refusal, type Result } from '../../../../core/base/index.ts'
import {
  type AccompaniedDraft,
  applies,
  isBeforeCount,
  NEWEST_VERSION,
} from '../../../../core/ledger/index.ts'
import type { Texts } from '../../../locales/compiled/desk.ts'
import type { DraftSurroundings } from '../../../office/drafts/draft-file.ts'
import { checkEligible } from '../../../office/drafts/eligible.ts'
import type { ExchangePlan, PlanRefusal } from '../../../office/drafts/exchange-plan.ts'
import { rulesIn } from '../../../office/drafts/preview.ts'
import { type Html, html, listed, userText } from '../../../office/html.ts'
import { type PlannedPapers, planPapers } from '../../../office/series/papers-file.ts'
import { nameKey } from '../../../office/voters/names.ts'
import type { DeskElection } from '../../model/situation.ts'
import { keepProofreader } from '../../store/checks.ts'
import { type DraftContent, profilesOf } from '../../store/draft.ts'
import { isPassphrase } from '../../store/keys.ts'
import { draftDocumentLink, plannedLook } from '../appearance/shown.ts'
import { provisionsHtml } from '../changes/parts.ts'
import { custodySection } from '../elections/custody.ts'
import { electionPage } from '../elections/election-page.ts'
import type { Form } from '../forms.ts'
import {
  actions,
  facts,
  heading,
  largePanel,
  lead,
  link,
  linkButton,
  list,
  panel,
  paragraph,
  sheet,
  withLink,
} from '../frame/components.ts'
import { button, electionForm, field, passphraseField } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { reasonHtml } from '../frame/reason.ts'
import { sawOther, seenField } from '../frame/seen.ts'
import { workReport } from '../frame/working.ts'
import { risksHtml } from '../network/risks.ts'
import { type FieldErrors, linkTo, type Page, type PageRequest, type PageResponse } from '../page.ts'
import { markedName } from '../practice/mark.ts'
import { mistakeInTrustees } from '../return-codes/draft.ts'
import { papersFile } from '../series/draft.ts'
import { eachPaperHtml } from '../series/parts.ts'
import { accessFacts, planOf } from './access.ts'
import { groupNames, readFirst } from './groups.ts'
import { mistakesOf } from './mistakes.ts'
import { draftWords, questionsHtml, titleHtml, warningsHtml } from './preview.ts'
import { lacksEligible } from './rule-mistakes.ts'
import { listedWeights, readPublication, sendDraft, surroundingsWithFiles } from './send.ts'
import { takesRules } from './surroundings.ts'
import { warningsOf } from './warnings.ts'

export const publishPage: Page = electionPage({
  path: 'publish',
  show: (request, election) => {
    const isPublished = election.reading.value !== undefined || election.poll !== undefined
    return isPublished
      ? { goTo: linkTo('publish-files', { election: election.uuid }) }
      : checking(request, election, {})
  },
  submit,
})

async function checking(
  request: PageRequest,
  { uuid, folder, journal, situation }: DeskElection,
  errors: FieldErrors,
  form?: Form,
): Promise<PageResponse> {
  const { texts, network, now } = request
  const t = texts.publish
  const publication = await readPublication(request, folder)
  const { draft } = publication
  const address = linkTo('draft', { election: uuid })
  const faults = { ...mistakesOf(draft, now, texts), ...(await mistakeInTrustees(request, draft)) }
  if (Object.keys(faults).length > 0) return { goTo: address }
  const change = paragraph(linkButton(address, t.change))
  if (lacksEligible(draft) && !journal.isPublishing)
    return { title: t.title, body: [paragraph(texts.decision.mistakes.eligible), change] }
  const surroundings = await surroundingsWithFiles(request, folder, publication)
  const read = planned(draft, surroundings, await listedWeights(folder, publication))
  if (!read.ok)
    return {
      title: t.title,
      body: [
        paragraph(t.refused),
        reasonHtml(
          texts,
          paragraph(texts.reasons.draft[read.error.obstacle ?? 'other']),
          paragraph(read.error.detail, { lang: 'en', dir: 'ltr', class: 'exact' }),
        ),
        change,
      ],
    }
  const warnings = warningsOf(draft, now)
  const groups = groupNames(draft)
  const hasProfiles = draft.questions.flatMap(profilesOf).some((one) => one.statement || one.picture)
  const mayPublish = situation.administrator !== undefined
  return {
    title: t.title,
    errors,
    body: [
      workReport(request, linkTo('publish', { election: uuid })),
      // After an interruption, the network has some of this draft's own elections.
      !journal.isPublishing && (await namesakesHtml(request, draft)),
      lead(t.story),
      sheet([
        titleHtml(draft.name, draft.description, plannedLook(read.value.draft)),
        await ballotHtml(texts, uuid, read.value),
      ]),
      factsOf(request, read.value, draft),
      (await takesRules(request)) &&
        (await provisionsHtml(texts, { ...read.value.draft, draft: read.value.draft })),
      await custodySection(request, {
        record: { ...read.value.draft, draft: read.value.draft, administrator: situation.administrator },
      }),
      warningsHtml(texts, warnings),
      await risksHtml(texts, network!),
      !situation.files.isTried &&
        paragraph(withLink(t.notTried, linkTo('trial', { election: uuid }), texts.elections.tasks.trial)),
      paragraph(linkButton(address, t.change, 'secondary')),
      mayPublish
        ? electionForm('publish', uuid, [
            seenField(publication),
            heading(t.forGood),
            paragraph(t.forGoodStory),
            hasProfiles && paragraph(texts.look.forever),
            field({
              name: 'proofreader',
              label: t.proofreader,
              hint: t.proofreaderHint,
              value: form?.text('proofreader') ?? '',
              more: { autocomplete: 'off' },
            }),
            field(
              {
                name: 'name',
                label: t.typeName,
                hint: t.typeNameHint({ name: draft.name }),
                value: form?.text('name') ?? '',
                more: { autocomplete: 'off' },
              },
              errors,
            ),
            passphraseField(texts, 'administrator', errors),
            actions(button(groups.length === 0 ? t.publish : t.publishGroups({ count: groups.length }))),
          ])
        : panel(texts.elections.obstacles['not-administrator']),
    ],
  }
}

/** Warns of coming or open elections with the draft's name, because voters could not tell them apart. */
async function namesakesHtml(
  { texts, network }: PageRequest,
  draft: DraftContent,
): Promise<Html | undefined> {
  const groups = groupNames(draft).map((group) => `${draft.name}: ${group}`)
  const papers = (draft.paperHeads ?? []).map(({ name }) => name)
  const names = new Set([draft.name, ...groups, ...papers].map(nameKey))
  const links = ((await network!.elections()).value ?? [])
    .filter((one) => isBeforeCount(one) && names.has(nameKey(one.name)))
    .map(({ uuid, name }) => link(linkTo('election', { election: uuid }), userText(name)))
  return links.length === 0 ? undefined : largePanel([paragraph(texts.editor.sameName), list(links)])
}

/** A draft in the network's format, with the plan of its exchange if it has one. */
interface Planned {
  readonly draft: AccompaniedDraft
  readonly plan: ExchangePlan | undefined
  readonly papers?: PlannedPapers
}

/** Validates a draft as `psephos election draft` does, and plans its exchange. */
function planned(
  content: DraftContent,
  surroundings: DraftSurroundings,
  listed: readonly bigint[] | undefined,
): Result<Planned, Refusal & Pick<PlanRefusal, 'obstacle'>> {
  if (content.paperHeads !== undefined) {
    // The preview shows no ids, so any origin will do.
    const origin = { networkId: new Uint8Array(), administrator: new Uint8Array() }
    const papers = planPapers(papersFile(content), origin, surroundings)
    return papers.ok ? ok({ draft: papers.value.drafts[0]!, plan: undefined, papers: papers.value }) : papers
  }
  const read = readFirst(content, surroundings)
  if (!read.ok) return read
  const eligible = checkEligible(rulesIn(read.value), [], listed)
  if (!eligible.ok) return eligible
  const { now, genesis, version = NEWEST_VERSION } = surroundings
  const isLarge = applies('largeCounts', version)
  const plan = planOf(content, read.value, { now, parameters: genesis.parameters, listed, isLarge })
  return plan.ok ? ok({ draft: read.value, plan: plan.value }) : plan
}

async function ballotHtml(texts: Texts, uuid: string, { draft, papers }: Planned): Promise<Html> {
  const words = await draftWords(texts)
  const questionsOf = (one: AccompaniedDraft, paper = 0): Html => {
    const before = (papers?.drafts ?? []).slice(0, paper).flatMap(({ questions }) => questions).length
    const documentAt = (question: number): string => draftDocumentLink(uuid, before + question)
    return questionsHtml(words, one.questions, rulesIn(one), { ...plannedLook(one), documentAt })
  }
  if (papers === undefined) return questionsOf(draft)
  const contents = papers.drafts.map((one, i) => [lead(userText(one.name)), questionsOf(one, i)])
  return eachPaperHtml(texts, papers.series, contents)
}

function factsOf(
  { texts }: PageRequest,
  { draft, plan }: Planned,
  content: DraftContent,
): ReturnType<typeof facts> {
  const groups = groupNames(content)
  const { timeZone } = content
  const t = texts.publish
  const { opensAt, closesAt, registrars, registrarThreshold } = draft
  return facts([
    groups.length > 0 && [t.groups, html`${listed(groups)}<br>${t.groupsStory({ count: groups.length })}`],
    ...accessFacts(texts, content, draft, plan),
    [t.opens, formatOf(texts).timeInZone(opensAt, timeZone)],
    [t.closes, formatOf(texts).timeInZone(closesAt, timeZone)],
    [t.registrars, registrarRule(texts, registrarThreshold, registrars.length)],
  ])
}

async function submit(request: PageRequest, election: DeskElection, form: Form): Promise<PageResponse> {
  const { texts, folder: desk, work } = request
  const t = texts.publish
  const { uuid, folder, reading, poll, situation } = election
  const tasks = linkTo('election', { election: uuid })
  if (reading.value !== undefined || poll !== undefined || situation.administrator === undefined)
    return { goTo: tasks }
  const publication = await readPublication(request, folder)
  const { draft } = publication
  if (sawOther(form, publication)) return checking(request, election, { '': texts.plans.outdated })
  const keyOf = (name: string): string => nameKey(markedName(request, name))
  const errors = {
    ...(keyOf(form.text('name')) !== keyOf(draft.name) && { name: t.otherName }),
    ...(!(await isPassphrase(desk, 'administrator', form.exact('passphrase'))) && {
      passphrase: texts.errors['passphrase-wrong'],
    }),
  } as FieldErrors
  if (Object.keys(errors).length > 0) return checking(request, election, errors, form)
  await keepProofreader(folder, form.text('proofreader'))
  const place = linkTo('publish', { election: uuid })
  await work.begin(
    place,
    (prompter) => sendDraft(request, election, publication, prompter),
    form.exact('passphrase'),
  )
  return { goTo: work.at(place)?.state === 'done' ? tasks : place }
}

/** Says how many registrars must sign the list of voters. */
function registrarRule(texts: Texts, needed: number, all: number): string {
  const several = needed === all ? 'all' : 'some'
  return texts.publish.registrarRule({ signers: all === 1 ? 'only' : several, needed, all })
}
