/**
 * Stands in for the client while a clerk tries out a draft. It answers as the network would, but asks only
 * the desk. It encrypts nothing, so a trial never produces a ballot that could be cast.
 */

import type { CastOptions, Election, PreparedBallot } from '../../../client/pages.ts'
import { unwrap } from '../../../core/base/result.ts'
import { decodeBooklet } from '../../../core/election/files/booklet.ts'
import { decodePicture } from '../../../core/election/files/picture.ts'
import { isShown, linesOf } from '../../../core/election/return-codes/lines.ts'
import { PageError } from '../parts/errors.ts'
import { fetchBytes } from '../parts/load-site.ts'
import { sleep } from '../parts/sleep.ts'
import type { OwnBallots } from '../vote/receipts.ts'
import type { VotersClient } from '../vote/session.ts'
import type { TrialFile, TrialQuestion } from './file.ts'

/**
 * How long each of the two simulated casting steps takes. The delay lets people see the screen that asks them
 * to wait.
 */
const STEP_MS = 900
/** The block height that the stand-in reports in all its answers. */
const HEAD = { height: 1 } as const
const OPEN = { phase: 'open', status: 'open' } as const

/** Returns the fields that all answers about an open election share. */
const openNow = () => ({ ...HEAD, ...OPEN, time: Date.now() })
/** The number of characters in a ballot's tracker or commitment. */
const TRACKER_LENGTH = 43

/** Creates the stand-in for the client. `file` returns the current drafts. */
export function createTrialVoter(file: () => TrialFile, ownBallots: OwnBallots): VotersClient {
  const election = async (uuid: string): Promise<Election> => {
    const draft = file().elections.find((draft) => draft.uuid === uuid)
    if (draft === undefined) throw new PageError('unknown-election', 'this desk has no such draft')
    return { ...draft, ...openNow(), voters: 0, voted: 0, ballots: 0, struckOff: 0 }
  }

  const find: VotersClient['find'] = async ({ election: uuid, tracker }) => {
    const isOwn = ownBallots.of(uuid)?.arrived?.tracker === tracker
    return { ...openNow(), election: uuid, tracker, isStruckOff: false, isOnBoard: isOwn, counts: isOwn }
  }
  const ballotOf: VotersClient['ballotOf'] = async ({ election: uuid, credential }) => {
    const tracker = ownBallots.of(uuid)?.arrived?.tracker
    const isOnRoll = normaliseCode(credential) === normaliseCode(file().code)
    return {
      ...openNow(),
      election: uuid,
      isStruckOff: false,
      isOnRoll,
      ...(tracker !== undefined && { tracker }),
    }
  }

  return {
    ...TRIAL_FILES,
    election,
    peek: election,
    find,
    // A trial has only one voting code, so all ballots have the same owner.
    ownerOf: () => 'trial',
    methodOf: (question: TrialQuestion) => question.method,
    currentElections: async () => file().elections.map(({ uuid, name }) => ({ uuid, name, ...OPEN })),
    ballotOf,
    lookUp: async (voter) => ({ election: await election(voter.election), status: await ballotOf(voter) }),
    prepare: async ({ election: uuid, answers }) => prepareBallot(uuid, JSON.stringify(answers)),
    returnCodes: async ({ election: uuid, opening }) => {
      const { questions } = await election(uuid)
      const answers = JSON.parse(opening)
      const shown = linesOf(questions).filter((line) => isShown(line, questions, answers))
      // The sample letter has 0000 in every line.
      return questions.map((_, question) => ({
        question,
        digits: shown.filter((line) => line.question === question).map(() => '0000'),
      }))
    },
    resume: async () => undefined,
    verify: (receipt) => {
      const { election: uuid, tracker, time } = parseReceipt(receipt)
      return { ...HEAD, election: uuid, tracker, time, counts: true }
    },
    check: async (receipt) => find(parseReceipt(receipt)),
  }
}

/**
 * Normalises a typed code for comparison. Replaces `O` with `o`, and keeps only letters and the digits 1 to
 * 9.
 */
function normaliseCode(code: string): string {
  return code.replaceAll('O', 'o').replace(/[^1-9A-Za-z]/g, '')
}

function prepareBallot(election: string, opening: string): PreparedBallot {
  const tracker = randomText()

  return {
    commitment: randomText(),
    challenge: () => JSON.stringify({ trial: true, election }),
    cast: async (_timeoutMs?: number, { onProgress, beforeSending }: CastOptions = {}) => {
      await beforeSending?.({ tracker, opening })
      onProgress?.({ step: 'sent', attempt: 1, tracker, opening })
      await sleep(STEP_MS)
      onProgress?.({ step: 'accepted', peer: 'trial', peers: 1 })
      await sleep(STEP_MS)
      const receipt = JSON.stringify({ trial: true, election, tracker, time: Date.now() })
      return { ...HEAD, tracker, receipt }
    },
  }
}

/** Returns a random tracker or commitment that cannot be mistaken for a real one. */
function randomText(): string {
  const digits = [...crypto.getRandomValues(new Uint8Array(TRACKER_LENGTH))].map((byte) => byte % 10)
  return `TRIAL${digits.join('')}`.slice(0, TRACKER_LENGTH)
}

interface TrialReceipt {
  readonly election: string
  readonly tracker: string
  readonly time: number
}

function parseReceipt(receipt: string): TrialReceipt {
  try {
    const { trial, ...content } = JSON.parse(receipt) as TrialReceipt & { readonly trial?: unknown }
    if (trial === true) return content
  } catch {
    // Invalid JSON falls through to the error below.
  }
  throw new PageError('receipt-malformed', 'this is not the receipt of a trial')
}

/** Fetches the logo, the booklet and the documents of a draft from the clerk's desk. */
const TRIAL_FILES: Pick<VotersClient, 'logo' | 'booklet' | 'document'> = {
  logo: async ({ uuid }) => unwrap(decodePicture(await fetchBytes(`logo?election=${uuid}`))),
  booklet: async ({ uuid, appearance = {}, questions }) =>
    unwrap(decodeBooklet(await fetchBytes(`booklet?election=${uuid}`), appearance, questions)),
  document: ({ uuid }, question) => fetchBytes(`document?election=${uuid}&question=${question}`),
}
