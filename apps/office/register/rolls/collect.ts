/**
 * Builds the roll from the entries that voters handed in (`psephos credentials enrol`). The same entries and
 * the same list of voters give the same roll on every machine. Each registrar can therefore build the roll
 * independently, and sign only the roll that it built.
 *
 * A single run reports every refused entry, with its file, its line and how to fix it. A voter without an
 * entry is also reported, unless the `missing` option says how to treat such voters.
 */
import { equalBytes, toHex } from '../../../../core/base/bytes.ts'
import { without } from '../../../../core/base/lists.ts'
import { shell } from '../../../../core/base/shell.ts'
import type { Enrolment } from '../../../../core/election/voters/enrolment.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError } from '../../base/error.ts'
import { readBytesAs } from '../../base/files/read-write.ts'
import { ENROLMENTS_BYTES_MAX } from '../../base/limits.ts'
import { PersonDirectory } from '../../importing/voters/directory.ts'
import { hasReversedText } from '../../importing/voters/names.ts'
import type { ListedVoter, VoterList } from '../../importing/voters/voter-list.ts'
import {
  type CredentialsOptions,
  entriesOf,
  type IssuedFiles,
  issueWithProgress,
  linksFor,
  PROGRESS_EVERY,
  requireUuid,
  tableOf,
  writeIssued,
  writeRoll,
} from '../codes/credentials.ts'
import { type EnrolmentEntry, isProven, readEnrolments } from '../codes/enrolments-file.ts'
import { type EnrolmentMatch, warnOfSharedFiles, writeMatches } from '../codes/matches.ts'
import { warnOfWeights } from '../codes/roll.ts'
import type { WeightReport } from '../codes/weight-report.ts'

export interface CollectOptions extends CredentialsOptions {
  /**
   * How to treat voters who did not hand in an entry. By default, each such voter is reported as an error.
   */
  readonly missing?: 'omit' | 'issue'
}

/** The roll that was written. */
export interface CollectedRoll {
  readonly voters: number
  readonly enrolled: number
  readonly issued: number
  readonly omitted: number
  readonly roll: string
  /** Says which voter each entry belongs to, in the order of the input files. */
  readonly matches: readonly EnrolmentMatch[]
  /** The path of the table that lists `matches`. */
  readonly matchesFile: string
  /** The files with the credentials that were made for voters without an entry. */
  readonly files?: IssuedFiles
  readonly weights: WeightReport
}

/** Reads the entries in `files` and writes the roll, or returns what is wrong with each entry. */
export async function collectRoll(
  files: readonly string[],
  list: VoterList,
  options: CollectOptions,
  reporter: Reporter,
): Promise<CollectedRoll | { readonly faults: readonly string[] }> {
  const { election: uuid, out, missing: choice } = options
  requireUuid(uuid)
  const linkOf = linksFor(options)
  const { voters, lines, isWeighted } = list

  const filed: FiledEntry[] = []
  for (const file of files)
    for (const entry of await readBytesAs(file, ENROLMENTS_BYTES_MAX, readEnrolments))
      filed.push({ ...entry, file })
  const { accepted, faults, named, matches } = judgeEntries(options, list, filed, reporter)
  for (const [i, voter] of voters.entries())
    if (choice === undefined && !named.has(voter))
      faults.push(
        `${options.voters}: line ${lines[i]}: "${voter.name}" has handed in nothing; ` +
          'wait for the entry, or leave such voters out with --missing omit, ' +
          'or give them credentials with --missing issue',
      )
  if (faults.length > 0) return { faults }

  const enrolled = [...accepted].map(([{ weight }, { enrolment }]) => ({
    credential: enrolment.credential,
    weight,
  }))
  const issuedTo = choice === 'issue' ? without(voters, accepted) : []
  const made = await issueWithProgress(uuid, issuedTo, reporter)
  const entries = [...enrolled, ...entriesOf(issuedTo, made)]
  if (entries.length === 0)
    throw new OfficeError(
      'enrolments-invalid',
      'nobody handed in an entry, so the roll would be empty; wait for entries, or use --missing issue',
    )

  const table = { ...tableOf(list), voters: issuedTo }
  const written = issuedTo.length > 0 && {
    files: await writeIssued(out, table, made, { ...options, linkOf }),
  }
  warnOfSharedFiles(matches, reporter)
  const roll = await writeRoll(out, entries, isWeighted, list.weightScale)
  return {
    voters: entries.length,
    enrolled: enrolled.length,
    issued: issuedTo.length,
    omitted: voters.length - entries.length,
    roll,
    matches,
    matchesFile: await writeMatches(out, matches, options.format),
    ...written,
    weights: warnOfWeights([...accepted.keys(), ...issuedTo], reporter),
  }
}

