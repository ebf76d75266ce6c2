// Hash functions whose results are the same in every process.
#include "support.h"

/// SplitMix64's output function.
static PyObject *finalized(uint64_t value) {
  value = (value ^ value >> 30) * 0xBF58476D1CE4E5B9u;
  value = (value ^ value >> 27) * 0x94D049BB133111EBu;
  return PyLong_FromUnsignedLong(value ^ value >> 31);
}

static PyObject *finalize(PyObject *module, PyObject *value) {
  uint64_t number = PyLong_AsUnsignedLongMask(value);
  return PyErr_Occurred() ? NULL : finalized(number);
}

/// The remainder of the bytes, as one big-endian number, by the largest 64-bit prime.
static PyObject *hash_bytes(PyObject *module, PyObject *bytes) {
  Span span;
  if (!span_of_bytes(bytes, &span)) return NULL;
  // The prime is 2^64 - 59, so an upper word counts as 59 times a lower one.
  unsigned __int128 remainder = 0;
  for (ssize_t index = 0; index < span.length; index++) {
    remainder = remainder << 8 | (uint8_t)span.start[index];
    if (index % 4 == 3) remainder = (remainder >> 64) * 59 + (uint64_t)remainder;
  }
  return finalized(remainder % (UINT64_MAX - 58));
}

PyMethodDef hash_functions[] = {
    {"finalize", finalize, METH_O, NULL}, {"hash_bytes", hash_bytes, METH_O, NULL}, {0}};
