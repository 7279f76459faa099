/**
 * The single-step cases of tendermint-rs' model-based tests: who signed which header, what was trusted, what
 * time it was, and the verdict. An adapter makes our headers of them and signs them anew, since theirs are
 * encoded and signed as Tendermint's are. That is honest: all 41 cases have validators of equal power, as
 * ours have. What had to be decided:
 *
 * - Verdicts: SUCCESS is no refusal, NOT_ENOUGH_TRUST is `not-enough-trust`, INVALID is any other refusal.
 * - A quorum of ours is one less than "more than two thirds" in sets of three times something; a case where
 *   that matters would have exactly two thirds of such a set as signers. There is none, and the test says so.
 * - Signatures of others than the validators have no index in our certificates; here they have one beyond the
 *   set.
 * - A header directly above the trusted one gets that one as its parent, since their headers have none.
 * - Many invalid cases are so for several reasons; those that are named after a rule are tried again with
 *   everything else mended.
 * - Clocks there may not differ at all, here by MAX_DRIFT_MS: a second of theirs is longer than that here.
 */
import { strict as assert } from 'node:assert'
import { readFileSync } from 'node:fs'
import { type TrustedHead, toTrustedHead } from '../../../client/light/light-block.ts'
import { MAX_DRIFT_MS } from '../../../client/light/limits.ts'
import { verifyHeader } from '../../../client/light/verify-header.ts'
import type { SignedHeader } from '../../../client/types.ts'
import { quorum } from '../../../consensus/quorum.ts'
import { statementBytes } from '../../../consensus/statement.ts'
import { fromHex, toHex } from '../../../core/base/bytes.ts'
import { sha256 } from '../../../core/crypto/hash.ts'
import { blockId } from '../../../core/ledger/blocks/block.ts'
import { validatorsRoot } from '../../../core/ledger/state/state.ts'
import { keyOf, signAs } from '../../support/basics/parties.ts'

interface Step {
  readonly height: number
  /** Seconds. */
  readonly time: number
  /** Validators are numbers. */
  readonly validators: readonly number[]
  readonly nextValidators: readonly number[]
  readonly signers: readonly number[]
  readonly now: number
  readonly verdict: 'SUCCESS' | 'NOT_ENOUGH_TRUST' | 'INVALID'
}

interface Case {
  readonly name: string
  readonly trustingPeriod: number
  readonly initial: Pick<Step, 'height' | 'time' | 'nextValidators'>
  readonly steps: readonly Step[]
}

const { cases } = JSON.parse(
  readFileSync(new URL('../../vectors/light/tendermint-rs.json', import.meta.url), 'utf8'),
) as {
  readonly cases: readonly Case[]
}

const NETWORK = sha256('tendermint-rs')
const SECOND_MS = MAX_DRIFT_MS + 1
const nameOf = (validator: number): string => `validator ${validator}`
const keysOf = (validators: readonly number[]) => validators.map((one) => keyOf(nameOf(one)))

function signed(step: Step, trusted: TrustedHead): SignedHeader {
  const { height, time, validators, nextValidators, signers } = step
  const isAdjacent = height === trusted.height + 1
  const header = {
    networkId: NETWORK,
    height,
    time: time * SECOND_MS,
    parent: isAdjacent ? fromHex(trusted.blockId)! : sha256(`parent of ${height}`),
    transactionsRoot: sha256('transactions'),
    stateRoot: sha256(`state after ${height}`),
    validatorsRoot: validatorsRoot(keysOf(validators)),
    nextValidatorsRoot: validatorsRoot(keysOf(nextValidators)),
  }
  const id = toHex(blockId(header))
  const bytes = statementBytes(NETWORK, { kind: 'commit', height, round: 0, blockId: id })
  const foreign = signers.filter((one) => !validators.includes(one))
  const signatures = [...validators, ...foreign].flatMap((one, validator) =>
    signers.includes(one) ? [{ validator, signature: signAs(nameOf(one), bytes) }] : [],
  )
  const certificate = { height, round: 0, blockId: id, signatures }
  return { header, id, certificate, validators: keysOf(validators) }
}

describe('the cases of tendermint-rs for a step of a light client', () => {
  it('are all there, and in none does our quorum differ from theirs', () => {
    assert.equal(cases.length, 41)
    const steps = cases.flatMap((one) => one.steps)
    assert.equal(steps.length, 99)
    for (const { validators, signers } of steps) {
      const count = signers.filter((one) => validators.includes(one)).length
      if (validators.length === 0) continue
      assert.equal(count >= quorum(validators.length), 3 * count > 2 * validators.length)
    }
  })

  for (const one of cases) {
    const verdicts = one.steps.map(({ verdict }) => verdict.toLowerCase().replaceAll('_', ' '))
    it(`${one.name}: ${verdicts.join(', ')}`, () => {
      walk(one, (step, code) => {
        const verdict =
          code === 'ok' ? 'SUCCESS' : code === 'not-enough-trust' ? 'NOT_ENOUGH_TRUST' : 'INVALID'
        assert.equal(verdict, step.verdict, `height ${step.height}: ${code}`)
      })
    })
  }

  const reasons: Readonly<Record<string, string>> = {
    HeaderFromFuture: 'from-the-future',
    HeaderNotWithinTrustingPeriod: 'expired',
    NonMonotonicHeight: 'not-newer',
    LessThanTwoThirdsSign: 'no-quorum',
  }
  for (const [reason, code] of Object.entries(reasons))
    it(`named ${reason} are refused as ${code} when nothing else is wrong with them`, () => {
      const named = cases.filter(({ name }) => name.endsWith(`_Test${reason}`))
      assert.ok(named.length > 0)
      for (const one of named) {
        let last = ''
        walk(one, (_step, found) => (last = found), code !== 'no-quorum')
        assert.equal(last, code, one.name)
      }
    })
})

/**
 * Goes through a case's steps and tells what came of each. Where `isMended`, the invalid one has the
 * validators that were announced, and all of them sign: many cases are invalid for more than the reason that
 * they are named after.
 */
function walk(one: Case, tell: (step: Step, code: string) => void, isMended = false): void {
  let set = one.initial.nextValidators
  let trusted: TrustedHead = {
    networkId: NETWORK,
    height: one.initial.height,
    blockId: toHex(sha256('initial')),
    time: one.initial.time * SECOND_MS,
    validators: keysOf(set),
  }
  for (const step of one.steps) {
    const isInvalid = isMended && step.verdict === 'INVALID'
    const next = signed(isInvalid ? { ...step, validators: set, signers: set } : step, trusted)
    const timing = { now: step.now * SECOND_MS, trustingPeriodMs: one.trustingPeriod * SECOND_MS }
    const result = verifyHeader(trusted, next, timing)
    tell(step, result.ok ? 'ok' : result.error.code)
    if (!result.ok) continue
    set = step.nextValidators
    trusted = toTrustedHead({ ...next, nextValidators: keysOf(set) })
  }
}
