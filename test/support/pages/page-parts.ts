/** Stand-ins for the parts of a browser that the voters' page uses. */
import { openKeys } from '../../../apps/pages/vote/enrolment/keys.ts'

/** Opens a voter's keys in a new storage in memory. */
export function memoryKeys(): ReturnType<typeof openKeys> {
  const store = new Map<string, string>()
  return openKeys(() => ({ getItem: store.get.bind(store), setItem: store.set.bind(store) }) as never)
}

/** Gives the tests of a suite a document whose elements show their content in JSON. */
export function withDocument(): void {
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
}
