/**
 * The parties of an election with return codes. The printer sends its key, the trustees answer with the
 * product's `EnvelopeHandler`, and the device of each ballot asks them after every block.
 */

import { toHex } from '../../../../../core/base/bytes.ts'
import { ballotId } from '../../../../../core/election/ballots/tracker.ts'
import { computeDigits, type DigitsContext } from '../../../../../core/election/return-codes/digits.ts'
import {
  type EnvelopeSubject,
  openEnvelopes,
  verifyEnvelopes,
} from '../../../../../core/election/return-codes/envelopes.ts'
import { linesOf } from '../../../../../core/election/return-codes/lines.ts'
import type { Ballot } from '../../../../../core/election/types.ts'
import { returnKeyBody } from '../../../../../core/ledger/drafts/return-key.ts'
import type { TransactionOf } from '../../../../../core/ledger/transactions/transaction.ts'
import { NetworkError } from '../../../../../network/network-error.ts'
import { LocalEnvelopeHolder } from '../../../../../node/keys/trustee/envelopes.ts'
import { createInlineEnvelopeSealer, type SealJob } from '../../../../../node/keys/trustee/sealer.ts'
import { SILENT } from '../../../../../node/system/log/logger.ts'
import { EnvelopeHandler } from '../../../../../node/trustee/envelopes.ts'
import { memoizeByKey } from '../../../../support/basics/memoized-arithmetic.ts'
import { seededRandom } from '../../../../support/basics/parties.ts'
import { RETURN_SECRET } from '../../../../support/ledger/return-codes.ts'
import { choiceElectionOf } from '../../../../support/ledger/whole-state.ts'
import { seedOf } from '../../../../support/trustees/material.ts'
import type { Glance, PartyStep, SimulatedCast } from '../types.ts'
import { PRINTER, TRUSTEE_SETS } from '../world/cast.ts'
import type { ElectionWorld } from '../world/world.ts'

export function startReturnCodes(world: ElectionWorld): PartyStep | undefined {
  if (!world.plan.hasReturnCodes) return undefined
  for (const { draft } of world.contests) world.start(() => sendKey(world, draft.uuid))
  // A faulty trustee answers first, so that a device would use its answer.
  const trustees = TRUSTEE_SETS[world.plan.trustees].members
    .toSorted((a, b) => Number(world.isFaulty(b)) - Number(world.isFaulty(a)))
    .map((name) => ({ name, ask: startAnswering(world, name) }))
  return async () => {
    for (const cast of new Set(world.ballots.values())) {
      const answers = new Map<string, Uint8Array>()
      for (const { name, ask } of trustees) {
        const answer = await ask(cast.ballot as Ballot)
        if (answer !== undefined) answers.set(name, answer)
      }
      world.onGlance(glanceAt(world, cast, answers))
    }
  }
}

/** Whether the printer can send its key now. */
export function isKeyDue(world: ElectionWorld, uuid: string): boolean {
  const election = world.election(uuid)
  return election?.record.phase === 'draft' && !!election.record.roll && election.ceremony.step === 'done'
}

async function sendKey(world: ElectionWorld, uuid: string): Promise<void> {
  await world.until(() => isKeyDue(world, uuid))
  // Another registrar has a block's time to be first.
  world.stayAwake()
  await world.nextBlock()
  const body = returnKeyBody(
    world.site.networkId,
    world.election(uuid)!,
    RETURN_SECRET,
    seededRandom(PRINTER),
  )
  await world.insist(PRINTER, world.sign(PRINTER, body), () => isKeyDue(world, uuid))
}

/** Returns a function that asks a trustee about a ballot's credential. A refusal gives undefined. */
function startAnswering(
  world: ElectionWorld,
  name: string,
): (ballot: Ballot) => Promise<Uint8Array | undefined> {
  const { networkId, node, final } = world.site
  const honestly = createInlineEnvelopeSealer(seededRandom(`sealer of ${name}`))
  const seal = async (job: SealJob): Promise<Uint8Array> => {
    const trick = world.isFaulty(name) ? world.plays.find(({ seals }) => seals)?.seals : undefined
    return trick ? trick(job, honestly) : honestly(job)
  }
  const holder = new LocalEnvelopeHolder(
    { networkId, trustees: () => [{ seed: seedOf(name) }] },
    {
      chain: node.chain,
      ballots: {
        loadBallot: async (id) => (final.get(toHex(id))!.transaction as TransactionOf<'ballot'>).ballot,
      },
      sealer: { seal, stop: async () => undefined },
      random: seededRandom(name),
      logger: SILENT,
    },
  )
  const answers = new EnvelopeHandler(holder)
  node.chain.onCommit((committed) => answers.afterCommit(committed))
  return ({ uuid, credential }) =>
    answers
      .answerRequest({ uuid, credential }, 'device', new AbortController().signal)
      .catch((error: unknown) => {
        if (error instanceof NetworkError) return undefined
        throw error
      })
}

function glanceAt(
  world: ElectionWorld,
  cast: SimulatedCast,
  answers: ReadonlyMap<string, Uint8Array>,
): Glance {
  const { networkId } = world.site
  const ballot = cast.ballot as Ballot
  const id = toHex(ballotId(ballot))
  const record = world.record(ballot.uuid)!
  const [election, key] = [choiceElectionOf(record)!, record.returnKey]
  const wanted = world.falsified.get(id) ?? cast.answers
  const opening = { answers: wanted, randomness: cast.randomness }
  const shown = key && opened({ networkId, election, ballot, key }, [...answers.values()], opening)
  const { uuid, name, questions } = election
  const letter = printed({ networkId, uuid, name, questions, credential: ballot.credential })
  return { uuid, id, credential: ballot.credential, wanted, letter, shown, answering: [...answers.keys()] }
}

const printed = memoizeByKey(
  (sheet: DigitsContext): Glance['letter'] => {
    const digits = computeDigits(RETURN_SECRET, sheet)
    return linesOf(sheet.questions).map((line, i) => ({ ...line, digits: digits[i]! }))
  },
  ({ networkId, uuid, name, credential }) => [toHex(networkId), uuid, name, toHex(credential)].join(),
)

/** Opens the envelopes of the wanted answers, whatever the ballot encrypts. */
const opened = memoizeByKey(
  (asked: EnvelopeSubject, answers: readonly Uint8Array[], opening: Parameters<typeof openEnvelopes>[2]) => {
    const verified = answers
      .map((answer) => verifyEnvelopes(asked, answer))
      .flatMap((one) => (one.ok ? [one.value] : []))
    const threshold = asked.key.coefficients.length
    return verified.length < threshold
      ? undefined
      : openEnvelopes(asked, verified.slice(0, threshold), opening)
  },
  ({ ballot, key }, answers, opening) =>
    [opening.answers, ...[ballotId(ballot), ...key.coefficients, ...answers].map((one) => toHex(one))].join(),
)
