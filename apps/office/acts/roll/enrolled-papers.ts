/**
 * Checks the rolls of ballot papers whose voters have logged in. The network accepts each roll by itself, so rolls
 * from two counts of the evidence could give a person two districts. A registrar therefore signs only a whole set,
 * and only while no roll of another set is accepted or has this registrar's signature.
 */

import type { Client } from '../../../../client/connection/client.ts'
import { type Member, memberFor, memberOf } from '../../../../client/group/member.ts'
import { equalBytes } from '../../../../core/base/bytes.ts'
import { indexBy, setOf } from '../../../../core/base/collections.ts'
import { collect, countWhere, itemsAt, mapAsync } from '../../../../core/base/lists.ts'
import { choicesIn } from '../../../../core/election/rules/choice.ts'
import { companionOf } from '../../../../core/ledger/record/companion.ts'
import { provisionsOf } from '../../../../core/ledger/record/course.ts'
import { memberUuid } from '../../../../core/ledger/record/series.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { requireEligible } from '../../importing/drafts/eligible.ts'
import { personKey } from '../../importing/voters/directory.ts'
import { rescale, statedScale } from '../../importing/voters/scale.ts'
import type { ListedVoter } from '../../importing/voters/voter-list.ts'
import { fetchMember } from '../../network/queries/members.ts'
import { mayNamePapers, type PaperGroup, requirePapers, versionsOf } from '../../network/queries/papers.ts'
import { finderOf, labelOf, quotedNames } from '../../register/codes/compare.ts'
import { readRegister } from '../../register/codes/register.ts'
import { asAccepted, readRoll } from '../../register/codes/roll.ts'
import { weightsOf } from '../../register/codes/weight-report.ts'
import { hasPeople, type RollPaths, type SeriesFiles } from '../../register/rolls/series/registers.ts'
import { signedRollOf } from '../requests/retract.ts'

type People = readonly ListedVoter[]

/** Whether the voters of these papers can have logged in. */
export function mayEnrol({ members }: PaperGroup): boolean {
  const { spares, maker, returnCodes } = provisionsOf(versionsOf(members[0]!)[0]!.record)
  return !spares && !maker && !returnCodes
}

/** Fails if an election is a paper that voters choose, or its copy. Only a whole set shows who has chosen what. */
export function requireUnchosen(group: PaperGroup, record: ElectionRecord): void {
  const uuids = [record.draft.uuid, companionOf(record).corrects]
  if (choicesIn(group.series).some((number) => uuids.includes(memberUuid(group.id, number))))
    throw new Refusal('usage', say.roll.errors.chosen({ id: group.id }))
}

/**
 * Returns the enrolled people of each paper, and fails unless each of them has chosen exactly one. `allotted` has
 * the places on `list` of the people who can get each paper.
 */
export async function findPaperVoters(
  { id, series, members }: PaperGroup,
  files: SeriesFiles,
  { list, allotted, enrolled }: { list: People; allotted: readonly (readonly number[])[]; enrolled: People },
  registrar: Uint8Array | undefined,
): Promise<readonly People[]> {
  const choices = choicesIn(series)
  const find = finderOf(list)
  const isEnrolled = setOf(enrolled, personKey)

  const papers = await mapAsync(members, async (member) => {
    const { record } = versionsOf(member)[0]!
    const paths = files.get(memberUuid(id, member.number))!
    await requireSameSet(id, record, paths, registrar)

    const isChosen = choices.includes(member.number)
    const lines = isChosen && (await hasPeople(paths)) ? await readRegister('', paths.register) : []
    const entitled = isChosen ? collect(lines, find) : itemsAt(list, allotted[member.number]!)
    const voters = entitled.filter((voter) => isEnrolled.has(personKey(voter)))
    if (!hasEndedWithoutResult(record)) {
      const { leastBallots = 1, paper } = provisionsOf(record)
      if (record.roll === undefined && voters.length < (paper ? 1 : leastBallots))
        throw new Refusal('roll-too-short', say.choice.few({ name: record.draft.name, count: voters.length }))
      requireEligible(record, weightsOf(rescale(entitled, statedScale(record))))
    }
    return voters
  })

  const chosen = itemsAt(papers, choices).map((voters) => indexBy(voters, personKey))
  const odd = enrolled.filter((voter) => countWhere(chosen, (paper) => paper.has(personKey(voter))) !== 1)
  if (choices.length > 0 && odd.length > 0)
    throw new Refusal('register-unfit', say.choice.notOne({ names: quotedNames(odd.map(labelOf)) }))
  return papers
}

async function requireSameSet(
  id: string,
  record: ElectionRecord,
  paths: RollPaths,
  registrar: Uint8Array | undefined,
): Promise<void> {
  const standing =
    record.roll?.hash ?? (registrar && signedRollOf(memberFor(record), { publicKey: registrar }))
  if (standing === undefined) return
  const offered = (await hasPeople(paths)) && asAccepted(await readRoll(paths.roll), record)
  if (offered && equalBytes(offered.hash, standing)) return

  const { name } = record.draft
  throw record.roll
    ? new Refusal('roll-differs', say.choice.otherAccepted({ name }))
    : new Refusal('roll-differs', say.choice.otherSigned({ name }), 'retract-roll', { id })
}

/** Reads the election with this id, or the ballot papers of this series as they were first drafted. */
export async function fetchEnrolled(
  client: Pick<Client, 'election' | 'group'>,
  id: string,
): Promise<readonly Member[]> {
  if (!mayNamePapers(id)) return [await fetchMember(client, id)]
  return requirePapers(await client.group(id)).members.map((member) => memberOf(versionsOf(member)[0]!))
}
