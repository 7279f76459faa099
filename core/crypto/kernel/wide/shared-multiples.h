/**
 * A table of the multiples of a pair of points P, for many combinations with the same P. The table is large
 * enough for digits of eight bits, which need half as many additions as digits of four bits.
 */
#pragma once
#include "digits.h"
#include "pairs.h"

enum { SHARED_WIDTH = 8, LARGEST_SHARED_DIGIT = 128 };
/** Number of vectors that hold the 20 limbs of one addend. */
enum { ADDEND_VECTORS = (4 * LIMBS + LANES - 1) / LANES };

/** Addends, one in each lane. After `transpose_groups`, addend i is in the vectors i, i + LANES, and so on. */
typedef union {
  Addend addend;
  Lanes vector[ADDEND_VECTORS * LANES];
} Addends;

/** The multiples as addends, indexed by a digit's absolute value and by the point of the pair (0 or 1). */
typedef struct {
  Lanes of[LARGEST_SHARED_DIGIT + 1][2][ADDEND_VECTORS];
} SharedMultiples;

NOT_INLINE void prepare_shared(SharedMultiples *multiples, uint8_t *pair) {
  Pairs pairs = neighbours(pair, 0, 1);
  Point point, multiple = neutral();
  Addend once;
  load_point(&point, &pairs);
  to_addend(&once, &point);
  for (int size = 0; size <= LARGEST_SHARED_DIGIT; size++) {
    Addends all = {.vector = {{0}}};
    to_addend(&all.addend, &multiple);
    transpose_groups(all.vector, ADDEND_VECTORS);
    for (int side = 0; side < 2; side++)
      for (int v = 0; v < ADDEND_VECTORS; v++) multiples->of[size][side][v] = all.vector[v * LANES + side];
    add_addend(&multiple, &once);
  }
}

/** Adds the multiple for each lane's digit at bit `from`. */
NOT_INLINE void add_shared_digit(Point *total, const SharedMultiples *multiples, const Biased scalars[LANES], int from) {
  Addends chosen;
  Mask digits = {0};
  UNROLLED for (int lane = 0; lane < LANES; lane++) {
    int digit = digit_at(&scalars[lane], from, SHARED_WIDTH);
    digits[lane] = digit;
    UNROLLED for (int v = 0; v < ADDEND_VECTORS; v++)
      chosen.vector[v * LANES + lane] = multiples->of[digit < 0 ? -digit : digit][lane % 2][v];
  }
  transpose_groups(chosen.vector, ADDEND_VECTORS);
  negate_where(&chosen.addend.rest, digits < 0);
  add_addend(total, &chosen.addend);
}
