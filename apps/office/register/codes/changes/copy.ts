/**
 * Carries the voters of a cancelled election over to its corrected copy. Each keeps the code that was valid
 * last. Other registrars can check the people, but only the holder of the codes knows which codes they have.
 * A voter can test the old code with `credentials check`. If a copy ends without an accepted roll, the next
 * copy corrects the same original, so letters that were printed for the first copy do not lead to it.
 *
 * The copy's register carries who was removed, added, replaced or represented (`history.ts`), and `identity.ts`
 * finds each person on the new list.
 */

import type { Client } from '../../../../../client/connection/client.ts'
import { type Member, memberFor } from '../../../../../client/group/member.ts'
import { readOriginals } from '../../../../../client/queries/group.ts'
import { equalBytes, toHex } from '../../../../../core/base/bytes.ts'
import { hasFields, setOf } from '../../../../../core/base/collections.ts'
import { countWhere, flatMapAsync, unique } from '../../../../../core/base/lists.ts'
import { present } from '../../../../../core/base/present.ts'
import { companionOf, type WithCompanion } from '../../../../../core/ledger/record/companion.ts'
import { madeChanges, provisionsOf } from '../../../../../core/ledger/record/course.ts'
import type { ElectionRecord } from '../../../../../core/ledger/types.ts'
import { say, warn } from '../../../base/diagnostics/message.ts'
import { Refusal } from '../../../base/diagnostics/refusal.ts'
import type { Reporter } from '../../../base/diagnostics/reporter.ts'
import { type ListedPerson, personKey } from '../../../importing/voters/directory.ts'
import { requiredScale, rescale, scaleOf } from '../../../importing/voters/scale.ts'
import type { ListedVoter } from '../../../importing/voters/voter-list.ts'
import type { VotersFile } from '../../../importing/voters/voters-file.ts'
import { fetchMember } from '../../../network/queries/members.ts'
import { recordsIn } from '../../../network/queries/records.ts'
import { labelOf, tracerOf } from '../compare.ts'
import {
  type CredentialsOptions,
  hasOwnCode,
  issueWithProgress,
  linksFor,
  tableOf,
  writeCodeSet,
} from '../credentials.ts'
import { loadAllCodes } from '../credentials-file.ts'
import { formerNamesOf, type LineHistory, removedIn, type TracedPerson } from '../history.ts'
import { codesByCredential, pointsFor } from '../issue.ts'
import { type RegisterEntry, readRegister, readRegisterFile, readSealedUuid } from '../register.ts'
import { fittingSpares, newSpares, spareLine } from '../spare-lines.ts'
import { hasProxy, loadVoterRegister, type VoterRegister } from '../voter-register.ts'
import { singleRegister, warnOfUnseen } from './added.ts'
import { type FormerVoter, matchVoters, type VoterAnswers } from './identity.ts'
import { type OtherRegisters, withLaterRevocations } from './later-changes.ts'

/** The registrar's files of the election that a copy corrects. */
export interface OldFiles extends OtherRegisters {
  readonly oldRegister: string
}

/** The files of a copy's original, and who the new names on the list are. */
export interface CopyFiles extends OldFiles {
  /** The answers of a registrar who makes the codes. Default: those that the copy's `register` has recorded. */
  readonly answers?: VoterAnswers | undefined
  readonly register?: string | readonly string[] | undefined
}

/** A voter of a copy's original, or a person who was removed before it. */
export interface OriginalVoter extends FormerVoter {
  /** The credential that was valid last. */
  readonly credential?: Uint8Array
  readonly letter?: LineHistory['letter']
  /** The weight of an added voter. It lacks its scale if only the list can tell that. */
  readonly added?: Pick<ListedVoter, 'weight' | 'weightScale'>
}

export interface OriginalRegister extends VoterRegister {
  readonly voters: readonly OriginalVoter[]
  /** Whether new names get no code, because they can be voters of other ballot papers, or removed ones. */
  readonly isClosed: boolean
  readonly answers: VoterAnswers
}

