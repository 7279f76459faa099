/** The client with all cryptography. The page loads this part after it has drawn the first screen. */

import { doubtsIn, methodOf, parseLetterLink } from '../../../client/index.ts'
import { type LogInVoter, type OpenOptions, Voter } from '../../../client/pages.ts'
import { toHex, utf8 } from '../../../core/base/index.ts'
import { sha256 } from '../../../core/crypto/index.ts'
import { createPaperCode, paperCodeText } from '../../../core/election/index.ts'
import { codeOf } from '../parts/problem.ts'
import { loadTranslations } from '../parts/translations.ts'
import { plainCode } from './typing.ts'
import type { VotersClient } from './visit.ts'

export { parseLetterLink }

/** The client of the real voters' page. It has more methods than the stand-in client of a trial. */
export type NetworkClient = VotersClient &
  LogInVoter &
  Pick<Voter, 'exchanges' | 'prepareExchange'> & {
    /**
     * `doubtsIn` is passed through the client, because importing it in `enrolment/` would split the client's
     * script into two files.
     */
    readonly doubtsIn: typeof doubtsIn
    /**
     * Makes the code with which a voter gives up the credential at a polling station, to vote on paper there.
     */
    paperCode(voter: {
      readonly election: string
      readonly credential: string
      readonly station: string
    }): string
  }

/**
 * Opens a voter's client. If the browser stores nothing, as in some private windows, the client keeps ballots
 * only while the page is open.
 */
export async function openVoter(options: OpenOptions): Promise<NetworkClient> {
  const voter = await openStoredVoter(options)
  return {
    ...voter,
    doubtsIn,
    methodOf,
    ownerOf: (code) => toHex(sha256(utf8(`psephos/receipt-owner/${plainCode(code)}`))).slice(0, 16),
    paperCode: ({ election, credential, station }) => {
      const random = (length: number): Uint8Array => crypto.getRandomValues(new Uint8Array(length))
      return paperCodeText(createPaperCode(election, station, credential, random))
    },
    election: async (uuid) => {
      const election = await voter.election(uuid)
      // Skip an exchange's translations. Its texts are never shown, and they would replace the main
      // election's translations.
      if (election.exchangeFor !== undefined) return election
      return { ...election, description: await loadTranslations(election.description) }
    },
  }
}

async function openStoredVoter({ store, ...options }: OpenOptions): Promise<Voter> {
  try {
    return await Voter.open({ ...options, ...(store !== undefined && { store }) })
  } catch (error) {
    if (!codeOf(error)?.startsWith('store-') && !(error instanceof DOMException)) throw error
    return Voter.open(options)
  }
}
