/** Compares the rolls of several ballot papers with each other, and with the list of voters. */

import type { Member } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { itemsAt } from '../../../../core/base/lists.ts'
import { present } from '../../../../core/base/present.ts'
import { choicesIn } from '../../../../core/election/rules/choice.ts'
import { hasEndedWithoutResult } from '../../../../core/ledger/record/status.ts'
import type { ElectionRecord } from '../../../../core/ledger/types.ts'
import { say } from '../../base/diagnostics/message.ts'
import { Refusal } from '../../base/diagnostics/refusal.ts'
import { isFailure } from '../../base/error.ts'
import { oneLine } from '../../base/format/text.ts'
import { personKey } from '../../importing/voters/directory.ts'
import { type PaperGroup, requireSameTerms } from '../../network/queries/papers.ts'
import { labelOf, PeopleDiffer } from '../../register/codes/compare.ts'
import { readRoll, rollOfPeople } from '../../register/codes/roll.ts'
import { requireSameSpares } from '../../register/codes/signed-roll.ts'
import type { ProblemCollector } from '../../register/rolls/problem-collector.ts'
import { requireAllotment } from '../../register/rolls/series/allot.ts'
import { type RollPaths, withRegisters } from '../../register/rolls/series/registers.ts'
import type { PublishedTerms } from '../draft/terms.ts'
import { findPaperVoters, mayEnrol } from './enrolled-papers.ts'
import { compareWithList, type ListInput, type RollComparison } from './roll-list.ts'

type PaperRoll = RollComparison & { readonly member: Member; readonly terms: PublishedTerms }

/** Runs `check` for each paper's roll in a `registers.zip`, with the voters who get that paper by the list. */
export async function comparePapers<Roll extends PaperRoll>(
  group: PaperGroup,
  file: string,
  { list, register, missing, registrar }: ListInput & { readonly registrar?: Uint8Array | undefined },
  check: (uuid: string, files: RollPaths, input: ListInput) => Promise<Roll>,
  collector: ProblemCollector,
): Promise<{ readonly all: RollComparison; readonly rolls: readonly Roll[] }> {
  const { id, series, members } = group
  const isEnrolled = choicesIn(series).length > 0 || (missing !== undefined && mayEnrol(group))
  if (register !== undefined || (missing !== undefined && !isEnrolled))
    throw new Refusal('usage', say.roll.errors.hasRegisters({ file }), 'omit-register')
  if (isEnrolled && list === undefined)
    throw new Refusal('usage', say.roll.errors.needsList({ about: 'papers' }), 'add-voters')
  requireSameTerms(group)

  const indexes = list && requireAllotment(series, list)
  const inputOf = (files: RollPaths, voters: ListInput['list']): ListInput => ({
    list: voters,
    register: voters ? [files.register] : [],
    // Each registrar makes the registers of log-ins from the evidence, so they have no seal.
    unproven: isEnrolled ? 'trust' : 'refuse',
  })

  return withRegisters(file, group, async (files) => {
    const roll = { ...(await readRoll(files.get(id)!.roll)), file }
    const all = await compareWithList(
      roll,
      undefined,
      { ...inputOf(files.get(id)!, list), ...present({ missing }) },
      collector,
    )
    if (isEnrolled) collector.add('unsealed', say.unsealed({ file }))
    const voters =
      list && isEnrolled
        ? await findPaperVoters(
            group,
            files,
            { list: list.voters, allotted: indexes!, enrolled: all.people },
            registrar,
          )
        : indexes?.map((places) => itemsAt(list!.voters, places))
    const lines = mapLines(all)

    const rolls: Roll[] = []
    for (const { number, read } of members) {
      const { record } = read
      const paths = files.get(record.draft.uuid)
      if (paths === undefined || hasEndedWithoutResult(record)) continue
      const part = list && { ...list, voters: voters![number]! }
      const paper = await check(record.draft.uuid, paths, inputOf(paths, part)).catch(ofPaper(record))

      // If a paper's register writes a voter differently, a later strike would miss this paper.
      const paperLines = mapLines(paper)
      const odd = paper.people.find(
        (voter) => paperLines.get(personKey(voter)) !== lines.get(personKey(voter)),
      )
      if (odd !== undefined)
        throw new Refusal(
          'register-unfit',
          say.roll.errors.otherSpelling({ paper: paper.member.title, name: labelOf(odd) }),
        )
      requireSameSpares(all.lines, paper.lines, record)
      rolls.push({
        ...paper,
        terms: { ...paper.terms, paper: number, voters: rollOfPeople(paper.roll).voters },
      })
    }

    if (rolls.length > 0) return { all, rolls }
    throw new Refusal('refused', say.roll.errors.papersClosed({ id }))
  })
}

/** Returns an error handler that adds the paper's name to an error. */
export function ofPaper({ draft }: ElectionRecord): (error: unknown) => never {
  const paper = oneLine(draft.name)
  const mark = (names: readonly string[]): readonly string[] => names.map((name) => `${paper}: ${name}`)
  return (error) => {
    if (!isFailure(error)) throw error
    if (!(error instanceof PeopleDiffer)) {
      const { words, remedy, values } = error as Partial<Refusal>
      // The desk words the client's errors by their codes.
      if (words === undefined)
        throw Object.assign(error, { message: `ballot paper "${paper}": ${error.message}` })
      throw new Refusal(error.code, say.papers.about({ name: paper, text: words }), remedy, values)
    }
    const { strangers, missing, reweighted } = error.differences
    throw new PeopleDiffer({
      strangers: mark(strangers),
      missing: mark(missing),
      reweighted: mark(reweighted),
    })
  }
}

/** Maps each voter of the own list to the way in which the register writes that voter. */
function mapLines({ people, registers }: RollComparison): ReadonlyMap<string, string | undefined> {
  const written = new Map(registers.flat().map((line) => [toHex(line.credentialOf()), personKey(line)]))
  return new Map(people.map((voter) => [personKey(voter), written.get(voter.credential)]))
}
