import assert from 'node:assert/strict'
import { TEXTS } from '../../../../apps/locales/compiled/vote.ts'
import { writeTime } from '../../../../apps/pages/parts/times.ts'
import { drawOpening, drawStart } from '../../../../apps/pages/vote/screens/start.ts'
import type { VoterSession } from '../../../../apps/pages/vote/session.ts'

/** The voter has opened the link in a key file. The device has the key `stored`, if any. */
function aVisit(phase: string, stored?: string, hasServers = true): VoterSession {
  return {
    election: { uuid: 'E', name: 'N', description: '', phase, opensAt: 0, closesAt: 1 },
    enrolments: { hasServers },
    enrolment: { start: () => undefined, end: () => undefined, voting: () => ({ code: stored }) },
    memory: { typed: 'from the file', isFromLink: true },
    ownBallots: { of: () => undefined },
    texts: () => TEXTS,
    language: () => 'en',
    time: (at: number) => writeTime('en', at),
  } as unknown as VoterSession
}

describe('a voter who has logged in and has no letter', () => {
  const hasNavigator = 'navigator' in globalThis
  before(() => {
    if (!hasNavigator) Object.assign(globalThis, { navigator: { languages: ['en'] } })
    const createElement = (): object => {
      const content: unknown[] = []
      const add = (...parts: unknown[]): unknown => content.push(...parts)
      return { content, setAttribute: add, append: add, addEventListener: () => {} }
    }
    Object.assign(globalThis, { document: { createElement }, location: { search: '' } })
  })
  after(() => {
    for (const name of ['document', 'location']) Reflect.deleteProperty(globalThis, name)
    if (!hasNavigator) Reflect.deleteProperty(globalThis, 'navigator')
  })

  it('is not asked for a letter while the page loads, unlike the voters of a site without servers', () => {
    assert.doesNotMatch(JSON.stringify(drawOpening(aVisit('draft'))), /letter/)
    assert.match(JSON.stringify(drawOpening(aVisit('draft', undefined, false))), /letter/)
  })

  it('is not asked for a letter before the vote, when the servers have been shut down', () => {
    assert.doesNotMatch(JSON.stringify(drawStart(aVisit('frozen'))), /letter/)
  })

  it("is not asked for a letter on a device with another voter's key", () => {
    assert.doesNotMatch(JSON.stringify(drawStart(aVisit('open', 'other'))), /letter/)
  })
})
