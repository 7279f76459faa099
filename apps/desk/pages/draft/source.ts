/** Finds the content from which an election is copied: this desk's draft, or else the certified record. */

import type { Member } from '../../../../client/group/member.ts'
import type { GroupModel } from '../../../../client/group/model.ts'
import { collect } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import type { PaperSeries } from '../../../../core/election/rules/provisions.ts'
import { zoneOfElection } from '../../../office/acts/view.ts'
import { copyWithFiles } from '../../../office/importing/drafts/appearance/copy.ts'
import { localFields, translateSeriesName } from '../../../office/importing/drafts/copy.ts'
import { audienceOf } from '../../../office/register/rolls/series/allot.ts'
import { folderOf } from '../../model/desk.ts'
import { loadSentGroups } from '../../model/groups.ts'
import type { NetworkCache } from '../../model/network-cache.ts'
import { type DraftContent, draftContent, NO_HEAD } from '../../store/draft.ts'
import { carryFiles, FILES } from '../../store/draft-files.ts'
import { type ElectionFolder, listFolders } from '../../store/election.ts'
import { copyLetters, findPaperPlace } from '../../store/letters.ts'
import { listNames } from '../../store/lists.ts'
import type { DeskPageRequest } from '../page.ts'

export interface CopySource {
  readonly name: string
  /** Whether this desk has the draft. */
  readonly isOwn: boolean
  /** Copies the files and the letters' wording into a new draft's folder, and returns the content for that draft. */
  readonly copyInto: (folder: ElectionFolder) => Promise<DraftContent>
}

/** Finds an election, a poll or a series; undefined if it is unknown, or the form cannot show its questions. */
export async function loadCopySource(request: DeskPageRequest, id: string): Promise<CopySource | undefined> {
  // The folders of groups and of a series have a draft, but their files stay with the original draft.
  const origin = folderOf(request, (await findPollDraft(request, id)) ?? id)
  const folder = folderOf(request, id)
  const network = request.network!
  const { value: group } = await network.group(id)
  // The draft of a series still has the mistakes of its corrected papers.
  const isOutdated = group && !group.only && !group.addsUp && group.lineage.length > group.members.length
  const draft =
    origin.hasDraft && !isOutdated ? await (folder.hasDraft ? folder : origin).draft.read() : undefined
  const source: CopySource | undefined = draft
    ? {
        name: draft.name,
        isOwn: true,
        copyInto: ({ path }) => carryFiles(draft, { from: origin.path, to: path }),
      }
    : group && findPublishedSource(network, group)
  if (source === undefined) return undefined

  const copyInto = async (copy: ElectionFolder): Promise<DraftContent> => {
    const groups = (await loadSentGroups(origin)).map((uuid) => folderOf(request, uuid))
    await copyLetters([folder, ...groups, origin], copy)
    // A correction stays at its polling place.
    const paperPlace = findPaperPlace(folder, await folder.progress.read(), await folder.draft.read())
    return { ...(await source.copyInto(copy)), ...present({ paperPlace }) }
  }
  return { ...source, copyInto }
}

function findPublishedSource(network: NetworkCache, group: GroupModel): CopySource | undefined {
  const { name, members, missing, only, addsUp, lineage } = group
  const drafts = collect(members, draftOf)
  if (drafts.length < members.length || missing.length > 0) return undefined

  const copyInto = async ({ path }: ElectionFolder): Promise<DraftContent> => {
    const client = await network.client()
    // The electorates of a poll share their ballot.
    const whole = await Array.fromAsync(addsUp ? members.slice(0, 1) : members, async (member, i) =>
      draftContent.parse(await copyWithFiles(client, member, { ...drafts[i] }, path, `${FILES}/${i + 1}`)),
    )
    const first = whole[0]!
    if (addsUp) return { ...first, name, electorates: listNames(members) }
    if (only) return first

    const series = lineage[0]!.series as PaperSeries
    const paperHeads = whole.flatMap(({ name, questions }, paper) =>
      questions.map((_, i) => (i === 0 ? { ...NO_HEAD, name, ...audienceOf(series, paper) } : NO_HEAD)),
    )
    const ofName = members.map((member) => translateSeriesName(member, series.name))
    let translations: DraftContent['translations']
    for (const part of [...ofName, ...whole.map((draft) => draft.translations)])
      for (const [tag, pairs] of Object.entries(part ?? {}))
        translations = { ...translations, [tag]: { ...translations?.[tag], ...pairs } }
    return {
      ...first,
      translations,
      name: series.name,
      questions: whole.flatMap((draft) => draft.questions),
      paperHeads,
    }
  }
  return { name, isOwn: false, copyInto }
}

/** Writes a published election as a draft; undefined if the form cannot show its questions. */
export function draftOf(member: Member): DraftContent | undefined {
  const fields = localFields(member, zoneOfElection(member))
  return fields && draftContent.safeParse({ ...fields, uuid: '' }).data
}

/** Returns the id of this desk's draft of a poll or a series. `id` can also be that of a group. */
export async function findPollDraft({ folder }: DeskPageRequest, id: string): Promise<string | undefined> {
  for (const draft of await listFolders(folder))
    if ((await loadSentGroups(draft)).includes(id)) return draft.uuid
  return undefined
}
