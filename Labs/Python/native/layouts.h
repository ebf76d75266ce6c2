// What is known about a class, and access to its instances' fields.
#pragma once
#include "support.h"

typedef enum { STANDARD, COMPACT, ENCODING_COUNT } Encoding;
enum { MAX_DEPTH = 1000 };

static inline bool is_atom(PyObject *value) {
  PyObject *type = value->type;
  return type == &PyLong_Type || type == &PyUnicode_Type || value == Py_None ||
         type == &PyBool_Type || type == &PyBytes_Type || type == &PyFloat_Type;
}

// These mirror `labkit._layouts`.
typedef enum { STYLE_DATACLASS, STYLE_OBJECT, STYLE_CALL, STYLE_CLASS } Style;
typedef enum { MUTABLE, IMMUTABLE, LIKE_FIELDS, LIKE_ELEMENTS } Mutability;

typedef struct {
  PyObject *name;
  /// Where its slot is in an instance, or 0 if it must be looked up by name.
  ssize_t offset;
} Field;

/// It lives as long as the process.
typedef struct {
  PyObject *type;
  Style style;
  Mutability mutability;
  int has_dict;
  /// Returns an instance's attributes or, with `STYLE_CALL`, its arguments.
  PyObject *read_parts;
  /// Makes an instance from those.
  PyObject *build;
  /// Bytes, which are NULL until they are first written.
  PyObject *names[ENCODING_COUNT];
  ssize_t field_count;
  Field fields[];
} Layout;

Layout *layout_of(PyObject *type);
/// Whether a dataclass has all of its fields and no other attribute. It sets no exception.
bool has_exactly_its_fields(PyObject *value, const Layout *layout);
/// Whether neither the value nor anything in it can change. It sets no exception.
bool is_immutable(PyObject *value);

/// A borrowed reference, or NULL if the slot is empty or its offset is not known.
static inline PyObject *slot_content(PyObject *value, Field field) {
  return field.offset ? *(PyObject **)((char *)value + field.offset) : NULL;
}

/// `value` is an instance of the layout's class.
static inline PyObject *get_field(PyObject *value, const Layout *layout, ssize_t index) {
  if (index >= layout->field_count) return fail(PyExc_TypeError, "a field is missing");
  Field field = layout->fields[index];
  PyObject *content = slot_content(value, field);
  return content ? Py_NewRef(content) : PyObject_GetAttr(value, field.name);
}

/// Sets a field of a new instance, even a frozen one. It takes over `content`, which may be NULL.
static inline bool set_field(PyObject *value, const Layout *layout, ssize_t index,
                             PyObject *content) {
  OWNED PyObject *held = content;
  if (!held) return false;
  Field field = layout->fields[index];
  if (!field.offset) return PyObject_GenericSetAttr(value, field.name, held) == 0;
  *(PyObject **)((char *)value + field.offset) = move(&held);
  return true;
}
