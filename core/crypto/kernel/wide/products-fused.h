/**
 * Products of field elements with AVX2 and fused multiply-add, by the method of `assembly/field-fused.ts`
 * (Emmart, Zheng, Weems 2018). The limbs are unsigned here, so the constants differ.
 *
 * For two limbs x and y, let h = round(x y / 2^51) and l = x y - 2^51 h. Then 0 <= h < 2^52 and |l| <= 2^50.
 * - x y + HIGH lies in 2^103..2^104, where the doubles are the multiples of 2^51. So it is rounded to HIGH +
 *   2^51 h, whose bit pattern is that of HIGH, plus h.
 * - Subtracting this from HIGH + LOW gives 2^51 (3 - h) exactly. Adding x y gives LOW + l, which lies in
 *   2^52..2^53, where the doubles are the whole numbers. Its bit pattern is that of LOW, plus l.
 */
#pragma once
#include <immintrin.h>
#include "limbs.h"

#define FIELD_OPERATION INLINE

#define HIGH 0x1p103
#define LOW 0x3p51
#define WHOLE 0x1p52

INLINE Doubles as_doubles(double number) { return _mm256_set1_pd(number); }
INLINE Lanes pattern_of(double number) { return (Lanes)as_doubles(number); }

INLINE Lanes plus_19_times(Lanes sum, Lanes carry) {
  return sum + (Lanes)_mm256_mul_epu32((__m256i)carry, (__m256i)in_all_lanes(19));
}

/** Converts a number below 2^52. */
INLINE Doubles to_doubles(Lanes limb) { return (Doubles)(limb | pattern_of(WHOLE)) - WHOLE; }

/**
 * The ten columns of a product, modulo 2^64. `patterns` is the part of each sum that comes from the bit
 * patterns of HIGH and LOW. It does not depend on the factors, so the compiler computes it.
 */
typedef struct {
  Lanes sums[2 * LIMBS], patterns[2 * LIMBS];
} Columns;

/** Adds l to column `k`, and h to the next column. */
INLINE void add_product(Columns *columns, int k, Doubles x, Doubles y) {
  Doubles high = _mm256_fmadd_pd(x, y, as_doubles(HIGH));
  Doubles low = _mm256_fmadd_pd(x, y, (HIGH + LOW) - high);
  columns->sums[k] += (Lanes)low;
  columns->sums[k + 1] += (Lanes)high;
  columns->patterns[k] += pattern_of(LOW);
  columns->patterns[k + 1] += pattern_of(HIGH);
}

/**
 * Folds the columns. A column has at most five l and five h, so a lower column plus 19 times an upper column
 * lies in -2^57..2^59. Adding 128p makes every limb positive.
 */
INLINE Loose from_columns(const Columns *columns) {
  Loose d = folded(columns->sums), patterns = folded(columns->patterns);
  UNROLLED for (int i = 0; i < LIMBS; i++) d.limb[i] += 128 * modulus_limb(i) - patterns.limb[i];
  return d;
}

FIELD_OPERATION Loose loose_product(Field a, Field b) {
  Columns columns = {0};
  UNROLLED for (int i = 0; i < LIMBS; i++)
    UNROLLED for (int j = 0; j < LIMBS; j++) add_product(&columns, i + j, to_doubles(a.limb[i]), to_doubles(b.limb[j]));
  return from_columns(&columns);
}

/** Squares an element. Each product of two different limbs occurs twice. */
FIELD_OPERATION Loose loose_square(Field a) {
  Columns columns = {0};
  UNROLLED for (int i = 0; i < LIMBS; i++)
    UNROLLED for (int j = i + 1; j < LIMBS; j++) add_product(&columns, i + j, to_doubles(a.limb[i]), to_doubles(a.limb[j]));
  UNROLLED for (int k = 0; k < 2 * LIMBS; k++) {
    columns.sums[k] <<= 1;
    columns.patterns[k] <<= 1;
  }
  UNROLLED for (int i = 0; i < LIMBS; i++) add_product(&columns, 2 * i, to_doubles(a.limb[i]), to_doubles(a.limb[i]));
  return from_columns(&columns);
}
