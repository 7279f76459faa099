/**
 * Makes the wide kernel an addon of Node.js. Each function takes the kernel's memory as a Uint8Array, and
 * then the numbers that `KernelFunctions` in `memory.ts` names. A function throws if an operand is not inside
 * that memory.
 *
 * This file is compiled without vector instructions, so it runs on every processor. If the processor can
 * run none of the builds, the addon exports nothing.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <node_api.h>
#include <stdlib.h>
#include <string.h>
#include "wide.h"

enum { MAX_NUMBERS = 6 };

/** The fastest build that the processor can run, or NULL. */
static const Build *build;

/**
 * Runs once, when the library is loaded. `__builtin_cpu_supports` also checks that the operating system saves
 * the vector registers. Tests name a build in ONLY.
 */
__attribute__((constructor)) static void choose_build(void) {
#ifdef ONLY
  build = &ONLY;
#else
  __builtin_cpu_init();
  if (__builtin_cpu_supports("avx512f") && __builtin_cpu_supports("avx512dq") && __builtin_cpu_supports("avx512ifma")) build = &AVX512;
  else if (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("fma")) build = &AVX2;
#endif
}

typedef struct {
  uint8_t *memory;
  size_t bytes;
  uint32_t numbers[MAX_NUMBERS];
  /** The reason why the call fails, or NULL. */
  const char *fault;
} Call;

static const char *const OUTSIDE = "the operands of the wide kernel are inside its memory";

/** Returns the address of `count` items. Notes a fault if they are not inside the memory. */
static uint8_t *inside(Call *call, uint64_t at, uint64_t count, uint64_t item_bytes) {
  if (count <= MAX_COUNT && at + count * item_bytes <= call->bytes) return call->memory + at;
  call->fault = OUTSIDE;
  return NULL;
}

static void decode(Call *call, const uint32_t *n) {
  uint64_t count = n[3];
  uint8_t *pairs = inside(call, n[0], (count + 1) / 2, POINT_BYTES);
  uint8_t *flags = inside(call, n[1], count, 1);
  uint8_t *source = inside(call, n[2], count, ENCODED_BYTES);
  if (!call->fault) build->decode(pairs, flags, source, count);
}

static void read_eighths(Call *call, const uint32_t *n) {
  uint64_t count = n[3], sent_pairs = n[4], all_pairs = n[5];
  uint8_t *pairs = inside(call, n[0], count * all_pairs, POINT_BYTES);
  uint8_t *flags = inside(call, n[1], count, 1);
  uint8_t *sent = inside(call, n[2], count * sent_pairs, 2 * AFFINE_BYTES);
  if (sent_pairs > all_pairs) call->fault = OUTSIDE;
  if (!call->fault) build->read_eighths(pairs, flags, sent, count, sent_pairs, all_pairs);
}

static void normalise(Call *call, const uint32_t *n) {
  uint8_t *pairs = inside(call, n[0], n[1], POINT_BYTES);
  if (!call->fault) call->fault = build->normalise(pairs, n[1]);
}

static void check_subgroup(Call *call, const uint32_t *n) {
  uint8_t *results = inside(call, n[0], n[2], 1);
  uint8_t *pairs = inside(call, n[1], n[2], POINT_BYTES);
  if (!call->fault) build->check_subgroup(results, pairs, n[2]);
}

static void sum_of_multiples(Call *call, const uint32_t *n) {
  uint64_t apart = n[3], count = n[4], width = n[5];
  uint8_t *out = inside(call, n[0], 1, POINT_BYTES);
  uint8_t *addends = inside(call, n[1], count, POINT_BYTES);
  uint8_t *scalars = inside(call, n[2], apart + count, SCALAR_BYTES);
  if (apart > count || (width != 4 && width != 8)) call->fault = OUTSIDE;
  if (!call->fault) call->fault = build->sum_of_multiples(out, addends, scalars, apart, count, width);
}

