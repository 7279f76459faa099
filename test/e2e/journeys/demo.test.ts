import { strict as assert } from 'node:assert'
import { journey } from '../../support/journeys/journey.ts'

/** The demo ends with an error unless its result equals the choices of its voters. */
const QUESTIONS = [
  {
    question: 'Who?',
    lists: [
      { name: 'Greens', candidates: ['Ada', 'Bo'] },
      { name: 'Reds', candidates: ['Cy'] },
    ],
  },
  { question: 'Which tree?', answers: ['Lime', 'Plane', 'Oak'], method: 'instant-runoff' },
  {
    question: 'Which bench?',
    answers: ['Wood', 'Stone'],
    method: 'majority-judgment',
    grades: ['Good', 'Poor'],
  },
]

describe('the demo and the desk', () => {
  journey('demo', 'serve their pages until Ctrl+C, and the demo leaves nothing behind', async (visitor) => {
    const { terminal } = visitor
    visitor.computer.write('election.json', JSON.stringify(QUESTIONS))
    terminal.type('psephos demo --open --validators 1 --voters 3 --minutes 60 --election election.json')
    const link = await visitor.sees(/your voting code: (http\S+) Watch/)
    assert.ok((await fetch(link)).ok)
    for (const { question } of QUESTIONS) await visitor.sees(question)
    // On a slow machine, the demo warns and repeats its election with more time.
    assert.doesNotMatch(await terminal.interrupt(), /^(?:warning: (?!the time ran out)|error: )/m)
    await assert.rejects(fetch(link))
    assert.doesNotMatch(await visitor.runs('ls . "$TMPDIR"'), /demo/)

    terminal.type(visitor.looksUp('clerks', 'psephos desk'))
    const address = await visitor.sees(/secret: (http\S+) \S/)
    assert.ok((await fetch(address, { redirect: 'manual' })).status < 400)
    await terminal.interrupt()
    await assert.rejects(fetch(address))
  })
})
