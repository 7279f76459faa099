/**
 * Merges the evidence of all enrolment servers. Each entry contains a log-in signed by the identity provider,
 * so a server cannot invent or change an entry. A majority of the servers determines the enrolment terms and
 * the provider's keys, and settles conflicts between entries (`conflicts.ts`). A file whose terms differ from
 * the majority's is left out and reported. The result depends only on the files and the list of voters.
 *
 * Remaining risks (docs/security/risks.md):
 * - With only two servers, either can attract all log-ins, cancel entries or delay the roll.
 * - A server can let another person claim a voter's tickets, or withhold an exchange's ballot that it alone
 *   holds. If the report names nearly everybody, suspect a server.
 * - Voters at honest servers can lose their entry if the provider's clock is wrong, or if their program
 *   reuses a nonce.
 * - If an honest server missed a voter's second entry, a cheating server can make the first entry count, or
 *   neither. The report can miss an old key that is enrolled under another name.
 * - Differing or damaged files, or a corrected weight, can put a person into two groups of an exchange. A
 *   command notices this only if the registrar signs each group's roll with its register.
 * - If voters choose a ballot paper, a server can keep a voter off all rolls: with a later log-in that it obtains, or
 *   by withholding an entry that an honest server has missed. The report names that voter.
 * - If a spreadsheet stores `00042` but shows `M00042`, the wrong account can enrol. A list in CSV prevents
 *   this.
 */

import type { HandedTicket } from '../../../client/api/enrolment-messages.ts'
import { fromHex } from '../../../core/base/bytes.ts'
import { addTo } from '../../../core/base/collections.ts'
import { mapAsync, sortByText, sortDescending } from '../../../core/base/lists.ts'
import { memberUuids } from '../../../core/ledger/record/series.ts'
import { say } from '../../office/base/diagnostics/message.ts'
import { Refusal } from '../../office/base/diagnostics/refusal.ts'
import type { VoterList } from '../../office/importing/voters/voter-list.ts'
import { requireAllotment } from '../../office/register/rolls/series/allot.ts'
import { EntryCheck, type PaperRule } from '../entries/entry.ts'
import { findMissingColumn, type IndexedVoter, namesInListOrder, VoterIndex } from '../entries/people.ts'
import { type EnrolmentTerms, encodeTerms, indexExchanges } from '../entries/terms.ts'
import { FILE_NOTES_MAX, LONE_FILE_TRIES_MAX } from '../limits.ts'
import { SESSIONS_RISK } from '../log-in/kinds.ts'
import { ProviderKeys } from '../log-in/token.ts'
import {
  describeOtherTerms,
  findCommonKeys,
  type HeadMismatch,
  selectAgreeingFiles,
  termsDifferError,
} from './agreement.ts'
import { type EntryConflict, resolveConflicts, type VerifiedEntry } from './conflicts.ts'
import { countSelections, type EvidenceSource, type SelectionCount, selectHeld } from './counts.ts'
import { createEntryVerifier, type EntryVerifier } from './entry-verifier.ts'
import { type EvidenceHead, readEntries, readHead } from './file.ts'
import { collectBallots, findLoneEntries } from './lone-ballots.ts'
import { countOf, quoted, withAgreedNames } from './names.ts'
import { capGroups } from './overfull.ts'
import { chooseFiles, type EvidenceFile as File, isFinal } from './versions.ts'

/** A person on a roll, with their credential or ticket. */
export interface Enrollee {
  readonly person: IndexedVoter
  readonly credential: Uint8Array
}

/** A problem or a remark, with the enrolment server or the people concerned. */
export interface MergeWarning {
  readonly code:
    | HeadMismatch['code']
    | EntryConflict['code']
    | 'sessions-accepted'
    | 'files-differ'
    | 'entries-invalid'
    | 'entries-missing'
    | 'other-group'
    | 'group-full'
    | 'ballots-needed'
  /** The name of the server's registrar, if the warning concerns one enrolment server. */
  readonly desk?: string
  readonly detail: string
  /** The names of the people concerned, in the order of the list of voters. */
  readonly people: readonly string[]
}

