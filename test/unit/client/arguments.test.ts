/** What `psephos/client` says about wrong arguments. No call here reaches a peer. */
import { strict as assert } from 'node:assert'
import { LightClient, PsephosError, Voter } from '../../../client/programs.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { aGenesis } from '../../support/ledger/ledger-builders.ts'

const NETWORK = {
  genesis: genesisFile(aGenesis()),
  peers: ['https://vote.example.org/'],
  fetch: () => Promise.reject(new Error('no network')),
}

describe('a wrong argument of the client', () => {
  it('is named in the error of open', async () => {
    for (const { open } of [Voter, LightClient])
      for (const [options, message] of [
        [{ genesisFile: 'genesis.json' }, /no option "genesisFile"; give "genesis": the file's bytes/],
        [undefined, /"genesis" must be the file's bytes/],
        ['genesis.json', /give \{ genesis, network/],
        [{ ...NETWORK, peers: NETWORK.peers[0] }, /"peers" must be an array of strings/],
      ] as const)
        await assert.rejects(open(options as never), message)
  })

  it('is a warning if the call works anyway, and an unrelated field is none', async () => {
    const warnings: string[] = []
    const more = { checkpointFile: 'checkpoint.json', keyFile: 'my.key', store: undefined }
    const voter = await Voter.open({
      ...NETWORK,
      ...(more as object),
      onWarning: (one) => warnings.push(one),
    })
    await voter.close()
    assert.equal(warnings.length, 1)
    assert.match(warnings[0]!, /^open: there is no option "checkpointFile"; give "checkpoint"[^"]*$/)
  })

  it("is named in a method's error, without its value, and a PsephosError keeps its code", async () => {
    const voter = await Voter.open(NETWORK)
    try {
      await assert.rejects(
        voter.cast({ election: '22222222222222', credentail: 'secret', answers: [] } as never),
        ({ message }: Error) => /no option "credentail"/.test(message) && !message.includes('secret'),
      )
      await assert.rejects(voter.lookUp(undefined as never), /lookUp: the option "election" must be a string/)
      assert.throws(
        () => voter.enrol({ electionId: '22222222222222', name: 'Ada' } as never),
        /no option "electionId"/,
      )
      assert.throws(
        () => voter.enrol({ election: 'short', nmae: 'Ada' } as never),
        (error) =>
          error instanceof PsephosError && error.code === 'unknown-election' && /nmae/.test(error.message),
      )
    } finally {
      await voter.close()
    }
  })
})
