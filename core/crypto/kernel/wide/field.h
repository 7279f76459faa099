/** Arithmetic in the field with p = 2^255 - 19. `limbs.h` describes its elements and their bounds. */
#pragma once
#ifdef WITH_AVX2
#include "products-fused.h"
#else
#include "products-ifma.h"
#endif

/** Sets all lanes to the number with these limbs. */
INLINE Field constant(uint64_t x0, uint64_t x1, uint64_t x2, uint64_t x3, uint64_t x4) {
  return (Field){{in_all_lanes(x0), in_all_lanes(x1), in_all_lanes(x2), in_all_lanes(x3), in_all_lanes(x4)}};
}
INLINE Field small(uint64_t number) { return constant(number, 0, 0, 0, 0); }

/** 2^((p - 1)/4), a square root of -1. */
#define ROOT_OF_MINUS_ONE constant(0x61b274a0ea0b0, 0xd5a5fc8f189d, 0x7ef5e9cbd0c60, 0x78595a6804c9e, 0x2b8324804fc1d)

FIELD_OPERATION Field product(Field a, Field b) { return carried(loose_product(a, b)); }
FIELD_OPERATION Field square(Field a) { return carried(loose_square(a)); }

INLINE Loose loosened(Field a) {
  Loose d;
  UNROLLED for (int i = 0; i < LIMBS; i++) d.limb[i] = a.limb[i];
  return d;
}

/** The limbs of the sum must be below 2^64. */
INLINE Loose loose_sum(Loose a, Loose b) {
  UNROLLED for (int i = 0; i < LIMBS; i++) a.limb[i] += b.limb[i];
  return a;
}

/** Needs limbs below 2^63 in a and below 2^61 in b. Adds 2048p, whose limbs lie in 2^61..2^62. */
INLINE Loose loose_difference(Loose a, Loose b) {
  UNROLLED for (int i = 0; i < LIMBS; i++) a.limb[i] += 2048 * modulus_limb(i) - b.limb[i];
  return a;
}

FIELD_OPERATION Field sum(Field a, Field b) { return carried(loose_sum(loosened(a), loosened(b))); }
FIELD_OPERATION Field difference(Field a, Field b) { return carried(loose_difference(loosened(a), loosened(b))); }

INLINE Field negated(Field a) { return difference(small(0), a); }

/** Multiplies without being inlined, for formulas that seldom run. */
NOT_INLINE Field times(Field a, Field b) { return product(a, b); }

FIELD_OPERATION Field choose(Mask is_first, Field first, Field second) {
  UNROLLED for (int i = 0; i < LIMBS; i++) first.limb[i] = choose_lanes(is_first, first.limb[i], second.limb[i]);
  return first;
}

/**
 * Returns the value in 0..p-1, with limbs below 2^51. An element is below 2p, so it is enough to subtract p
 * once if the element plus 19 is at least 2^255.
 */
NOT_INLINE Field canonical(Field a) {
  Lanes carry = in_all_lanes(19);
  UNROLLED for (int i = 0; i < LIMBS; i++) carry = (a.limb[i] + carry) >> 51;
  carry = -carry & 19;
  UNROLLED for (int i = 0; i < LIMBS; i++) {
    Lanes whole = a.limb[i] + carry;
    a.limb[i] = whole & LIMB_MASK;
    carry = whole >> 51;
  }
  return a;
}

INLINE Mask has_same_limbs(Field a, Field b) {
  Lanes different = {0};
  UNROLLED for (int i = 0; i < LIMBS; i++) different |= a.limb[i] ^ b.limb[i];
  return different == 0;
}

NOT_INLINE Mask is_zero(Field a) { return has_same_limbs(canonical(a), small(0)); }
INLINE Mask is_equal(Field a, Field b) { return is_zero(difference(a, b)); }

/** Reads the number in bits 0 to 254 of four little-endian words. It may be p or more. */
INLINE Field from_words(const Lanes words[4]) {
  return (Field){{
    words[0] & LIMB_MASK,
    (words[0] >> 51 | words[1] << 13) & LIMB_MASK,
    (words[1] >> 38 | words[2] << 26) & LIMB_MASK,
    (words[2] >> 25 | words[3] << 39) & LIMB_MASK,
    (words[3] >> 12) & LIMB_MASK,
  }};
}

/** Whether a result of `from_words` is below p. */
INLINE Mask is_canonical(Field a) { return has_same_limbs(canonical(a), a); }

/** Computes a^(2^count) b. */
NOT_INLINE Field squared_and_times(Field a, int count, Field b) {
  for (int i = 0; i < count; i++) a = square(a);
  return times(a, b);
}

/** Computes a^((p - 5)/8) = a^(2^252 - 3). Each `ones_n` is a^(2^n - 1). */
NOT_INLINE Field power_for_root(Field a) {
  Field ones_2 = squared_and_times(a, 1, a);
  Field ones_5 = squared_and_times(squared_and_times(ones_2, 2, ones_2), 1, a);
  Field ones_10 = squared_and_times(ones_5, 5, ones_5);
  Field ones_20 = squared_and_times(ones_10, 10, ones_10);
  Field ones_50 = squared_and_times(squared_and_times(ones_20, 20, ones_20), 10, ones_10);
  Field ones_100 = squared_and_times(ones_50, 50, ones_50);
  Field ones_250 = squared_and_times(squared_and_times(ones_100, 100, ones_100), 50, ones_50);
  return squared_and_times(ones_250, 2, a);
}

/** Computes 1/a = a^(p - 2), and p - 2 = 8 (2^252 - 3) + 3. */
NOT_INLINE Field inverse(Field a) { return squared_and_times(power_for_root(a), 3, squared_and_times(a, 1, a)); }

/** Computes a square root of u/v (RFC 8032, section 5.1.3), and returns the lanes in which a root exists. */
NOT_INLINE Mask root_of_fraction(Field *root, Field u, Field v) {
  Field v3 = times(times(v, v), v);
  Field uv3 = times(u, v3);
  Field x = times(uv3, power_for_root(times(uv3, times(v3, v))));
  Field check = times(times(x, x), v);
  Mask is_root = is_equal(check, u);
  *root = choose(is_root, x, times(x, ROOT_OF_MINUS_ONE));
  return is_root | is_zero(sum(check, u));
}
