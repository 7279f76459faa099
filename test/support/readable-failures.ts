/**
 * A plugin of mocha for parallel runs. A worker sends its failures as JSON, which cannot hold a `bigint`, and
 * the run would then report an error that names no test. So a worker sends the compared values as text.
 * It also names a failure at once, because mocha prints the details only at the end of the run.
 */
import { inspect } from 'node:util'

export const mochaHooks: Mocha.RootHookObject = {
  afterEach(this: Mocha.Context): void {
    const error = this.currentTest?.err
    if (process.send === undefined || error === undefined) return
    process.stderr.write(`\nFAILED ${this.currentTest?.file}: ${this.currentTest?.title}\n`)

    if (!('actual' in error && 'expected' in error)) return
    const text = (value: unknown): string =>
      typeof value === 'string' ? value : inspect(value, { depth: 8 })
    Object.assign(error, { actual: text(error.actual), expected: text(error.expected) })
  },
}
