/** The sentences that say who can decrypt, as the desk writes them. */

import { strict as assert } from 'node:assert'
import { custodySection } from '../../../apps/desk/pages/elections/custody.ts'
import type { DeskPageRequest } from '../../../apps/desk/pages/page.ts'
import { loadTexts as custodyTexts } from '../../../apps/locales/compiled/custody.ts'
import { TEXTS } from '../../../apps/locales/compiled/desk.ts'
import { custodyHtml } from '../../../apps/office/documents/report/custody.ts'
import { foundersOf } from '../../../apps/office/network/party-names.ts'
import { custodyLocale } from '../../../apps/pages/parts/custody-locale.ts'
import { custodyOf } from '../../../client/custody/holders.ts'
import { certifiedGenesis } from '../../../client/queries/offices.ts'
import { aChain, aDraft, aGenesis, aTrustee } from '../../support/ledger/ledger-builders.ts'

async function inArabic(name: string): Promise<string> {
  const offices = certifiedGenesis(aGenesis({}), { amendments: [], height: 1, time: 0 })
  const draft = aDraft({ mandatoryTrustees: [aTrustee(name)], trustees: [], trusteeThreshold: 0 })
  const words = custodyLocale('ar', await custodyTexts('ar'))
  return custodyHtml(custodyOf({ record: { draft } }, offices), words).text
}

describe('what a registrar reads before signing', () => {
  it('has the order in which answers win ties', async () => {
    const extra = '{"type":"PreferentialVoting","method":"Schulze","tieOrder":[1,0]}'
    const questions = [
      { type: 'NonHomomorphic', question: 'Who?', answers: ['A', 'B\u2069'], extra } as const,
    ]
    const network = { knownOffices: async () => foundersOf(aChain()) }
    const visit = { texts: TEXTS, network } as unknown as DeskPageRequest
    const { text } = await custodySection(visit, { record: { draft: aDraft({ questions }) } })
    assert.match(text, /first in this order wins: <bdi>B<\/bdi>, <bdi>A<\/bdi>\./)
  })
})

describe("the trustees' names at a desk in Arabic", () => {
  it('are isolated by tags, and have no signs of damage around them', async () => {
    const text = await inArabic('Town hall')
    assert.match(text, /<bdi>Town hall<\/bdi>/)
    assert.doesNotMatch(text, /\ufffd/)
  })

  it('cannot end their own isolation', async () => {
    assert.match(await inArabic('Town\u2069hall'), /<bdi>Town.hall<\/bdi>/)
  })
})
