/**
 * Runs the second election of `psephos demo --open`, in which the user votes in a browser. The demo's nodes
 * serve the web pages. The election is short, because it cannot be closed before its scheduled closing time.
 */

import { writeLink } from '../../../client/links.ts'
import { letterLink } from '../../../client/voting/letter-link.ts'
import { createAnyBallot } from '../../../core/election/ballots/create-ballot.ts'
import { credentialSecret } from '../../../core/election/voters/credentials.ts'
import { takesBallots } from '../../../core/ledger/record/status.ts'
import { systemRandom } from '../../../node/system/random.ts'
import { isFailure } from '../../office/base/error.ts'
import { clockTime } from '../../office/base/format/local-time.ts'
import { count } from '../../office/base/format/text.ts'
import { describeResult } from '../../office/voting/rehearsal.ts'
import { untilAborted } from '../abort.ts'
import { openBrowser } from '../browser.ts'
import { holdInTime, prepareElection } from './prepare.ts'
import { awaitNetwork, awaitStep, type DemoStage, pause, sendWithRetries } from './stage.ts'
import { awaitResult } from './story.ts'
import { createVoters } from './voters.ts'

/** The number of voting codes that the user gets. They belong to the first voters on the roll. */
const VISITORS = 5
/**
 * The number of simulated voters. The demo casts their ballots, so that the results page has something to
 * show.
 */
const NEIGHBOURS = 20
/** All simulated voters have voted when this fraction of the voting period has passed. */
const NEIGHBOURS_UNTIL = 0.6

/** The `--json` output for the election of `--open`. */
export interface OpenElectionReport {
  readonly election: string
  readonly closesAt: string
  /** Addresses that open the voters' page, each with a different voting code. */
  readonly voting: readonly string[]
  /** The address of the page that shows turnout and result. */
  readonly results: string
}

/**
 * Holds an election that is open for the given number of minutes, and keeps the network running until the
 * user stops the demo. Calls `onOpen` as soon as people can vote.
 */
export async function holdOpenElection(
  surroundings: Omit<DemoStage, 'voters'>,
  minutes: number,
  onOpen: (open: OpenElectionReport) => void,
): Promise<void> {
  const { context, testnet, election } = surroundings
  const voters = createVoters(VISITORS + NEIGHBOURS, election.questions, election.weights, systemRandom)
  const stage = { ...surroundings, voters }
  const page = testnet.nodes[0]!.pages!

  context.show('another election, for you: people can vote in it with a browser')
  const slowness = await awaitNetwork(stage)
  const {
    draft,
    election: frozen,
    issued,
  } = await holdInTime(stage, { slowness, openForMs: minutes * 60_000 }, async (draft) => {
    const prepared = await prepareElection(stage, draft.uuid)
    await awaitStep(stage, draft.uuid, takesBallots, draft.opensAt)
    return { draft, ...prepared }
  })

  const { uuid, closesAt } = draft
  const voting = issued.slice(0, VISITORS).map(({ credential }) => letterLink(page, uuid, credential))
  const results = writeLink({ page: 'results', id: uuid }, page)
  onOpen({ election: uuid, closesAt: new Date(closesAt).toISOString(), voting, results })

  // The simulated voters vote one after the other. If one fails, the next one still tries.
  const castNeighboursBallots = async (): Promise<void> => {
    const pauseMs = (NEIGHBOURS_UNTIL * (closesAt - Date.now())) / NEIGHBOURS
    for (const [i, { choices }] of voters.entries()) {
      if (i < VISITORS || Date.now() >= closesAt) continue
      await pause(context, pauseMs)
      const secret = credentialSecret(uuid, issued[i]!.credential)
      const ballot = createAnyBallot(frozen, secret, choices[0], systemRandom)
      await sendWithRetries(stage, [{ kind: 'ballot', ballot }]).catch((error: unknown) => {
        if (!context.signal().aborted) context.warn(`a neighbour could not vote: ${String(error)}`)
      })
    }
  }

  try {
    const [firstLink = '', ...others] = voting
    const time = clockTime(closesAt).slice(11, 16)
    const hasOpened = !context.isJson && (await openBrowser(firstLink))
    const instruction = hasOpened ? 'It opens this address' : 'Open this address'
    context.say(
      `\nVote in your browser until ${time}, for ${count(minutes, 'minute')}. ` +
        `${instruction}, which has your voting code:`,
      `\n  ${firstLink}`,
      '\nWatch it being counted:',
      `\n  ${results}`,
      `\nMore voting codes, to vote for others on this machine:\n`,
      ...others.map((link) => `  ${link}`),
      `\n${NEIGHBOURS} neighbours vote, too. The election ends at its set time. Ctrl+C ends the demo.\n`,
    )

    const [counted] = await Promise.all([awaitResult(stage, draft), castNeighboursBallots()])
    context.say(
      describeResult(counted).text,
      `\nThe same result, and its recount in your browser:\n\n  ${results}\n`,
      'Ctrl+C ends the demo.',
    )
    await untilAborted(context.signal())
  } catch (error) {
    if (!isFailure(error, 'interrupted')) throw error
  }
}
