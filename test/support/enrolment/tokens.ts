import { fetchToken } from '../../../client/enrolment/requests.ts'

/** Fetches the token whose reference an enrolment server has put into this fragment. */
export function fetchTokenOf(desk: string, hash: string): Promise<string> {
  return fetchToken({ desk, reference: hash.slice(hash.lastIndexOf('.') + 1) })
}
