/** What commands say about an election whose count is on hold. */

import assert from 'node:assert/strict'
import type { ElectionSeries } from '../../../core/election/rules/provisions.ts'
import { memberUuid, seriesId } from '../../../core/ledger/record/series.ts'
import { answersFile } from '../../support/basics/answers-file.ts'
import { withChainCommands } from '../../support/client/chain-commands.ts'
import { ADA, COPY, openWithCodes, withCodes } from '../../support/client/voters-with-codes.ts'
import { assertShows, withFields } from '../../support/doors/outcomes.ts'
import { atSecond, RANGE } from '../../support/ledger/changes.ts'
import { aChainOfVersion, aDraft, extend, keyOf, recordOf } from '../../support/ledger/ledger-builders.ts'

const provisions = { closing: RANGE, oneBallot: true } as const

describe('commands during a hold of protocol version 4', () => {
  it('show it for each ballot paper, and put the status beside the phase in JSON', async () => {
    const chain = aChainOfVersion(4)
    const series: ElectionSeries = {
      kind: 'papers',
      name: 'Voting day',
      nonce: COPY,
      papers: ['Mayor', 'Council'],
    }
    const id = seriesId(chain.networkId, keyOf('administrator 1'), aDraft(), series)
    for (const [number, name] of series.papers.entries())
      withCodes(chain, { series, provisions }, { uuid: memberUuid(id, number), name })
    const uuid = memberUuid(id, 0)
    extend(chain, [], recordOf(chain, uuid).draft.opensAt)
    extend(chain, [], atSecond(100))
    await withChainCommands(chain, async ({ run }) => {
      assertShows((await run('election', 'show', id)).stdout, '0 of 3')
      for (const command of [
        'election list',
        `election show ${id}`,
        `election show ${uuid}`,
        `records ${uuid}`,
      ]) {
        const { stdout } = await run(...command.split(' '), '--json')
        assertShows(stdout, withFields({ phase: 'open', status: 'on-hold' }))
      }
    })
  })

  it('do not tell a voter how to vote', async () => {
    const chain = aChainOfVersion(4)
    const uuid = openWithCodes(chain, { provisions })
    extend(chain, [], atSecond(100))
    await withChainCommands(chain, async ({ run, write }) => {
      const { stderr } = await run(
        'vote',
        uuid,
        '--credential',
        write('code', ADA),
        '--answers',
        answersFile('[[1,0]]'),
      )
      assert.match(stderr, /on hold/)
      assert.doesNotMatch(stderr, /You can cast/)
    })
  })
})
