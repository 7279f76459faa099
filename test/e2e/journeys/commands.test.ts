import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { withColleagues } from '../../support/journeys/colleague.ts'
import { JOURNEYS, PLAIN_COMMANDS } from '../../support/journeys/journey.ts'

describe('each command', () => {
  it('is in a journey, unless it asks nothing, shows no progress, and ends by itself', function () {
    for (const name of Object.keys(JOURNEYS)) {
      const file = readFileSync(new URL(`${name}.test.ts`, import.meta.url), 'utf8')
      assert.match(file, new RegExp(String.raw`journey\(\s*'${name}'`))
    }
    return withColleagues(this, async (person, colleague) => {
      const listed = [...Object.values(JOURNEYS).flat(), ...PLAIN_COMMANDS]
      const found: string[] = []
      const groups = ['']
      for (const group of groups) {
        const help = await (group === '' ? person : colleague).runs(`psephos help ${group}`.trim())
        for (const [, name] of help.split(/^ {2}help /m)[0]!.matchAll(/^ {2}([a-z][a-z-]*) {2}/gm)) {
          const command = group + name
          if (listed.some((other) => other.startsWith(`${command} `))) groups.push(`${command} `)
          else found.push(command)
        }
      }
      assert.deepEqual(found.sort(), listed.sort(), 'list each command once in support/journey.ts')
    })
  })
})
