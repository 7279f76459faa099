/**
 * Stores the evidence files that enrolment servers export (`psephos enrolment export`), and makes rolls from
 * them. Both are kept in the election's `enrolment` folder. The rolls are rebuilt whenever a file is
 * imported.
 */

import { randomUUID } from 'node:crypto'
import { readdir, rm, stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { toHex } from '../../../../core/base/bytes.ts'
import { mapAsync, sortBy, sortByText, without } from '../../../../core/base/lists.ts'
import { calendarTime, reasonOf } from '../../../../core/base/text.ts'
import { moveDurably } from '../../../../node/system/files/create-files.ts'
import { selectAgreeingFiles } from '../../../enrolment/evidence/agreement.ts'
import { exportTime } from '../../../enrolment/evidence/completeness.ts'
import { computeFingerprint, type EvidenceHead, readHead } from '../../../enrolment/evidence/file.ts'
import { type MergeWarning, verifyEvidence } from '../../../enrolment/evidence/merge.ts'
import { quoted } from '../../../enrolment/evidence/names.ts'
import { type ChosenEvidence, chooseFiles, isFinal } from '../../../enrolment/evidence/versions.ts'
import { makeEnrolledRolls } from '../../../enrolment/rolls/roll.ts'
import { takesRoll } from '../../../office/acts/roll/checks.ts'
import { say } from '../../../office/base/diagnostics/message.ts'
import { Refusal } from '../../../office/base/diagnostics/refusal.ts'
import type { Reporter } from '../../../office/base/diagnostics/reporter.ts'
import { isFailure } from '../../../office/base/error.ts'
import { LockedError } from '../../../office/base/files/encryption.ts'
import { makePrivateDirectory, replaceFile } from '../../../office/base/files/read-write.ts'
import { rescaleList } from '../../../office/importing/voters/scale.ts'
import { uuidsOf } from '../../../office/network/queries/records.ts'
import { voteWeightOf } from '../../../office/register/codes/weight-report.ts'
import type { ElectionFolder, StoredList } from '../../store/election.ts'
import {
  COUNTED,
  type CountedEvidence,
  enrolmentFile,
  evidenceFolder,
  evidencePath,
  findMatchingRolls,
  loadCounted,
  type WarningValues,
} from '../../store/enrolment.ts'
import { versionOf } from '../../store/json-file.ts'
import { inFoldersTurn } from '../../store/turns.ts'
import { unlessFailed } from '../failures.ts'
import type { DeskElection } from '../load-election.ts'
import { liveAmong } from '../members.ts'
import { enrolledIn, namerOf } from '../tasks/enrolment.ts'
import { hasOwnKey } from '../tasks/task.ts'
import { loadVoters } from '../voters/list.ts'
import { evidenceStatus } from './evidence-status.ts'
import { storeEnrolmentRegisters } from './registers.ts'

/** Maximum number of names in the stored description of a fault. */
const NAMES_MAX = 1_000
/**
 * Maximum number of names in the translated description of a fault. The clerk can also expand the English
 * description, which lists up to `NAMES_MAX` names.
 */
const TRANSLATED_NAMES_MAX = 20

/** The inputs for counting the evidence: the list of voters and the state of the election. */
export interface EvidenceInputs {
  readonly voters: StoredList
  readonly weightScale?: bigint | undefined
  /** Public keys of the election's registrars, in hexadecimal. */
  readonly registrars: readonly string[]
  readonly registrarName: (key: string) => string
  /** The hashes of the accepted rolls in hexadecimal, keyed by election uuid. */
  readonly accepted: ReadonlyMap<string, string>
  /** The uuids of the elections whose accepted roll has this registrar's signature. */
  readonly signed: readonly string[]
  /**
   * The uuids of the elections or exchanges that are in use and can still accept a roll. Includes exchanges
   * that have no voters yet.
   */
  readonly open: readonly string[]
  /**
   * Whether a registrar has published a roll. From then on, importing a file deletes no older evidence file,
   * because the roll might have been made from any of them.
   */
  readonly isPublished: boolean
}

interface Stored {
  /** The registrar's public key in hexadecimal. */
  readonly registrar: string
  readonly broughtAt: number
  readonly path: string
  /** The name under which the file is kept. A new file is counted before it gets that name. */
  readonly name: string
  readonly head: EvidenceHead
  readonly fingerprint: string
}

/**
 * Stores an enrolment server's evidence file, and counts the evidence again. The new file replaces the same
 * registrar's older files, unless they were exported after enrolment ended. A file is stored even if it
 * contradicts the other servers' files, because later evidence might show that it is the honest one.
 */
export const importEvidence = inFoldersTurn(addFile)

async function addFile(
  folder: ElectionFolder,
  bytes: Uint8Array,
  expected: EvidenceInputs,
  reporter: Reporter,
): Promise<void> {
  const directory = evidenceFolder(folder)
  await makePrivateDirectory(directory)
  const path = join(directory, `.${randomUUID()}`)
  await replaceFile(path, bytes, 0o600)

  try {
    const head = await readHead(path)
    const { registrar } = head.key
    if (head.terms.election !== folder.uuid)
      throw new Refusal(
        'evidence-invalid',
        say.evidence.otherElection({ election: quoted(head.terms.election) }),
      )
    if (!expected.registrars.includes(registrar))
      throw new Refusal('evidence-invalid', say.evidence.stranger({ key: registrar }))
    await verifyEvidence(path)

    const stored = await loadEvidence(folder, expected)
    const earlier = stored.filter((file) => file.registrar === registrar)
    const newer = earlier.find((file) => head.exportedAt < file.head.exportedAt)
    const isKept = (fileHead: EvidenceHead): boolean => expected.isPublished || isFinal(fileHead)
    // Refuse an outdated file. Registrars hold copies of each other's files, so any registrar could pass on
    // an old copy.
    if (newer !== undefined && !isKept(head))
      throw new Refusal(
        'evidence-older',
        say.evidence.older({ registrar: expected.registrarName(registrar) }),
      )

    const fingerprint = await computeFingerprint(path)
    const dropped = earlier.filter(
      (file) =>
        file.fingerprint === fingerprint || (!isKept(file.head) && file.head.exportedAt < head.exportedAt),
    )
    const name = `${fingerprint}.evidence`
    const brought = { path, name, head, registrar, fingerprint, broughtAt: newer?.broughtAt ?? Date.now() }
    const files = [...stored.filter((file) => !dropped.includes(file)), brought]

    await storeEnrolmentRegisters(folder, await enrolmentFile(folder).read(), expected)
    const counted = await countAll(folder, files, expected, reporter)

    // Store the result of the count before the evidence file, because a result that is too large cannot be
    // stored. In the reverse order, that failure would leave behind an evidence file that no page lists.
    await saveCount(folder, counted).catch(failWithFiles(files, expected))

    await moveDurably(path, join(directory, name))
    for (const file of dropped) if (file.name !== name) await rm(file.path)
    await storeEnrolmentRegisters(folder, counted, expected)
  } finally {
    await rm(path, { force: true })
  }
}

/** Counts the stored evidence files again. */
export const countAgain = inFoldersTurn(
  async (folder: ElectionFolder, expected: EvidenceInputs, reporter: Reporter) => {
    const counted = await countAll(folder, await loadEvidence(folder, expected), expected, reporter)
    await storeEnrolmentRegisters(folder, await saveCount(folder, counted), expected)
    return counted
  },
)

/**
 * Deletes all evidence files of one registrar, and counts the remaining files again. The clerk needs this
 * when a file makes every count fail and no newer file can replace it. The function does not read the entries
 * in the files that it deletes.
 */
export const removeEvidence = inFoldersTurn(removeFiles)

async function removeFiles(
  folder: ElectionFolder,
  registrar: string,
  expected: EvidenceInputs,
  reporter: Reporter,
): Promise<void> {
  const before = await loadCounted(folder)
  if (before === undefined) return

  const removed: string[] = []
  for (const path of await listEvidence(folder)) {
    const known = before.files.find(({ name }) => name === basename(path))
    if ((known ?? (await readHead(path)).key).registrar === registrar) removed.push(path)
  }
  if (removed.length === 0) return

  await storeEnrolmentRegisters(folder, before, expected)
  const left = await loadEvidence(folder, expected, removed)
  const counted = await saveCount(folder, await countAll(folder, left, expected, reporter))
  for (const path of removed) await rm(path)

  // If no evidence is left, delete the stored result too. As long as a result exists, the desk assumes that
  // voters log in to enrol. One registrar's file must not be able to make that assumption permanent.
  if (left.length === 0) await rm(enrolmentFile(folder).path)
  else await storeEnrolmentRegisters(folder, counted, expected)
}

async function listEvidence(folder: ElectionFolder): Promise<readonly string[]> {
  return (await readdir(evidenceFolder(folder)))
    .filter((name) => name.endsWith('.evidence'))
    .map((name) => evidencePath(folder, name))
}

async function loadEvidence(
  folder: ElectionFolder,
  { registrars }: EvidenceInputs,
  removed: readonly string[] = [],
): Promise<readonly Stored[]> {
  const counted = await enrolmentFile(folder).read()
  const paths = without(await listEvidence(folder), removed)
  const files = await mapAsync(paths, async (path) => {
    const head = await readHead(path)
    const { registrar } = head.key
    const { mtimeMs } = await stat(path)
    const broughtAt = counted.brought[registrar] ?? Math.min(counted.at, mtimeMs)
    return {
      path,
      name: basename(path),
      head,
      registrar,
      broughtAt,
      mtimeMs,
      fingerprint: await computeFingerprint(path),
    }
  })
  return sortBy(
    files.filter(({ registrar }) => registrars.includes(registrar)),
    ({ mtimeMs }) => mtimeMs,
  )
}

/**
 * Counts the newest file of each enrolment server. The other files are used only to find the owners of keys
 * on accepted rolls.
 */
async function countAll(
  folder: ElectionFolder,
  stored: readonly Stored[],
  expected: EvidenceInputs,
  reporter: Reporter,
): Promise<CountedEvidence> {
  const { accepted, open, registrars } = expected
  const fail = failWithFiles(stored, expected)
  const chosen = await chooseFiles(stored).catch(fail)
  const sorted = sortByText(stored, ({ registrar, fingerprint }) => registrar + fingerprint)
  const counted = await countFiles(folder, sorted, chosen, expected, reporter).catch(fail)

  const files = sorted.map((file) => {
    const { name, registrar, fingerprint } = file
    return { name, registrar, fingerprint, isUsed: chosen.counting.includes(file) }
  })
  const brought = Object.fromEntries(
    registrars.flatMap((key) =>
      stored.filter((file) => file.registrar === key).map((file) => [key, file.broughtAt]),
    ),
  )

  // The clerk can confirm that no file is missing only while signing a roll. So if no roll is left to sign,
  // treat the files as complete if they reproduce an accepted roll.
  const isSettled = open.length === 0 && (await findMatchingRolls(folder, counted, accepted)).length > 0
  const standing = isSettled ? 'agreed' : counted.standing
  const list = versionOf(expected.voters)
  return { ...counted, standing, accepted: stateText(expected), list, files, brought }
}

/**
 * Returns a handler that adds the names of all evidence files to an error that occurred while counting them. No
 * single file is blamed, because the cause might be a combination of files.
 */
function failWithFiles(
  stored: readonly Stored[],
  { registrarName }: EvidenceInputs,
): (error: unknown) => never {
  return (error) => {
    const isOfDesk = error instanceof LockedError || (error instanceof Error && 'syscall' in error)
    if (isOfDesk || isFailure(error, 'interrupted', 'file-unwritable')) throw error
    const names = stored.map(({ registrar, fingerprint }) => `${fingerprint} (${registrarName(registrar)})`)
    // Replace the error codes that would blame the newly imported file as invalid or too large. That file has
    // already been verified.
    const own =
      error instanceof Refusal && !isFailure(error, 'evidence-invalid', 'file-too-large')
        ? (error as Refusal)
        : undefined
    const fault = own?.words ?? say.evidence.countFailed({ reason: reasonOf(error) })
    throw new Refusal(
      own?.code ?? 'count-failed',
      say.evidence.withFiles({ fault, files: names.join(', ') }),
    ).causedBy(error)
  }
}

/** Whether the list of voters, the accepted rolls or the elections that need a roll have changed since a count. */
export function isStale({ list, accepted }: CountedEvidence, expected: EvidenceInputs): boolean {
  return list !== versionOf(expected.voters) || accepted !== stateText(expected)
}

function stateText({ accepted, open }: EvidenceInputs): string {
  return accepted.size === 0 ? '' : [...accepted.values(), ...open].sort().join(' ')
}

async function countFiles(
  folder: ElectionFolder,
  stored: readonly Stored[],
  { counting, leftOut: conflicting }: ChosenEvidence<Stored>,
  { voters, weightScale, registrars, registrarName, accepted }: EvidenceInputs,
  reporter: Reporter,
): Promise<CountedEvidence> {
  const all = counting.map((file) => ({ ...file, at: exportTime(file.head, file.broughtAt) }))
  const leftOut = conflicting.map(({ registrar }) => registrar)
  const empty = COUNTED.parse({ version: 2, eligible: voters.voters, leftOut })
  const agreeing = selectAgreeingFiles(all)
  const terms = agreeing[0]?.head.terms

  if (terms === undefined) {
    const present = [...leftOut, ...all.map(({ registrar }) => registrar)]
    return {
      ...empty,
      standing: all.length === 0 ? 'few' : 'differing',
      awaited: without(registrars, present),
    }
  }

  const lists = `lists-${randomUUID()}`

  const options = {
    list: rescaleList(await loadVoters(folder, voters), weightScale),
    out: evidencePath(folder, lists),
    registrars,
    registrarName,
    accepted,
    isPreview: true,
    otherFiles: accepted.size === 0 ? [] : without(stored, counting).map(({ path }) => path),
  }
  const paths = all.map(({ path }) => path)
  // The count keeps the faults in the evidence, so warnings would only repeat them.
  const made = await unlessFailed(
    makeEnrolledRolls(paths, options, { ...reporter, warn: () => {} }),
    'nobody-enrolled',
  )

  return {
    ...empty,
    ...evidenceStatus({ all, agreeing, terms, leftOut }, registrars),
    lists,
    isExchange: terms.exchanges.length > 0,
    closesAt: calendarTime(Math.max(0, terms.closesAt)),
    desks: registrars.filter((key) => agreeing.some(({ registrar }) => registrar === key)).map(registrarName),
    ...(made && {
      enrolled: made.enrolled,
      eligible: made.eligible,
      rolls: made.rolls.map(({ election, voters }) => ({ election, voters })),
      hasMissing: made.missing !== undefined,
      faults: made.faults.map(faultText),
      faultValues: made.faults.map(faultValues),
    }),
  }
}

function faultText({ desk = '', detail, people }: MergeWarning): string {
  const names = people.slice(0, NAMES_MAX)
  if (people.length > NAMES_MAX)
    names.push(`and ${people.length - NAMES_MAX} more (psephos enrolment roll names all)`)
  return [desk, detail, names.join(', ')].filter(Boolean).join(': ')
}

function faultValues({ code, desk = '', people }: MergeWarning): WarningValues {
  const more = Math.max(0, people.length - TRANSLATED_NAMES_MAX)
  return { code, registrar: desk, people: people.slice(0, TRANSLATED_NAMES_MAX), more }
}

async function saveCount(folder: ElectionFolder, counted: CountedEvidence): Promise<CountedEvidence> {
  const directory = evidenceFolder(folder)
  await enrolmentFile(folder).change(() => counted)
  for (const name of await readdir(directory))
    if (name.startsWith('lists-') && name !== counted.lists)
      await rm(join(directory, name), { recursive: true })
  return counted
}

/** Returns the inputs for counting the evidence now. */
export function expectedOf({ slowest, snapshot }: DeskElection, voters: StoredList): EvidenceInputs {
  const registrars = slowest!.registrars.map(toHex)

  const isPublished = enrolledIn(snapshot).some(
    ({ roll, pendingRolls }) => roll !== undefined || pendingRolls.length > 0,
  )
  // Include exchanges without voters, because the next file can add voters to them.
  const open = uuidsOf(
    enrolledIn({ ...snapshot, files: { ...snapshot.files, exchangesWithVoters: undefined } }).filter(
      takesRoll,
    ),
  )
  // Include reserve exchanges, because a reserve's accepted roll is used if the first exchange is abandoned.
  const living = liveAmong(snapshot.exchanges ?? [])

  const accepted = new Map<string, string>()
  const signed: string[] = []
  for (const { uuid, roll } of [...enrolledIn(snapshot), ...living]) {
    if (roll === undefined || accepted.has(uuid)) continue
    accepted.set(uuid, toHex(roll.hash))
    if (hasOwnKey(snapshot, roll.signers)) signed.push(uuid)
  }

  return {
    voters,
    weightScale: voteWeightOf(slowest!),
    registrars,
    registrarName: namerOf(snapshot),
    open,
    accepted,
    signed,
    isPublished,
  }
}
