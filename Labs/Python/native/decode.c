// Reads a value in either encoding of `values.h`. A live cluster's client can send any bytes.
#include "values.h"

typedef struct {
  Encoding encoding;
  int depth;
  Span rest;
} Decoder;

/// A whole atom, or the start of a list or a tuple.
typedef struct {
  Part part;
  /// A constant's number, an integer, or a count.
  int64_t number;
  /// An integer has data only if it does not fit into `number`.
  Span data;
} Head;

static PyObject *read_value(Decoder *decoder);

static void *malformed(void) { return fail(PyExc_ValueError, "the data is malformed"); }

/// Reads the 15-bit digits of an integer, whose signed count is in `head`.
static bool read_digits(Span *rest, Head *head) {
  int64_t count = labs(head->number);
  Span digits;
  if (!take(rest, 2 * count, &digits)) return false;
  if (15 * count >= 64) {
    // With its code and its count, as `marshal` reads it.
    head->data = (Span){digits.start - 5, digits.length + 5};
    return true;
  }
  int64_t magnitude = 0;
  for (int64_t index = 0; index < count; index++) {
    uint16_t digit;
    memcpy(&digit, digits.start + 2 * index, sizeof digit);
    magnitude |= (int64_t)digit << 15 * index;
  }
  head->number = head->number < 0 ? -magnitude : magnitude;
  return true;
}

static bool read_standard_head(Span *rest, uint8_t code, Head *head) {
  switch (code) {
  case 'N': *head = (Head){.part = PART_CONSTANT, .number = CONSTANT_NONE}; return true;
  case 'F': *head = (Head){.part = PART_CONSTANT, .number = CONSTANT_FALSE}; return true;
  case 'T': *head = (Head){.part = PART_CONSTANT, .number = CONSTANT_TRUE}; return true;
  case 'g': head->part = PART_FLOAT; return take(rest, sizeof(double), &head->data);
  }
  int32_t number;
  if (!take_into(rest, &number, sizeof number)) return false;
  head->number = number;
  switch (code) {
  case 'i': head->part = PART_INT; return true;
  case 'l': head->part = PART_INT; return read_digits(rest, head);
  case 'u': head->part = PART_TEXT; return take(rest, number, &head->data);
  case 's': head->part = PART_BYTES; return take(rest, number, &head->data);
  case '[': head->part = PART_LIST; return true;
  case '(': head->part = PART_TUPLE; return true;
  default: return malformed();
  }
}

static bool read_compact_head(Span *rest, uint8_t code, Head *head) {
  int small = code & 31;
  head->part = code >> 5;
  if (small < FIRST_LONG_NUMBER) {
    head->number = small;
  } else if (!take_into(rest, &head->number, small - FIRST_LONG_NUMBER)) {
    return false;
  }
  if (head->part == PART_CONSTANT) {
    if (small >= CONSTANT_ZERO) *head = (Head){.part = PART_INT, .number = small - CONSTANT_ZERO};
    return small < FIRST_LONG_NUMBER || malformed();
  }
  if (head->part >= PART_LIST) return true;
  if (!take(rest, head->number, &head->data)) return false;
  if (head->part == PART_INT && head->number >= 1 && head->number <= 8) {
    bool is_negative = head->data.start[head->data.length - 1] & 0x80;
    head->number = is_negative ? -1 : 0;
    memcpy(&head->number, head->data.start, head->data.length);
    head->data.length = 0;
  }
  return true;
}

static bool read_head(Decoder *decoder, Head *head) {
  uint8_t code;
  *head = (Head){0};
  if (!take_into(&decoder->rest, &code, 1)) return false;
  if (decoder->encoding == COMPACT) return read_compact_head(&decoder->rest, code, head);
  return read_standard_head(&decoder->rest, code, head);
}

static bool expect(Decoder *decoder, Part part, Head *head) {
  return read_head(decoder, head) && (head->part == part || malformed());
}

/// The classes that were named so far. A program has few, so a list is faster than a dict.
typedef struct Known {
  struct Known *next;
  Layout *layout;
  ssize_t length;
  char name[];
} Known;

