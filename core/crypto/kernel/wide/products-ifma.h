/**
 * Products of field elements with AVX-512 IFMA, whose instructions add one half of a product of integers to a
 * sum. A build without these instructions computes the same results lane by lane, so that tests run on every
 * processor.
 */
#pragma once
#include "limbs.h"

#ifdef __AVX512IFMA__
#include <immintrin.h>
/**
 * Inlines the field's operations into the formulas that use them, so that their operands stay in registers.
 */
#define FIELD_OPERATION INLINE

/** Returns the sum plus bits 0 to 51 of a b. Both factors are below 2^52. */
INLINE Lanes plus_low(Lanes sum, Lanes a, Lanes b) {
  return (Lanes)_mm512_madd52lo_epu64((__m512i)sum, (__m512i)a, (__m512i)b);
}

/** Returns the sum plus bits 52 to 103 of a b. */
INLINE Lanes plus_high(Lanes sum, Lanes a, Lanes b) {
  return (Lanes)_mm512_madd52hi_epu64((__m512i)sum, (__m512i)a, (__m512i)b);
}
#else
#define FIELD_OPERATION NOT_INLINE

/**
 * Emulates the IFMA instructions, which read only the low 52 bits of a factor. This function traps if a
 * higher bit is set, so that tests notice a wrong bound.
 */
NOT_INLINE Lanes plus_half(Lanes sum, Lanes a, Lanes b, int from) {
  for (int lane = 0; lane < LANES; lane++) {
    if ((a[lane] | b[lane]) >> 52) __builtin_trap();
    sum[lane] += (uint64_t)(((unsigned __int128)a[lane] * b[lane]) >> from) & ((1ull << 52) - 1);
  }
  return sum;
}
INLINE Lanes plus_low(Lanes sum, Lanes a, Lanes b) { return plus_half(sum, a, b, 0); }
INLINE Lanes plus_high(Lanes sum, Lanes a, Lanes b) { return plus_half(sum, a, b, 52); }
#endif

INLINE Lanes plus_19_times(Lanes sum, Lanes carry) { return plus_low(sum, carry, in_all_lanes(19)); }

/**
 * Multiplies two elements. The high half of a product of two limbs begins at bit 52, but the next column
 * begins at bit 51. So the high halves are doubled. Each of the ten columns is below 2^56, so a lower column
 * plus 19 times an upper column is below 2^61.
 */
FIELD_OPERATION Loose loose_product(Field a, Field b) {
  Lanes columns[2 * LIMBS] = {0};
  UNROLLED for (int i = 0; i < LIMBS; i++)
    UNROLLED for (int j = 0; j < LIMBS; j++) columns[i + j + 1] = plus_high(columns[i + j + 1], a.limb[i], b.limb[j]);
  UNROLLED for (int k = 0; k < 2 * LIMBS; k++) columns[k] += columns[k];
  UNROLLED for (int i = 0; i < LIMBS; i++)
    UNROLLED for (int j = 0; j < LIMBS; j++) columns[i + j] = plus_low(columns[i + j], a.limb[i], b.limb[j]);
  return folded(columns);
}

/**
 * Squares an element. Each product of two different limbs occurs twice, and high halves are doubled as in
 * `loose_product`. So each half of a product is added once, twice or four times.
 */
FIELD_OPERATION Loose loose_square(Field a) {
  Lanes once[2 * LIMBS] = {0}, twice[2 * LIMBS] = {0}, fourfold[2 * LIMBS] = {0};
  UNROLLED for (int i = 0; i < LIMBS; i++) {
    once[2 * i] = plus_low(once[2 * i], a.limb[i], a.limb[i]);
    twice[2 * i + 1] = plus_high(twice[2 * i + 1], a.limb[i], a.limb[i]);
    UNROLLED for (int j = i + 1; j < LIMBS; j++) {
      twice[i + j] = plus_low(twice[i + j], a.limb[i], a.limb[j]);
      fourfold[i + j + 1] = plus_high(fourfold[i + j + 1], a.limb[i], a.limb[j]);
    }
  }
  UNROLLED for (int k = 0; k < 2 * LIMBS; k++) once[k] += (twice[k] << 1) + (fourfold[k] << 2);
  return folded(once);
}
