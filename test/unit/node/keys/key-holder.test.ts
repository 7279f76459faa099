import assert from 'node:assert/strict'
import { reachedBytes } from '../../../../consensus/height-attestation.ts'
import { MAX_ROUND } from '../../../../consensus/limits.ts'
import { statementBytes } from '../../../../consensus/statement.ts'
import type { Statement } from '../../../../consensus/types.ts'
import { unwrap } from '../../../../core/base/result.ts'
import { sha256 } from '../../../../core/crypto/hash.ts'
import { publicKeyOf, verifySignature } from '../../../../core/crypto/signatures.ts'
import { signTransaction } from '../../../../core/ledger/transactions/sign.ts'
import { OperatorConsent } from '../../../../node/home/consent.ts'
import { dataPaths } from '../../../../node/home/home.ts'
import { markHomeRestored } from '../../../../node/home/marks.ts'
import type { Signing } from '../../../../node/keys/key-holder.ts'
import { createLocalKeyHolder } from '../../../../node/keys/local-key-holder.ts'
import { decodeUnlockedKeys, encodeUnlockedKeys } from '../../../../node/keys/unlocked-keys.ts'
import { createMemoryLastSigned } from '../../../../storage/last-signed.ts'
import { createMemoryFiles } from '../../../../storage/memory-files.ts'
import type { DurableFiles } from '../../../../storage/types.ts'
import { saveWal } from '../../../../storage/wal.ts'
import { privateKeyOf } from '../../../support/basics/parties.ts'

const HOME = { directory: 'home', networkId: sha256('network') }
const KEYS = { network: privateKeyOf('network'), validator: privateKeyOf('validator') }
const OWN = publicKeyOf(KEYS.validator)
const NONCE = sha256('nonce')

const prepare = (height: number, block = 'aa'): Statement => ({
  kind: 'prepare',
  height,
  round: 0,
  blockId: block.repeat(32),
})
const barrierAt = (height: number) => ({ height, round: MAX_ROUND, step: 3 })

async function codeOf(signing: Signing<unknown>): Promise<string> {
  const response = await signing
  return response.ok ? 'signed' : response.error.code
}

/** Opens the holder as a validator does: with keys from the pipe, and with the record in these files. */
async function open(files: DurableFiles) {
  const { keyHolder, recovery } = await decodeUnlockedKeys(encodeUnlockedKeys(KEYS)).openPorts(HOME, 0, files)
  return { holder: keyHolder, recovery: recovery! }
}

/** Returns the files of a home that has signed a prepare at height 9, and the signature. */
async function aHomeThatSigned() {
  const files = createMemoryFiles()
  const { holder } = await open(files)
  await saveWal(dataPaths('home').journal, 9, [], files)
  const signature = unwrap(await holder.signStatement(OWN, prepare(9)))
  return { files, holder, signature }
}

