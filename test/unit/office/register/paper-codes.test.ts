/** Files with the codes that voters' telephones show at a polling station. */
import { strict as assert } from 'node:assert'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { openPaperFile } from '../../../../apps/cli/roll/strike.ts'
import type { PaperVoter } from '../../../../apps/office/register/turnout/paper-voters.ts'
import { toHex } from '../../../../core/base/bytes.ts'
import { credentialSecret, publicCredential } from '../../../../core/election/voters/credentials.ts'
import { createPaperCode, paperCodeText } from '../../../../core/election/voters/paper-code.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'
import { seeded } from '../../../support/election/builders.ts'

const UUID = 'WnyhTPYF4WmyKH'
const OTHER = 'odwGo8izwpBm4A'
const ADA = 'AAAAA-BBBBBB-CCCCC-DDDDDD'
const BEN = 'EEEEE-FFFFFF-GGGGG-HHHHHH'

const codeOf = (credential: string, station = 'Town hall', uuid = UUID, seed = 'a code'): string =>
  paperCodeText(createPaperCode(uuid, station, credential, seeded(seed)))

/** Reads a file with these lines. */
const read = (lines: readonly string[], station?: string): Promise<readonly PaperVoter[]> =>
  inTemporaryDirectory(async (directory) => {
    const file = join(directory, 'codes.txt')
    await writeFile(file, lines.map((line) => `${line}\n`).join(''))
    const { findVoters } = await openPaperFile(
      UUID,
      file,
      { station },
      { show() {}, include() {}, confirms: async () => true, warn: assert.fail },
    )
    return (await findVoters([], {})).voters
  })

describe('a list of voters on paper with codes of telephones', () => {
  it('names the credentials that their owners gave up at this station, each once', async () => {
    const voters = await read(
      [codeOf(ADA), codeOf(BEN), codeOf(ADA, 'Town hall', UUID, 'shown again')],
      'town  HALL',
    )
    assert.deepEqual(
      voters.map(({ credential }) => credential),
      [ADA, BEN].map((credential) => publicCredential(credentialSecret(UUID, credential))),
    )
  })

  it('is refused with the line of a code that is damaged, for another station or election, or no code at all', async () => {
    for (const [wrong, fault] of [
      [codeOf(BEN, 'The school'), /line 2: .*not made for polling station "Town hall"/],
      [codeOf(BEN, 'Town hall', OTHER), /line 2: .*for election odwGo8izwpBm4A/],
      [codeOf(BEN).slice(0, -3), /line 2: the code is damaged/],
      // The voter chooses what the scanner reads, and every public credential is on the board.
      [toHex(publicCredential(credentialSecret(UUID, BEN))), /line 2: this is not the code of a voter/],
      ['Ben', /line 2: this is not the code of a voter/],
    ] as const)
      await assert.rejects(read([codeOf(ADA), wrong], 'Town hall'), {
        code: 'paper-code-invalid',
        message: fault,
      })
  })

  it('needs the name of the station', () =>
    assert.rejects(read([codeOf(ADA)]), { code: 'paper-code-invalid', remedy: 'name-station' }))
})
