/** One build of the wide kernel. This file is compiled once for each set of instructions, with its name in BUILD. */
#include "combination.h"
#include "encoding.h"
#include "multiples.h"
#include "subgroup.h"

const Build BUILD = {
  .decode = decode,
  .read_eighths = read_eighths,
  .check_subgroup = check_subgroup,
  .combine = combine,
  .normalise = normalise,
  .sum_of_multiples = sum_of_multiples,
};
