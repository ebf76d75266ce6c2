// Reads and writes lab's wire format (`lab read node-protocol`) by a tree of formats.
#include "layouts.h"

/// This mirrors `labkit._wire.Kind`, which says what each kind's arguments are.
typedef enum {
  BYTE,
  INTEGER,
  UNSIGNED,
  TEXT,
  BYTES,
  OPTIONAL,
  FRAMED,
  CONVERTED,
  COUNTED,
  TERMINATED,
  TUPLE,
  RECORD,
  UNION
} Kind;

/// It lives as long as the process.
typedef struct Format {
  Kind kind;
  union {
    PyObject *arguments[2];
    struct {
      PyObject *to_wire, *from_wire;
    };
    struct {
      PyObject *type, *create;
    };
    struct {
      PyObject *tags_by_class, *formats_by_tag;
    };
  };
  ssize_t count;
  struct Format *parts[];
} Format;

static bool write_value(Buffer *buffer, const Format *format, PyObject *value);
static PyObject *read_value(Span *rest, const Format *format);

static Format *format_in(PyObject *capsule) {
  return capsule ? PyCapsule_GetPointer(capsule, NULL) : NULL;
}

static Format *case_of(const Format *format, PyObject *tag) {
  OWNED PyObject *capsule = tag ? PyObject_GetItem(format->formats_by_tag, tag) : NULL;
  return format_in(capsule);
}

// Writing

static PyObject *encode(const Format *format, PyObject *value) {
  Buffer buffer;
  buffer_begin(&buffer);
  return buffer_finish(&buffer, write_value(&buffer, format, value));
}

static void write_unsigned(Buffer *buffer, uint64_t number) {
  for (; number >= 128; number >>= 7) append_byte(buffer, number | 128);
  append_byte(buffer, number);
}

static bool write_number(Buffer *buffer, Kind kind, PyObject *value) {
  uint64_t bits = kind == INTEGER ? (uint64_t)PyLong_AsLong(value) : PyLong_AsUnsignedLong(value);
  if (bits == UINT64_MAX && PyErr_Occurred()) return false;
  if (kind == BYTE) {
    append_byte(buffer, bits);
  } else {
    write_unsigned(buffer, kind == INTEGER ? bits << 1 ^ -(bits >> 63) : bits);
  }
  return true;
}

static bool write_data(Buffer *buffer, Kind kind, PyObject *value) {
  OWNED PyObject *owner = NULL;
  Span span;
  bool is_valid = kind == TEXT ? span_of_text(value, "replace", &span, &owner)
                               : span_of_data(value, &span, &owner);
  if (!is_valid) return false;
  write_unsigned(buffer, span.length);
  append_span(buffer, span);
  return true;
}

static bool write_sequence(Buffer *buffer, const Format *format, PyObject *value) {
  bool is_plain = value->type == &PyList_Type || value->type == &PyTuple_Type;
  OWNED PyObject *elements = is_plain ? PySequence_Tuple(value) : CALL(format->to_wire, value);
  ssize_t count = elements ? PyTuple_Size(elements) : -1;
  if (count < 0) return false;
  if (format->kind == COUNTED) write_unsigned(buffer, count);
  for (ssize_t index = 0; index < count; index++) {
    if (format->kind == TERMINATED) append_byte(buffer, 1);
    if (!write_value(buffer, format->parts[0], PyTuple_GetItem(elements, index))) return false;
  }
  if (format->kind == TERMINATED) append_byte(buffer, 0);
  return true;
}

static bool write_tuple(Buffer *buffer, const Format *format, PyObject *value) {
  OWNED PyObject *fields = PySequence_Tuple(value);
  if (!fields) return false;
  if (PyTuple_Size(fields) != format->count) return fail(PyExc_ValueError, "wrong length");
  for (ssize_t index = 0; index < format->count; index++) {
    if (!write_value(buffer, format->parts[index], PyTuple_GetItem(fields, index))) return false;
  }
  return true;
}