/** Works on a copy of the list, so that no result can overwrite an address that has already been checked. */
static void combine(Call *call, const uint32_t *n) {
  uint64_t groups = n[2], each = n[3], count = groups * each;
  uint8_t *table = inside(call, n[0], FIXED_DIGITS * LARGEST_FIXED_DIGIT, AFFINE_ADDEND_BYTES);
  uint8_t *given = inside(call, n[1], count, sizeof(Combination));
  if (call->fault || count == 0) return;
  Combination *list = malloc(count * sizeof(Combination));
  if (list == NULL) {
    call->fault = "no memory is left";
    return;
  }
  memcpy(list, given, count * sizeof(Combination));
  for (const Combination *one = list; one < list + count; one++) {
    const uint32_t points[] = {one->out, one->q}, scalars[] = {one->a[0], one->a[1], one->b[0], one->b[1], one->shift};
    for (int i = 0; i < 2; i++) inside(call, points[i], 1, POINT_BYTES);
    for (int i = 0; i < 5; i++) inside(call, scalars[i], 1, SCALAR_BYTES);
  }
  if (!call->fault) call->fault = build->combine(call->memory, table, list, groups, each);
  free(list);
}

/** The SHA-256 of the OpenSSL inside Node.js. Its context has 112 bytes. */
static struct {
  int (*init)(void *context);
  int (*update)(void *context, const void *bytes, size_t length);
  int (*final)(uint8_t *digest, void *context);
} openssl;

/** Runs once, when the library is loaded. */
__attribute__((constructor)) static void find_openssl(void) {
  openssl.init = dlsym(RTLD_DEFAULT, "SHA256_Init");
  openssl.update = dlsym(RTLD_DEFAULT, "SHA256_Update");
  openssl.final = dlsym(RTLD_DEFAULT, "SHA256_Final");
}

/** Calls OpenSSL directly, because calling Node.js' hash function costs more than the hashing itself. */
static void sha256(Call *call, const uint32_t *n) {
  uint8_t *digest = inside(call, n[0], 1, 32);
  uint8_t *bytes = inside(call, n[1], 1, n[2]);
  uint64_t context[32];
  if (call->fault) return;
  if (!openssl.init(context) || !openssl.update(context, bytes, n[2]) || !openssl.final(digest, context)) call->fault = "OpenSSL hashes bytes";
}

typedef struct {
  const char *name;
  size_t numbers;
  void (*run)(Call *, const uint32_t *);
} Function;

static const Function FUNCTIONS[] = {
  {"decode", 4, decode},
  {"readEighths", 6, read_eighths},
  {"normalise", 2, normalise},
  {"checkSubgroup", 3, check_subgroup},
  {"sumOfMultiples", 6, sum_of_multiples},
  {"combine", 4, combine},
  {"sha256", 3, sha256},
};

static napi_value run(napi_env env, napi_callback_info info) {
  napi_value values[1 + MAX_NUMBERS];
  size_t given = 1 + MAX_NUMBERS;
  void *data = NULL, *memory = NULL;
  napi_typedarray_type type;
  Call call = {0};
  bool is_read = napi_get_cb_info(env, info, &given, values, NULL, &data) == napi_ok &&
    napi_get_typedarray_info(env, values[0], &type, &call.bytes, &memory, NULL, NULL) == napi_ok && type == napi_uint8_array && memory != NULL;
  const Function *function = data;
  for (size_t i = 0; is_read && i < function->numbers; i++) is_read = napi_get_value_uint32(env, values[1 + i], &call.numbers[i]) == napi_ok;
  call.memory = memory;
  if (is_read) function->run(&call, call.numbers);
  else call.fault = "the wide kernel takes its memory and numbers";
  if (call.fault) napi_throw_error(env, NULL, call.fault);
  return NULL;
}

NAPI_MODULE_INIT() {
  if (build == NULL) return exports;
  for (size_t i = 0; i < sizeof FUNCTIONS / sizeof *FUNCTIONS; i++) {
    const Function *function = &FUNCTIONS[i];
    if (function->run == sha256 && !(openssl.init && openssl.update && openssl.final)) continue;
    napi_value value;
    if (napi_create_function(env, function->name, NAPI_AUTO_LENGTH, run, (void *)function, &value) != napi_ok) return NULL;
    if (napi_set_named_property(env, exports, function->name, value) != napi_ok) return NULL;
  }
  return exports;
}
