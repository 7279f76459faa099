/** Writes and reads the file in which a voter keeps a copy of the key. */

import { writeLink } from '../../../../client/links.ts'
import { ignoreError } from '../../../../core/base/unknown.ts'
import { fileName, saveFile } from '../../parts/files.ts'
import { pageAddress } from '../screens/parts.ts'
import type { VoterKey } from './keys.ts'
import type { EnrolmentState } from './state.ts'

/** Maximum number of bytes that are searched for the key. A voter may choose a video by mistake. */
const FILE_BYTES_MAX = 65_536

/** Returns a URL that opens this page with the key filled in, like the link in a letter's QR code. */
export function linkOf({ election, code }: VoterKey): string {
  return writeLink({ page: 'vote', id: election, code }, pageAddress())
}

/** Makes the browser save the key as a text file. */
export function saveKey({ election, texts }: EnrolmentState, key: VoterKey): void {
  const { keyFile, fileHelp, address, code } = texts()
  const lines = [election.name, fileHelp, `${address}: ${linkOf(key)}`, `${code}: ${key.code}`, '']
  saveFile(fileName(election.name, `-${keyFile}.txt`), lines.join('\n\n'))
}

/** Returns a file's key for an election. Returns undefined if the file has none, or cannot be read. */
export async function findKeyInFile(file: Blob | undefined, election: string): Promise<string | undefined> {
  const text = await file?.slice(0, FILE_BYTES_MAX).text().catch(ignoreError)
  // Take the last link, because the election's name comes first and can be any text.
  return text
    ?.split(writeLink({ page: 'vote', id: election, code: '' }))
    .slice(1)
    .at(-1)
    ?.match(/^[\w-]+/)?.[0]
}
