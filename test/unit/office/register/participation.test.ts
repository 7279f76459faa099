/** Who has taken part in an election, and how. */
import { strict as assert } from 'node:assert'
import { copyFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { withNetwork } from '../../../../apps/cli/connect.ts'
import {
  type Participant,
  readParticipation,
} from '../../../../apps/office/register/turnout/participation.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { publicCredential } from '../../../../core/election/voters/credentials.ts'
import { genesisFile } from '../../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { type PeerLies, viewOf } from '../../../support/client/certified-peers.ts'
import { aWebPeer } from '../../../support/client/web-peers.ts'
import { codesIn, withSpares } from '../../../support/desk/spares.ts'
import {
  aBallot,
  aChain,
  aGenesis,
  anOpenElection,
  aStrike,
  beleniosOf,
  cast,
  closeElection,
  extend,
  secretOf,
} from '../../../support/ledger/ledger-builders.ts'

const NAMES = ['Ada', 'Ben', 'Cy', 'Dora', 'Eve']
const DESK = {
  progress: () => {},
  warn: () => {},
  show: () => {},
  preview: (text: string) => text,
  agrees: async () => true,
  confirms: async () => true,
  passphrase: () => async () => '',
  signal: () => new AbortController().signal,
}

const chain = aChain(aGenesis({ validators: 4 }))
const uuid = anOpenElection(chain, { voters: NAMES.length })

/** Reads the participation with a register that has these voters. */
function participation(voters: readonly number[], lies?: PeerLies): Promise<readonly Participant[]> {
  return inTemporaryDirectory(async (directory) => {
    const node = await aWebPeer(chain.networkId, () => viewOf(chain), lies)
    try {
      const [register, genesis] = [join(directory, 'register.csv'), join(directory, 'genesis.json')]
      const lines = voters.map(
        (voter) => `${NAMES[voter]},${toHex(publicCredential(secretOf(voter)))},${voter}`,
      )
      await writeFile(register, `name,credential,number\n${lines.join('\n')}\n`)
      await writeFile(genesis, genesisFile(chain.genesis))
      return await withNetwork({ genesis, peer: [node.address] }, DESK, ({ client }) =>
        readParticipation(client, uuid, register, DESK),
      )
    } finally {
      await node.stop()
    }
  })
}

const told = (voters: readonly Participant[]): readonly string[] =>
  voters.map(({ name, id, way }) => `${name} ${id}: ${way}`)

describe('who has taken part', () => {
  it('follows from the board and the lists of voters on paper, before and after the closing', async () => {
    assert.deepEqual([...new Set((await participation([0, 1, 2, 3, 4])).map(({ way }) => way))], ['none'])
    for (const [i, voter] of [0, 1, 1, 2].entries())
      extend(chain, [cast(aBallot(beleniosOf(chain, uuid), voter, [[1, 0]], `${i}`))])
    // Ben has voted electronically, and Dora has not. Only one registrar says that Cy votes on paper.
    extend(chain, [
      aStrike(chain, uuid, 'registrar 1', [1, 2, 3]),
      aStrike(chain, uuid, 'registrar 2', [1, 3]),
    ])
    const all = ['Ada 0: electronic', 'Ben 1: paper', 'Cy 2: electronic', 'Dora 3: paper', 'Eve 4: none']
    assert.deepEqual(told(await participation([0, 1, 2, 3, 4])), all)
    closeElection(chain, uuid)
    extend(chain, [])
    assert.deepEqual(told(await participation([4, 3, 2, 1, 0])), all.toReversed())
  })

  it('is also read with the file of secret codes', () =>
    withSpares(async ({ uuid, folder, peer, path, publish, cosign, open, vote }) => {
      await publish('registrar 1')
      await copyFile(path('codes/register.csv'), path('register.csv'))
      await cosign(path('codes/roll.json'))
      open()
      const codes = path('codes/credentials.csv')
      vote(codesIn(codes)[1]!)
      const network = { genesis: join(folder, 'genesis.json'), peer: [peer] }
      const voters = await withNetwork(network, DESK, ({ client }) =>
        readParticipation(client, uuid, codes, DESK),
      )
      assert.deepEqual(told(voters.filter(({ way }) => way !== 'none')), ['Ben 12: electronic'])
    }))

  it('is not told by a register that belongs to another roll', () =>
    assert.rejects(participation([0, 1, 3, 4]), { code: 'register-differs' }))

  it('T25 is not believed if the peers leave out a list of voters on paper', () =>
    assert.rejects(participation([0, 1, 2, 3, 4], { acts: (heights) => heights.slice(0, -1) }), {
      code: 'records-incomplete',
    }))
})
