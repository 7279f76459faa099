/** An election with statements, pictures and a document of the largest size, on real daemons. */
import { strict as assert } from 'node:assert'
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_DOCUMENT_BYTES } from '../../core/election/rules/limits.ts'
import { byDepth } from '../support/basics/depth.ts'
import { MAX_WAIT_MS } from '../support/basics/max-wait.ts'
import { withDirectoryAndClock } from '../support/basics/shifted-clock.ts'
import { aCouncil, aDocument, aPublishedPortrait, saveCouncilFiles } from '../support/ledger/appearance.ts'
import { officialRejections } from '../support/processes/official-tool.ts'
import { reservePorts } from '../support/processes/ports.ts'
import { HERE, psephosJson, requireBuild, startNode, until } from '../support/processes/processes.ts'
import { aRoll, aTownHere, draft, skipToClosing, statusOf, untilFrozen } from '../support/processes/town.ts'
import { requireBeleniosTool } from '../support/programs/belenios-tool.ts'
import { ROOT } from '../support/source/source-files.ts'

const CANDIDATES = byDepth(3, 30)

describe('an election with files', () => {
  before(requireBuild)

  it('reaches a node that starts later, and has an archive that the official tool accepts', function () {
    requireBeleniosTool(this)
    return withDirectoryAndClock(async (directory, skipTo) => {
      const town = await aTownHere(join(directory, 'town'), 1)
      const path = (name: string): string => join(town.directory, name)
      try {
        const [council, document] = [aCouncil(CANDIDATES), aDocument(MAX_DOCUMENT_BYTES)]
        saveCouncilFiles(council, town.directory)
        writeFileSync(path('Notice.pdf'), document)
        // This picture needs the thread that converts it.
        copyFileSync(join(ROOT, 'test/fixtures/pictures/turned-6.jpg'), path('1.jpg'))
        const uuid = await draft(town, {
          name: 'Council',
          opensAt: '+1h',
          closesAt: '+2h',
          ...council.fields,
        })
        const { credentials } = await aRoll(town, uuid, 3)
        await untilFrozen(town, uuid)
        const { opensAt } = (await town.client.election(uuid)).record.draft
        skipTo(opensAt)
        await town.client.waitFor(uuid, ({ phase }) => phase === 'open', MAX_WAIT_MS)
        await town.client.vote(
          uuid,
          credentials[0]!,
          [
            Array(1 + CANDIDATES)
              .fill(0)
              .with(2, 1),
          ],
          MAX_WAIT_MS,
        )
        await skipToClosing(town, uuid, skipTo)
        const { height } = await town.client.waitFor(uuid, ({ phase }) => phase === 'tallied', MAX_WAIT_MS)
        const copy = path('copy')
        const listen = `/ip4/127.0.0.1/tcp/${await reservePorts(1)}`
        town.nodes.set(
          1,
          await startNode(copy, ['--observe', '--genesis', town.genesis, '--listen', listen], HERE),
        )
        const { addresses } = await until('the late node has the result and its history', async () => {
          const status = await statusOf(copy)
          const isWhole = !status.history?.missingBlocks && !status.history?.missingElections
          return status.height >= height && isWhole ? status : undefined
        })
        await town.kill(0)
        const late = ['--genesis', town.genesis, '--peer', addresses[0]!]
        for (const command of ['verify', 'records']) await psephosJson([command, uuid, ...late])
        await psephosJson(['export', uuid, '--out', path('council.bel'), ...late])
        assert.ok(readFileSync(path('council.files/question-1.pdf')).equals(document))
        const portrait = readFileSync(path(`council.files/question-1-answer-${CANDIDATES}.jpg`))
        assert.ok(portrait.equals(aPublishedPortrait(CANDIDATES - 1)))
        assert.deepEqual(officialRejections(readFileSync(path('council.bel')), uuid), [])
      } finally {
        await town.close()
      }
    })
  })
})
