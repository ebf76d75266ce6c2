// A log's entries are persisted, sent and received many times. Those that cannot change are encoded
// and decoded only once. A full cache is emptied.
#include "values.h"

enum { SLOT_BITS = 15, MAX_ENTRIES = 1 << (SLOT_BITS - 1), MAX_BYTES = 1 << 20 };

/// Holding the value keeps its address from being reused.
typedef struct {
  PyObject *value;
  Encoding encoding;
  Span data;
} Entry;

/// An open-addressing table by address. It holds the entries' indices, which start at 1.
static uint16_t slots[1 << SLOT_BITS];
static Entry entries[MAX_ENTRIES + 1];
static uint16_t entry_count;
static char storage[MAX_BYTES];
static ssize_t stored_bytes;
/// The values by their standard encoding.
static PyObject *values;
/// Releasing a value may run a `__del__` that encodes another.
static bool is_emptying;

static uint16_t *slot_of(PyObject *value, Encoding encoding) {
  size_t index = hash_address(value, SLOT_BITS);
  while (slots[index]) {
    Entry *entry = &entries[slots[index]];
    if (entry->value == value && entry->encoding == encoding) break;
    index = (index + 1) % (1 << SLOT_BITS);
  }
  return &slots[index];
}

static void empty(void) {
  is_emptying = true;
  memset(slots, 0, sizeof slots);
  if (values) PyDict_Clear(values);
  while (entry_count > 0) Py_DecRef(entries[entry_count--].value);
  stored_bytes = 0;
  is_emptying = false;
}

const Span *cached_encoding(PyObject *value, Encoding encoding) {
  uint16_t index = *slot_of(value, encoding);
  return index ? &entries[index].data : NULL;
}

PyObject *cached_value(PyObject *bytes) { return values ? PyDict_GetItem(values, bytes) : NULL; }

void cache_encoding(PyObject *value, Encoding encoding, Span data) {
  if (data.length > MAX_BYTES / 16 || !is_immutable(value) || is_emptying) return;
  if (entry_count == MAX_ENTRIES || data.length > MAX_BYTES - stored_bytes) empty();
  data.start = memcpy(storage + stored_bytes, data.start, (size_t)data.length);
  stored_bytes += data.length;
  entries[++entry_count] = (Entry){Py_NewRef(value), encoding, data};
  *slot_of(value, encoding) = entry_count;
}

void cache_value(PyObject *value, PyObject *bytes) {
  Span data;
  span_of_bytes(bytes, &data);
  cache_encoding(value, STANDARD, data);
  if (!cached_encoding(value, STANDARD)) return;
  if (!values) values = PyDict_New();
  if (!values || PyDict_SetItem(values, bytes, value) < 0) PyErr_Clear();
}
