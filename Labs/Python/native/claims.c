// Reads what a node reports after every handler: its status and the end of its log.
#include "layouts.h"

/// This mirrors `labkit._contract`.
typedef enum { NUMBER, NODE, NODE_SET } FieldKind;

/// As the engine reads it.
typedef struct {
  int64_t end_of_effects;
  int64_t status[8];
  int64_t log_start, log_end;
  int64_t has_entry, term, digest;
} Claims;

static bool read_node(PyObject *node, PyObject *numbers, int64_t *number) {
  OWNED PyObject *found = PyObject_GetItem(numbers, node);
  return found && as_integer(found, number);
}

static bool has_same_elements(PyObject *left, PyObject *right) {
  ssize_t count = PyTuple_Size(left);
  if (count != PyTuple_Size(right)) return false;
  for (ssize_t index = 0; index < count; index++) {
    if (PyTuple_GetItem(left, index) != PyTuple_GetItem(right, index)) return false;
  }
  return true;
}

static bool read_node_set(PyObject *value, PyObject *numbers, int64_t *bits) {
  // Usually every handler reports the same members.
  static PyObject *last_nodes;
  static int64_t last_bits;
  OWNED PyObject *nodes = PySequence_Tuple(value);
  if (!nodes) return false;
  if (last_nodes && has_same_elements(nodes, last_nodes)) {
    *bits = last_bits;
    return true;
  }
  for (ssize_t index = PyTuple_Size(nodes) - 1; index >= 0; index--) {
    int64_t number;
    if (!read_node(PyTuple_GetItem(nodes, index), numbers, &number)) return false;
    if (number >= 1 && number <= 64) *bits |= UINT64_C(1) << (number - 1);
  }
  release(&last_nodes);
  last_nodes = move(&nodes);
  last_bits = *bits;
  return true;
}

static bool read_status(PyObject *status, PyObject *fields, Claims *claims) {
  Layout *layout = layout_of(status->type);
  PyObject *numbers = layout ? PyTuple_GetItem(fields, 1) : NULL;
  Span kinds;
  if (!numbers || !span_of_bytes(PyTuple_GetItem(fields, 0), &kinds)) return false;
  for (ssize_t index = 0; index < kinds.length && index < 8; index++) {
    OWNED PyObject *value = get_field(status, layout, index);
    if (!value) return false;
    int64_t *field = &claims->status[index];
    bool is_valid = false;
    switch ((FieldKind)kinds.start[index]) {
    case NUMBER: is_valid = as_integer(value, field); break;
    case NODE: is_valid = read_node(value, numbers, field); break;
    case NODE_SET: is_valid = read_node_set(value, numbers, field); break;
    }
    if (!is_valid) return false;
  }
  return true;
}

/// The arguments are the snapshot's index, the last index, and the last entry's term and digest.
static bool read_log(PyObject **arguments, Claims *claims) {
  int64_t snapshot;
  int64_t last;
  if (!as_integer(arguments[0], &snapshot) || !as_integer(arguments[1], &last)) return false;
  if (snapshot == INT64_MAX || last == INT64_MAX) return fail(PyExc_ValueError, "too large");
  claims->log_start = snapshot + 1;
  claims->log_end = last + 1;
  claims->has_entry = last > snapshot;
  claims->digest = PyLong_AsUnsignedLongMask(arguments[3]);
  return !PyErr_Occurred() && as_integer(arguments[2], &claims->term);
}

static PyObject *write_claims(PyObject *module, PyObject **arguments, ssize_t count) {
  Claims claims = {0};
  bool has_log = count != 2;
  if (has_log && !(has_arguments(count, 6) && read_log(arguments + 2, &claims))) return NULL;
  if (!read_status(arguments[0], arguments[1], &claims)) return NULL;
  return add_to_result((Span){(char *)&claims, sizeof claims}) ? Py_NewRef(Py_None) : NULL;
}

PyMethodDef claim_functions[] = {{"write_claims", write_claims, METH_FASTCALL, NULL}, {0}};
