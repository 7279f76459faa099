/**
 * The multiples of one pair of points that many combinations share. There are so many of them that digits
 * have eight bits, which halves the additions.
 */
#pragma once
#include "digits.h"
#include "pairs.h"

enum { SHARED_WIDTH = 8, LARGEST_SHARED_DIGIT = 128 };
/** The vectors that hold the 20 limbs of one addend. */
enum { ADDEND_VECTORS = 3 };

/** Eight addends, or after `transpose_all` one addend in every eighth vector. */
typedef union {
  Addend addend;
  Lanes vector[ADDEND_VECTORS * LANES];
} Addends;

/** By the size of a digit and the side of the pair. */
typedef struct {
  Lanes of[LARGEST_SHARED_DIGIT + 1][2][ADDEND_VECTORS];
} SharedMultiples;

INLINE void transpose_all(Addends *all) {
  UNROLLED for (int v = 0; v < ADDEND_VECTORS; v++) transpose(all->vector + v * LANES);
}

NOT_INLINE void prepare_shared(SharedMultiples *multiples, uint8_t *pair) {
  Pairs pairs = neighbours(pair, 0, 1);
  Point point, multiple = neutral();
  Addend once;
  load_point(&point, &pairs);
  to_addend(&once, &point);
  for (int size = 0; size <= LARGEST_SHARED_DIGIT; size++) {
    Addends all = {.vector = {{0}}};
    to_addend(&all.addend, &multiple);
    transpose_all(&all);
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
  transpose_all(&chosen);
  negate_where(&chosen.addend.rest, digits < 0);
  add_addend(total, &chosen.addend);
}
