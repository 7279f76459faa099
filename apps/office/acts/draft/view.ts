/** The act that publishes an election, a poll, several ballot papers or a meeting, and what its administrator sees. */

import { votesText } from '../../../../client/format/votes.ts'
import { collect, compact, unique } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { decodePicture } from '../../../../core/election/files/picture.ts'
import { findFile } from '../../../../core/election/files/pieces.ts'
import { choicesIn } from '../../../../core/election/rules/choice.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { countsEveryBallot } from '../../../../core/ledger/record/secrecy.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { bookletIn } from '../../importing/drafts/appearance/text.ts'
import { hasCodes } from '../../importing/drafts/default-terms.ts'
import { isFields } from '../../importing/drafts/rules.ts'
import { isWholeResult } from '../../register/codes/weight-report.ts'
import { joinTexts, type Part, type UnreportedAct, type View } from '../view.ts'
import { viewBallots } from './ballot.ts'
import { viewDifferences } from './differences.ts'
import type { PublicationPlan } from './plan.ts'
import { asElection } from './preview.ts'
import { signPublication } from './publish.ts'
import { joinByName, type Terms, timeWriter, viewBackground, viewPowers } from './terms.ts'

export const PUBLICATION: UnreportedAct<PublicationPlan> = { view: viewPublication, sign: signPublication }

/** Sends the files that an interrupted publication has left unsent. Its drafts are final already. */
export const RESUMPTION: typeof PUBLICATION = {
  view: () => ({
    title: say.publication.resume,
    parts: say.publication.filesMissing,
  }),
  sign: signPublication,
}

/** Returns the drafts of a plan in the shape of records. */
export function plannedRecords({
  content,
  hasNoDeadline,
}: PublicationPlan): readonly (ReturnType<typeof asElection> & Pick<ElectionRecord, 'reconciliation'>)[] {
  const reconciliation = hasNoDeadline ? { struckWeight: 0n, hasNoDeadline } : undefined
  return content.drafts.map((draft) => ({ ...asElection(draft), ...present({ reconciliation }) }))
}

function viewPublication(plan: PublicationPlan): View {
  const t = say.publication
  const { poll, original } = plan

  return {
    title: t.title,
    action: poll ? t.publishPoll({ count: poll.names.length }) : plan.motions ? t.publishMeeting : t.publish,
    parts: [viewDrafts(plan), original && viewDifferences([original], plannedRecords(plan).slice(0, 1))],
    details: viewDraftsBackground(plan),
  }
}

/** Returns the terms of each draft, with the look that the very bytes of the plan give it. */
function listTerms(plan: PublicationPlan): readonly Terms[] {
  const { content, custodies, documentAt, allotted, papers, keptBooklet, hasNoDeadline } = plan
  return content.drafts.map((draft, i, drafts) => {
    const election = asElection(draft)
    const bytes = findFile(draft.files ?? [], companionOf(election).appearance?.organiser?.logo)
    const logo = bytes && decodePicture(bytes)
    const before = drafts.slice(0, i).flatMap(({ questions }) => questions).length
    return {
      election,
      custody: custodies[i]!,
      logo: logo?.ok ? logo.value : undefined,
      booklet: keptBooklet ?? bookletIn(draft),
      hasNoDeadline,
      documentAt: documentAt && ((question) => documentAt(before + question)),
      voters: choicesIn(papers?.series).includes(i) ? undefined : allotted?.[i],
    }
  })
}

export function viewDraftsBackground(plan: PublicationPlan): Part {
  const terms = listTerms(plan)
  return viewBackground(terms, plan.poll && companionOf(terms[0]!.election).rules && say.terms.rulesOfSum)
}

/** Shows the ballots, and then the terms, so that no long text pushes the times away. */
export function viewDrafts(plan: PublicationPlan): Part {
  const t = say.publication
  const { json, poll, papers, voters, paperPlace, motions } = plan
  const terms = listTerms(plan)
  const first = terms[0]!
  const makers = unique(collect(terms, ({ custody }) => custody.maker))
  // The electorates of a poll share their ballot, which has the poll's name.
  const name = poll && isFields(json) ? String(json.name) : first.election.draft.name
  const ballot = { ...first, election: asElection({ ...plan.content.drafts[0]!, name }) }

  return [
    viewBallots(papers ? terms : [ballot], papers?.series),
    viewPowers(terms, [
      !!poll && [t.groups, joinTexts(poll.names, ', ')],
      makers.length > 0 && !motions && [t.maker, joinTexts(makers, ', ')],
      paperPlace !== undefined && [t.paperPlace, paperPlace],
      voters !== undefined && [say.terms.voters, `${voters}`],
      motions !== undefined && [t.motions, `${motions}`],
    ]),
    canSealParts(plan) && !plan.offersEveryBallot && t.sealing({ isNamed: true }),
    viewEnrolment(plan, first),
    terms.some(({ booklet }) =>
      booklet?.profiles.flat().some(({ statement, picture }) => statement || picture),
    ) && t.forever,
  ]
}

/** Whether a result will have parts, of which the small ones stay sealed. */
export function canSealParts(plan: PublicationPlan): boolean {
  return !countsAll(plan) && !isWholeResult(asElection(plan.content.drafts[0]!), !!plan.poll)
}

/** Whether the drafts ask for the count of every ballot, however few there are. */
export function countsAll({ content }: Pick<PublicationPlan, 'content'>): boolean {
  return countsEveryBallot(asElection(content.drafts[0]!))
}

export function hasLetters({ json }: PublicationPlan): boolean {
  return !isFields(json) || hasCodes(json)
}

/** Says that voters log in, and lists the steps before the opening with their deadlines. */
function viewEnrolment(plan: PublicationPlan, { election }: Terms): Part {
  if (hasLetters(plan)) return undefined

  const { poll, schedules = [] } = plan
  const { first, reserve } = schedules[0] ?? {}
  const { opensAt } = election.draft
  return ({ publication: { enrolment: t } }, locale) => {
    const time = timeWriter(election, locale)
    const sizes = schedules.map(({ sizes }) =>
      sizes.map(({ weight, weightScale, voters = 0 }) =>
        t.size({ voters, isWeighted: sizes.length > 1, weight: votesText(weight, weightScale) }),
      ),
    )
    const list = compact([
      t.before({ time: time(first?.opensAt ?? opensAt) }),
      first && t.exchange({ from: time(first.opensAt), to: time(first.closesAt) }),
      reserve && t.reserve({ time: time(reserve.opensAt) }),
      first && t.roll({ time: time(opensAt) }),
      ...joinByName(poll?.names, sizes, locale),
      first && poll && sizes.every(({ length }) => length === 1) && t.oneVoteEach,
      !first && t.whoSees,
    ])
    return [first ? t.hidden : t.logIn, { folded: t.steps, parts: [{ list }] }]
  }
}
