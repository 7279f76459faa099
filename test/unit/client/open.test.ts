import assert from 'node:assert/strict'
import { join } from 'node:path'
import { LightClient, type OpenOptions, PsephosError, Voter } from '../../../client/programs.ts'
import { toHex } from '../../../core/base/bytes.ts'
import { genesisFile, networkIdOf } from '../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { aGenesis } from '../../support/ledger/ledger-builders.ts'

const PEER = '12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA'
const NOBODY = `/ip4/127.0.0.1/tcp/9/p2p/${PEER}`
const genesis = genesisFile(aGenesis({ validators: 4 }))
const network = toHex(networkIdOf(genesis))

/** Expects a refusal with this code. */
async function refused(
  attempt: Promise<unknown>,
  code: PsephosError['code'],
  message: RegExp,
): Promise<void> {
  await assert.rejects(attempt, (error) => {
    assert.ok(error instanceof PsephosError)
    assert.equal(error.code, code)
    assert.match(error.message, message)
    return true
  })
}

/** Opens a voter whose only peer does not answer, and closes it afterwards. */
async function withVoter(options: Partial<OpenOptions>, use: (voter: Voter) => Promise<void>): Promise<void> {
  const voter = await Voter.open({ genesis, peers: [NOBODY], ...options })
  try {
    await use(voter)
  } finally {
    await voter.close()
  }
}

describe('opening a network as a library', () => {
  it('takes the genesis file that was named, however its id is written, and begins there', () =>
    withVoter({ network: network.toUpperCase() }, async (voter) => {
      assert.equal(voter.network, network)
      assert.equal(voter.light.head().height, 0)
      assert.equal(voter.light.head().block, network)
      assert.equal(voter.light.head().validators.length, 4)
    }))

  it('takes the network id as psephos prints it and people copy it', async () => {
    const groups = (network.match(/.{4}/g) ?? []).join(' ')
    for (const copied of [`0x${network}`, ` ${network}\r\n`, `${groups.slice(0, 40)}\n${groups.slice(40)}`])
      await withVoter({ network: copied }, async (voter) => assert.equal(voter.network, network))
    for (const none of ['', network.slice(0, 16), `${network}00`, 'the town'])
      await refused(
        Voter.open({ genesis, network: none, peers: [NOBODY] }),
        'wrong-network',
        /not a network id/,
      )
  })

  it('tells a typing error in a credential from a voter who is not on the roll', () =>
    withVoter({}, async (voter) => {
      const election = 'aaaaaaaaaaaaaa'
      const mistyped = { election, credential: 'fCxJE-Hdmx2H-gSsbX-ug0vgc', answers: [[1, 0]] }
      for (const attempt of [voter.isOnRoll(mistyped), voter.cast(mistyped), voter.prepare(mistyped)])
        await assert.rejects(attempt, { code: 'unknown-credential', isTypingError: true })
    }))

  it('T26 refuses another genesis file than the one that was named, and what is none', async () => {
    const other = genesisFile(aGenesis({ validators: 5 }))
    await refused(
      Voter.open({ genesis: other, network, peers: [NOBODY] }),
      'wrong-network',
      /believe nothing/,
    )
    const text = new TextEncoder().encode('{}')
    await refused(LightClient.open({ genesis: text, peers: [NOBODY] }), 'genesis-invalid', /genesis file/)
  })

  it('says what it could dial where no address is of that kind', () =>
    refused(Voter.open({ genesis, peers: [] }), 'no-peer', /TCP/))

  it('says who does not answer', () =>
    withVoter({}, (voter) => refused(voter.election('aaaaaaaaaaaaaa'), 'no-peer', /the port is closed/)))

  it('gives nothing after it was closed, and proves nothing by what is no receipt', () =>
    withVoter({}, async (voter) => {
      assert.throws(() => voter.verify('{}'), { name: 'PsephosError', code: 'receipt-malformed' })
      await voter.close()
      await refused(voter.elections(), 'closed', /open another/)
      assert.throws(() => voter.light.head(), { code: 'closed' })
    }))

  it('has its store for itself, and one of another network is refused', () =>
    inTemporaryDirectory(async (directory) => {
      const store = join(directory, 'trust')
      await withVoter({ store }, () =>
        refused(LightClient.open({ genesis, peers: [NOBODY], store }), 'store-in-use', /in use/),
      )
      const light = await LightClient.open({ genesis, peers: [NOBODY], store })
      await light.close()
      const other = genesisFile(aGenesis({ validators: 5 }))
      await refused(
        LightClient.open({ genesis: other, peers: [NOBODY], store }),
        'wrong-network',
        /of network/,
      )
    }))
})