describe('the key holder', () => {
  it('repeats a vote, and refuses a conflicting or earlier one, also after it was reopened', async () => {
    const { files, holder: first, signature } = await aHomeThatSigned()
    assert.ok(verifySignature(statementBytes(HOME.networkId, prepare(9)), signature, OWN))

    for (const holder of [first, (await open(files)).holder]) {
      assert.equal(await codeOf(holder.signStatement(OWN, prepare(9, 'bb'))), 'conflicting-statement')
      assert.equal(await codeOf(holder.signStatement(OWN, prepare(8))), 'slot-regression')
      assert.deepEqual(unwrap(await holder.signStatement(OWN, prepare(9))), signature)
      assert.deepEqual([prepare(9), prepare(9, 'bb'), prepare(10)].map(holder.mayHaveSigned), [
        true,
        false,
        false,
      ])
    }
  })

  it('T31 commits only the block that it has prepared in a round', async () => {
    const { holder } = await open((await aHomeThatSigned()).files)
    const commit = (block?: string) => ({ ...prepare(9, block), kind: 'commit' }) as Statement
    assert.equal(await codeOf(holder.signStatement(OWN, commit('bb'))), 'conflicting-statement')
    assert.equal(await codeOf(holder.signStatement(OWN, commit())), 'signed')
    assert.equal(await codeOf(holder.signStatement(OWN, { ...commit('bb'), round: 1 })), 'signed')
  })

  it('signs only the first of two conflicting votes that arrive together', async () => {
    const { holder } = await open(createMemoryFiles())
    const codes = ['aa', 'bb'].map((block) => codeOf(holder.signStatement(OWN, prepare(1, block))))
    assert.deepEqual(await Promise.all(codes), ['signed', 'conflicting-statement'])
  })

  it('guards the keys of a rotation with one record, and forgets a retired key', async () => {
    const next = { validator: privateKeyOf('next') }
    const holder = createLocalKeyHolder(HOME.networkId, [KEYS], createMemoryLastSigned())
    await holder.signStatement(OWN, prepare(9))
    holder.setKeys([next])

    const key = publicKeyOf(next.validator)
    assert.deepEqual(holder.listValidatorKeys(), [key])
    assert.equal(await codeOf(holder.signStatement(key, prepare(9, 'bb'))), 'conflicting-statement')
    assert.equal(await codeOf(holder.signStatement(OWN, prepare(10))), 'unknown-key')
    assert.equal(await codeOf(holder.signStatement(key, prepare(10))), 'signed')
  })

  it('tells no height that is more than one below its last vote', async () => {
    const { holder } = await aHomeThatSigned()
    const signature = unwrap(await holder.signHeight(OWN, NONCE, 8))
    assert.ok(verifySignature(reachedBytes(HOME.networkId, NONCE, 8), signature, OWN))
    assert.equal(await codeOf(holder.signHeight(OWN, NONCE, 7)), 'slot-regression')
  })

  it('chooses the kind of a transaction itself, and signs nothing after it has closed', async () => {
    const { holder } = await open(createMemoryFiles())
    const request = { decided: 5, kind: 'motion' }
    const expected = signTransaction(
      HOME.networkId,
      { kind: 'acceptance', validator: OWN, decided: 5 },
      KEYS.validator,
    )
    assert.deepEqual(unwrap(await holder.signAcceptance(OWN, request)), expected)

    await holder.close()
    const pulse = { validator: 0, height: 1, awakeUntil: 1, sequence: 1 }
    const requests = [
      holder.signAcceptance(OWN, request),
      holder.signPulse(OWN, pulse),
      holder.signStatement(OWN, prepare(1)),
    ]
    assert.deepEqual(await Promise.all(requests.map(codeOf)), ['closed', 'closed', 'closed'])
  })

  it('T31 signs nothing in a restored home before it has a barrier', async () => {
    const { files } = await aHomeThatSigned()
    await markHomeRestored(dataPaths('home'), 'Restored.', files)
    const { holder, recovery } = await open(files)
    assert.equal(await codeOf(holder.signStatement(OWN, prepare(10))), 'slot-regression')
    assert.equal(await codeOf(holder.signHeight(OWN, NONCE, 10)), 'slot-regression')
    await assert.rejects(recovery.unlock(), /only with a barrier/)

    await recovery.saveBarrier(barrierAt(11), false)
    await saveWal(dataPaths('home').journal, 12, [], files)
    await recovery.unlock()
    assert.equal(await codeOf(holder.signStatement(OWN, prepare(11))), 'slot-regression')
    assert.equal(await codeOf(holder.signStatement(OWN, prepare(12))), 'signed')
  })

  it('T31 lowers its record only to a block that the operator has confirmed', async () => {
    const { files } = await aHomeThatSigned()
    const { recovery } = await open(files)
    const consent = new OperatorConsent('home', files)
    const wait = {
      run: 'run',
      copies: [],
      lagged: [],
      height: 5,
      time: 0,
      block: '5-00',
      validators: [],
      elections: [],
    }
    const recorded = { height: 9, round: 0, step: 3 }
    recovery.lock()

    await consent.saveRequest(wait)
    assert.deepEqual(await recovery.saveBarrier(barrierAt(5), true), recorded)
    await consent.confirmLastBlock(wait)
    assert.deepEqual(await recovery.saveBarrier(barrierAt(4), true), recorded)
    assert.deepEqual(await recovery.saveBarrier(barrierAt(5), false), recorded)
    assert.deepEqual(await recovery.saveBarrier(barrierAt(5), true), barrierAt(5))
  })
})

describe('unlocked keys', () => {
  it('show no secret, and leave none in the bytes that they came in', () => {
    const bytes = encodeUnlockedKeys({ ...KEYS, later: new Map([[3, { trusteeSeed: sha256('seed') }]]) })
    const keys = decodeUnlockedKeys(bytes)
    assert.deepEqual(Reflect.ownKeys(keys), ['peerId', 'validator'])
    assert.deepEqual([keys.validator, bytes], [OWN, new Uint8Array(bytes.length)])
  })

  it('refuse bytes that are cut off', () => {
    const bytes = encodeUnlockedKeys(KEYS)
    for (let length = 0; length < bytes.length; length++)
      assert.throws(() => decodeUnlockedKeys(bytes.slice(0, length)), { code: 'key-invalid' })
  })
})
