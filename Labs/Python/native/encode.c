// Writes a value in one of the encodings of `values.h`.
#include "values.h"

typedef struct {
  Encoding encoding;
  Buffer buffer;
} Encoder;

/// A value that is being written, and the ones that contain it.
typedef struct Ancestor {
  PyObject *value;
  int depth;
  const struct Ancestor *parent;
} Ancestor;

/// It is not part of an encoder, because sorting a set starts another one for each element.
static _Thread_local const Ancestor *innermost;

/// The elements of a list or a tuple. `at` returns a borrowed reference.
typedef struct {
  PyObject *sequence;
  ssize_t count;
  PyObject *(*at)(PyObject *, ssize_t);
  bool are_cached;
} Elements;

static bool write_value(Encoder *encoder, PyObject *value);

static Elements elements_of(PyObject *sequence) {
  if (sequence->type == &PyList_Type) {
    return (Elements){sequence, PyList_Size(sequence), PyList_GetItem, false};
  }
  return (Elements){sequence, PyTuple_Size(sequence), PyTuple_GetItem, false};
}

static int bit_length(uint64_t number) { return number ? 64 - __builtin_clzl(number) : 0; }

static inline void write_head(Encoder *encoder, Part part, int64_t number) {
  static const uint8_t codes[] = {[PART_NAME] = 'u',  [PART_INT] = 'i',  [PART_TEXT] = 'u',
                                  [PART_BYTES] = 's', [PART_LIST] = '[', [PART_TUPLE] = '('};
  if (encoder->encoding == STANDARD) {
    uint64_t head = codes[part] | (uint64_t)number << 8;
    append(&encoder->buffer, &head, 5);
  } else if (number < FIRST_LONG_NUMBER) {
    append_byte(&encoder->buffer, part << 5 | number);
  } else {
    int length = (bit_length(number) + 7) / 8;
    append_byte(&encoder->buffer, part << 5 | (FIRST_LONG_NUMBER + length));
    append(&encoder->buffer, &number, length);
  }
}

static void write_span(Encoder *encoder, Part part, Span span) {
  write_head(encoder, part, span.length);
  append_span(&encoder->buffer, span);
}

static bool write_bytes(Encoder *encoder, Part part, PyObject *bytes) {
  Span span;
  if (!bytes || !span_of_bytes(bytes, &span)) return false;
  write_span(encoder, part, span);
  return true;
}

static void write_constant(Encoder *encoder, int constant) {
  append_byte(&encoder->buffer, encoder->encoding == STANDARD ? "NFT"[constant] : constant);
}

/// `marshal` writes a number beyond 32 bits as a signed count of 15-bit digits, lowest first.
static void write_digits(Encoder *encoder, uint64_t magnitude, int sign) {
  int32_t count = sign * ((bit_length(magnitude) + 14) / 15);
  append_byte(&encoder->buffer, 'l');
  append(&encoder->buffer, &count, sizeof count);
  for (; magnitude; magnitude >>= 15) {
    uint16_t digit = magnitude & 0x7FFF;
    append(&encoder->buffer, &digit, sizeof digit);
  }
}

/// `number` is not the smallest one, whose magnitude has 64 bits.
static void write_number(Encoder *encoder, int64_t number) {
  if (encoder->encoding == STANDARD && number == (int32_t)number) {
    write_head(encoder, PART_INT, number);
  } else if (encoder->encoding == STANDARD) {
    write_digits(encoder, labs(number), number < 0 ? -1 : 1);
  } else if (number >= 0 && number < FIRST_LONG_NUMBER - CONSTANT_ZERO) {
    write_head(encoder, PART_CONSTANT, CONSTANT_ZERO + number);
  } else {
    write_span(encoder, PART_INT, (Span){(char *)&number, bit_length(labs(number)) / 8 + 1});
  }
}

static bool write_int(Encoder *encoder, PyObject *value) {
  int overflow;
  int64_t number = PyLong_AsLongAndOverflow(value, &overflow);
  if (!overflow && number != INT64_MIN) {
    write_number(encoder, number);
    return true;
  }
  bool is_compact = encoder->encoding == COMPACT;
  OWNED PyObject *bytes = call_hook(is_compact ? "int_to_bytes" : "marshal", value);
  if (is_compact) return write_bytes(encoder, PART_INT, bytes);
  Span span;
  if (!bytes || !span_of_bytes(bytes, &span)) return false;
  append_span(&encoder->buffer, span);
  return true;
}

