/** Writes the files of letters for a command, after comparing their texts with the network. */

import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Client } from '../../../../client/connection/client.ts'
import type { CertifiedMember } from '../../../../client/group/member.ts'
import { setOf } from '../../../../core/base/collections.ts'
import { memberUuids } from '../../../../core/ledger/record/series.ts'
import { warn } from '../../base/diagnostics/message.ts'
import type { Reporter } from '../../base/diagnostics/reporter.ts'
import { OfficeError } from '../../base/error.ts'
import { readText, requireFree, writeStacks } from '../../base/files/read-write.ts'
import * as limits from '../../base/limits.ts'
import { ROLL_BYTES_MAX } from '../../base/limits.ts'
import { fetchMember } from '../../network/queries/members.ts'
import { loadPapers } from '../../network/queries/papers.ts'
import { canHaveResult } from '../../network/queries/records.ts'
import type { SigningKey } from '../../network/session.ts'
import { belongsTo, isSharedBy, loadReturnSecrets } from '../../register/codes/return-secret.ts'
import { isRollOf } from '../../register/codes/roll-forms.ts'
import { REGISTERS_FILE } from '../../register/rolls/series/registers.ts'
import { type LettersOptions, readLetters, streamLetters } from './letters.ts'
import type { LetterContent } from './page.ts'
import { type ReturnCodeSheets, SHEETS, sheetsField } from './sheets.ts'
import { hasField, partsOf } from './template.ts'

/**
 * Fails unless the network has certified these texts, they cover all elections of the codes in `directory`,
 * and these elections use these codes. Returns the elections.
 */
export async function verifySheets(
  { client, networkId }: { readonly client: Client; readonly networkId: Uint8Array },
  sheets: ReturnCodeSheets,
  directory: string,
): Promise<readonly CertifiedMember[]> {
  const secrets = await loadReturnSecrets(directory)
  const uuids = setOf([...sheets.papers, ...secrets], ({ election }) => election)
  const reads = await Array.fromAsync(uuids, (uuid) => fetchMember(client, uuid))

  if (!isDeepStrictEqual(SHEETS.safeParse(sheetsField(networkId, reads).sheets).data, sheets))
    throw new OfficeError(
      'election-invalid',
      'the network has other questions or answers than the draft, or the election has ended',
    ).withRemedy('save-election-json')

  const live = reads.filter(canHaveResult)
  for (const {
    uuid,
    record: { roll, returnKey },
  } of live) {
    const secret = secrets.find(({ election }) => election === uuid)
    if (secret === undefined) continue
    if ((returnKey && !isSharedBy(secret, returnKey)) || (roll && !(await belongsTo(secret, roll.hash))))
      throw new OfficeError(
        'roll-differs',
        `election ${uuid} has accepted the roll or the return key of other codes. ` +
          'Print the letters from the directory whose roll was published',
      )
  }
  return live
}

/**
 * Writes the letters for the credentials in a directory. Returns the number of letters, the files, and the
 * content that all letters share. `key` opens an encrypted secret of return codes.
 */
export async function writeLetters(
  directory: string,
  options: LettersOptions,
  reporter: Reporter,
  key?: SigningKey,
): Promise<LetterContent & { readonly letters: number; readonly files: readonly string[] }> {
  const { out } = options
  await requireFree(out)
  const ready = await readLetters(directory, options, reporter)
  const { content, voters, roll } = ready

  const files = await writeStacks(
    out,
    { pages: voters.length, most: limits.LETTERS_IN_FILE_MAX },
    (from, upTo) => streamLetters(ready, { from, upTo, key }, reporter),
    0o600,
  )

  warnOfAddress(content, reporter)
  for (const doubt of ready.doubts) warn(reporter, doubt)
  if (ready.assumedZone !== undefined)
    reporter.warn(
      `${options.draft} names no time zone, so the letters use this machine's, ${ready.assumedZone}. ` +
        'If the voters live in another one, write the letters again with --time-zone',
    )
  if (options.template !== undefined && content.back)
    reporter.warn(
      `this election has return codes, so check that ${options.template} does not tell voters to vote again, ` +
        'or to wait for "You have voted". "psephos credentials template --return-codes" prints a text for such elections',
    )
  else if (options.template !== undefined && content.isOneBallot)
    reporter.warn(
      `this election allows one ballot only, so check that ${options.template} does not tell voters to vote ` +
        'again. "psephos credentials template --one-ballot" prints a text for such elections',
    )

  if (roll.spareLetters > 0)
    reporter.progress(
      options.spares
        ? 'Seal each letter, write its number on the envelope, and lock them away.'
        : `Also print the ${roll.spareLetters} spare letters, with --spares.`,
    )
  const { people } = roll
  if (!options.spares && voters.length < people)
    reporter.warn(`the roll has ${people} voters, but only ${voters.length} of them got a letter`)
  return { ...content, letters: voters.length, files }
}

/** Warns if the address of the voters' page appears only in the QR code. */
function warnOfAddress({ pages, template }: LetterContent, reporter: Reporter): void {
  if (pages === undefined || hasField(template, 'page') || hasField(template, 'where')) return
  const { host } = new URL(pages.link)
  if (!partsOf(template).some((part) => 'text' in part && part.text.toLowerCase().includes(host)))
    reporter.warn(
      "the text of the letters does not name your voters' page, so people can only scan it; add {page} to the template",
    )
}

/** Fails if the saved output of `election show` says that a paper has accepted a roll of other codes. */
export async function requireAcceptedCodes(directory: string, shown: string): Promise<void> {
  const papers = await loadPapers(shown)
  if (!papers) return
  for (const uuid of memberUuids(papers.id, papers.series)) {
    const file = join(directory, uuid, 'roll.json')
    const accepted = papers.rolls.get(uuid)
    if (accepted !== undefined && !isRollOf(await readText(file, ROLL_BYTES_MAX), accepted))
      throw new OfficeError(
        'roll-differs',
        `${file}: this ballot paper has accepted another roll, so these codes cannot vote on it. ` +
          `Print the letters from the directory whose ${REGISTERS_FILE} was published`,
      )
  }
}
