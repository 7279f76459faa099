/**
 * Checks whether points are in the subgroup of prime order q, with two exponentiations for each pair instead
 * of the 252 doublings of [q]P = 0.
 *
 * Like Pornin's test ("Point-Halving and Subgroup Membership in Twisted Edwards Curves", 2022) this test
 * starts from P = [8]R for some R, and like Koshelev's ("Subgroup membership testing on elliptic curves via
 * the Tate pairing", 2022) it ends with the residue symbol of a function. The symbol alone would need eighth
 * roots of unity, but p = 5 modulo 8, so there are only fourth roots. Therefore one isogeny is inverted
 * first.
 *
 * With i^2 = -1 and A = 486662 = c^2 - 2, the curve is
 *
 *   M:  v^2 = u^3 + A u^2 + u,   u = (1 + y) / (1 - y),   v = i c u / x.
 *
 * Its 8 q points form the group Z8 x Zq. The 2-isogenous curve
 *
 *   M': V^2 = U (U - c^2) (U - c^2 + 4)
 *
 * has the group Z4 x Z2 x Zq. The dual isogeny M' -> M is u = (V / 2U)^2, with the kernel {0, (0, 0)}.
 *
 * 1. P has preimages P' if u, or equivalently 1 - y^2, is a square. Otherwise P is not even the double of a
 *    point. Each root s of 1 - y^2 gives one preimage:
 *      U - c^2 = 2 (2 x y - i c s) / (x (1 - y)),   V = 2 U s / (1 - y).
 * 2. P is in the subgroup if P' is in Zq + {0, (0, 0)}. That set is the kernel of the reduced Tate pairing
 *    with a point T' of order 4 whose pairing with (0, 0) is trivial: the pairing takes four values, so its
 *    kernel has 2 q points. T' = (c^2 - 2c, 2c (c - 2)) is such a point. Its double is (c^2, 0), and the
 *    symbol of (0, 0) is trivial if 2c (c - 2) is a square. That holds for the c below, and not for -c.
 * 3. The tangent at T' is l = V - (2 - c)(U - c^2), so the function of 4 T' - 4 0 is l^2 / (U - c^2). P is in
 *    the subgroup if this is a fourth power. Clearing its denominators by fourth powers gives n below. The
 *    test is n^((p - 1)/4) = 1.
 *
 * n is zero if one of x, 1 - y, U - c^2 and l is zero. Then P' is 0, (0, 0), T' or its double, so P is
 * neutral or has order 2 or 4.
 *
 * This takes 508 squarings and some 40 multiplications; [q]P takes 2,300 squarings and multiplications in
 * total. The alternative, 128 random subset sums of a batch (wrong with probability 2^-128), would be slower
 * for the 256 pairs in a chunk of a roll, and faster only for thousands of pairs. This check is exact, needs
 * no randomness, and tells which point is wrong.
 */
import {
  add, addTight, blend, FIELD, isZeroLane, LANE, multiply, powerForRoot, setSmall, square, subtract, subtractTight,
} from './field'
import { isNeutralLane, ONE, POINT, ROOT } from './point'

/**
 * Four constants: the root c of A + 2 for which 2c (c - 2) is a square; c^2; i c; and the tangent's slope 2 -
 * c.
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
 * Computes a square root of both lanes. Bits 0 and 1 of the result say for which lanes a root exists. `a`
 * must be at most 3-fold (see field.ts), and is not changed.
 */
function rootOf(d: usize, a: usize): i32 {
  powerForRoot(E, a)
  multiply(d, E, a)
  // d^2 is a, -a, or, if a is not a square, a times a root of -1.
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
  // l = s (c^2 w + 2k) - (2 - c) k (1 - y), so that the tangent is 2l / (x (1 - y)^2).
  multiply(L, C_SQUARED, W)
  add(L, L, K)
  add(L, L, K)
  multiply(L, S, L)
  multiply(E, K, REST)
  multiply(E, SLOPE, E)
  subtractTight(L, L, E)
  // n = 2 w k (w k l (1 - y))^2: l^2 / (U - c^2) times fourth powers.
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
