// The two encodings of messages and persisted values. Traces and live clusters' disks contain them,
// so their bytes must not change.
//
// Both write an atom (None, bool, int, float, str or bytes) and a list of atoms directly. Every
// other value becomes a tuple:
//
//   a list or a tuple    (TAG_LIST or TAG_TUPLE, [element, ...], None)
//   a dict               (TAG_DICT, [key, ...], [value, ...])
//   a class              (TAG_CLASS, name)
//   a dataclass          (name, field, ...)
//   a plain object       (TAG_OBJECT, name, [attribute, ...], [value, ...])
//   a set, an enum, ...  (TAG_CALL, name, argument, ...)
//
// A subclass of a container has its base's arguments, and then a dict of its attributes if it has
// any. A dataclass whose attributes differ from its fields is written as a plain object.
//
// The standard encoding is version 2 of Python's `marshal` format, whose bytes do not depend on
// which objects are shared. If a sequence does not start with an atom, it is written as
// (tag, None, [the element's encoding, ...]), so that decoding can look each element up.
//
// The compact encoding is for weeks whose checkers count bytes. After a zero, each part starts with
// a byte that holds its kind and a small number, as in CBOR. A name is replaced with its CRC-32.
#pragma once
#include "layouts.h"

typedef enum { TAG_LIST, TAG_TUPLE, TAG_DICT, TAG_CLASS, TAG_OBJECT, TAG_CALL } Tag;

/// In the compact encoding, these are the upper three bits of a part's first byte.
typedef enum {
  PART_CONSTANT,
  PART_NAME,
  PART_INT,
  PART_FLOAT,
  PART_TEXT,
  PART_BYTES,
  PART_LIST,
  PART_TUPLE
} Part;

/// The numbers of constants. Small integers follow zero.
enum { CONSTANT_NONE, CONSTANT_FALSE, CONSTANT_TRUE, CONSTANT_ZERO };
/// A number from here on follows the first byte, which then says in how many bytes.
enum { FIRST_LONG_NUMBER = 27 };

// The cache sets no exceptions, and returns borrowed references or NULL.
const Span *cached_encoding(PyObject *value, Encoding encoding);
PyObject *cached_value(PyObject *bytes);
void cache_encoding(PyObject *value, Encoding encoding, Span data);
void cache_value(PyObject *value, PyObject *bytes);
