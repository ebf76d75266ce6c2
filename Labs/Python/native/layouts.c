// Keeps what `labkit._layouts` has found out about each class.
#include "layouts.h"

static ssize_t slot_offset(PyObject *type, PyObject *name) {
  for (PyMemberDef *slot = PyType_GetSlot(type, Py_tp_members); slot && slot->name; slot++) {
    if (PyUnicode_CompareWithASCIIString(name, slot->name) == 0) return slot->offset;
  }
  return 0;
}

static Layout *make_layout(PyObject *type) {
  OWNED PyObject *description = call_hook("layout", type);
  Layout head = {.type = type};
  PyObject *fields;
  int has_plain_slots;
  if (!description || !PyArg_ParseTuple(description, "iOOiO!pp", &head.style, &head.read_parts,
                                        &head.build, &head.mutability, &PyTuple_Type, &fields,
                                        &head.has_dict, &has_plain_slots)) {
    return NULL;
  }
  head.field_count = PyTuple_Size(fields);
  Layout *layout = malloc(sizeof head + (size_t)head.field_count * sizeof(Field));
  if (!layout) return (Layout *)PyErr_NoMemory();
  *layout = head;
  for (ssize_t index = 0; index < head.field_count; index++) {
    PyObject *name = PyTuple_GetItem(fields, index);
    layout->fields[index] = (Field){name, has_plain_slots ? slot_offset(type, name) : 0};
  }
  // The layout borrows from both.
  Py_NewRef(description);
  Py_NewRef(type);
  return layout;
}

static Layout *find_layout(PyObject *type) {
  static PyObject *layouts;
  if (!layouts && !(layouts = PyDict_New())) return NULL;
  PyObject *known = PyDict_GetItem(layouts, type);
  if (known) return PyCapsule_GetPointer(known, NULL);
  Layout *layout = make_layout(type);
  if (!layout) return NULL;
  OWNED PyObject *capsule = PyCapsule_New(layout, NULL, NULL);
  return capsule && PyDict_SetItem(layouts, type, capsule) == 0 ? layout : NULL;
}

Layout *layout_of(PyObject *type) {
  static Layout *recent[256];
  Layout **slot = &recent[hash_address(type, 8)];
  if (!*slot || (*slot)->type != type) *slot = find_layout(type);
  return *slot;
}

/// The size of an instance's `__dict__`, or -1 if that has a name that is not a field's.
static ssize_t count_fields_in_dict(PyObject *value, const Layout *layout) {
  OWNED PyObject *attributes = PyObject_GenericGetDict(value, NULL);
  if (!attributes) {
    PyErr_Clear();
    return -1;
  }
  ssize_t count = 0;
  for (ssize_t index = 0; index < layout->field_count; index++) {
    if (PyDict_GetItem(attributes, layout->fields[index].name)) count++;
  }
  return count == PyDict_Size(attributes) ? count : -1;
}

bool has_exactly_its_fields(PyObject *value, const Layout *layout) {
  if (layout->has_dict) return count_fields_in_dict(value, layout) == layout->field_count;
  for (ssize_t index = 0; index < layout->field_count; index++) {
    if (slot_content(value, layout->fields[index])) continue;
    OWNED PyObject *field = get_field(value, layout, index);
    if (!field) {
      PyErr_Clear();
      return false;
    }
  }
  return true;
}

/// `value` is NULL if it could not be read.
static bool is_immutable_at(PyObject *value, int depth) {
  if (!value || depth > MAX_DEPTH) return false;
  if (is_atom(value)) return true;
  Layout *layout = layout_of(value->type);
  if (!layout || layout->mutability == MUTABLE) return false;
  if (layout->mutability == LIKE_FIELDS) {
    // `__post_init__` may have added an attribute that is not a field.
    if (layout->has_dict && count_fields_in_dict(value, layout) < 0) return false;
    for (ssize_t index = 0; index < layout->field_count; index++) {
      OWNED PyObject *field = get_field(value, layout, index);
      if (!is_immutable_at(field, depth + 1)) return false;
    }
  } else if (layout->mutability == LIKE_ELEMENTS) {
    OWNED PyObject *elements = PySequence_Tuple(value);
    if (!elements) return false;
    for (ssize_t index = 0; index < PyTuple_Size(elements); index++) {
      if (!is_immutable_at(PyTuple_GetItem(elements, index), depth + 1)) return false;
    }
  }
  return true;
}

bool is_immutable(PyObject *value) {
  if (is_immutable_at(value, 0)) return true;
  PyErr_Clear();
  return false;
}

static PyObject *check_immutable(PyObject *module, PyObject *value) {
  return PyBool_FromLong(is_immutable(value));
}

PyMethodDef layout_functions[] = {{"is_immutable", check_immutable, METH_O, NULL}, {0}};
