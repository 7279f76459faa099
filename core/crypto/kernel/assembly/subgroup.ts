/**
 * Checks whether points are in the subgroup of prime order q. This takes two exponentiations for each pair of
 * points, whereas testing [q]P = 0 directly would take 252 doublings.
 *
 * The test combines two ideas. Like Pornin's test ("Point-Halving and Subgroup Membership in Twisted Edwards
 * Curves", 2022), it uses the fact that P is in the subgroup exactly if P = [8]R for some R. Like Koshelev's
 * test ("Subgroup membership testing on elliptic curves via the Tate pairing", 2022), it ends by computing
 * the power residue symbol of a function. On its own, that symbol would need eighth roots of unity. The field
 * has only fourth roots of unity, because p = 5 modulo 8. So the test first takes a preimage of P under an
 * isogeny of degree 2.
 *
 * With i^2 = -1 and A = 486662 = c^2 - 2, the curve in Montgomery form is
 *
 *   M:  v^2 = u^3 + A u^2 + u,   u = (1 + y) / (1 - y),   v = i c u / x.
 *
 * Its 8 q points form the group Z8 x Zq. The 2-isogenous curve
 *
 *   M': V^2 = U (U - c^2) (U - c^2 + 4)
 *
 * has the group Z4 x Z2 x Zq. The dual isogeny M' -> M is u = (V / 2U)^2, with the kernel {0, (0, 0)}.
 *
 * Step 1. P has a preimage P' on M' if u, or equivalently 1 - y^2, is a square. Otherwise P is not the double
 * of any point, so it is not in the subgroup. Each square root s of 1 - y^2 gives one preimage:
 *
 *   U - c^2 = 2 (2 x y - i c s) / (x (1 - y)),   V = 2 U s / (1 - y).
 *
 * Step 2. P is in the subgroup if P' is in the set Zq + {0, (0, 0)}. Let T' be a point of order 4 whose
 * reduced Tate pairing with (0, 0) is trivial. The pairing with T' takes four values, so its kernel has 2 q
 * points and is exactly that set. T' = (c^2 - 2c, 2c (c - 2)) is such a point. Its double is (c^2, 0), and
 * its pairing with (0, 0) is trivial if 2c (c - 2) is a square. That holds for the c that this file uses, but
 * not for -c.
 *
 * Step 3. The tangent at T' is l = V - (2 - c)(U - c^2), so the function with the divisor 4(T') - 4(0) is l^2
 * / (U - c^2). P is in the subgroup if the value of this function at P' is a fourth power. The code
 * multiplies the value by fourth powers to clear its denominators, and calls the result n. The test is then
 * n^((p - 1)/4) = 1.
 *
 * n is zero if any of x, 1 - y, U - c^2 and l is zero. In that case P' is 0, (0, 0), T' or [2]T', so P is
 * neutral or has order 2 or 4.
 *
 * The test takes 508 squarings and about 40 multiplications; [q]P takes 2,300 squarings and multiplications
 * in total. Another method is to test 128 random subset sums of a batch, which gives a wrong answer with
 * probability 2^-128. That would be slower for the 256 pairs in a chunk of a roll, and faster only for
 * thousands of pairs. The test used here is exact, needs no randomness, and shows which point is invalid.
 */
import {
  add, addTight, blend, FIELD, isZeroLane, LANE, multiply, powerForRoot, setSmall, square, subtract, subtractTight,
} from './field'
import { isNeutralLane, ONE, POINT, ROOT } from './point'

/**
 * Constants from the head of this file:
 * - C: c, the square root of A + 2 for which 2c (c - 2) is a square.
 * - C_SQUARED: c^2.
 * - ROOT_C: i c.
 * - SLOPE: 2 - c, the slope of the tangent.
 */
const C = memory.data(80)
const C_SQUARED = memory.data(80)
const ROOT_C = memory.data(80)
const SLOPE = memory.data(80)

const S = memory.data(80)
const REST = memory.data(80)
const W = memory.data(80)
const K = memory.data(80)
const L = memory.data(80)
const N = memory.data(80)
const E = memory.data(80)

export function initialise(): void {
  setSmall(C_SQUARED, 486664)
  rootOf(C, C_SQUARED)
  multiply(ROOT_C, ROOT, C)
  setSmall(SLOPE, 2)
  subtract(SLOPE, SLOPE, C)
  multiply(SLOPE, SLOPE, ONE)
}

/**
 * Computes a square root of each lane of `a`. In the return value, bits 0 and 1 say which lanes have a root.
 * `a` must be at most 3-fold (see field.ts), and is not changed.
 */
function rootOf(d: usize, a: usize): i32 {
  powerForRoot(E, a)
  multiply(d, E, a)
  // Now d^2 is a or -a if a is a square. Otherwise d^2 is a multiplied by a square root of -1.
  square(E, d)
  const good = zeroLanes(E, a, false)
  const other = zeroLanes(E, a, true)
  if (other != 0) {
    multiply(E, d, ROOT)
    blend(d, other & 1 ? E : d, other & 2 ? E : d)
  }
  return good | other
}

/**
 * Compares `a` with `b`, or with -`b` if `isOpposite`. Bits 0 and 1 of the result say which lanes are equal.
 */
function zeroLanes(a: usize, b: usize, isOpposite: bool): i32 {
  if (isOpposite) addTight(REST, a, b)
  else subtractTight(REST, a, b)
  multiply(REST, REST, ONE)
  return (isZeroLane(REST) ? 1 : 0) | (isZeroLane(REST + LANE) ? 2 : 0)
}

/**
 * Returns which lanes of a pair are in the subgroup, as bits 0 and 1. Both points must be on the curve and
 * have Z = 1.
 */
export function areInSubgroup(pair: usize): i32 {
  const x = pair
  const y = pair + FIELD
  square(W, y)
  subtract(W, ONE, W)
  let good = rootOf(S, W)
  // From here on, REST holds 1 - y.
  subtract(REST, ONE, y)
  multiply(W, x, REST)
  // k = 2 x y - i c s, so that U - c^2 = 2k / (x (1 - y)).
  multiply(K, ROOT_C, S)
  subtract(K, pair + 3 * FIELD, K)
  addTight(K, K, pair + 3 * FIELD)
  // With w = x (1 - y), L = s (c^2 w + 2k) - (2 - c) k (1 - y). The tangent l is then 2L / (x (1 - y)^2).
  multiply(L, C_SQUARED, W)
  add(L, L, K)
  add(L, L, K)
  multiply(L, S, L)
  multiply(E, K, REST)
  multiply(E, SLOPE, E)
  subtractTight(L, L, E)
  // n = 2 w k (w k L (1 - y))^2, which is l^2 / (U - c^2) multiplied by fourth powers.
  multiply(N, W, K)
  multiply(E, L, REST)
  multiply(E, E, N)
  square(E, E)
  add(N, N, N)
  multiply(N, N, E)
  // (p - 1)/4 = 2 (2^252 - 3) + 1
  powerForRoot(E, N)
  square(E, E)
  multiply(E, E, N)
  good &= zeroLanes(E, ONE, false)
  for (let lane = 0; lane < 2; lane++)
    if (isZeroLane(N + LANE * lane) && isNeutralLane(pair, LANE * lane)) good |= 1 << lane
  return good
}

/** Runs `areInSubgroup` on `count` pairs, and writes one result byte for each pair. */
export function checkSubgroup(results: usize, pairs: usize, count: i32): void {
  for (let i = 0; i < count; i++) store<u8>(results + i, areInSubgroup(pairs + i * POINT))
}
