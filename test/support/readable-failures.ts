/**
 * A plugin of mocha for parallel runs. A worker sends its failures as JSON, which cannot hold a `bigint`, and
 * the run would then report an error that names no test. So a worker sends the compared values as text.
 */
import { inspect } from 'node:util'

export const mochaHooks: Mocha.RootHookObject = {
  afterEach(this: Mocha.Context): void {
    const error = this.currentTest?.err
    if (process.send === undefined || error === undefined || !('actual' in error && 'expected' in error))
      return
    const text = (value: unknown): string =>
      typeof value === 'string' ? value : inspect(value, { depth: 8 })
    Object.assign(error, { actual: text(error.actual), expected: text(error.expected) })
  },
}
