/**
 * Reads and writes the memory of the fused kernel, whose values are pairs (`assembly/field-fused.ts`): five
 * limbs, each with two whole numbers in double precision. Each pair fills two lanes.
 */
#pragma once
#include "point.h"
#include "wide.h"

enum { PAIRS = LANES / 2, LIMB_BYTES = 16 };

typedef double TwoDoubles __attribute__((vector_size(LIMB_BYTES), aligned(1), may_alias));

/** The addresses of the pairs that fill the lanes. */
typedef struct {
  uint8_t *at[PAIRS];
} Pairs;

/**
 * Limits an index to the last item. Lanes without work of their own repeat the last item, and write the same
 * result again.
 */
INLINE size_t clamped(size_t index, size_t count) { return index < count ? index : count - 1; }

/** Returns the addresses of consecutive pairs, from index `from` on, in a list of `count` pairs. */
INLINE Pairs neighbours(uint8_t *list, size_t from, size_t count) {
  Pairs pairs;
  UNROLLED for (int i = 0; i < PAIRS; i++) pairs.at[i] = list + clamped(from + i, count) * POINT_BYTES;
  return pairs;
}

/** Puts one limb of each pair into one vector. */
INLINE Doubles joined(const TwoDoubles two[PAIRS]) {
#if LANES == 4
  return __builtin_shufflevector(two[0], two[1], 0, 1, 2, 3);
#else
  return __builtin_shufflevector(
    __builtin_shufflevector(two[0], two[1], 0, 1, 2, 3), __builtin_shufflevector(two[2], two[3], 0, 1, 2, 3), 0, 1, 2, 3, 4, 5, 6, 7);
#endif
}

/**
 * Reads one coordinate of the pairs (0 to 3 for X, Y, Z, T). The stored limbs are signed and at most 7-fold
 * (see `assembly/field.ts`), so adding 8p makes them positive.
 */
NOT_INLINE Field load_field(const Pairs *pairs, int coordinate) {
  Loose d;
  UNROLLED for (int i = 0; i < LIMBS; i++) {
    TwoDoubles two[PAIRS];
    UNROLLED for (int k = 0; k < PAIRS; k++) two[k] = *(TwoDoubles *)(pairs->at[k] + coordinate * FIELD_BYTES + i * LIMB_BYTES);
    d.limb[i] = (Lanes)__builtin_convertvector(joined(two), Mask) + 8 * modulus_limb(i);
  }
  return carried(d);
}

/**
 * Writes a coordinate in reduced form. A limb of 2^50 or more carries 2^51 to the next limb, so that no
 * limb's absolute value exceeds 2^50 + 19.
 */
NOT_INLINE void store_field(const Pairs *pairs, int coordinate, Field a) {
  Lanes carries[LIMBS];
  UNROLLED for (int i = 0; i < LIMBS; i++) carries[i] = (a.limb[i] + (1ull << 50)) >> 51;
  UNROLLED for (int i = 0; i < LIMBS; i++) {
    Lanes limb = a.limb[i] - (carries[i] << 51) + (i == 0 ? -carries[LIMBS - 1] & 19 : carries[i - 1]);
    Doubles all = __builtin_convertvector((Mask)limb, Doubles);
    UNROLLED for (int k = 0; k < PAIRS; k++)
      *(TwoDoubles *)(pairs->at[k] + coordinate * FIELD_BYTES + i * LIMB_BYTES) = (TwoDoubles){all[2 * k], all[2 * k + 1]};
  }
}

NOT_INLINE void load_point(Point *d, const Pairs *pairs) {
  *d = (Point){load_field(pairs, 0), load_field(pairs, 1), load_field(pairs, 2), load_field(pairs, 3)};
}

NOT_INLINE void store_point(const Pairs *pairs, const Point *p) {
  store_field(pairs, 0, p->x);
  store_field(pairs, 1, p->y);
  store_field(pairs, 2, p->z);
  store_field(pairs, 3, p->t);
}