static bool write_atom(Encoder *encoder, PyObject *value) {
  if (value->type == &PyLong_Type) return write_int(encoder, value);
  if (value->type == &PyBytes_Type) return write_bytes(encoder, PART_BYTES, value);
  if (value->type == &PyUnicode_Type) {
    OWNED PyObject *owner = NULL;
    Span span;
    if (!span_of_text(value, "surrogatepass", &span, &owner)) return false;
    write_span(encoder, PART_TEXT, span);
  } else if (value->type == &PyFloat_Type) {
    double number = PyFloat_AsDouble(value);
    bool is_compact = encoder->encoding == COMPACT;
    append_byte(&encoder->buffer, is_compact ? PART_FLOAT << 5 | sizeof number : 'g');
    append(&encoder->buffer, &number, sizeof number);
  } else if (value == Py_None) {
    write_constant(encoder, CONSTANT_NONE);
  } else {
    write_constant(encoder, value == Py_True ? CONSTANT_TRUE : CONSTANT_FALSE);
  }
  return true;
}

static bool write_name(Encoder *encoder, Layout *layout) {
  if (!layout) return false;
  PyObject **name = &layout->names[encoder->encoding];
  if (!*name) *name = call_hook(encoder->encoding == COMPACT ? "checksum" : "name", layout->type);
  return write_bytes(encoder, PART_NAME, *name);
}

static void begin_tuple(Encoder *encoder, Tag tag, ssize_t further_parts) {
  write_head(encoder, PART_TUPLE, 1 + further_parts);
  write_number(encoder, tag);
}

/// Writes a value that is likely to be written again.
static bool write_cached(Encoder *encoder, PyObject *value, bool (*write)(Encoder *, PyObject *)) {
  Buffer *buffer = &encoder->buffer;
  const Span *known = cached_encoding(value, encoder->encoding);
  if (known) {
    append_span(buffer, *known);
    return true;
  }
  size_t start = buffer->length;
  if (!write(encoder, value) || buffer->is_exhausted) return false;
  cache_encoding(value, encoder->encoding, (Span){buffer->start + start, buffer->length - start});
  return true;
}

static bool write_element(Encoder *encoder, Elements elements, ssize_t index) {
  PyObject *value = elements.at(elements.sequence, index);
  if (!value) return false;
  if (is_atom(value)) return write_atom(encoder, value);
  // A property of the student's may remove it from its container.
  OWNED PyObject *held = Py_NewRef(value);
  return elements.are_cached ? write_cached(encoder, held, write_value)
                             : write_value(encoder, held);
}

static bool write_list(Encoder *encoder, Elements elements) {
  write_head(encoder, PART_LIST, elements.count);
  for (ssize_t index = 0; index < elements.count; index++) {
    if (!write_element(encoder, elements, index)) return false;
  }
  return true;
}

static bool write_list_of_encodings(Encoder *encoder, Elements elements) {
  Buffer *buffer = &encoder->buffer;
  write_head(encoder, PART_LIST, elements.count);
  for (ssize_t index = 0; index < elements.count; index++) {
    write_head(encoder, PART_BYTES, 0);
    size_t start = buffer->length;
    if (!write_element(encoder, elements, index)) return false;
    uint32_t length = buffer->length - start;
    memcpy(buffer->start + start - sizeof length, &length, sizeof length);
  }
  return true;
}

static bool write_sequence(Encoder *encoder, PyObject *sequence, Tag tag) {
  Elements elements = elements_of(sequence);
  ssize_t leading_atoms = 0;
  while (leading_atoms < elements.count && is_atom(elements.at(sequence, leading_atoms))) {
    leading_atoms++;
  }
  if (tag == TAG_LIST && leading_atoms == elements.count) return write_list(encoder, elements);
  begin_tuple(encoder, tag, 2);
  elements.are_cached = leading_atoms == 0 && elements.count > 0;
  if (encoder->encoding == STANDARD && elements.are_cached) {
    write_constant(encoder, CONSTANT_NONE);
    return write_list_of_encodings(encoder, elements);
  }
  if (!write_list(encoder, elements)) return false;
  write_constant(encoder, CONSTANT_NONE);
  return true;
}

