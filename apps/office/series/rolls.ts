/**
 * Compares, publishes and signs the rolls of all ballot papers in one step. All rolls are compared before
 * any is signed. An interrupted step can be repeated.
 */
import { dirname } from 'node:path'
import { type Client, custodyOf } from '../../../client/index.ts'
import { toHex } from '../../../core/base/index.ts'
import { type ElectionRecord, isDraft, isVoid } from '../../../core/ledger/index.ts'
import { isFailure, OfficeError, usageError } from '../error.ts'
import type { Connection } from '../network.ts'
import { type OfficeOptions, withOffice } from '../offices.ts'
import type { Prompter } from '../prompter.ts'
import { showBeforeSigning } from '../records/custody.ts'
import { showWholeTerms } from '../records/terms.ts'
import { oneLine } from '../text.ts'
import { lookUntil } from '../transact.ts'
import { labelOf, PeopleDiffer } from '../voters/compare.ts'
import { personKey } from '../voters/directory.ts'
import { fingerprintOf, fixRegisters } from '../voters/fixed-registers.ts'
import { afterSigning, requireFitForReturnCodes, requirePrintersRoll } from '../voters/return-key.ts'
import { asAccepted, type RollFile, readRoll, warnOfWeights, withoutSpares } from '../voters/roll.ts'
import { type Comparison, compareWithList, type ListOptions } from '../voters/roll-list.ts'
import { despiteCopies, publishRoll, signRoll, standingOf } from '../voters/roll-transactions.ts'
import type { Voter } from '../voters/voter-list.ts'
import { votersIn } from '../voters/voters-in.ts'
import { audienceOf, audienceText, confirmAllotment } from './allot.ts'
import { type CertifiedPapers, fetchPapers, requireSameTerms } from './papers.ts'
import { type RollFiles, withRegisters } from './registers.ts'

export interface ComparedRoll extends Comparison {
  readonly roll: RollFile
}

export interface PaperRoll extends ComparedRoll {
  readonly record: ElectionRecord
}

export interface PaperRolls {
  /** The roll of all voters of the series. It is never published. */
  readonly all: ComparedRoll
  /** The papers that are neither abandoned nor corrected. */
  readonly papers: readonly PaperRoll[]
}

/** Compares the rolls in a `registers.zip` with the network, and with the list of voters if there is one. */
export async function comparePapers(
  { client }: Pick<Connection, 'client'>,
  certified: CertifiedPapers,
  file: string,
  options: ListOptions,
  prompter: Prompter,
): Promise<PaperRolls> {
  if (options.register !== undefined || options.missing !== undefined)
    throw usageError(`leave out --register and --missing: ${file} has the registers of all voters`)
  requireSameTerms(certified)
  for (const { record } of certified.papers)
    if (isDraft(record)) await requireFitForReturnCodes(client, record).catch(ofPaper(record))
  const list = options.voters === undefined ? undefined : await votersIn(options.voters, options, prompter)
  const places = list && (await confirmAllotment(certified.series, list, prompter))
  const compare = async (
    files: RollFiles,
    listed: readonly Voter[] | undefined,
    record?: ElectionRecord,
  ): Promise<ComparedRoll> => {
    const read = await readRoll(files.roll)
    const roll = record ? asAccepted(read, record) : read
    if (record?.roll !== undefined && standingOf(record, roll) === undefined)
      throw new OfficeError('roll-exists', 'it has accepted another roll. Go on with the file of that roll')
    const given = {
      ...options,
      listed,
      register: listed ? [files.register] : [],
      unproven: 'refuse' as const,
    }
    return {
      roll,
      ...(await compareWithList({ ...roll, file }, record && { client, record }, given, prompter)),
    }
  }
  return withRegisters(file, certified, async (files) => {
    const all = await compare(files.get(certified.id)!, list?.voters)
    const lines = linesOf(all)
    const papers: PaperRoll[] = []
    for (const [i, { record }] of certified.papers.entries()) {
      const own = files.get(record.draft.uuid)
      if (own === undefined || isVoid(record)) continue
      const listed = places?.[i]?.map((place) => list!.voters[place]!)
      const paper = { ...(await compare(own, listed, record).catch(ofPaper(record))), record }
      requireSameLines(lines, paper)
      requireSameSpares(all, paper)
      papers.push(paper)
    }
    if (papers.length > 0) return { all, papers }
    throw new OfficeError(
      'refused',
      `no ballot paper of ${certified.id} can take these rolls any more; draft new ones`,
    )
  })
}

/** Returns an error handler that adds the paper's name to an error. */
function ofPaper({ draft }: ElectionRecord): (error: unknown) => never {
  const paper = oneLine(draft.name)
  const mark = (names: readonly string[]): readonly string[] => names.map((name) => `${paper}: ${name}`)
  return (error) => {
    if (!isFailure(error)) throw error
    if (!(error instanceof PeopleDiffer))
      throw new OfficeError(error.code, `ballot paper "${paper}": ${error.message}`, error)
    const { strangers, missing, reweighted } = error.differences
    throw new PeopleDiffer({
      strangers: mark(strangers),
      missing: mark(missing),
      reweighted: mark(reweighted),
    })
  }
}

