/** Keeps `api/` from describing an old state as the present one. */
import type { HttpResponder } from '../../network/http/responses.ts'
import { NetworkError } from '../../network/network-error.ts'
import { API_CLIENT } from '../web-link/messages.ts'

/**
 * Refuses the queries of `api/` while the node is behind, so that `api/` answers 503. Other clients still get
 * their responses, because they compare the heights themselves.
 */
export function refuseApiWhileBehind(answer: HttpResponder, isBehind: () => boolean): HttpResponder {
  return (protocol, from, ...rest) => {
    if (from === API_CLIENT && isBehind()) throw new NetworkError('refused', 'this node is catching up')
    return answer(protocol, from, ...rest)
  }
}
