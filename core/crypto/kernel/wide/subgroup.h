/**
 * Checks whether points are in the subgroup of prime order. `assembly/subgroup.ts` derives the formulas and
 * names their values.
 */
#pragma once
#include "pairs.h"

/** The c with c^2 = A + 2 for which 2c (c - 2) is a square. */
#define C constant(0x248ef9c884415, 0xe509526c7d34, 0x7d29bbd8d6847, 0x157e10fd3bd6b, 0x6be4f497f9a9c)
#define C_SQUARED small(486664)

/** The points must be on the curve and have Z = 1. */
static Mask is_in_subgroup(const Point *p) {
  Field s, one = small(1), rest = difference(one, p->y);
  Mask is_double = root_of_fraction(&s, difference(one, times(p->y, p->y)), one);
  Field w = times(p->x, rest);
  Field k = difference(sum(p->t, p->t), times(times(ROOT_OF_MINUS_ONE, C), s));
  Field l = difference(times(s, sum(times(C_SQUARED, w), sum(k, k))), times(difference(small(2), C), times(k, rest)));
  Field wk = times(w, k);
  Field n = squared_and_times(times(wk, times(l, rest)), 1, sum(wk, wk));
  // (p - 1)/4 = 2 (2^252 - 3) + 1
  Mask is_fourth_power = is_equal(squared_and_times(power_for_root(n), 1, n), one);
  return (is_double & is_fourth_power) | (is_zero(p->x) & is_zero(rest));
}

static void check_subgroup(uint8_t *results, uint8_t *pairs, size_t count) {
  for (size_t from = 0; from < count; from += PAIRS) {
    Pairs some = neighbours(pairs, from, count);
    Point point;
    load_point(&point, &some);
    Mask is_inside = is_in_subgroup(&point);
    for (size_t i = 0; i < PAIRS && from + i < count; i++) results[from + i] = (is_inside[2 * i] & 1) | (is_inside[2 * i + 1] & 2);
  }
}
