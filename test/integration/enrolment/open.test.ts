/** The elections for which an enrolment server refuses to open. */

import { strict as assert } from 'node:assert'
import { mkdirSync } from 'node:fs'
import { openEnrolmentServer } from '../../../apps/enrolment/open.ts'
import { saveFacts } from '../../../apps/enrolment/serving/facts.ts'
import { parseSettings } from '../../../apps/enrolment/settings.ts'
import { isoTime } from '../../../core/base/iso-time.ts'
import type { AccompaniedDraft } from '../../../core/ledger/record/companion.ts'
import { createLogger } from '../../../node/system/log/logger.ts'
import { viewOf } from '../../support/client/certified-peers.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { peersOfCommands } from '../../support/client/web-peers.ts'
import { naming } from '../../support/doors/outcomes.ts'
import { aRequest, aSignature } from '../../support/ledger/changes.ts'
import { aDraftWith, COMPANION, draftBy } from '../../support/ledger/companions.ts'
import { aChain, aDraft, extend, type TestChain } from '../../support/ledger/ledger-builders.ts'

const TIMES = { opensAt: Date.now() + 86_400_000, closesAt: Date.now() + 2 * 86_400_000 }

/**
 * Drafts an election, makes a server's key, calls `before` with the server's directory, and opens the server.
 */
function opening(
  draft: AccompaniedDraft,
  before?: (chain: TestChain, data: string) => Promise<void>,
  isSilent = false,
): Promise<void> {
  const chain = aChain()
  extend(chain, [draftBy(chain, draft)], Date.now())
  return withChainCommands(chain, async ({ run, path, write, key }) => {
    const made = await run(
      'enrolment',
      'key',
      draft.uuid,
      '--until',
      isoTime(TIMES.opensAt),
      '--out',
      path('desk.json'),
      '--key',
      await key('registrar 1'),
    )
    assert.equal(made.exitCode, 0, made.stderr)
    mkdirSync(path('data'), { mode: 0o700 })
    await before?.(chain, path('data'))
    const file = {
      election: draft.uuid,
      genesis: 'genesis.json',
      key: 'desk.json',
      data: 'data',
      opens: isoTime(Date.now()),
      closes: isoTime(TIMES.opensAt - 1000),
      voters: { file: write('voters.csv', 'name,email\nAda,ada@athens.example\n') },
      person: { email: 'email' },
      confirmation: 'post',
    }
    const peers = await peersOfCommands(chain.networkId, () => viewOf(chain))
    try {
      // The server must refuse before it listens or asks a provider, so a peer's address stands in for both.
      const { origin, host } = new URL(peers.options[1]!)
      const places = {
        listen: host,
        address: `${origin}/`,
        provider: { issuer: origin, name: 'Town', clientId: 'desk' },
      }
      const settings = parseSettings(JSON.stringify({ ...file, ...places }), path('enrolment.yaml'))
      if (isSilent) await peers.stop()
      const { signal } = new AbortController()
      await openEnrolmentServer(
        { ...settings, peers: peers.options.slice(1) },
        { signal: () => signal },
        createLogger('silent', { write: () => {} }),
      )
    } finally {
      if (!isSilent) await peers.stop()
    }
  })
}

describe('opening an enrolment server', () => {
  it('fails for a cancelled election, although the server knows it from an earlier start', async () => {
    const draft = aDraft(TIMES)
    const cancel = async (chain: TestChain, data: string): Promise<void> => {
      await saveFacts(data, {
        election: draft.uuid,
        electionName: '',
        ...TIMES,
        registrars: [],
        exchanges: [],
      })
      const request = aRequest({ kind: 'cancel' }, { expiresAt: TIMES.opensAt })
      for (const registrar of [1, 2]) extend(chain, [aSignature(chain, draft.uuid, registrar, request)])
    }
    await assert.rejects(opening(draft, cancel), naming('The board has decided so'))
  })

  it('fails for an abandoned election, although the server knows it from an earlier start', async () => {
    const draft = aDraft({ ...TIMES, opensAt: Date.now() + 600_000 })
    const abandon = async (chain: TestChain, data: string): Promise<void> => {
      await saveFacts(data, {
        election: draft.uuid,
        electionName: '',
        ...TIMES,
        registrars: [],
        exchanges: [],
      })
      extend(chain, [], draft.opensAt)
    }
    await assert.rejects(opening(draft, abandon), /was abandoned/)
  })

  it('fails for a quorum without the number of eligible voters, although an earlier release has opened', async () => {
    const quorum = {
      counts: 'people',
      needs: { comparison: 'at-least', numerator: 1, denominator: 2 },
    } as const
    const draft = aDraftWith({ rules: { questions: COMPANION.rules.questions.slice(0, 1), quorum } }, TIMES)
    const facts = { election: draft.uuid, electionName: '', ...TIMES, registrars: [], exchanges: [] }
    await assert.rejects(
      opening(draft, (_, data) => saveFacts(data, facts)),
      { code: 'eligible-missing' },
    )
  })

  it('goes by the saved facts if no node answers', async () => {
    const draft = aDraft(TIMES)
    const facts = { election: draft.uuid, electionName: '', ...TIMES, registrars: [], exchanges: [] }
    // Only the saved facts lack the server's registrar.
    await assert.rejects(
      opening(draft, (_, data) => saveFacts(data, facts), true),
      { code: 'unknown-registrar' },
    )
  })

  it('fails for an election with spare codes', () =>
    assert.rejects(
      opening(aDraftWith({ provisions: { spares: 5 } }, TIMES)),
      /a registrar must make its codes/,
    ))
})