/// The class that a part names. Compact data can name one only by its checksum.
static Layout *layout_named(Decoder *decoder, Head head) {
  static Known *lists[ENCODING_COUNT];
  bool is_compact = decoder->encoding == COMPACT;
  if (head.part != (is_compact ? PART_NAME : PART_TEXT)) return malformed();
  Span name = head.data;
  for (Known *known = lists[decoder->encoding]; known; known = known->next) {
    if (known->length == name.length && memcmp(known->name, name.start, name.length) == 0)
      return known->layout;
  }
  const char *hook = is_compact ? "class_with_checksum" : "class_named";
  OWNED PyObject *bytes = bytes_of(name);
  OWNED PyObject *type = bytes ? call_hook(hook, bytes) : NULL;
  Layout *layout = type ? layout_of(type) : NULL;
  Known *known = layout ? malloc(sizeof(Known) + name.length) : NULL;
  if (known) {
    *known = (Known){lists[decoder->encoding], layout, name.length};
    memcpy(known->name, name.start, name.length);
    lists[decoder->encoding] = known;
  }
  return layout;
}

static Layout *read_class(Decoder *decoder) {
  Head head;
  return read_head(decoder, &head) ? layout_named(decoder, head) : NULL;
}

static PyObject *read_elements(Decoder *decoder, int64_t count, PyObject *(*read)(Decoder *)) {
  // The list grows with the data, so that a false count reserves no memory.
  OWNED PyObject *list = count < 0 ? malformed() : PyList_New(0);
  if (!list) return NULL;
  for (int64_t index = 0; index < count; index++) {
    OWNED PyObject *element = read(decoder);
    if (!element || PyList_Append(list, element) < 0) return NULL;
  }
  return move(&list);
}

static PyObject *read_list(Decoder *decoder, PyObject *(*read)(Decoder *)) {
  Head head;
  return expect(decoder, PART_LIST, &head) ? read_elements(decoder, head.number, read) : NULL;
}

static PyObject *read_encoded_element(Decoder *decoder) {
  Head head;
  OWNED PyObject *bytes = expect(decoder, PART_BYTES, &head) ? bytes_of(head.data) : NULL;
  if (!bytes) return NULL;
  PyObject *value = cached_value(bytes);
  if (value) return Py_NewRef(value);
  value = read_value(&(Decoder){STANDARD, decoder->depth, head.data});
  if (value) cache_value(value, bytes);
  return value;
}

static PyObject *read_sequence(Decoder *decoder) {
  Head head;
  if (!read_head(decoder, &head)) return NULL;
  if (head.part == PART_CONSTANT && decoder->encoding == STANDARD) {
    return read_list(decoder, read_encoded_element);
  }
  if (head.part != PART_LIST) return malformed();
  OWNED PyObject *list = read_elements(decoder, head.number, read_value);
  return list && expect(decoder, PART_CONSTANT, &head) ? move(&list) : NULL;
}

static PyObject *read_entries(Decoder *decoder) {
  OWNED PyObject *target = PyDict_New();
  OWNED PyObject *keys = target ? read_list(decoder, read_value) : NULL;
  Head values;
  if (!keys || !expect(decoder, PART_LIST, &values)) return NULL;
  if (values.number != PyList_Size(keys)) return malformed();
  for (int64_t index = 0; index < values.number; index++) {
    OWNED PyObject *value = read_value(decoder);
    if (!value || PyDict_SetItem(target, PyList_GetItem(keys, index), value) < 0) return NULL;
  }
  return move(&target);
}

/// Whether a class was found, and its instances consist of their attributes.
static bool expect_plain(Layout *layout) {
  if (!layout) return false;
  return layout->style == STYLE_DATACLASS || layout->style == STYLE_OBJECT || malformed();
}

static PyObject *read_object(Decoder *decoder) {
  Layout *layout = read_class(decoder);
  OWNED PyObject *attributes = expect_plain(layout) ? read_entries(decoder) : NULL;
  return attributes ? CALL(layout->build, attributes) : NULL;
}

