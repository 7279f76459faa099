/** `psephos records` against peers on real connections, whose chain is the test's. */

import { strict as assert } from 'node:assert'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { toBase64, toHex } from '../../../core/base/bytes.ts'
import { genesisFile } from '../../../core/ledger/genesis.ts'
import { inTemporaryDirectory } from '../../support/basics/temporary-directory.ts'
import { certify, hexBytes, type PeerLies, viewOf } from '../../support/client/certified-peers.ts'
import { peersOfCommands } from '../../support/client/web-peers.ts'
import { assertFails, assertShows } from '../../support/doors/outcomes.ts'
import { aTalliedStage, type CeremonyStage } from '../../support/ledger/ceremony-stage.ts'
import { privateKeyOf } from '../../support/ledger/ledger-builders.ts'
import { type CommandRun, runCommand } from '../../support/processes/command-line.ts'

interface Office {
  readonly run: (...args: readonly string[]) => Promise<CommandRun>
  readonly path: (name: string) => string
}

/** Commands in a network of two peers that have this election. */
function inOffice(
  { chain }: CeremonyStage,
  use: (office: Office) => Promise<void>,
  lies: PeerLies = {},
): Promise<void> {
  return inTemporaryDirectory(async (directory) => {
    const { networkId } = chain
    const path = (name: string): string => join(directory, name)
    writeFileSync(path('genesis.json'), genesisFile(chain.genesis))
    const view = viewOf(chain)
    const peers = await peersOfCommands(networkId, () => view, lies)
    const network = ['--genesis', path('genesis.json'), ...peers.options]
    try {
      await use({ run: (...args) => runCommand([...args, ...network]), path })
    } finally {
      await peers.stop()
    }
  })
}

describe('psephos records', () => {
  let tallied: CeremonyStage
  before(() => {
    tallied = aTalliedStage()
  })

  it('prints who did what, when, in which block, by which transaction, and who certified it', () =>
    inOffice(tallied, async ({ run }) => {
      const { exitCode, stdout, stderr } = await run('records', tallied.draft.uuid)
      assert.equal(exitCode, 0, stderr)
      const lines = stdout.split('\n')
      assertShows(lines[0] ?? '', 'The bridge', 'tallied')
      const first = lines.findIndex((line) => line.includes('  block '))
      assert.equal(
        lines[first]?.replace(/^[-\d]{10} [:\d]{8}/, 'TIME'),
        'TIME  block 1  administrator 1 (administrator) drafted the election, and so fixed everything about it',
      )
      assertShows(stdout, 'block 31 trustee 2')
      assertShows(stdout, 'court (trustee)')
      assertShows(stdout, 'validator 1, validator 2')
    }))

  it('gives programs the same, with header and certificate of each block', () =>
    inOffice(tallied, async ({ run }) => {
      const { stdout } = await run('records', tallied.draft.uuid, '--json')
      const { ok, acts, blocks } = JSON.parse(stdout) as {
        readonly ok: boolean
        readonly acts: readonly Readonly<Record<string, unknown>>[]
        readonly blocks: readonly {
          readonly height: number
          readonly header: string
          readonly certificate: string
        }[]
      }
      assert.ok(ok)
      assert.deepEqual(Object.keys(acts[0] ?? {}), ['kind', 'text', 'by', 'height', 'transaction', 'time'])
      const { chain } = tallied
      for (const { height, header, certificate } of blocks) {
        const head = certify(chain, chain.blocks[height - 1]!.header)
        assert.deepEqual([header, certificate], [toBase64(head.header), toBase64(head.certificate)])
      }
    }))

  it('T25 fails where peers leave out an act', () =>
    inOffice(
      tallied,
      async ({ run }) => {
        const { exitCode, stderr } = await run('records', tallied.draft.uuid)
        assert.equal(exitCode, 1)
        assertFails(stderr, 'records-incomplete', 'trustee 3')
      },
      { acts: (heights) => heights.slice(0, -1) },
    ))

  it('writes a report with the figures of `election result`, once, and T38 with no secret and no ballot in any form', () =>
    inOffice(tallied, async ({ run, path }) => {
      const { uuid } = tallied.draft
      const written = await run('records', uuid, '--html', path('report.html'), '--json')
      assert.equal(written.exitCode, 0, written.stderr)
      const page = readFileSync(path('report.html'), 'utf8')
      const { result } = JSON.parse((await run('election', 'result', uuid, '--json')).stdout) as {
        readonly result: readonly (readonly number[])[]
      }
      const counts = [...page.matchAll(/data-column="Votes">(\d+)<\/td>/g)].map((match) => Number(match[1]))
      assert.deepEqual([counts], result)
      const texts = [page, written.stdout, (await run('records', uuid)).stdout]
      for (const hidden of hiddenIn(tallied)) assert.ok(!texts.some((text) => text.includes(hidden)), hidden)
      const again = await run('records', uuid, '--html', path('report.html'))
      assertFails(again, 'file-exists')
    }))
})

/** Ballots, their voters, and the keys of all offices, as they would be written. */
function hiddenIn({ chain }: CeremonyStage): readonly string[] {
  const ballots = [...chain.ballots].flatMap(([id, { credential }]) => [hexBytes(id), credential])
  const offices = [
    'administrator 1',
    'registrar 1',
    'registrar 2',
    'trustee 1',
    'trustee 3',
    'court',
    'validator 1',
  ]
  return [...ballots, ...offices.map(privateKeyOf)].flatMap((bytes) => [toHex(bytes), toBase64(bytes)])
}
