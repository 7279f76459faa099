/** Voters who make their own credentials in a program or page, against a peer on a real connection. */
import assert from 'node:assert/strict'
import { readEnrolments } from '../../../apps/office/register/codes/enrolments-file.ts'
import { PsephosError, Voter } from '../../../client/programs.ts'
import { utf8 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { credentialSecret, publicCredential } from '../../../core/election/voters/credentials.ts'
import { verifyEnrolment } from '../../../core/election/voters/enrolment.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { createLibp2pTransport } from '../../../network/hosts/libp2p-transport.ts'
import { startPeer, viewOf } from '../../support/client/certified-peers.ts'
import { aVotersElection, CREDENTIALS, VOTERS_UUID } from '../../support/ledger/voters-election.ts'

describe('a voter of the library', () => {
  it('makes a credential whose public part a registrar can take, and sees whether one is on the roll', async () => {
    const chain = aVotersElection()
    const { networkId } = chain
    const listen = ['/ip4/127.0.0.1/tcp/0']
    const transport = await createLibp2pTransport({ networkId, listen, bootstrap: [], gossip: false })
    const { address } = await startPeer(transport, () => viewOf(chain))
    const voter = await Voter.open({ genesis: genesisFile(chain.genesis), peers: [address] })
    try {
      const { credential, entry } = voter.enrol({ election: VOTERS_UUID, name: ' Ada ' })
      const [read] = unwrap(readEnrolments(utf8(entry)))
      assert.equal(read?.enrolment?.name, 'Ada')
      assert.deepEqual(read.enrolment.credential, publicCredential(credentialSecret(VOTERS_UUID, credential)))
      unwrap(verifyEnrolment(VOTERS_UUID, read.enrolment))
      assert.ok(!entry.includes(credential))
      const isOnRoll = (one: string): Promise<boolean> =>
        voter.isOnRoll({ election: VOTERS_UUID, credential: one })
      assert.equal(await isOnRoll(CREDENTIALS[0] ?? ''), true)
      assert.equal(await isOnRoll(credential), false)
      await assert.rejects(isOnRoll('x'), PsephosError)
      assert.throws(() => voter.enrol({ election: 'x', name: 'Ada' }), PsephosError)
    } finally {
      await voter.close()
      await transport.stop()
    }
  })
})
