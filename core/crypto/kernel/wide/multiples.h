/**
 * Two sums of many multiples by Pippenger's bucket method, like `assembly/batch.ts`. The lanes handle PAIRS
 * neighbouring digits of both sums.
 *
 * Each lane sorts the points by the *size* (absolute value) of their digits, and adds the points up from the
 * largest size down. The running sum after the last point of a size is that size's *level*. A point whose
 * digit has size s is in s levels, so the sum of all levels is the sum of the multiples.
 */
#pragma once
#include <stdlib.h>
#include "digits.h"
#include "pairs.h"

enum { MAX_DIGIT = 128, ROW_VECTORS = 16 / LANES };

/** The 15 limbs of one affine addend, next to each other. */
typedef struct {
  Lanes part[ROW_VECTORS];
} Row;

/** A point in a lane's sorted list. */
typedef struct {
  uint32_t row : 23, is_negative : 1, size : 8;
} Entry;

typedef union {
  AffineAddend addend;
  Lanes limb[ROW_VECTORS * LANES];
} AddendLimbs;

typedef struct {
  PointLimbs levels[MAX_DIGIT + 1];
  /** For each absolute digit value, the lanes in which a digit has that value. */
  Mask has_level[MAX_DIGIT + 1];
  size_t count;
  int width;
  /** `rows` and `scalars` have one item for each of the two points of each pair. */
  Row *rows;
  Biased *scalars;
  /** One sorted list for each lane. Entries of size 0 fill each list up to `count` + 1 entries. */
  Entry *lists;
  /** Space for one lane's list before it is sorted. */
  Entry *unsorted;
} Work;

static void write_rows(Row *rows, uint8_t *addends, size_t count) {
  for (size_t from = 0; from < count; from += PAIRS) {
    Pairs some = neighbours(addends, from, count);
    AddendLimbs all = {.limb = {{0}}};
    all.addend = (AffineAddend){load_field(&some, 0), load_field(&some, 1), load_field(&some, 2)};
    transpose_groups(all.limb, ROW_VECTORS);
    for (size_t lane = 0; lane < LANES && 2 * from + lane < 2 * count; lane++)
      UNROLLED for (int v = 0; v < ROW_VECTORS; v++) rows[2 * from + lane].part[v] = all.limb[v * LANES + lane];
  }
}

/** Lists the points of one sum whose digit at bit `from` is not 0, and returns their number. */
static size_t list_digits(const Work *work, Entry *list, int side, int from) {
  size_t length = 0, end = 2 * work->count;
  int width = work->width;
  for (size_t row = side; row < end; row += 2) {
    int digit = digit_at(&work->scalars[row], from, width);
    // The next entry overwrites one whose digit is 0. A branch instead would often be mispredicted.
    list[length] = (Entry){.row = row, .is_negative = digit < 0, .size = abs(digit)};
    length += digit != 0;
  }
  return length;
}

/** Sorts the points of one sum by their digits at bit `from`, and returns the number of non-zero digits. */
static size_t sort_by_digit(const Work *work, Entry *list, int side, int from) {
  uint32_t next[MAX_DIGIT + 1] = {0}, taken = 0;
  size_t length = list_digits(work, work->unsorted, side, from);
  const Entry *unsorted = work->unsorted, *end = unsorted + length;
  for (const Entry *entry = unsorted; entry < end; entry++) next[entry->size]++;
  for (int size = 1 << (work->width - 1); size >= 1; size--) {
    uint32_t own = next[size];
    next[size] = taken;
    taken += own;
  }
  for (const Entry *entry = unsorted; entry < end; entry++) list[next[entry->size]++] = *entry;
  memset(list + length, 0, (work->count + 1 - length) * sizeof(Entry));
  return length;
}

/**
 * Adds up the first `steps` entries of all lists, and stores the levels (see the head of this file). Entries
 * of size 0 come last, so they affect no level that is used.
 */
