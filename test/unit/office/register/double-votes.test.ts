/** Which paper voters are struck off, and which also have an electronic ballot that counts. */
import { strict as assert } from 'node:assert'
import {
  struckKeys,
  takenBackKeys,
  votedTwice,
} from '../../../../apps/office/register/turnout/double-votes.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { aClientOn, type EndingScene, strike } from '../../../support/client/ending-scenes.ts'
import { agreed, atSecond, credentialOf, frozenWith, replacing } from '../../../support/ledger/changes.ts'
import { aDraftWith } from '../../../support/ledger/companions.ts'
import { agreeOn, castVotes, strikeOff, unstriking } from '../../../support/ledger/endings.ts'
import { aChain, extend, recordOf } from '../../../support/ledger/ledger-builders.ts'
import { aPrompter } from '../../../support/office/prompter.ts'

const SPARE = 6
const aVoter = (voter: number) => ({ name: `voter ${voter}`, credential: credentialOf(voter) })
const keysOf = (...voters: number[]) => new Set(voters.map((voter) => toHex(credentialOf(voter))))

/** Opens an election in which voter 0 has got a new code. A register still has the first one. */
function anElectionWithNewCode(): EndingScene {
  const chain = aChain()
  const uuid = frozenWith(chain, aDraftWith({ provisions: { paper: true, spares: 1 } }), [SPARE])
  extend(chain, [], atSecond(10))
  extend(chain, agreed(chain, uuid, replacing(0, SPARE)))
  return { chain, uuid }
}

describe('the voters on a list of paper voters', () => {
  it('have voted twice if their electronic ballot counts, also with a new code', async () => {
    const scene = anElectionWithNewCode()
    castVotes(scene.chain, scene.uuid, SPARE, 1)
    // The list is longer than one batch of questions.
    const voters = [0, ...Array(8).fill(2), 1].map(aVoter)

    const twice = await votedTwice(await aClientOn(scene), scene.uuid, voters, aPrompter())

    assert.deepEqual(
      twice.map(({ name }) => name),
      ['voter 0', 'voter 1'],
    )
  })

  it('cannot be checked by a ticket, or if they are not on the roll', async () => {
    const scene = anElectionWithNewCode()
    const client = await aClientOn(scene)
    for (const voter of [{ ...aVoter(1), isTicket: true }, aVoter(20)])
      await assert.rejects(votedTwice(client, scene.uuid, [aVoter(2), voter], aPrompter()), {
        code: 'credential-unknown',
        message: new RegExp(`"${voter.name}"`),
      })
  })

  it('are struck off under both of their codes, once enough registrars have signed, until that is taken back', async () => {
    const scene = anElectionWithNewCode()
    const { chain, uuid } = scene
    strikeOff(chain, uuid, SPARE, 1)
    strike(scene, 1, [2])
    assert.deepEqual((await struckKeys(await aClientOn(scene), uuid)).credentials, keysOf(0, 1, SPARE))

    agreeOn(chain, uuid, unstriking(SPARE))
    const client = await aClientOn(scene)
    assert.deepEqual((await struckKeys(client, uuid)).credentials, keysOf(1))
    assert.ok((await takenBackKeys(client, recordOf(chain, uuid))).credentials.has(toHex(credentialOf(0))))
  })
})
