/** The page that verifies and opens envelopes for `return-codes.page.*`. */
import { parseOpeningText } from '../../../client/voting/opening-text.ts'
import { fromBase64 } from '../../../core/base/bytes.ts'
import { unwrap } from '../../../core/base/result.ts'
import { loadArithmetic } from '../../../core/crypto/points.ts'
import { loadSecrets } from '../../../core/crypto/secrets.ts'
import { openEnvelopes, verifyEnvelopes } from '../../../core/election/return-codes/envelopes.ts'
import { parseElection } from '../../../core/election/setup/election.ts'

/** The election's JSON, a ballot's opening, and in base64 the key's coefficients and the trustees' answers. */
export interface ReturnCodeInputs {
  readonly networkId: string
  readonly election: string
  readonly opening: string
  readonly coefficients: readonly string[]
  readonly answers: readonly string[]
}

export interface EnvelopesPage {
  load(): Promise<void>
  /** Verifies and opens the answers, and returns the digits. */
  open(received: ReturnCodeInputs): Promise<string>
}

const bytesOf = (text: string): Uint8Array => fromBase64(text)!

const page: EnvelopesPage = {
  load: async () => void (await Promise.all([loadSecrets(), loadArithmetic()])),
  open: async (received) => {
    const election = unwrap(parseElection(received.election))
    // A page does not read the encrypted shares, but only counts them.
    const shares = received.answers.map(() => 0n)
    const key = { coefficients: received.coefficients.map(bytesOf), ephemeral: new Uint8Array(), shares }
    const { ballot, opening } = parseOpeningText(election, received.opening)!
    const asked = { networkId: bytesOf(received.networkId), election, ballot, key }
    const verified = received.answers.map((answer) => unwrap(verifyEnvelopes(asked, bytesOf(answer))))
    return openEnvelopes(asked, verified, opening).join()
  },
}
Object.assign(globalThis, { page })
