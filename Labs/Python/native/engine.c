// The memory through which the engine calls a node. `lab read languages` has its layout.
#include "support.h"

enum { CAPACITY = 64 << 20, SOURCE_RECORD = 7 };

// Both are private memory, so a forked process cannot leave anything for the next one.
static struct {
  int64_t operation, node, first, second, length;
  uint64_t uptime, wall, random, wants_sources;
  char body[CAPACITY - 9 * sizeof(int64_t)];
} request;
static char result[CAPACITY];
static ssize_t result_length;
/// The Python function that answers requests.
static PyObject *responder;

bool add_to_result(Span span) {
  if (span.length > CAPACITY - result_length) return call_hook("refuse_effects", NULL);
  memcpy(result + result_length, span.start, span.length);
  result_length += span.length;
  return true;
}

static bool respond(void) {
  OWNED PyObject *operation = PyLong_FromLong(request.operation);
  OWNED PyObject *node = PyLong_FromLong(request.node);
  OWNED PyObject *first = PyLong_FromLong(request.first);
  OWNED PyObject *second = PyLong_FromLong(request.second);
  OWNED PyObject *body = PyBytes_FromStringAndSize(request.body, request.length);
  if (!operation || !node || !first || !second || !body) return false;
  OWNED PyObject *held = Py_NewRef(responder);
  OWNED PyObject *has_succeeded = CALL(held, operation, node, first, second, body);
  return has_succeeded == Py_True;
}

/// The engine's callback. The thread still holds the interpreter lock.
static int64_t callback(void) {
  result_length = 0;
  if (respond()) return result_length;
  if (PyErr_Occurred()) PyErr_WriteUnraisable(responder);
  return 0;
}

static PyObject *set_responder(PyObject *module, PyObject *function) {
  PyObject *former = responder;
  responder = Py_NewRef(function);
  release(&former);
  return PyLong_FromVoidPtr(callback);
}

static PyObject *write_result(PyObject *module, PyObject *bytes) {
  Span span;
  return span_of_bytes(bytes, &span) && add_to_result(span) ? Py_NewRef(Py_None) : NULL;
}

static PyObject *write_effect(PyObject *module, PyObject **arguments, ssize_t count) {
  struct {
    int64_t tag, first, second, name_length, body_length;
  } head;
  OWNED PyObject *owner = NULL;
  Span name;
  Span body;
  bool is_valid = has_arguments(count, 5) && as_integer(arguments[0], &head.tag) &&
                  span_of_text(arguments[1], "strict", &name, &owner) &&
                  span_of_bytes(arguments[2], &body) && as_integer(arguments[3], &head.first) &&
                  as_integer(arguments[4], &head.second);
  if (!is_valid) return NULL;
  if (request.wants_sources && head.tag != SOURCE_RECORD) {
    OWNED PyObject *nothing = call_hook("write_sources", NULL);
    if (!nothing) return NULL;
  }
  head.name_length = name.length;
  head.body_length = body.length;
  ssize_t start = result_length;
  if (add_to_result((Span){(char *)&head, sizeof head}) && add_to_result(name) &&
      add_to_result(body)) {
    return Py_NewRef(Py_None);
  }
  result_length = start;
  return NULL;
}

/// A linear congruential generator (Knuth's MMIX), which the engine seeds for each handler.
static PyObject *next_random(PyObject *module, PyObject *unused) {
  uint64_t state = request.random;
  request.random = state * 6364136223846793005u + 1442695040888963407u;
  return PyLong_FromUnsignedLong(state);
}

static PyObject *uptime_ms(PyObject *module, PyObject *unused) {
  return PyFloat_FromDouble(request.uptime / 1000.0);
}

static PyObject *wall_ms(PyObject *module, PyObject *unused) {
  return PyFloat_FromDouble(request.wall / 1000.0);
}

static bool add_buffer(PyObject *module, const char *name, void *start) {
  OWNED PyObject *view = PyMemoryView_FromMemory(start, CAPACITY, PyBUF_WRITE);
  return PyModule_AddObjectRef(module, name, view) == 0;
}

bool add_buffers(PyObject *module) {
  return add_buffer(module, "request", &request) && add_buffer(module, "result", result);
}

PyMethodDef engine_functions[] = {{"set_responder", set_responder, METH_O, NULL},
                                  {"write_result", write_result, METH_O, NULL},
                                  {"write_effect", write_effect, METH_FASTCALL, NULL},
                                  {"next_random", next_random, METH_NOARGS, NULL},
                                  {"uptime_ms", uptime_ms, METH_NOARGS, NULL},
                                  {"wall_ms", wall_ms, METH_NOARGS, NULL},
                                  {0}};
