#include "support.h"

PyObject *hooks;

void *fail(PyObject *type, const char *message) {
  PyErr_SetString(type, message);
  return NULL;
}

bool has_arguments(ssize_t count, ssize_t expected) {
  return count == expected || fail(PyExc_TypeError, "wrong number of arguments");
}

bool as_integer(PyObject *value, int64_t *number) {
  *number = PyLong_AsLong(value);
  return *number != -1 || !PyErr_Occurred();
}

PyObject *new_instance(PyObject *type) {
  static PyObject *(*create)(PyObject *, PyObject *, PyObject *);
  static PyObject *no_arguments;
  if (!create) {
    create = PyType_GetSlot(&PyBaseObject_Type, Py_tp_new);
    no_arguments = PyTuple_New(0);
  }
  return create(type, no_arguments, NULL);
}

PyObject *call_hook(const char *name, PyObject *argument) {
  OWNED PyObject *function = PyMapping_GetItemString(hooks, name);
  return function ? CALL(function, argument) : NULL;
}

bool span_of_data(PyObject *data, Span *span, PyObject **owner) {
  if (data->type == &PyBytes_Type) return span_of_bytes(data, span);
  // Unlike `bytes(data)`, this refuses a number or a list.
  OWNED PyObject *empty = PyBytes_FromStringAndSize("", 0);
  *owner = PySequence_Concat(empty, data);
  return *owner && span_of_bytes(*owner, span);
}

bool span_of_text(PyObject *text, const char *errors, Span *span, PyObject **owner) {
  span->start = PyUnicode_AsUTF8AndSize(text, &span->length);
  if (span->start) return true;
  PyErr_Clear();
  *owner = PyUnicode_AsEncodedString(text, "utf-8", errors);
  return *owner && span_of_bytes(*owner, span);
}

void buffer_begin(Buffer *buffer) {
  buffer->start = buffer->initial;
  buffer->length = 0;
  buffer->capacity = sizeof buffer->initial;
  buffer->is_exhausted = false;
}

bool buffer_grow(Buffer *buffer, size_t count) {
  size_t capacity = 2 * buffer->capacity + count;
  bool is_initial = buffer->start == buffer->initial;
  // Lengths are written in 32 bits.
  char *start = capacity > INT32_MAX ? NULL : realloc(is_initial ? NULL : buffer->start, capacity);
  if (!start) {
    buffer->is_exhausted = true;
    return false;
  }
  if (is_initial) memcpy(start, buffer->initial, buffer->length);
  buffer->start = start;
  buffer->capacity = capacity;
  return true;
}

PyObject *buffer_finish(Buffer *buffer, bool has_succeeded) {
  PyObject *bytes = NULL;
  if (buffer->is_exhausted) {
    PyErr_NoMemory();
  } else if (has_succeeded) {
    bytes = PyBytes_FromStringAndSize(buffer->start, (ssize_t)buffer->length);
  }
  if (buffer->start != buffer->initial) free(buffer->start);
  return bytes;
}
