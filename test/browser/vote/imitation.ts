/** Checks a load test's imitation of a vote that a real page has cast before. */
import assert from 'node:assert/strict'
import type { CrowdRequest } from '../../tools/bench/crowd/browser.ts'

/**
 * Checks that the network has the ballot. If an answer is slow, `PageSession` sends the ballot again. It then
 * reports `final`, because a node may know the ballot from the first attempt.
 */
export function assertAlreadyCast(end: string, requests: readonly CrowdRequest[]): void {
  const attempts = requests.filter(({ path }) => path.includes('/cast/')).length
  assert.equal(end, attempts === 1 ? 'known' : 'final', `${end} after ${attempts} attempts`)
}
