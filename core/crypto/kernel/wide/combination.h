/**
 * Computes [a]P + [b]Q in each lane with one run of doublings (Straus 1964). All lanes take the same steps,
 * so the digits are at the same bit positions in every scalar.
 */
#pragma once
#include "digits.h"
#include "pairs.h"
#include "shared-multiples.h"

enum { WIDTH = 4, LARGEST_DIGIT = 8 };
/** Minimum number of combinations with the same P for which a shared table of P's multiples pays off. */
enum { SHARED_FROM = 16 };

/**
 * The summand [a]P or [b]Q: the multiples 0 to LARGEST_DIGIT of each lane's point, and each lane's scalar.
 */
typedef struct {
  Addend multiples[LARGEST_DIGIT + 1];
  Biased scalars[LANES];
} Term;

static void prepare_multiples(Term *term, const Pairs *pairs) {
  Point point = neutral();
  to_addend(&term->multiples[0], &point);
  load_point(&point, pairs);
  for (int size = 1; size <= LARGEST_DIGIT; size++) {
    if (size > 1) add_addend(&point, &term->multiples[1]);
    to_addend(&term->multiples[size], &point);
  }
}

/** Adds the multiple for each lane's digit at bit `from`. */
static void add_digit(Point *total, const Term *term, int from) {
  Mask digits = {0};
  UNROLLED for (int lane = 0; lane < LANES; lane++) digits[lane] = digit_at(&term->scalars[lane], from, WIDTH);
  Mask is_negative = digits < 0, sizes = (digits ^ is_negative) - is_negative;
  Addend chosen = term->multiples[0];
  for (int size = 1; size <= LARGEST_DIGIT; size++) {
    const Addend *multiple = &term->multiples[size];
    Mask is_this = sizes == size;
    chosen.rest.plus = choose(is_this, multiple->rest.plus, chosen.rest.plus);
    chosen.rest.minus = choose(is_this, multiple->rest.minus, chosen.rest.minus);
    chosen.rest.t2d = choose(is_this, multiple->rest.t2d, chosen.rest.t2d);
    chosen.z2 = choose(is_this, multiple->z2, chosen.z2);
  }
  negate_where(&chosen.rest, is_negative);
  add_addend(total, &chosen);
}

static bool have_same_p(const Combination *list, size_t count) {
  for (size_t i = 1; i < count; i++)
    if (list[i].p != list[0].p) return false;
  return true;
}

static void combine(uint8_t *memory, const Combination *list, size_t count) {
  SharedMultiples shared;
  bool is_shared = count >= SHARED_FROM && have_same_p(list, count);
  if (is_shared) prepare_shared(&shared, memory + list[0].p);
  for (size_t from = 0; from < count; from += PAIRS) {
    Term first, second;
    Pairs out, p, q;
    for (int i = 0; i < PAIRS; i++) {
      const Combination *one = &list[clamped(from + i, count)];
      out.at[i] = memory + one->out;
      p.at[i] = memory + one->p;
      q.at[i] = memory + one->q;
      for (int side = 0; side < 2; side++) {
        first.scalars[2 * i + side] = biased(memory + one->a[side], is_shared ? SHARED_WIDTH : WIDTH);
        second.scalars[2 * i + side] = biased(memory + one->b[side], WIDTH);
      }
    }
    if (!is_shared) prepare_multiples(&first, &p);
    prepare_multiples(&second, &q);
    Point total = neutral();
    for (int bit = 256 - WIDTH; bit >= 0; bit -= WIDTH) {
      if (!is_shared) add_digit(&total, &first, bit);
      else if (bit % SHARED_WIDTH == 0) add_shared_digit(&total, &shared, first.scalars, bit);
      add_digit(&total, &second, bit);
      if (bit > 0) double_repeatedly(&total, WIDTH);
    }
    store_point(&out, &total);
  }
}
