/**
 * The pages on which the clerk saves a vote's dossier and deletes the private files. Only the
 * voting codes can be deleted before the voting is over.
 */

import type { Member } from '../../../../client/group/member.ts'
import { isoTime } from '../../../../core/base/iso-time.ts'
import { flatMapAsync } from '../../../../core/base/lists.ts'
import { hasEnded, hasEndedWithoutResult, isBeforeCount } from '../../../../core/ledger/record/status.ts'
import type { Html } from '../../../office/base/format/html.ts'
import { declaredAt, noteForWholeVote } from '../../model/ending.ts'
import { type DeskElection, whyNoRecord } from '../../model/load-election.ts'
import { loadRecountStanding, wholeVoteOf } from '../../model/recount.ts'
import { findFoldersToClear } from '../../model/safekeeping/deletion.ts'
import { letters } from '../../model/tasks/before.ts'
import { findTask, isToDo } from '../../model/tasks/index.ts'
import { hasDigits, withoutReturnKey } from '../../model/tasks/return-codes.ts'
import {
  afterwardsFile,
  type ClosingSteps,
  contestDay,
  destroyFileGroup,
  findFileGroups,
  loadAfterwards,
} from '../../store/afterwards.ts'
import type { ElectionFolder } from '../../store/election.ts'
import { FILE_GROUP_IDS, FILE_GROUPS } from '../../store/file-groups.ts'
import type { FileGroupId } from '../../store/files.ts'
import { oneOf } from '../../store/lists.ts'
import { electionPage, type FormOutcome, unknownElection } from '../elections/election-page.ts'
import type { SubmittedForm } from '../forms.ts'
import {
  details,
  heading,
  link,
  list,
  NEW_TAB,
  type PageContent,
  paragraph,
  stack,
  withDetailBelow,
} from '../frame/components.ts'
import { button, electionForm, field, foldedFields, hidden } from '../frame/fields.ts'
import { formatOf } from '../frame/format.ts'
import { goToPage, messageScreen, submitRow } from '../frame/patterns.ts'
import {
  type DeskPage,
  type DeskPageRequest,
  type DeskScreen,
  type FieldErrors,
  linkTo,
  type PageResponse,
} from '../page.ts'
import { drawFinality, linkParagraph } from '../parts.ts'
import { timeText } from '../phrases.ts'
import { partiesHtml } from './parties.ts'
import { beginRecount, drawRecount } from './result.ts'

export const archivingPage: DeskPage = electionPage({
  path: 'put-away',
  show: drawArchiving,
  actions: {
    archived: (request, election) => noteForWholeVote(request, election, { archivedAt: request.now }),
    undo: (request, election) => noteForWholeVote(request, election, { archivedAt: undefined }),
    until: setContestDay,
  },
  readsAnew: true,
  submit: (request, election, form) => beginRecount(request, election, 'put-away', form.does),
})

/**
 * The page that asks the clerk to confirm the deletion of a group of private files, and says what will be
 * lost.
 */
export const destroyPage: DeskPage = electionPage({
  path: 'destroy',
  show: async (request, election) => {
    const id = oneOf(FILE_GROUP_IDS, request.query.what)
    return id === undefined ? unknownElection(request) : confirmDeletion(request, election, id)
  },
  submit: destroy,
})

/** Whether voting is over. From then on, the voting codes and the lists of voters may be deleted. */
function isOver(member: Member | undefined): member is Member {
  return member !== undefined && !isBeforeCount(member)
}

/**
 * Whether a group of files may be deleted. The codes may go as soon as all voters have theirs, and the
 * trustees have the key of the return codes, which is deleted with them.
 */
function mayDelete({ slowest, snapshot }: DeskElection, id: FileGroupId): boolean {
  if (isOver(slowest)) return true
  return id === 'codes' && letters(snapshot)?.state === 'done' && withoutReturnKey(snapshot).length === 0
}

/** Whether people have voted or could vote, even if the election was cancelled afterwards. */
function mayBeContested(member: Member): boolean {
  return (
    !hasEndedWithoutResult(member) || member.ballots > 0 || (!member.isVotedOn && member.roll !== undefined)
  )
}

/** Returns the day from which a group of private files can be deleted, such as `2027-06-14`. */
async function loadDeletionDay(id: FileGroupId, folder: ElectionFolder, member: Member): Promise<string> {
  const until = await FILE_GROUPS[id].until?.(folder)
  if (until) return until
  if (mayBeContested(member) && FILE_GROUPS[id].isEvidence)
    return contestDay(await loadAfterwards(folder), member)
  const end = hasEndedWithoutResult(member) ? (member.cancelledAt ?? member.planned.opensAt) : member.closesAt
  return isoTime(end).slice(0, 10)
}

async function drawArchiving(
  request: DeskPageRequest,
  election: DeskElection,
  errors: FieldErrors = {},
): Promise<DeskScreen> {
  const t = request.texts.afterwards.putAway
  const member = election.slowest
  const { tasks } = request.texts.elections
  const after = await loadAfterwards(election.folder)
  const keeping = await drawKeeping(request, election, after)
  const deleting = isOver(member)
    ? [
        heading(t.destroy),
        await drawDeletions(request, election, member, after, errors),
        hasEnded(member) && linkParagraph(linkTo('disposal', election.uuid), tasks.disposal),
        details(t.elsewhere, [list(t.elsewhereList), partiesHtml(request, election)]),
      ]
    : paragraph(stillNeeded(request, election))
  return { title: tasks['put-away'], errors, body: [keeping, deleting] }
}

