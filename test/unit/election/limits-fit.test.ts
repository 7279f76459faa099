import { strict as assert } from 'node:assert'
import { MAX_BATCH_POINTS } from '../../../core/crypto/limits.ts'
import {
  MAX_ACCELERATOR_POINTS,
  MAX_BALLOT_BYTES,
  MAX_BALLOT_JSON,
  MAX_CHOICES,
  MAX_QUESTIONS,
  MAX_THRESHOLD_COEFFICIENTS,
  MAX_TRUSTEES,
} from '../../../core/election/limits.ts'

describe('the limits of an election', () => {
  it('fit each other', () => {
    assert.ok(
      MAX_TRUSTEES * 2 <= MAX_THRESHOLD_COEFFICIENTS,
      'every trustee can deal at least two coefficients',
    )
    assert.ok(
      MAX_CHOICES * (64 + 3 * 64) + MAX_QUESTIONS * 384 + 512 <= MAX_BALLOT_BYTES,
      'every ballot fits its compact form',
    )
    assert.ok(
      MAX_ACCELERATOR_POINTS + 2 * MAX_QUESTIONS + 2 <= MAX_BATCH_POINTS,
      'every ballot fits a batch, with the sums of its answers, the generator and the election key',
    )
    assert.ok(
      MAX_CHOICES * 720 + MAX_QUESTIONS * 1024 + 1024 <= MAX_BALLOT_JSON,
      'every ballot fits its JSON',
    )
  })
})
