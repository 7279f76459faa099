import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { createTestnet } from '../../../../apps/cli/founding/testnet.ts'
import { settingsPath } from '../../../../node/home/home.ts'
import { checkSettings, parseSettings } from '../../../../node/home/settings.ts'
import { inTemporaryDirectory } from '../../../support/basics/temporary-directory.ts'

const OWN = 'pages:\n  listen: 127.0.0.1:8080\n'

for (const validators of [1, 3])
  describe(`node.yaml from a testnet of ${validators}`, () => {
    let written = ''
    before(() =>
      inTemporaryDirectory(async (directory) => {
        const { nodes } = await createTestnet(directory, {
          name: 'Town',
          validators,
          registrars: 1,
          basePort: 7000,
          pages: true,
        })
        written = readFileSync(settingsPath(nodes[0]!.home), 'utf8')
      }),
    )

    it('takes appended pages instead of its own', () => {
      const before = parseSettings(written, 'node.yaml')
      assert.equal(before.pages?.hosts?.length, validators - 1)
      for (const text of [
        written + OWN,
        `${written}\n# Mine\n"pages": {"listen": "127.0.0.1:8080"}`,
        (written + OWN).replaceAll('\n', '\r\n'),
      ])
        assert.deepEqual(parseSettings(text, 'node.yaml'), { ...before, pages: { listen: '127.0.0.1:8080' } })
    })

    it('names the line of a fault in appended pages', () => {
      const [fault] = checkSettings(`${written}trusteeMinVoters: 3\n${OWN}  colour: red\n`).faults
      assert.deepEqual([fault?.setting, fault?.line], ['pages.colour', written.split('\n').length + 3])
    })

    it('is refused if it repeats another key, or pages that a person has written or extended', () => {
      for (const more of [
        `${OWN}name: Other\n`,
        OWN + OWN,
        `${OWN}  listen: 127.0.0.1:8081\n`,
        `\n# Mine\n  office: { name: Hall }\n${OWN}`,
      ])
        assert.match(checkSettings(written + more).faults[0]?.reason ?? '', /given twice/, more)
    })
  })