export interface MergedEvidence {
  readonly terms: EnrolmentTerms
  readonly electionName: string
  /** The names of the registrars whose evidence files were used. */
  readonly desks: readonly string[]
  /** The first line of each enrolment server's newest file, even if that file was left out. */
  readonly given: readonly EvidenceHead[]
  readonly people: VoterIndex
  /** The people on each roll, by the id (UUID) of the roll's election or exchange. */
  readonly rolls: ReadonlyMap<string, readonly Enrollee[]>
  /** The number of people who have enrolled. */
  readonly enrolled: number
  readonly faults: readonly MergeWarning[]
}

export interface MergeSteps {
  /** Called after each entry with the number of entries verified so far. */
  readonly onEntry?: (done: number) => void
  /**
   * Public keys of the election's registrars in hexadecimal, if the caller has read them from the network.
   */
  readonly registrars?: readonly string[] | undefined
  /**
   * Returns the name of the registrar with this key. Present only if the caller has read the names from the
   * network.
   */
  readonly registrarName?: ((key: string) => string) | undefined
}

/** The result of the merge, and the results that other selections of evidence files would give. */
export interface MergedChoices {
  readonly merged: MergedEvidence
  /** The entries that most enrolment servers hold, including entries that do not count. */
  readonly common: readonly VerifiedEntry[]
  /** All entries with a verified log-in, from every file. */
  readonly verified: readonly VerifiedEntry[]
  /** Yields the entries that would count with each selection of files. See {@link countSelections}. */
  counts(): Iterable<SelectionCount>
  /**
   * Returns the entries whose ballots are held by at most half of the enrolment servers. Considers the
   * entries on the merged rolls and the entries in `accepted`.
   */
  lone(accepted: readonly VerifiedEntry[]): readonly VerifiedEntry[]
  /** Reads the exchange ballots of `entries` from the evidence files. */
  ballots(entries: readonly VerifiedEntry[]): Promise<readonly HandedTicket[]>
}

const GROUP_FULL =
  'their group of the exchange is full, so they are not on the roll. ' +
  'A server may have filled it on purpose. Tell the other registrars, and send these people letters'

const FILES_DIFFER = 'it has signed files with different entries after the end, so none of its files counts'

/**
 * Merges the files in `paths`. `otherPaths` lists additional signed files, which are not merged but are
 * passed to {@link countSelections}.
 */
export async function mergeChoices(
  paths: readonly string[],
  otherPaths: readonly string[],
  voters: VoterList,
  { onEntry, ...known }: MergeSteps,
): Promise<MergedChoices> {
  const { files, given, faults: differing } = await selectCountingFiles(paths, known)
  const heads = files.map(({ head }) => head)
  const { terms } = heads[0]!
  const { keys, faults: unknownKeys } = findCommonKeys(heads)

  const missing = findMissingColumn(voters, terms.person)
  if (missing !== undefined)
    throw new Refusal('column-missing', say.evidence.columnMissing({ column: quoted(missing) }))

  const people = new VoterIndex(voters, terms.person, terms.assignsAddresses)
  const provider = new ProviderKeys(keys, files.length === 1 ? LONE_FILE_TRIES_MAX : undefined)
  const verifier = createEntryVerifier(new EntryCheck(terms, people, provider, allotPapers(terms, voters)))

  const detail = `the servers have set acceptsSessions, so ${SESSIONS_RISK}`
  const faults: MergeWarning[] = terms.acceptsSessions
    ? [{ code: 'sessions-accepted', detail, people: [] }]
    : []
  faults.push(...differing, ...unknownKeys)
  let done = 0
  for (const [index, file] of files.entries())
    faults.push(...(await verifyFile(verifier, file, index, () => onEntry?.(++done))))

  const sources = heads.map((head) => sourceOf(head, true))
  const sourcePaths = files.map(({ path }) => path)
  for (const path of otherPaths) {
    const head = await readHead(path)
    if (encodeTerms(head.terms) !== encodeTerms(terms)) continue
    for await (const [verified] of verifier.readFile(path))
      if (typeof verified !== 'string') verified.files.add(sources.length)
    sources.push(sourceOf(head, false))
    sourcePaths.push(path)
  }

  const valid = verifier.valid()
  const held = selectHeld(valid, [...files.keys()])
  const { standing, common, faults: conflicts } = resolveConflicts(held, files.length)
  const { kept, dropped } = capGroups(standing, terms)
  for (const conflict of conflicts) faults.push(conflict)
  faults.push(...warnAbout(namesOn(dropped), { code: 'group-full', detail: GROUP_FULL }))
  for (const [file, { registrar }] of heads.entries()) faults.push(...warnOfMissing(file, registrar, kept))

  const merged = {
    terms,
    electionName: findCommonName(heads),
    desks: heads.map(({ registrar }) => registrar),
    given,
    people,
    rolls: buildRolls(terms, kept),
    enrolled: kept.length,
    faults,
  }
  return {
    merged,
    common,
    verified: valid,
    counts: () => countSelections(valid, sources, (entries) => capGroups(entries, terms).kept),
    lone: (accepted) =>
      terms.exchanges.length === 0 ? [] : findLoneEntries([...kept, ...accepted], valid, files.length),
    ballots: (entries) => collectBallots(entries, sourcePaths, verifier),
  }
}

