/** The parts that all pages share on which a registrar signs a roll. */

import { earlierPaperVoters } from '../../../office/acts/release/release.ts'
import { planSourceRolls, type SourceFacts } from '../../../office/acts/roll/source-acts.ts'
import { type RollSource, type SourcePlan, viewSource } from '../../../office/acts/roll/view.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { settleEarlierPaper } from '../../model/paper/earlier-paper.ts'
import { hasOwnKey } from '../../model/tasks/task.ts'
import { rulesLink } from '../elections/rules.ts'
import { drawSubject, fetchSubject } from '../elections/summary.ts'
import type { SubmittedForm } from '../forms.ts'
import { type PageContent, paragraph } from '../frame/components.ts'
import { translate } from '../frame/message.ts'
import { buttonLine } from '../frame/patterns.ts'
import { type ActSigning, signAct } from '../frame/signing.ts'
import type { DeskPageRequest, PageResponse } from '../page.ts'
import { askAboutEarlierPaper } from './earlier-paper.ts'

type RollSigning = Pick<
  ActSigning<SourcePlan>,
  'path' | 'next' | 'back' | 'more' | 'act' | 'onApproved' | 'onSigned'
> &
  Omit<SourceFacts, 'isCarried'> & {
    readonly source: RollSource & Readonly<Record<string, unknown>>
    readonly fields?: ActSigning<SourcePlan>['fields']
  }

/**
 * Signs the rolls that follow from a source. First asks whether the paper ballots of a copy's original still
 * count. Takes no signature while a file of the election cannot be shown.
 */
export async function showRollSigning(
  request: DeskPageRequest,
  election: DeskElection,
  { source, problems, signers, takers, disclosure, people, ...place }: RollSigning,
  form?: SubmittedForm,
): Promise<PageResponse> {
  const { uuid, members, snapshot, progress, single: copy, versions } = election
  const { files, exchanges = [] } = snapshot
  const title = translate(viewSource(source).title, request.texts.tag)
  const subject = await fetchSubject(request, election)
  if (!subject.isShownWhole) return { title, body: await drawSubject(request, election) }

  const onPaper =
    copy && (exchanges.length === 0 || source.kind === 'exchanges') ? earlierPaperVoters(copy, versions) : 0
  const carry = form?.text('carry') ?? ''
  const fields = { election: uuid, ...place.fields }
  if (onPaper > 0 && carry !== 'yes' && carry !== 'no')
    return askAboutEarlierPaper(request, { ...place, title, fields }, onPaper, exchanges.length > 0)

  const rolls = [...members, ...exchanges].flatMap(
    ({ roll, pendingRolls }): readonly { readonly signers: readonly Uint8Array[] }[] =>
      roll ? [roll] : pendingRolls,
  )
  const hasSeen =
    (files.hasDraft && progress.publisher !== undefined) ||
    rolls.some((roll) => hasOwnKey(snapshot, roll.signers))
  const isCarried = onPaper > 0 ? carry === 'yes' : undefined
  const facts = { problems, signers, takers, disclosure, people, isCarried }
  return signAct(
    request,
    {
      ...place,
      plan: planSourceRolls({ ...subject, seen: hasSeen ? 'terms' : subject.seen }, source, facts),
      signNext: async (session) => {
        if (isCarried !== undefined) await settleEarlierPaper(request, uuid, isCarried, session)
      },
      fields: onPaper > 0 ? { ...fields, carry } : fields,
      more: [rulesLink(request.texts, uuid), place.more],
    },
    form,
  )
}

/** Says how a page's last work has ended and how things stand, and leads on to the tasks. */
export function drawOutcome(
  request: DeskPageRequest,
  { uuid }: DeskElection,
  text: string,
  todo?: PageContent,
): PageContent {
  return [paragraph(text), todo, buttonLine('election', uuid, request.texts.continue, 'secondary')]
}