/** Maps each voter of the own list to the way in which the register writes that voter. */
function linesOf({ people, registers }: Comparison): ReadonlyMap<string, string | undefined> {
  const written = new Map(registers.flat().map((line) => [toHex(line.credentialOf()), personKey(line)]))
  return new Map(people.map((voter) => [personKey(voter), written.get(voter.credential)]))
}

/** Fails if a paper's register writes a voter differently. A later strike would then miss this paper. */
function requireSameLines(all: ReturnType<typeof linesOf>, paper: PaperRoll): void {
  const own = linesOf(paper)
  const odd = paper.people.find((voter) => own.get(personKey(voter)) !== all.get(personKey(voter)))
  if (odd === undefined) return
  throw new OfficeError(
    'register-unfit',
    `the register of "${oneLine(paper.record.draft.name)}" writes "${labelOf(odd)}" differently from the ` +
      'register of all voters. Do not sign; ask for new codes',
  )
}

/** Fails unless a paper has all spares. Otherwise, no stolen code of its voters could be replaced. */
function requireSameSpares(all: Comparison, paper: PaperRoll): void {
  const namesOf = ({ spares = [] }: Comparison): string =>
    spares
      .map(({ name }) => name)
      .sort()
      .join()
  if (namesOf(all) === namesOf(paper)) return
  throw new OfficeError(
    'register-unfit',
    `"${oneLine(paper.record.draft.name)}" has other spare codes. Do not sign; ask for new codes`,
  )
}

export interface PapersSigning extends OfficeOptions, ListOptions {
  /** Whether to publish the rolls, too. Otherwise, another registrar must have published them. */
  readonly publishes: boolean
  /** Stores what was compared. It runs before anything is sent. */
  readonly keep?: (rolls: PaperRolls) => Promise<void>
}

/** Signs the rolls in a `registers.zip`, and returns them with the records after the signatures. */
export function signPapers(
  id: string,
  file: string,
  options: PapersSigning,
  prompter: Prompter,
): Promise<PaperRolls> {
  const { key, timeout, publishes } = options
  return withOffice('registrar', options, prompter, async (connection, registrar, genesis) => {
    const certified = await fetchPapers(connection.client, id)
    const { all, papers } = await comparePapers(connection, certified, file, options, prompter)
    if (!publishes) await requirePublished(connection, id, papers)
    const directory = dirname(file)
    for (const { record, roll } of papers)
      await requirePrintersRoll(connection.client, record, { roll, directory }, registrar)
    await showBeforeSigning(custodyOf(certified.papers[0]!, genesis), prompter)
    for (const { roll } of papers) warnOfWeights(withoutSpares(roll), prompter)
    await confirmPapers(connection.client, certified, prompter)
    await options.keep?.({ all, papers })
    for (const { record, roll, registers } of papers) {
      const fingerprints = registers.map((register) => fingerprintOf(register, registrar))
      await fixRegisters(key, record, roll.hash, fingerprints, prompter)
    }
    const signed: ElectionRecord[] = []
    for (const paper of papers) {
      const { uuid, name } = paper.record.draft
      prompter.progress(`signing the roll of "${oneLine(name)}"`, signed.length / papers.length)
      const record = await despiteCopies(connection, uuid, registrar, async () => {
        if (publishes && paper.record.roll === undefined)
          await publishRoll(connection, uuid, paper.roll, registrar, timeout, () => {})
        return signRoll(connection, uuid, paper.roll, registrar, timeout)
      }).catch(ofPaper(paper.record))
      signed.push(record)
    }
    const now = await afterSigning(connection, signed, directory, registrar, timeout, prompter)
    return { all, papers: papers.map((paper, i) => ({ ...paper, record: now[i]! })) }
  })
}

async function requirePublished(
  { client }: Connection,
  id: string,
  papers: readonly PaperRoll[],
): Promise<void> {
  const firstMissing = async (): Promise<PaperRoll | undefined> => {
    const now = (await fetchPapers(client, id)).papers.map(({ record }) => record)
    return papers.find(({ record: { draft }, roll }) =>
      now.some((record) => record.draft.uuid === draft.uuid && standingOf(record, roll) === undefined),
    )
  }
  const missing = await lookUntil(firstMissing, (paper) => paper === undefined)
  if (missing === undefined) return
  throw new OfficeError(
    'roll-unknown',
    `this roll of "${oneLine(missing.record.draft.name)}" is not published, so nothing was signed. ` +
      `Ask the registrar who made the codes to run psephos roll publish ${id} FILE`,
  )
}

/** Shows each paper as the network has it, with the voters who get it. */
export async function showPapers(
  client: Client,
  { series, papers }: CertifiedPapers,
  prompter: Prompter,
): Promise<void> {
  for (const [i, { record }] of papers.entries()) {
    prompter.progress(`BALLOT PAPER ${i + 1} of ${papers.length}, for ${audienceText(audienceOf(series, i))}`)
    await showWholeTerms(client, record, prompter)
  }
}

async function confirmPapers(client: Client, certified: CertifiedPapers, prompter: Prompter): Promise<void> {
  await showPapers(client, certified, prompter)
  const what = 'You are about to sign the rolls of these papers. Sign only if voters were told the same.'
  if (await prompter.confirms([what])) return
  throw new OfficeError('not-confirmed', 'nothing was signed. Ask the administrator for a new draft')
}