/** Returns who gets which ballot paper by the registrar's own list. All people can choose each of the choices. */
function allotPapers({ election, series }: EnrolmentTerms, voters: VoterList): PaperRule | undefined {
  if (series === undefined) return undefined
  const places = requireAllotment(series, voters)
  const papers = new Map(memberUuids(election, series).map((uuid, i) => [uuid, new Set(places[i])]))
  return ({ place }, uuid) => papers.get(uuid)?.has(place) ?? true
}

/** Verifies the entries of the counting file with the index `file`, and returns the warnings about them. */
async function verifyFile(
  verifier: EntryVerifier,
  { path, head }: File,
  file: number,
  onEntry: () => void,
): Promise<readonly MergeWarning[]> {
  const refused = new Map<string, number>()
  const replaced = new Set<IndexedVoter>()
  for await (const [verified, stored] of verifier.readFile(path)) {
    const problem = typeof verified === 'string' ? verified : verified.problem
    const reason = problem && quoted(problem)
    if (reason)
      addTo(refused, refused.has(reason) || refused.size < FILE_NOTES_MAX ? reason : 'other reasons')
    if (typeof verified !== 'string') {
      verified.files.add(file)
      if (stored.hasReplaced === true) replaced.add(verified.person)
    }
    onEntry()
  }

  const refusals = sortByText(refused, ([key]) => key).map(([reason, count]): MergeWarning => {
    const entriesDo = count === 1 ? 'one entry does' : `${count} entries do`
    return {
      code: 'entries-invalid',
      desk: head.registrar,
      people: [],
      detail: `${entriesDo} not count: ${reason}`,
    }
  })
  const detail = 'it has had entries with different keys in their names. Ask them whether they enrolled again'
  return [
    ...warnAbout(namesInListOrder(replaced), { code: 'entries-replaced', desk: head.registrar, detail }),
    ...refusals,
  ]
}

function sourceOf(head: EvidenceHead, isCounting: boolean): EvidenceSource {
  return { registrar: head.key.registrar, isCounting, isEarly: !isFinal(head) }
}

/** Returns the files whose terms match the majority's, and a note about each of the other files. */
async function selectCountingFiles(
  paths: readonly string[],
  { registrars, registrarName }: MergeSteps,
): Promise<Pick<MergedEvidence, 'given' | 'faults'> & { readonly files: readonly File[] }> {
  const loaded = await mapAsync(paths, async (path) => ({ path, head: await readHead(path) }))
  refuseDoubles(loaded)
  refuseStrangers(loaded, registrars)

  const { counting, leftOut } = await chooseFiles(loaded)
  if (counting.length === 0) throw new Refusal('evidence-twice', say.evidence.allLeftOut)

  const chosen = [...counting, ...leftOut]
  const nameHeads = (files: readonly File[]): readonly EvidenceHead[] =>
    withAgreedNames(files.map(({ head }) => head)).map((head) => ({
      ...head,
      registrar: registrarName?.(head.key.registrar) ?? head.registrar,
    }))

  const agreeing = selectAgreeingFiles(counting)
  if (agreeing.length === 0) throw termsDifferError(nameHeads(counting))

  const heads = nameHeads(agreeing)
  const given = nameHeads(chosen)

  const faults: MergeWarning[] = []
  for (const [i, head] of given.entries()) {
    if (agreeing.includes(chosen[i]!)) continue
    // Verify the file's signature. Otherwise a forged first line could exclude an honest server.
    await verifyEvidence(chosen[i]!.path)
    if (i < counting.length) faults.push(describeOtherTerms(heads[0]!, head))
    else faults.push({ code: 'files-differ', desk: head.registrar, people: [], detail: FILES_DIFFER })
  }

  return { files: agreeing.map(({ path }, i) => ({ path, head: heads[i]! })), given, faults }
}