/** Loads the register of the election that `copy` corrects, with the later revocations of its series. */
export async function loadOriginalRegister(
  client: Client,
  { record: copy }: Member,
  files: CopyFiles,
): Promise<OriginalRegister> {
  const ended = await loadEndedRegister(client, copy, files)
  const record = await withLaterRevocations(client, ended, files)
  const former =
    record === ended.elections[0]!.record
      ? ended
      : await loadVoterRegister(singleRegister(record, files.oldRegister))

  const removed = removedIn(former.people).map((person) => ({ ...person, isRemoved: true }))
  const voters = [...(await fetchOriginalVoters(client, former)), ...removed]

  // A register of release 0.10 or earlier does not say who was removed before its election.
  const originals = recordsIn(await readOriginals(client, copy))
  const earlier = originals.slice(0, -1).flatMap(madeChanges)
  const isClosed =
    originals.some((original) => companionOf(original).series !== undefined) ||
    countWhere(earlier, ({ request }) => request.change.kind === 'remove') > removed.length

  const { answers = await loadRecordedAnswers(copy, [files.register ?? []].flat()) } = files
  return { ...former, voters, isClosed, answers }
}

async function fetchOriginalVoters(client: Client, former: VoterRegister): Promise<readonly OriginalVoter[]> {
  const { record, firsts } = former.elections[0]!
  const weightScale = former.spares.length > 0 ? former.weightScale : requiredScale(record)
  const additions = new Map<RegisterEntry, OriginalVoter['added']>(former.added.map((one) => [one, one]))
  const changed = setOf(former.changes, ({ person }) => person && former.find(person))

  const voters: OriginalVoter[] = []
  for (const person of former.people) {
    const credential = former.currentCode(person)
    if (credential === undefined) {
      voters.push({ ...person, isRemoved: true })
      continue
    }

    const isRevoked = changed.has(person) && !equalBytes(credential, firsts.get(personKey(person))!)
    const letter = isRevoked ? (hasProxy(former, person) ? 'proxy' : 'spare') : person.history?.letter
    if (person.history?.isAdded) {
      const entry = await client.voter(record.draft.uuid, credential)
      if (entry.isOnRoll) additions.set(person, { weight: entry.weight, ...present({ weightScale }) })
    }
    voters.push({
      ...person,
      isRemoved: false,
      credential,
      ...present({ letter, added: additions.get(person) }),
    })
  }
  return voters
}

/** A registrar who checks a roll is not asked. Its plan shows what the maker of the codes has answered. */
async function loadRecordedAnswers(copy: ElectionRecord, files: readonly string[]): Promise<VoterAnswers> {
  const people = await flatMapAsync(files, (file) => readRegister(copy.draft.uuid, file))
  return { recorded: [...people, ...removedIn(people)], areOthersNew: true }
}

/** Loads the register of the election that `copy` corrects, as it was when that election ended. */
export async function loadEndedRegister(
  client: Client,
  copy: ElectionRecord,
  { oldRegister }: OldFiles,
): Promise<VoterRegister> {
  const record = (await readOriginals(client, copy)).at(-1)?.record
  if (record === undefined)
    throw new Refusal('usage', say.register.noCopy({ election: copy.draft.uuid }), 'draft-copy')

  const corrects = record.draft.uuid
  const former = await loadVoterRegister(singleRegister(record, oldRegister))
  const [first] = former.people
  // Letters can be printed for a draft that never accepts their roll. Then only the seal names the election.
  const fits = record.roll
    ? first && (await client.voter(corrects, first.credentialOf())).isOnRoll
    : (await readSealedUuid(oldRegister)) === corrects
  if (fits) return former
  throw new Refusal('register-unfit', say.register.otherOriginal({ file: oldRegister, election: corrects }))
}

