/**
 * Compares this desk's rolls with the rolls on the network, and helps two clerks make sure that they have the
 * same evidence files.
 */

import type { Member } from '../../../../client/group/member.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { intersect, unique } from '../../../../core/base/lists.ts'
import { takesRoll } from '../../../office/acts/roll/checks.ts'
import { readInput } from '../../../office/base/files/read-write.ts'
import { type Html, userText } from '../../../office/base/format/html.ts'
import { ENROLMENTS_BYTES_MAX } from '../../../office/base/limits.ts'
import type { DeskElection } from '../../model/load-election.ts'
import { acceptedRolls, enrolledIn, namerOf } from '../../model/tasks/enrolment.ts'
import { hasOwnKey, isOwnKey } from '../../model/tasks/task.ts'
import {
  type CountedEvidence,
  evidencePath,
  findMatchingRolls,
  loadCounted,
  loadRollHashes,
} from '../../store/enrolment.ts'
import { versionOf } from '../../store/json-file.ts'
import { electionPage, unknownElection } from '../elections/election-page.ts'
import {
  details,
  heading,
  link,
  type PageContent,
  paragraph,
  stack,
  strong,
  verbatim,
} from '../frame/components.ts'
import { savedFile } from '../frame/downloads.ts'
import { choices, electionForm } from '../frame/fields.ts'
import type { LocalTexts } from '../frame/format.ts'
import { submitRow } from '../frame/patterns.ts'
import { type DeskPage, type DeskPageRequest, type FieldErrors, linkTo } from '../page.ts'
import { linkParagraph, listBelow } from '../parts.ts'

/** Serves a stored evidence file for download, so that the clerk can pass it to another clerk. */
export const evidencePage: DeskPage = electionPage({
  path: 'evidence',
  show: async (request, election) => {
    const counted = await loadCounted(election.folder)
    const file = counted?.files.find(({ fingerprint }) => fingerprint === request.query.file)
    if (file === undefined) return unknownElection(request)

    const content = await readInput(evidencePath(election.folder, file.name), ENROLMENTS_BYTES_MAX)
    return savedFile(`${file.fingerprint.slice(0, 8)}.evidence`, content)
  },
})

/** The state of this desk's rolls on the network. */
export interface RollAgreement {
  /** Whether a roll is still open for signatures and lacks this registrar's signature. */
  readonly isToSign: boolean
  /** Whether this registrar has signed all the rolls that this desk has made. */
  readonly isSigned: boolean
  /** The registrars who have signed the first roll that lacks this registrar's signature. */
  readonly signers: readonly Uint8Array[]
  /**
   * The names of the other registrars who have signed a different roll from this desk's. Only covers
   * elections that have no accepted roll yet.
   */
  readonly differing: readonly string[]
}

export async function compareRolls(
  { folder, progress, snapshot }: DeskElection,
  counted: CountedEvidence,
): Promise<RollAgreement> {
  const hashes = await loadRollHashes(folder, counted)
  const signersIn = ({ uuid, roll, pendingRolls }: Member, isSame: boolean): readonly Uint8Array[] =>
    (roll === undefined ? pendingRolls : [roll])
      .filter(({ hash }) => (toHex(hash) === hashes.get(uuid)) === isSame)
      .flatMap(({ signers }) => signers)

  const members = enrolledIn(snapshot)
  const open = members.filter(takesRoll)
  const lacking = members.filter((member) => !hasOwnKey(snapshot, signersIn(member, true)))
  const unsigned = intersect(open, lacking)
  const otherSigners = open
    .flatMap((member) => signersIn(member, false))
    .filter((key) => !isOwnKey(snapshot, key))
  // If the list of voters has changed, the desk counts the evidence again before it signs, and might get
  // different rolls.
  const isListNew = open.length > 0 && counted.list !== versionOf(progress.voters)

  return {
    isToSign: isListNew || unsigned.length > 0,
    isSigned: !isListNew && lacking.length === 0,
    signers: unsigned[0] ? signersIn(unsigned[0], true) : [],
    differing: unique(otherSigners.map(snapshot.nameOf)),
  }
}

/** Draws a warning if an accepted roll differs from the roll that this desk makes from its evidence files. */
export async function drawOtherRoll(
  { texts }: DeskPageRequest,
  election: DeskElection,
): Promise<Html | undefined> {
  const counted = await loadCounted(election.folder)
  const accepted = acceptedRolls(election.snapshot)
  if (
    counted === undefined ||
    (await findMatchingRolls(election.folder, counted, accepted)).length === accepted.size
  )
    return undefined

  const t = texts.enrolment
  return stack([
    paragraph(t.otherAccepted),
    linkParagraph(`${linkTo('enrolment', election.uuid)}#bring`, t.bringTitle),
  ])
}

/** Lists the stored evidence files with their fingerprints. */
export function drawEvidenceFiles(
  { texts }: DeskPageRequest,
  { uuid, snapshot }: DeskElection,
  { files }: CountedEvidence,
): PageContent {
  const t = texts.enrolment
  const nameOf = namerOf(snapshot)
  const rows = files.map(({ registrar, fingerprint, isUsed }) => [
    userText(nameOf(registrar)),
    verbatim(fingerprint.replace(/.{4}(?!$)/g, '$& ')),
    !isUsed && strong(t.unused),
    link(linkTo('evidence', uuid, { file: fingerprint }), t.saveFile),
  ])
  return listBelow([heading(t.filesTitle), paragraph(t.filesStory)], rows)
}

/** Draws the form that removes one registrar's evidence files. */
export function drawRemoval(
  { enrolment: t }: LocalTexts,
  { uuid, slowest, snapshot }: DeskElection,
  { files }: CountedEvidence,
  errors: FieldErrors,
): Html {
  const options = slowest!.registrars
    .map((key) => ({ value: toHex(key), text: userText(snapshot.nameOf(key)) }))
    .filter(({ value }) => files.some(({ registrar }) => registrar === value))
  const question = { name: 'registrar', legend: t.removeWhose, hint: t.removeHint, value: '', options }
  const fields = [choices(question, errors), submitRow(t.remove, 'remove', 'secondary')]
  return details(t.remove, electionForm('enrolment', uuid, fields), errors.registrar !== undefined)
}
