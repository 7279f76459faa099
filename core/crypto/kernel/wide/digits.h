/** Signed digits of scalars. */
#pragma once
#include "lanes.h"

typedef struct {
  uint64_t word[4];
} Biased;

/**
 * Adds half of the base 2^width to each digit of a scalar below 2^253, with carries. Subtracting half of the
 * base from a digit of the result gives a signed digit of the scalar.
 */
INLINE Biased biased(const uint8_t *scalar, int width) {
  Biased d;
  unsigned __int128 carry = 0;
  for (int k = 0; k < 4; k++) {
    carry += (unsigned __int128)word_at(scalar + 8 * k) + (width == 8 ? 0x8080808080808080 : 0x8888888888888888);
    d.word[k] = (uint64_t)carry;
    carry >>= 64;
  }
  return d;
}

/**
 * Returns the digit whose lowest bit is bit `from`. The digit's absolute value is at most half of the base,
 * for any scalar.
 */
INLINE int digit_at(const Biased *scalar, int from, int width) {
  return (int)((scalar->word[from / 64] >> from % 64) & ((1u << width) - 1)) - (1 << (width - 1));
}