interface FiledEntry extends EnrolmentEntry {
  readonly file: string
}

interface Accepted {
  readonly place: string
  readonly enrolment: Enrolment
}

/**
 * The result of checking the entries: each voter's valid entry, the errors in the invalid entries, and every
 * voter whom an entry names.
 */
interface Judgement {
  readonly accepted: ReadonlyMap<ListedVoter, Accepted>
  readonly faults: string[]
  readonly named: ReadonlySet<ListedVoter>
  readonly matches: readonly EnrolmentMatch[]
}

function judgeEntries(
  { election: uuid, hiddenRows }: CollectOptions,
  { voters }: VoterList,
  entries: readonly FiledEntry[],
  reporter: Reporter,
): Judgement {
  const known = new PersonDirectory(voters)
  const accepted = new Map<ListedVoter, Accepted>()
  /** Maps each public credential to its voter's name. */
  const owners = new Map<string, string>()
  const faults: string[] = []
  const named = new Set<ListedVoter>()
  const matches: EnrolmentMatch[] = []

  for (const [i, entry] of entries.entries()) {
    const { file, enrolment, isHidden } = entry
    const place = `${file}: ${entry.place}`
    if (i > 0 && i % PROGRESS_EVERY === 0) reporter.progress(`entries: ${i} verified`)
    if (enrolment === undefined) {
      faults.push(
        `${place}: this is not a complete entry; ask the voter for what "psephos credentials enrol" printed`,
      )
      continue
    }

    const { name, credential } = enrolment
    const voter = known.find({ name })
    if (voter === undefined || voter === 'several') {
      const [what, how] = voter
        ? ['is the name of several voters', 'and the number that the list has beside it']
        : ['is not on the list of voters', 'exactly as on the list']
      faults.push(
        `${place}: "${name}" ${what}; remove the entry, or ask the voter to enrol again with --name ${how}`,
      )
      continue
    }

    named.add(voter)
    const fault =
      hiddenEntryFault(name, isHidden && hiddenRows !== 'keep') ??
      findEntryFault(uuid, enrolment, accepted.get(voter), owners.get(toHex(credential)))
    if (fault !== undefined) faults.push(`${place}: ${fault}`)
    else {
      accepted.set(voter, { place, enrolment })
      owners.set(toHex(credential), name)
      const { id, email } = voter
      matches.push({ file, place: entry.place, name: voter.name, ...(id && { id }), ...(email && { email }) })
    }
  }

  return { accepted, faults, named, matches }
}

/**
 * Returns an error message if the entry could mislead a clerk who opens the file. That is the case if its row
 * is hidden, or if its name contains a character that reverses the text direction.
 */
function hiddenEntryFault(name: string, isHidden: boolean | undefined): string | undefined {
  if (isHidden)
    return (
      'this row is hidden, and it has an entry; ask the voter for a file with only their own entry. ' +
      'If you hid the row yourself, show it or add --hidden-rows keep'
    )
  if (!hasReversedText(name)) return undefined
  return (
    'the name has a mark that changes the direction of the text, so it can look like another name; ' +
    'ask the voter to enrol again, and to type the name without copying it'
  )
}

/**
 * Says what is wrong with an entry whose voter is on the list. `earlier` is a previous entry from the same
 * voter, and `owner` names another voter with the same credential.
 */
function findEntryFault(
  uuid: string,
  enrolment: Enrolment,
  earlier: Accepted | undefined,
  owner: string | undefined,
): string | undefined {
  const { name, credential } = enrolment
  if (!isProven(uuid, enrolment))
    return (
      'its proof is not valid: the entry was altered, copied from another voter, or made for another ' +
      `election. Remove it. If "${name}" has no other entry, ` +
      shell`ask them to enrol again with --election ${uuid}`
    )
  if (earlier !== undefined)
    return equalBytes(earlier.enrolment.credential, credential)
      ? `the same entry is also at ${earlier.place}; remove one of the two`
      : `"${name}" has also handed in another credential (${earlier.place}); ` +
          'ask the voter which one they kept, and remove the other entry'
  if (owner !== undefined)
    return `"${owner}" has the same credential; ask "${name}" to enrol again, for a credential of their own`
  return undefined
}
