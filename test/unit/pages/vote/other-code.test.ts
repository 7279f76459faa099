import assert from 'node:assert/strict'
import { TEXTS } from '../../../../apps/locales/compiled/vote-enrolment.ts'
import type { VoterKey } from '../../../../apps/pages/vote/enrolment/keys.ts'
import { chooseReadyText } from '../../../../apps/pages/vote/enrolment/screens/voting.ts'
import type { EnrolmentState } from '../../../../apps/pages/vote/enrolment/state.ts'
import { admit } from '../../../../apps/pages/vote/screens/code.ts'
import { emptyMemory, type VoterSession } from '../../../../apps/pages/vote/session.ts'

describe("the voters' page, when the next voter starts with another code", () => {
  it('forgets the choices and the ballot of the voter before', async () => {
    const earlier = { ...emptyMemory(), typed: 'first', choices: [{}], prepared: Promise.resolve({}) }
    const session = { memory: earlier, frame: { show: () => undefined } } as unknown as VoterSession
    await admit(session, 'first')
    assert.equal(session.memory, earlier)
    await admit(session, 'second')
    assert.deepEqual(session.memory, { ...emptyMemory(), typed: 'second' })
  })
})

describe("the voters' page, when it finds the key of an unfinished log-in on the roll", () => {
  it('warns that the key may stand under another name', () => {
    const state = { texts: () => TEXTS } as EnrolmentState
    const said = [{ isFound: true }, {}].map((key) => chooseReadyText(state, key as VoterKey))
    assert.deepEqual(said, [TEXTS.foundKey, TEXTS.ready])
  })
})