static void find_levels(Work *work, size_t steps) {
  PointLimbs running = {neutral()};
  memset(work->has_level, 0, sizeof work->has_level);
  for (size_t step = 0; step < steps; step++) {
    const Entry *entries[LANES];
    AddendLimbs next;
    Mask is_negative = {0};
    UNROLLED for (int lane = 0; lane < LANES; lane++) {
      entries[lane] = &work->lists[lane * (work->count + 1) + step];
      const Row *row = &work->rows[entries[lane]->row];
      UNROLLED for (int v = 0; v < ROW_VECTORS; v++) next.limb[v * LANES + lane] = row->part[v];
      is_negative[lane] = -(int64_t)entries[lane]->is_negative;
    }
    transpose_groups(next.limb, ROW_VECTORS);
    negate_where(&next.addend, is_negative);
    add_affine(&running.point, &next.addend);
    for (int lane = 0; lane < LANES; lane++) {
      int size = entries[lane]->size;
      if (entries[lane][1].size == size) continue;
      UNROLLED for (int i = 0; i < POINT_LIMBS; i++) work->levels[size].limb[i][lane] = running.limb[i][lane];
      work->has_level[size][lane] = -1;
    }
  }
}

/** Adds the multiples for PAIRS digits from bit `from` on. Each digit uses two lanes. */
static void add_digits(Work *work, Point *total, int from) {
  size_t steps = 0;
  int largest = 0;
  for (int lane = 0; lane < LANES; lane++) {
    Entry *list = &work->lists[lane * (work->count + 1)];
    size_t length = sort_by_digit(work, list, lane % 2, from + lane / 2 * work->width);
    if (length > steps) steps = length;
    if (list[0].size > largest) largest = list[0].size;
  }
  find_levels(work, steps);
  // If a lane has no digit of this size, the lane reuses its level of the next larger size.
  PointLimbs level = {neutral()};
  for (int size = largest; size >= 1; size--) {
    for (int i = 0; i < POINT_LIMBS; i++) level.limb[i] = choose_lanes(work->has_level[size], work->levels[size].limb[i], level.limb[i]);
    add_point(total, &level.point);
  }
}

/** Writes the sum of the pairs in `parts`, with pair i multiplied by 2^(i width). */
static void store_joined(uint8_t *out, const PointLimbs *parts, int width) {
  Point total = neutral();
  for (int pair = PAIRS - 1; pair >= 0; pair--) {
    PointLimbs part;
    for (int i = 0; i < POINT_LIMBS; i++)
      for (int lane = 0; lane < LANES; lane++) part.limb[i][lane] = parts->limb[i][2 * pair + lane % 2];
    double_repeatedly(&total, width);
    add_point(&total, &part.point);
  }
  Pairs target = neighbours(out, 0, 1);
  store_point(&target, &total);
}

static const char *sum_of_multiples(uint8_t *out, uint8_t *addends, const uint8_t *scalars, size_t apart, size_t count, int width) {
  size_t bytes = sizeof(Work) + 2 * count * (sizeof(Row) + sizeof(Biased)) + (LANES + 1) * (count + 1) * sizeof(Entry);
  Work *work = aligned_alloc(sizeof(Lanes), (bytes / sizeof(Lanes) + 1) * sizeof(Lanes));
  if (work == NULL) return "no memory is left";
  work->count = count;
  work->width = width;
  work->rows = (Row *)(work + 1);
  work->scalars = (Biased *)(work->rows + 2 * count);
  work->lists = (Entry *)(work->scalars + 2 * count);
  work->unsorted = work->lists + LANES * (count + 1);
  write_rows(work->rows, addends, count);
  for (size_t row = 0; row < 2 * count; row++)
    work->scalars[row] = biased(scalars + (row < 2 * apart ? row : apart + row / 2) * SCALAR_BYTES, width);
  PointLimbs parts = {neutral()};
  for (int from = 256 - PAIRS * width; from >= 0; from -= PAIRS * width) {
    double_repeatedly(&parts.point, PAIRS * width);
    add_digits(work, &parts.point, from);
  }
  free(work);
  store_joined(out, &parts, width);
  return NULL;
}