static bool write_entries(Encoder *encoder, PyObject *dict) {
  OWNED PyObject *keys = PyDict_Keys(dict);
  OWNED PyObject *values = keys ? PyDict_Values(dict) : NULL;
  return values && write_list(encoder, elements_of(keys)) &&
         write_list(encoder, elements_of(values));
}

static bool write_object(Encoder *encoder, PyObject *value, Layout *layout) {
  OWNED PyObject *attributes = CALL(layout->read_parts, value);
  begin_tuple(encoder, TAG_OBJECT, 3);
  return attributes && write_name(encoder, layout) && write_entries(encoder, attributes);
}

static bool write_dataclass(Encoder *encoder, PyObject *value, Layout *layout) {
  if (!has_exactly_its_fields(value, layout)) return write_object(encoder, value, layout);
  ssize_t count = layout->field_count;
  write_head(encoder, PART_TUPLE, 1 + count);
  if (!write_name(encoder, layout)) return false;
  for (ssize_t index = 0; index < count; index++) {
    OWNED PyObject *field = get_field(value, layout, index);
    if (!field || !write_value(encoder, field)) return false;
  }
  return true;
}

static bool write_call(Encoder *encoder, PyObject *value) {
  Layout *layout = layout_of(value->type);
  OWNED PyObject *parts = layout ? CALL(layout->read_parts, value) : NULL;
  OWNED PyObject *arguments = parts ? PySequence_Tuple(parts) : NULL;
  if (!arguments) return false;
  begin_tuple(encoder, TAG_CALL, 1 + PyTuple_Size(arguments));
  if (!write_name(encoder, layout)) return false;
  for (ssize_t index = 0; index < PyTuple_Size(arguments); index++) {
    if (!write_value(encoder, PyTuple_GetItem(arguments, index))) return false;
  }
  return true;
}

static bool write_composite(Encoder *encoder, PyObject *value) {
  if (value->type == &PyList_Type) return write_sequence(encoder, value, TAG_LIST);
  if (value->type == &PyTuple_Type) return write_sequence(encoder, value, TAG_TUPLE);
  if (value->type == &PyDict_Type) {
    begin_tuple(encoder, TAG_DICT, 2);
    return write_entries(encoder, value);
  }
  Layout *layout = layout_of(value->type);
  if (!layout) return false;
  if (layout->style == STYLE_DATACLASS) return write_dataclass(encoder, value, layout);
  if (layout->style == STYLE_OBJECT) return write_object(encoder, value, layout);
  if (layout->style == STYLE_CLASS) {
    begin_tuple(encoder, TAG_CLASS, 1);
    return write_name(encoder, layout_of(value));
  }
  bool is_enum = layout->mutability == IMMUTABLE;
  return is_enum ? write_cached(encoder, value, write_call) : write_call(encoder, value);
}

static bool write_value(Encoder *encoder, PyObject *value) {
  if (is_atom(value)) return write_atom(encoder, value);
  if (encoder->buffer.is_exhausted) return false;
  Ancestor current = {value, innermost ? innermost->depth + 1 : 1, innermost};
  // Both hooks raise an exception.
  for (const Ancestor *other = current.parent; other; other = other->parent) {
    if (other->value == value) return call_hook("refuse_circular", value);
  }
  if (current.depth > MAX_DEPTH) return call_hook("refuse_deep", value);
  innermost = &current;
  bool has_succeeded = write_composite(encoder, value);
  innermost = current.parent;
  return has_succeeded;
}

static PyObject *encode_as(Encoding encoding, PyObject *value) {
  Encoder encoder;
  encoder.encoding = encoding;
  buffer_begin(&encoder.buffer);
  if (encoding == COMPACT) append_byte(&encoder.buffer, 0);
  return buffer_finish(&encoder.buffer, write_value(&encoder, value));
}

static PyObject *encode(PyObject *module, PyObject *value) { return encode_as(STANDARD, value); }

static PyObject *encode_compactly(PyObject *module, PyObject *value) {
  return encode_as(COMPACT, value);
}

PyMethodDef encode_functions[] = {
    {"encode", encode, METH_O, NULL}, {"encode_compactly", encode_compactly, METH_O, NULL}, {0}};