/**
 * Verifies the enrolment server's signature, which means reading the file to its end. Throws if the file is
 * incomplete or was altered.
 */
export async function verifyEvidence(path: string): Promise<void> {
  for await (const _ of readEntries(path));
}

/** Returns the election name that appears in the most files. */
function findCommonName(heads: readonly EvidenceHead[]): string {
  const names = heads.map(({ electionName }) => electionName)
  return quoted(sortDescending(names, (name) => countOf(names, name))[0]!)
}

/** Throws if two files of one enrolment server have no export time, or are for different elections or networks. */
function refuseDoubles(files: readonly File[]): void {
  const isDouble = (first: EvidenceHead, other: EvidenceHead): boolean =>
    first.key.registrar === other.key.registrar &&
    (first.exportedAt + other.exportedAt === 0 ||
      first.terms.election !== other.terms.election ||
      first.terms.network !== other.terms.network)

  const double = files.find((file, i) => files.slice(0, i).some(({ head }) => isDouble(head, file.head)))
  if (double === undefined) return

  const { path, head } = double
  throw new Refusal('evidence-twice', say.evidence.twice({ file: path, registrar: quoted(head.registrar) }))
}

/**
 * Throws if a file's server key was not signed by one of the election's registrars. Without this check, one
 * registrar could invent more registrars and so supply a majority of the files. Each file lists the
 * election's registrars, so one honest file is enough to expose the invented ones.
 */
function refuseStrangers(files: readonly File[], certified: readonly string[] | undefined): void {
  for (const { path, head } of files) {
    const lacks = (keys: readonly string[] = []): boolean =>
      keys.length > 0 && !keys.includes(head.key.registrar)
    const witness = certified === undefined ? files.find((file) => lacks(file.head.registrars)) : undefined
    if (witness === undefined && !lacks(certified)) continue

    throw new Refusal(
      'evidence-invalid',
      say.evidence.disputed({
        file: path,
        key: head.key.registrar,
        hasWitness: witness !== undefined,
        witness: witness?.path ?? '',
      }),
    )
  }
}

/** Returns a warning about some people, unless there are none. */
export function warnAbout(
  people: readonly string[],
  warning: Omit<MergeWarning, 'people'>,
): readonly MergeWarning[] {
  return people.length === 0 ? [] : [{ ...warning, people }]
}

function warnOfMissing(
  file: number,
  registrar: string,
  entries: readonly VerifiedEntry[],
): readonly MergeWarning[] {
  const missing = entries.filter(({ files }) => !files.has(file))
  return warnAbout(namesOn(missing), {
    code: 'entries-missing',
    desk: registrar,
    detail:
      `it lacks ${missing.length} of ${entries.length} entries that other servers have: it was away ` +
      "for a while, the voters' devices did not hand in there, or it leaves voters out. " +
      'They are on the roll',
  })
}

function buildRolls(
  terms: EnrolmentTerms,
  entries: readonly VerifiedEntry[],
): ReadonlyMap<string, readonly Enrollee[]> {
  const papers = terms.series ? memberUuids(terms.election, terms.series) : []
  const uuids = terms.exchanges.length === 0 ? [terms.election, ...papers] : [...indexExchanges(terms).keys()]
  return new Map(uuids.map((uuid) => [uuid, buildRoll(uuid, entries)]))
}

/** Returns the people whose entries put a key on the roll of an election or exchange. */
export function buildRoll(election: string, entries: readonly VerifiedEntry[]): readonly Enrollee[] {
  return entries.flatMap((entry) => {
    const key = keyIn(election, entry)
    return key === undefined ? [] : [{ person: entry.person, credential: fromHex(key, 32)! }]
  })
}

/** Returns the key that an entry puts on the roll of an election or exchange. */
export function keyIn(election: string, { tickets }: VerifiedEntry): string | undefined {
  return tickets.find((ticket) => ticket.election === election)?.credential
}

function namesOn(entries: readonly VerifiedEntry[]): readonly string[] {
  return entries.map(({ person }) => person.name)
}