static bool write_record(Buffer *buffer, const Format *format, PyObject *value) {
  if (PyObject_IsInstance(value, format->type) != 1) return fail(PyExc_TypeError, "wrong class");
  // A subclass has the same first fields.
  Layout *layout = layout_of(value->type);
  if (!layout) return false;
  for (ssize_t index = 0; index < format->count; index++) {
    OWNED PyObject *field = get_field(value, layout, index);
    if (!field || !write_value(buffer, format->parts[index], field)) return false;
  }
  return true;
}

static bool write_value(Buffer *buffer, const Format *format, PyObject *value) {
  switch (format->kind) {
  case BYTE:
  case INTEGER:
  case UNSIGNED: return write_number(buffer, format->kind, value);
  case TEXT:
  case BYTES: return write_data(buffer, format->kind, value);
  case OPTIONAL:
    append_byte(buffer, value != Py_None);
    return value == Py_None || write_value(buffer, format->parts[0], value);
  case FRAMED: {
    OWNED PyObject *bytes = encode(format->parts[0], value);
    return bytes && write_data(buffer, BYTES, bytes);
  }
  case CONVERTED: {
    OWNED PyObject *converted = CALL(format->to_wire, value);
    return converted && write_value(buffer, format->parts[0], converted);
  }
  case COUNTED:
  case TERMINATED: return write_sequence(buffer, format, value);
  case TUPLE: return write_tuple(buffer, format, value);
  case RECORD: return write_record(buffer, format, value);
  case UNION: {
    OWNED PyObject *tag = PyObject_GetItem(format->tags_by_class, value->type);
    Format *selected = case_of(format, tag);
    return selected && write_value(buffer, format->parts[0], tag) &&
           write_value(buffer, selected, value);
  }
  }
}

// Reading

static bool read_unsigned(Span *rest, uint64_t *number) {
  *number = 0;
  for (int shift = 0; shift < 64; shift += 7) {
    uint8_t digit;
    if (!take_into(rest, &digit, 1)) return false;
    *number |= (uint64_t)(digit & 127) << shift;
    if (digit < 128) return true;
  }
  return fail(PyExc_IndexError, "a number does not end");
}

static bool read_span(Span *rest, Span *span) {
  uint64_t length;
  return read_unsigned(rest, &length) && take(rest, length, span);
}

static PyObject *read_sequence(Span *rest, const Format *format) {
  uint64_t count = UINT64_MAX;
  if (format->kind == COUNTED && !read_unsigned(rest, &count)) return NULL;
  OWNED PyObject *list = PyList_New(0);
  if (!list) return NULL;
  for (uint64_t index = 0; index < count; index++) {
    uint8_t has_more = 1;
    if (format->kind == TERMINATED && !take_into(rest, &has_more, 1)) return NULL;
    if (!has_more) break;
    OWNED PyObject *element = read_value(rest, format->parts[0]);
    if (!element || PyList_Append(list, element) < 0) return NULL;
  }
  return CALL(format->from_wire, list);
}

static PyObject *read_tuple(Span *rest, const Format *format) {
  OWNED PyObject *tuple = PyTuple_New(format->count);
  if (!tuple) return NULL;
  for (ssize_t index = 0; index < format->count; index++) {
    PyObject *field = read_value(rest, format->parts[index]);
    if (!field || PyTuple_SetItem(tuple, index, field) < 0) return NULL;
  }
  return move(&tuple);
}

static PyObject *read_record(Span *rest, const Format *format) {
  if (format->create != Py_None) {
    OWNED PyObject *fields = read_tuple(rest, format);
    return fields ? CALL(format->create, fields) : NULL;
  }
  Layout *layout = layout_of(format->type);
  OWNED PyObject *value = layout ? new_instance(format->type) : NULL;
  if (!value) return NULL;
  for (ssize_t index = 0; index < format->count; index++) {
    if (!set_field(value, layout, index, read_value(rest, format->parts[index]))) return NULL;
  }
  return move(&value);
}