static PyObject *read_dataclass(Decoder *decoder, Layout *layout, int64_t count) {
  OWNED PyObject *value = expect_plain(layout) ? new_instance(layout->type) : NULL;
  if (!value) return NULL;
  if (count != layout->field_count) return malformed();
  for (int64_t index = 0; index < count; index++) {
    if (!set_field(value, layout, index, read_value(decoder))) return NULL;
  }
  return move(&value);
}

static PyObject *read_call(Decoder *decoder, int64_t count) {
  Layout *layout = read_class(decoder);
  if (layout && layout->style != STYLE_CALL) return malformed();
  OWNED PyObject *list = layout ? read_elements(decoder, count, read_value) : NULL;
  OWNED PyObject *arguments = list ? PySequence_Tuple(list) : NULL;
  return arguments ? PyObject_CallObject(layout->build, arguments) : NULL;
}

static PyObject *read_tuple(Decoder *decoder, int64_t count) {
  Head tag;
  if (!read_head(decoder, &tag)) return NULL;
  if (tag.part != PART_INT) return read_dataclass(decoder, layout_named(decoder, tag), count - 1);
  switch (tag.number) {
  case TAG_LIST: return read_sequence(decoder);
  case TAG_TUPLE: {
    OWNED PyObject *list = read_sequence(decoder);
    return list ? PySequence_Tuple(list) : NULL;
  }
  case TAG_DICT: return read_entries(decoder);
  case TAG_CLASS: {
    Layout *layout = read_class(decoder);
    return layout ? Py_NewRef(layout->type) : NULL;
  }
  case TAG_OBJECT: return read_object(decoder);
  case TAG_CALL: return read_call(decoder, count - 2);
  default: return malformed();
  }
}

static PyObject *read_atom(Decoder *decoder, Head head) {
  switch (head.part) {
  case PART_CONSTANT: {
    PyObject *constants[] = {Py_None, Py_False, Py_True};
    return Py_NewRef(constants[head.number]);
  }
  case PART_INT: {
    if (head.data.length == 0) return PyLong_FromLong(head.number);
    OWNED PyObject *bytes = bytes_of(head.data);
    if (!bytes) return NULL;
    return call_hook(decoder->encoding == COMPACT ? "int_from_bytes" : "unmarshal", bytes);
  }
  case PART_FLOAT: {
    double number;
    return take_into(&head.data, &number, sizeof number) ? PyFloat_FromDouble(number) : NULL;
  }
  case PART_TEXT: return PyUnicode_DecodeUTF8(head.data.start, head.data.length, "surrogatepass");
  case PART_BYTES: return bytes_of(head.data);
  default: return malformed();
  }
}

static PyObject *read_value(Decoder *decoder) {
  Head head;
  if (!read_head(decoder, &head)) return NULL;
  if (head.part < PART_LIST) return read_atom(decoder, head);
  // Encoding does not count the depth of a cached element.
  if (decoder->depth == 2 * MAX_DEPTH) return malformed();
  decoder->depth++;
  PyObject *value = head.part == PART_LIST ? read_elements(decoder, head.number, read_value)
                                           : read_tuple(decoder, head.number);
  decoder->depth--;
  return value;
}

static PyObject *decode(PyObject *module, PyObject *data) {
  OWNED PyObject *owner = NULL;
  Span span;
  if (!span_of_data(data, &span, &owner)) return NULL;
  Decoder decoder = {STANDARD, 0, span};
  if (span.length > 0 && span.start[0] == 0)
    decoder = (Decoder){COMPACT, 0, {span.start + 1, span.length - 1}};
  PyObject *value = read_value(&decoder);
  if (value) return value;
  // The last two come from parts that do not fit their class, such as a list in a set.
  bool is_invalid =
      PyErr_ExceptionMatches(PyExc_ValueError) || PyErr_ExceptionMatches(PyExc_LookupError) ||
      PyErr_ExceptionMatches(PyExc_TypeError) || PyErr_ExceptionMatches(PyExc_AttributeError);
  if (!is_invalid) return NULL;
  PyErr_Clear();
  return call_hook("refuse_data", data);
}

PyMethodDef decode_functions[] = {{"decode", decode, METH_O, NULL}, {0}};
