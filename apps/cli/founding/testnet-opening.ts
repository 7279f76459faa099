/**
 * Opens the sample election for `psephos testnet --start --sample`, by the commands that a person would type.
 *
 * The election opens by hand, like a motion. So it has no deadline that a slow machine could miss, and a fast
 * machine does not wait. Each step is skipped if it is done, so a second start continues an interrupted one.
 */
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { unlessUnknown } from '../../../client/error.ts'
import { type Member, memberOf } from '../../../client/group/member.ts'
import { MIN_EARLY_VOTERS } from '../../../core/election/rules/limits.ts'
import { isDraft, isUpcoming, takesBallots, type WithStatus } from '../../../core/ledger/record/status.ts'
import { pathExists } from '../../../node/home/home.ts'
import { planPublication } from '../../office/acts/draft/plan.ts'
import { changePlan } from '../../office/acts/requests/plan.ts'
import { planRequests } from '../../office/acts/requests/requests.ts'
import { fetchMember } from '../../office/network/queries/members.ts'
import { confirmAndSign } from '../change/signing.ts'
import { withNetwork, withOffice } from '../connect.ts'
import type { CommandContext } from '../context.ts'
import { runGenerate } from '../credentials/registrar.ts'
import { reachHeight } from '../demo/stage.ts'
import { publishFile } from '../election/publish.ts'
import { SAMPLE_STEP_S } from '../limits.ts'
import { createOutput } from '../output.ts'
import { createQuestions } from '../prompter.ts'
import { runPublish } from '../roll/roll.ts'
import { runVote } from '../voting/vote.ts'
import type { Testnet } from './testnet.ts'
import { SAMPLE_DAYS, SAMPLE_ID } from './testnet-sample.ts'

/** These two ballots tie, so the user's ballot decides. */
const FIRST_BALLOTS = { '2-Ben': '[[1,0]]', '3-Cy': '[[0,1]]' } as const

/** Publishes the sample and its roll, opens it, and casts the first ballots. */
export function openSample(
  { directory, nodes, administratorKey, registrarKeys }: Testnet,
  passphrase: string | undefined,
  context: CommandContext,
): Promise<Member> {
  const network = { home: join(directory, 'node-1'), timeout: SAMPLE_STEP_S }
  const asRegistrar = { ...network, key: registrarKeys[0]! }
  const letters = join(directory, 'letters')
  const roll = join(letters, 'roll.json')
  const quiet = (): CommandContext => quietContext(context, passphrase)

  return withNetwork(network, quiet(), async (connection) => {
    const { client } = connection
    const waitUntil = async (isDone: (state: WithStatus) => boolean): Promise<Member> =>
      memberOf(await client.waitFor(SAMPLE_ID, isDone, SAMPLE_STEP_S * 1000))
    // A node can prove no answer before its first block.
    for (const node of nodes) await reachHeight({ context, connection }, node, 1)

    context.progress('publishing the sample election')
    if (!(await pathExists(roll)))
      await runGenerate({ voters: join(directory, 'voters.csv'), election: SAMPLE_ID, out: letters }, quiet())
    if ((await unlessUnknown(client.election(SAMPLE_ID))) === undefined)
      await publishFile(
        join(directory, 'election.json'),
        { ...network, key: administratorKey },
        quiet(),
        planByHand,
      )
    const drafted = await fetchMember(client, SAMPLE_ID)
    if (isUpcoming(drafted) && drafted.roll === undefined)
      await runPublish(SAMPLE_ID, roll, asRegistrar, quiet())

    context.progress('the trustees are making its key')
    const ready = await waitUntil((state) => !isDraft(state))
    if (isUpcoming(ready) && ready.awaitsOpening)
      await withOffice('registrar', asRegistrar, quiet(), (session) => {
        const requests = planRequests(
          [{ ...ready, change: { kind: 'open' } }],
          'The sample is ready',
          session.key,
        )
        return confirmAndSign(session, changePlan(requests), quiet())
      })
    const opened = await waitUntil((state) => !isUpcoming(state))
    if (!takesBallots(opened)) return opened

    context.progress('Ben and Cy are voting')
    for (const [voter, answers] of Object.entries(FIRST_BALLOTS).slice(opened.voted)) {
      const credential = join(letters, 'voters', `${voter}.txt`)
      const options = { ...network, credential, answers: '-', keep: join(letters, 'sent') }
      await runVote(SAMPLE_ID, options, { ...quiet(), stdin: Readable.from([Buffer.from(answers)]) })
    }
    return fetchMember(client, SAMPLE_ID)
  })
}

/** Plans the file's election so that it opens by hand. Its `opensAt` then only ends the key ceremony. */
const planByHand: typeof planPublication = (json, around) => {
  const { earliestClosing: _, leastVoters: __, ...fields } = Object(json)
  const closesAt = around.now + SAMPLE_DAYS * 86_400_000
  const closing = { earliest: around.now, latest: closesAt, reopenMs: 0, leastVoters: MIN_EARLY_VOTERS }
  const times = { opensAt: '+1d', closesAt: `+${SAMPLE_DAYS}d` }
  return planPublication({ ...fields, ...times }, { ...around, provisions: { opensByHand: true, closing } })
}

/** Returns the context of a command that prints nothing, and runs as with `--yes`. */
function quietContext({ ask: _, ...context }: CommandContext, passphrase = ''): CommandContext {
  const nowhere = { write: () => undefined }
  const output = createOutput(false, nowhere, nowhere)
  return {
    ...context,
    ...output,
    ...createQuestions(undefined, true, output),
    passphrase: () => async () => passphrase,
  }
}
