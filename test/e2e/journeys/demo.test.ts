import { strict as assert } from 'node:assert'
import { journey } from '../../support/journeys/journey.ts'

describe('the demo and the desk', () => {
  journey('demo', 'serve their pages until Ctrl+C, and the demo leaves nothing behind', async (visitor) => {
    const { terminal } = visitor
    terminal.type('psephos demo --open --validators 1 --voters 2 --minutes 60')
    const link = await visitor.sees(/your voting code: (http\S+) Watch/)
    assert.ok((await fetch(link)).ok)
    await terminal.interrupt()
    await assert.rejects(fetch(link))
    assert.doesNotMatch(await visitor.runs('ls . "$TMPDIR"'), /demo/)

    terminal.type(visitor.looksUp('clerks', 'psephos desk'))
    const address = await visitor.sees(/secret: (http\S+) \S/)
    assert.ok((await fetch(address, { redirect: 'manual' })).status < 400)
    await terminal.interrupt()
    await assert.rejects(fetch(address))
  })
})
