/** A draft must have the parties that its file names. */
import { strict as assert } from 'node:assert'
import { readDraft } from '../../../apps/office/drafts/draft-file.ts'
import { toHex, unwrap } from '../../../core/base/index.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { aDraft, aGenesis, aTrustee, keyOf } from '../../support/ledger/ledger-builders.ts'
import { aNewestChain } from '../../support/ledger/newest-chain.ts'

const FILE = {
  name: 'Pool',
  questions: [{ question: 'Rebuild?', answers: ['Yes', 'No'], min: 1, max: 1 }],
  opensAt: '2100-01-01T00:00:00Z',
  closesAt: '2100-01-02T00:00:00Z',
}

describe('the parties of a draft file', () => {
  it('are not replaced by one whose name is the key of another', () => {
    const honest = aTrustee('honest')
    const key = toHex(honest.publicKey)
    const parties = [{ name: key, publicKey: keyOf('cheat') }, honest]
    const genesis = { ...aGenesis(), registrars: parties, trustees: parties }
    const file = { ...FILE, registrars: [key], trustees: [key] }
    const draft = unwrap(readDraft(file, { genesis, now: 0, newUuid: () => aDraft().uuid }))
    assert.deepEqual([draft.registrars, draft.trustees], [[honest.publicKey], [honest]])
  })

  it('are not reported as drafted if the poll exists with others @long', () =>
    withChainCommands(
      aNewestChain({ trustees: [aTrustee('trustee 1'), aTrustee('trustee 2')] }),
      async ({ run, write, key }) => {
        const pen = await key('administrator 1')
        const draftWith = (trustee: string): ReturnType<typeof run> => {
          const poll = { ...FILE, electorates: ['Athens', 'Piraeus'], trustees: [trustee] }
          return run('election', 'draft', write('poll.json', JSON.stringify(poll)), '--key', pen)
        }
        assert.equal((await draftWith('trustee 1')).exitCode, 0)
        assert.equal((await draftWith('trustee 1')).exitCode, 0)
        const changed = await draftWith('trustee 2')
        assert.notEqual(changed.exitCode, 0)
        assert.match(changed.stderr, /already drafted "Pool: Athens" with other registrars, trustees/)
      },
    ))
})
