// References, errors and byte strings.
// Throughout the module, a function that returns false or NULL has set a Python exception, and a
// returned object is a new reference, unless its comment says otherwise.
#pragma once
#include "stable_abi.h"
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

_Static_assert(sizeof(long) == 8 && __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__,
               "numbers are copied as 64-bit, little-endian words");

static inline void release(PyObject **object) {
  if (*object) Py_DecRef(*object);
}

/// Marks a variable whose reference is released at the end of its scope.
#define OWNED __attribute__((cleanup(release)))
#define CALL(...) PyObject_CallFunctionObjArgs(__VA_ARGS__, NULL)

/// Moves the reference out of an `OWNED` variable.
static inline PyObject *move(PyObject **variable) {
  PyObject *object = *variable;
  *variable = NULL;
  return object;
}

static inline size_t hash_address(const PyObject *object, int bits) {
  return (uintptr_t)object * 0x9E3779B97F4A7C15u >> (64 - bits);
}

/// Sets an exception, and returns NULL.
void *fail(PyObject *type, const char *message);
/// Checks the number of a function's arguments.
bool has_arguments(ssize_t count, ssize_t expected);
bool as_integer(PyObject *value, int64_t *number);
/// An instance of a class that is written in Python, without any attributes.
PyObject *new_instance(PyObject *type);

/// The Python functions for rare cases, by name.
extern PyObject *hooks;
/// `argument` may be NULL.
PyObject *call_hook(const char *name, PyObject *argument);

/// Bytes that belong to another object.
typedef struct {
  const char *start;
  ssize_t length;
} Span;

static inline bool span_of_bytes(PyObject *bytes, Span *span) {
  return PyBytes_AsStringAndSize(bytes, (char **)&span->start, &span->length) == 0;
}

/// Also accepts a bytearray or a memoryview, and then sets `owner` to a copy.
bool span_of_data(PyObject *data, Span *span, PyObject **owner);
/// A text as UTF-8. If it has surrogates, `errors` names their treatment, and `owner` is set.
bool span_of_text(PyObject *text, const char *errors, Span *span, PyObject **owner);

static inline PyObject *bytes_of(Span span) {
  return PyBytes_FromStringAndSize(span.start, span.length);
}

/// Removes the first bytes of a span.
static inline bool take(Span *rest, uint64_t count, Span *first) {
  if (count > (uint64_t)rest->length) {
    fail(PyExc_IndexError, "the data ends early");
    return false;
  }
  *first = (Span){rest->start, (ssize_t)count};
  rest->start += count;
  rest->length -= (ssize_t)count;
  return true;
}

/// Removes the first bytes of a span, and copies them.
static inline bool take_into(Span *rest, void *target, size_t count) {
  Span first;
  if (!take(rest, count, &first)) return false;
  memcpy(target, first.start, count);
  return true;
}

/// A growing byte string. Only `buffer_finish` reports a lack of memory.
typedef struct {
  char *start;
  size_t length;
  size_t capacity;
  bool is_exhausted;
  char initial[1024];
} Buffer;

void buffer_begin(Buffer *buffer);
bool buffer_grow(Buffer *buffer, size_t count);
/// Frees the buffer, and returns its bytes if writing has succeeded.
PyObject *buffer_finish(Buffer *buffer, bool has_succeeded);

static inline void append(Buffer *buffer, const void *data, size_t count) {
  if (count > buffer->capacity - buffer->length && !buffer_grow(buffer, count)) return;
  memcpy(buffer->start + buffer->length, data, count);
  buffer->length += count;
}

static inline void append_byte(Buffer *buffer, uint8_t byte) { append(buffer, &byte, 1); }
static inline void append_span(Buffer *buffer, Span span) {
  append(buffer, span.start, (size_t)span.length);
}

/// The functions that each file adds to the module.
extern PyMethodDef layout_functions[], encode_functions[], decode_functions[];
extern PyMethodDef format_functions[], engine_functions[], hash_functions[], claim_functions[];
/// Adds the engine's buffers to the module.
bool add_buffers(PyObject *module);
/// Appends to the result that the engine reads.
bool add_to_result(Span span);
