/**
 * The components of the desk's pages. `test/browser/desk/pages.test.ts` checks the page of examples with axe.
 */
import { strict as assert } from 'node:assert'
import { attributesOf, facts, list, stack } from '../../../apps/desk/pages/frame/components.ts'
import { examplesPage } from '../../support/desk/examples-page.ts'
import { htmlErrors } from '../../support/desk/html.ts'
import { assertLacks } from '../../support/desk/shows.ts'

describe('the components of the desk', () => {
  it('make a valid page', async () => {
    assert.deepEqual(await htmlErrors(await examplesPage('en', 'An example')), [])
  })

  it('are found invalid for a fault in the last of many rows', async () => {
    const row = (i: number): string => `<li><label for="a${i}">A</label><input id="a${i}" type="text"></li>`
    const rulesWith = async (last: string): Promise<readonly (string | undefined)[]> => {
      const rows = `<ul>${[1, 2, 3, 4].map(row).join('')}${last}</ul>`
      const faults = await htmlErrors(
        (await examplesPage('en', 'An example')).replace('</main>', `${rows}</main>`),
      )
      return faults.map((fault) => / ([\w-]+):/.exec(fault)?.[1])
    }
    assert.deepEqual(await rulesWith(row(5)), [])
    assert.ok((await rulesWith(row(4))).includes('no-dup-id'))
    assert.ok((await rulesWith(row(5).replace('a5', 'a6'))).includes('no-missing-references'))
    assert.ok((await rulesWith(row(5).replace('</label>', ''))).includes('close-order'))
    assert.ok((await rulesWith(row(5).replace('>A<', '><'))).includes('input-missing-label'))
  })

  it('escape every text', async () => {
    assertLacks(await examplesPage('en', '"><hostile>'), '<hostile', '""')
  })

  it('leave out what is false or undefined, but not the number 0', () => {
    assert.equal(stack(['a', false, [undefined, 0]]).text, 'a\n0')
    assert.equal(list([false, 0, undefined]).text, '<ul><li>0</li></ul>')
    assert.equal(facts([false, ['a', 0]]).text, '<dl class="facts"><div><dt>a</dt><dd>0</dd></div></dl>')
    assert.equal(attributesOf({ a: false, b: undefined, c: true, d: 0 }).text, ' c d="0"')
  })
})
