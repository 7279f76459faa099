/**
 * The client, including all the cryptography. The page loads this module after it has drawn the first screen.
 */

import { randomBytes } from '@noble/hashes/utils.js'
import { type Election, type LogInVoter, type OpenOptions, Voter } from '../../../client/pages.ts'
import { recordBehind } from '../../../client/queries/api-election.ts'
import { methodOf } from '../../../client/queries/counting-method.ts'
import { parseLetterLink } from '../../../client/voting/letter-link.ts'
import { joinReceipts, splitReceipts } from '../../../client/voting/receipt-file.ts'
import { ballotRuleOf } from '../../../client/voting/replacement.ts'
import { toHex, utf8 } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import type { Companion } from '../../../core/election/rules/companion.ts'
import { createPaperCode, paperCodeText } from '../../../core/election/voters/paper-code.ts'
import { parseGenesis } from '../../../core/ledger/genesis.ts'
import { codeOf } from '../parts/errors.ts'
import { allTranslations } from '../parts/original.ts'
import { loadTranslations } from '../parts/translations.ts'
import type { SeriesClient } from './series/state.ts'
import { plainCode } from './typing.ts'

export { parseLetterLink }

/** Whether a genesis file is that of a practice network. */
export function isPractice(file: Uint8Array): boolean {
  const genesis = parseGenesis(file)
  return genesis.ok && genesis.value.practice === true
}

/**
 * The client that the real voters' page uses. It has more methods than the stand-in client that is used to
 * try out the page.
 */
export type NetworkClient = SeriesClient &
  LogInVoter &
  Pick<Voter, 'exchanges' | 'prepareExchange'> & {
    /**
     * Makes the code that a voter shows at a polling station in order to vote on paper there. With this code,
     * the voter gives up the credential.
     */
    paperCode(voter: {
      readonly election: string
      readonly credential: string
      readonly station: string
    }): string
  }

/**
 * Opens a voter's client. Without IndexedDB, as in Apple's Lockdown Mode, the client keeps ballots
 * only while the page is open.
 */
export async function openVoter(
  options: OpenOptions & { readonly genesis: Uint8Array },
): Promise<NetworkClient> {
  const voter = await openStoredVoter(options)
  const genesis = parseGenesis(options.genesis)
  return {
    ...voter,
    hasBegunAlone: genesis.ok && genesis.value.validators.length === 1,
    methodOf,
    joinReceipts,
    splitReceipts,
    verdicts: async (session) => (await import('./series/verdict.ts')).loadVerdicts(session, voter),
    ownerOf: (code) => toHex(sha256(utf8(`psephos/receipt-owner/${plainCode(code)}`))).slice(0, 16),
    paperCode: ({ election, credential, station }) =>
      paperCodeText(createPaperCode(election, station, credential, randomBytes)),
    election: async (uuid) => applyTranslations(await voter.election(uuid)),
    mayResend: (election) => ballotRuleOf(recordBehind(election)!) !== 'last',
    peek: async (uuid) => {
      const election = await voter.election(uuid)
      return Object.assign(election, {
        isSealed: recordBehind(election)?.reconciliation?.sealed !== undefined,
      })
    },
    papers: async (letter) => {
      const papers = await voter.papers(letter)
      for (const { election } of papers.papers)
        Object.assign(await applyTranslations(election), { translations: allTranslations() })
      return papers
    },
  }
}

/** Makes the page use an election's translations. */
async function applyTranslations(election: Election & Companion): Promise<Election> {
  // Skip an exchange's translations. Its texts are never shown, and they would replace the main election's.
  if (election.exchangeFor !== undefined) return election
  const description = await loadTranslations(election.description, election.translations, election.telephone)
  // For a copy of the election, the client would read the record again before it fetches a file.
  return Object.assign(election, { description })
}

async function openStoredVoter({ store, ...options }: OpenOptions): Promise<Voter> {
  try {
    return await Voter.open({ ...options, ...(store !== undefined && { store }) })
  } catch (error) {
    if (!codeOf(error)?.startsWith('store-') && !(error instanceof DOMException)) throw error
    return Voter.open(options)
  }
}