/** Returns the voters whose revoked code is valid again by a copy's register, because its codes are too old. */
export async function findRevivedVoters(
  client: Client,
  copy: ElectionRecord,
  files: OldFiles & { readonly register: string },
): Promise<readonly ListedPerson[]> {
  const former = await loadOriginalRegister(client, memberFor(copy), files)
  const { people, spares } = await readRegisterFile(copy.draft.uuid, files.register)
  const find = tracerOf(people)
  // A copy that keeps the letters has as spares only those that were unused when its codes were made.
  const unused = spares
    .filter(({ secret }) => secret === former.spares[0]?.secret)
    .map(({ number }) => number)

  const revived = former.changes.flatMap(({ kind, person, spare = 0, state }) => {
    const isMissed = kind === 'remove' || (kind !== 'add' && unused.includes(spare))
    return isMissed && state !== 'waiting' && person !== undefined && find(person) ? [person] : []
  })
  return unique(revived)
}

/** A voter of a copy, with the credential that was valid last in its original. */
export interface CopiedVoter extends ListedVoter, TracedPerson {
  readonly oldCredential?: Uint8Array
}

/**
 * Returns a list without the removed voters, and with the added ones, who keep their own scale. Fails with
 * `voter-unclear` if a new name can belong to a missing former voter. Its values have the labels of both.
 */
export function correctList(
  list: readonly ListedVoter[],
  former: Pick<OriginalRegister, 'voters' | 'isClosed' | 'answers' | 'added'>,
  reporter: Reporter,
): readonly CopiedVoter[] {
  const { isClosed } = former
  const { pairs, renamed, newcomers, unanswered, missing } = matchVoters(list, former.voters, former.answers)
  const lost = missing.filter(({ isRemoved, added }) => !isRemoved && !added)
  if (unanswered.length > 0 && (isClosed ? lost : missing).length > 0) {
    const labels = { names: unanswered.map(labelOf), former: missing.map(labelOf) }
    throw new Refusal('voter-unclear', say.register.unclear(labels), 'identify-names')
  }

  // Name every person, because the maker of the codes could hide one in a part that is not shown.
  const warnOf = (text: typeof say.spares.leftOut, labels: readonly string[]): void => {
    if (labels.length > 0) warn(reporter, text({ count: labels.length, names: labels.join(', ') }))
  }
  warnOf(say.spares.leftOut, lost.map(labelOf))
  warnOf(
    say.spares.renamed,
    [...renamed].map((voter) => `${labelOf(voter)} = ${labelOf(pairs.get(voter)!)}`),
  )
  if (!isClosed && missing.length > 0) warnOf(say.spares.newcomers, newcomers.map(labelOf))
  const unlisted = missing.filter(({ added }) => added)
  warnOfUnseen(
    former.added.filter((one) => unlisted.some(({ added }) => added === one)),
    reporter,
  )

  const voters: CopiedVoter[] = []
  const removed = missing.filter(({ isRemoved }) => isRemoved).map((person) => traceOf(person, person, false))
  for (const voter of list) {
    const person = pairs.get(voter)
    if (person?.isRemoved) removed.push(traceOf(voter, person, renamed.has(voter)))
    else if (person) voters.push(carryOver(voter, person, renamed.has(voter)))
    else if (!isClosed) voters.push(voter)
  }
  for (const person of unlisted) {
    const { weight, weightScale = scaleOf(list) } = person.added!
    voters.push(carryOver({ id: '', ...marksOf(person), weight, weightScale }, person, false))
  }

  // A cell is short, so the lines share the removed people.
  for (const [i, share] of Map.groupBy(removed, (_, k) => k % voters.length))
    if (voters[i]) voters[i] = { ...voters[i], history: { ...voters[i].history, removed: share } }
  return voters
}

function marksOf({ name, id, email }: ListedPerson): ListedPerson {
  return { name, ...present({ id: id || undefined, email: email || undefined }) }
}

/** Returns a voter's marks, with all former ones. */
function traceOf(voter: ListedPerson, person: TracedPerson, isRenamed: boolean): TracedPerson {
  const formerly = [...(isRenamed ? [marksOf(person)] : []), ...formerNamesOf(person)]
  return { ...marksOf(voter), ...(formerly.length > 0 && { history: { formerly } }) }
}

function carryOver(voter: ListedVoter, person: OriginalVoter, isRenamed: boolean): CopiedVoter {
  const history: LineHistory = {
    ...traceOf(voter, person, isRenamed).history,
    ...(person.added && { isAdded: true }),
    ...present({ letter: person.letter }),
  }
  return { ...voter, oldCredential: person.credential!, ...(hasFields(history) && { history }) }
}

