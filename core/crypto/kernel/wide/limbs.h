/**
 * Elements of the field with p = 2^255 - 19, one in each lane. An element has five unsigned limbs, and
 * its value is the sum of x_i 2^(51 i).
 *
 * Every operation on a `Field` accepts and returns limbs below 2^51 + 2^18. So a limb fits into the 52 bits
 * that the multiplications read.
 */
#pragma once
#include "lanes.h"

enum { LIMBS = 5 };
#define LIMB_MASK ((1ull << 51) - 1)

typedef struct {
  Lanes limb[LIMBS];
} Field;

/**
 * An element whose carries are postponed, so that a sum of products carries only once. It has its own type,
 * because it must not be multiplied. A loose product has limbs below 2^61.
 */
typedef struct {
  Lanes limb[LIMBS];
} Loose;

/** Limb i of p. */
INLINE uint64_t modulus_limb(int i) { return i == 0 ? LIMB_MASK - 18 : LIMB_MASK; }

/** Returns the sum plus 19 times a carry, which is below 2^13. Each build defines it with its own instructions. */
INLINE Lanes plus_19_times(Lanes sum, Lanes carry);

/**
 * Carries all limbs at once, whatever their size. A carry is below 2^13, and the highest limb's carry is
 * multiplied by 19, because 2^255 = 19 modulo p.
 */
INLINE Field carried(Loose a) {
  Field d;
  d.limb[0] = plus_19_times(a.limb[0] & LIMB_MASK, a.limb[4] >> 51);
  UNROLLED for (int i = 1; i < LIMBS; i++) d.limb[i] = (a.limb[i] & LIMB_MASK) + (a.limb[i - 1] >> 51);
  return d;
}

/** Adds 19 times each of the upper five columns of a product to a lower column. Does not carry. */
INLINE Loose folded(const Lanes columns[2 * LIMBS]) {
  Loose d;
  UNROLLED for (int i = 0; i < LIMBS; i++) {
    Lanes upper = columns[i + LIMBS];
    d.limb[i] = columns[i] + upper + (upper << 1) + (upper << 4);
  }
  return d;
}