static PyObject *read_value(Span *rest, const Format *format) {
  uint64_t bits = 0;
  Span span;
  switch (format->kind) {
  case BYTE: return take_into(rest, &bits, 1) ? PyLong_FromUnsignedLong(bits) : NULL;
  case INTEGER: return read_unsigned(rest, &bits) ? PyLong_FromLong(bits >> 1 ^ -(bits & 1)) : NULL;
  case UNSIGNED: return read_unsigned(rest, &bits) ? PyLong_FromUnsignedLong(bits) : NULL;
  case TEXT:
    return read_span(rest, &span) ? PyUnicode_DecodeUTF8(span.start, span.length, "replace") : NULL;
  case BYTES: return read_span(rest, &span) ? bytes_of(span) : NULL;
  case OPTIONAL:
    if (!take_into(rest, &bits, 1)) return NULL;
    return bits ? read_value(rest, format->parts[0]) : Py_NewRef(Py_None);
  case FRAMED: return read_span(rest, &span) ? read_value(&span, format->parts[0]) : NULL;
  case CONVERTED: {
    OWNED PyObject *value = read_value(rest, format->parts[0]);
    return value ? CALL(format->from_wire, value) : NULL;
  }
  case COUNTED:
  case TERMINATED: return read_sequence(rest, format);
  case TUPLE: return read_tuple(rest, format);
  case RECORD: return read_record(rest, format);
  case UNION: {
    OWNED PyObject *tag = read_value(rest, format->parts[0]);
    Format *selected = case_of(format, tag);
    return selected ? read_value(rest, selected) : NULL;
  }
  }
}

// The module's functions

static PyObject *make_format(PyObject *module, PyObject *arguments) {
  Format head = {0};
  PyObject *parts = NULL;
  if (!PyArg_ParseTuple(arguments, "i|O!OO", &head.kind, &PyList_Type, &parts, &head.arguments[0],
                        &head.arguments[1])) {
    return NULL;
  }
  // Finding the layout now saves that in each forked process.
  if (head.kind == RECORD && !layout_of(head.type)) return NULL;
  head.count = parts ? PyList_Size(parts) : 0;
  Format *format = malloc(sizeof head + head.count * sizeof(Format *));
  if (!format) return PyErr_NoMemory();
  *format = head;
  for (ssize_t index = 0; index < head.count; index++) {
    format->parts[index] = format_in(PyList_GetItem(parts, index));
    if (format->parts[index]) continue;
    free(format);
    return NULL;
  }
  // The format borrows from them.
  Py_NewRef(arguments);
  return PyCapsule_New(format, NULL, NULL);
}

static PyObject *write_wire(PyObject *module, PyObject **arguments, ssize_t count) {
  Format *format = has_arguments(count, 2) ? format_in(arguments[0]) : NULL;
  return format ? encode(format, arguments[1]) : NULL;
}

static PyObject *read_wire(PyObject *module, PyObject **arguments, ssize_t count) {
  Format *format = has_arguments(count, 3) ? format_in(arguments[0]) : NULL;
  OWNED PyObject *owner = NULL;
  Span rest;
  Span skipped;
  int64_t offset;
  if (!format || !span_of_data(arguments[1], &rest, &owner)) return NULL;
  if (!as_integer(arguments[2], &offset) || !take(&rest, offset, &skipped)) return NULL;
  OWNED PyObject *value = read_value(&rest, format);
  OWNED PyObject *end = value ? PyLong_FromLong(rest.start - skipped.start) : NULL;
  return end ? PyTuple_Pack(2, value, end) : NULL;
}

PyMethodDef format_functions[] = {{"make_format", make_format, METH_VARARGS, NULL},
                                  {"write_wire", write_wire, METH_FASTCALL, NULL},
                                  {"read_wire", read_wire, METH_FASTCALL, NULL},
                                  {0}};
