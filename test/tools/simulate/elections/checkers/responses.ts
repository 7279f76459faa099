/** Status, metrics and the API answer, whatever the chain contains. */
import type { CreateElectionChecker, Final } from '../types.ts'

/** Maximum elections whose own addresses are asked. */
const MAX_ASKED = 6

export const responses: CreateElectionChecker = ({ ask, fail }) => {
  const demand = async (addresses: readonly string[]): Promise<void> => {
    for (const address of addresses) {
      const { status, body } = await ask(address).catch((error: unknown) => ({
        status: 500,
        body: String(error),
      }))
      if (status !== 200) fail(`${address} answers with status ${status}: ${body.trim()}`)
    }
  }
  const addressesOf = ({ elections }: Final): readonly string[] =>
    elections.slice(0, MAX_ASKED).flatMap(({ record: { draft, phase } }) => {
      const endings = phase === 'tallied' ? ['.json', '/result.json'] : ['.json']
      return endings.map((ending) => `/api/elections/${draft.uuid}${ending}`)
    })
  return {
    block: ({ transactions }) => demand(transactions.length === 0 ? [] : ['/status']),
    end: (last) => demand(['/status', '/metrics', '/api/elections.json', ...addressesOf(last)]),
  }
}