function stillNeeded(request: DeskPageRequest, election: DeskElection): string {
  const member = election.slowest
  return member === undefined
    ? whyNoRecord(request, election)
    : request.texts.afterwards.putAway.stillNeeded({ until: timeText(request.texts, member.closesAt) })
}

async function drawKeeping(
  request: DeskPageRequest,
  election: DeskElection,
  after: ClosingSteps,
): Promise<PageContent> {
  const { texts } = request
  const t = texts.afterwards.putAway
  const { uuid } = election
  const vote = wholeVoteOf(request, election)
  if (vote.counted.length === 0) return undefined

  const mark =
    after.archivedAt === undefined
      ? button(t.archived, 'archived', 'secondary')
      : [
          paragraph(t.archivedOn({ time: timeText(texts, after.archivedAt) })),
          button(t.notArchived, 'undo', 'plain'),
        ]
  return [
    election.slowest?.isVotedOn &&
      linkParagraph(`${linkTo('result', uuid)}#notice`, texts.afterwards.result.announce),
    declaredAt(vote.counted) > 0 &&
      linkParagraph(linkTo('declaration-file', uuid), texts.ending.print.open, NEW_TAB),
    heading(t.keep),
    await drawRecount(request, election, 'put-away', paragraph(t.keepStory)),
    (await loadRecountStanding(vote)).isUpToDate && electionForm('put-away', uuid, mark),
  ]
}

async function drawDeletions(
  request: DeskPageRequest,
  election: DeskElection,
  member: Member,
  after: ClosingSteps,
  errors: FieldErrors,
): Promise<Html> {
  const { texts } = request
  const t = texts.afterwards.putAway
  const { uuid, folder } = election
  const left = await flatMapAsync(await findFoldersToClear(request, election), findFileGroups)
  const rows = FILE_GROUP_IDS.map(async (id) => {
    const name = texts.afterwards.places[id].name
    const deletedAt = after.destroyed[id]
    if (left.includes(id))
      return withDetailBelow(
        link(linkTo('destroy', uuid, { what: id }), name),
        t.from({ day: formatOf(texts).day(await loadDeletionDay(id, folder, member)) }),
      )
    return deletedAt === undefined
      ? undefined
      : withDetailBelow(name, texts.deletedOn({ time: timeText(texts, deletedAt) }))
  })

  return stack([
    paragraph(left.length === 0 ? t.nothingLeft : t.destroyStory),
    list(await Promise.all(rows), 'rows'),
    left.some((id) => FILE_GROUPS[id].isEvidence) &&
      mayBeContested(member) &&
      foldedFields(
        t.contest,
        electionForm('put-away', uuid, [
          field(
            {
              name: 'until',
              label: t.contest,
              hint: t.contestHint,
              type: 'date',
              value: contestDay(after, member),
            },
            errors,
          ),
          submitRow(texts.save, 'until', 'secondary'),
        ]),
      ),
  ])
}

async function setContestDay(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): FormOutcome {
  const until = form.text('until')
  if (!/^\d{4}-\d\d-\d\d$/.test(until) || Number.isNaN(Date.parse(until)))
    return drawArchiving(request, election, { until: request.texts.afterwards.putAway.noDay })
  await afterwardsFile(election.folder).set({ contestUntil: until })
  return undefined
}

async function confirmDeletion(
  request: DeskPageRequest,
  election: DeskElection,
  id: FileGroupId,
): Promise<DeskScreen> {
  const { uuid, folder, slowest: member } = election
  const { texts, now } = request
  const group = texts.afterwards.places[id]
  const back = [linkTo('put-away', uuid), texts.elections.tasks['put-away']] as const
  const common = { title: group.name, ...(isOver(member) && { back }) }

  if (!mayDelete(election, id)) {
    const isKeyNeeded = id === 'codes' && withoutReturnKey(election.snapshot).length > 0
    return messageScreen(common, isKeyNeeded ? texts.digits.key.first : stillNeeded(request, election))
  }

  const day = await loadDeletionDay(id, folder, member!)
  const warning = isOver(member)
    ? texts.afterwards.putAway.early({ day: formatOf(texts).day(day) })
    : texts.letters.beforeDeleting
  return {
    ...common,
    notices: [{ rank: 'know', when: !isOver(member) || now < Date.parse(day), content: paragraph(warning) }],
    body: [
      paragraph(group.loss),
      id === 'codes' && [
        hasDigits(election) && paragraph(texts.digits.deletion),
        paragraph(texts.safekeeping.backup.remains),
      ],
      drawFinality(texts),
      electionForm('destroy', uuid, [hidden('what', id), submitRow(group.destroy)]),
    ],
  }
}

async function destroy(
  request: DeskPageRequest,
  election: DeskElection,
  form: SubmittedForm,
): Promise<PageResponse> {
  const id = oneOf(FILE_GROUP_IDS, form.text('what'))
  if (id === undefined) return unknownElection(request)
  if (!mayDelete(election, id)) return confirmDeletion(request, election, id)

  for (const folder of await findFoldersToClear(request, election))
    await destroyFileGroup(folder, id, request.now)
  // The next step is the recount, which signs and deletes nothing, so it needs no click of its own.
  if (id === 'codes' && !election.reading.problem && isToDo(election.snapshot, 'provisional'))
    return beginRecount(request, election, 'result')
  const isArchiving = id !== 'codes' || findTask(election.snapshot, 'put-away')?.obstacle === undefined
  return goToPage(isArchiving ? 'put-away' : 'election', election.uuid)
}