export interface CopyOptions extends CredentialsOptions, OldFiles, Pick<CopyFiles, 'answers'> {
  /** The directory of the old codes. Without it, or with return codes, all voters get new codes. */
  readonly oldCodes?: string
}

export interface CopiedCodes {
  readonly roll: string
  readonly register: string
  readonly voters: number
  /** The voters who had no code before. */
  readonly newLetters: readonly string[]
  /** Set if no old letter is valid in the copy. */
  readonly areAllNew?: true
}

/**
 * Whether a copy may keep the codes of its original. With return codes it may not: a page that has seen a
 * voter's check numbers could show them again for another choice.
 */
export function keepsCodes(original: Member, copy: Member | WithCompanion): boolean
export function keepsCodes(original: Member, copy: WithCompanion): boolean
export function keepsCodes(original: Member, copy: Member | WithCompanion): boolean {
  return !original.terms.returnCodes && !('terms' in copy ? copy.terms : provisionsOf(copy)).returnCodes
}

/** Writes the codes, register and roll of a corrected copy. Unused spare letters stay spares. */
export async function copyCodes(
  client: Client,
  list: VotersFile,
  options: CopyOptions,
  reporter: Reporter,
): Promise<CopiedCodes> {
  const { election, out } = options
  const copy = await fetchMember(client, election)
  const former = await loadOriginalRegister(client, copy, {
    ...options,
    answers: options.answers ?? {},
  })
  const original = former.elections[0]!
  const oldCodes = keepsCodes(memberFor(original.record), copy) ? options.oldCodes : undefined

  const table = tableOf(list)
  const scale = requiredScale(copy.record) ?? scaleOf([...table.voters, ...former.spares])
  const voters = rescale(correctList(table.voters, former, reporter), scale)

  const codes = codesByCredential(
    original.record.draft.uuid,
    oldCodes === undefined ? [] : await loadAllCodes(oldCodes),
  )
  const { spares: most = 0, returnCodes } = copy.terms
  const keepsSpares = oldCodes !== undefined && former.spares.length > 0
  const unused = keepsSpares
    ? fittingSpares(voters, rescale(former.unusedSpares, scale).map(spareLine)).slice(0, most)
    : []

  const codeOf = ({ oldCredential }: CopiedVoter): string | undefined =>
    oldCredential && codes.get(toHex(oldCredential))
  // No proxy has a new code. The voter gets it, but by e-mail only on request.
  const people = voters.map(
    (voter): CopiedVoter =>
      hasOwnCode(voter) || codeOf(voter)
        ? voter
        : { ...voter, history: { ...voter.history, letter: 'spare' } },
  )
  const lines: readonly CopiedVoter[] = [
    ...people.filter(hasOwnCode),
    ...people.filter((voter) => !hasOwnCode(voter)),
    ...(keepsSpares
      ? unused.map((spare) => ({ ...spare, oldCredential: spare.credentialOf() }))
      : newSpares(voters, most)),
  ]
  const codeless = lines.filter((line) => !codeOf(line))
  const fresh = [...(await issueWithProgress(election, codeless, reporter)).credentials]
  const made = pointsFor(
    election,
    lines.map((line) => codeOf(line) ?? fresh.pop()!),
  )

  const headings = {
    ...(voters.some(({ id }) => id) && { id: 'number' }),
    ...(voters.some(({ email }) => email) && { email: 'email' }),
    ...table.headings,
  }
  const isWeighted = table.isWeighted || lines.some(({ weight }) => weight !== 1n)
  const { roll, register } = await writeCodeSet(
    out,
    { ...table, headings, isWeighted, voters: lines },
    made,
    { ...options, returnCodes, linkOf: linksFor(options) },
  )
  return {
    roll,
    register,
    voters: voters.length,
    newLetters: voters.filter((voter) => !codeOf(voter)).map(labelOf),
    ...(oldCodes === undefined && { areAllNew: true }),
  }
}
