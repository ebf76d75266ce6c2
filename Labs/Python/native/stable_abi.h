// The part of CPython's stable ABI, version 3.10, that this module uses.
// It is declared here, so that building lab needs no Python. Classes are declared as plain objects.
#pragma once
#include <stddef.h>
#include <sys/types.h>

#pragma GCC visibility push(default)

typedef struct PyObject {
  ssize_t references;
  struct PyObject *type;
} PyObject;

typedef struct {
  const char *name;
  void *function;
  int flags;
  const char *documentation;
} PyMethodDef;

typedef struct {
  PyObject base;
  void *reserved[3];
  const char *name;
  const char *documentation;
  ssize_t state_size;
  PyMethodDef *functions;
  void *unused[4];
} PyModuleDef;

typedef struct {
  const char *name;
  int type;
  ssize_t offset;
  int flags;
  const char *documentation;
} PyMemberDef;

enum { METH_VARARGS = 1, METH_NOARGS = 4, METH_O = 8, METH_FASTCALL = 128 };
enum { PYTHON_ABI_VERSION = 3, Py_tp_new = 65, Py_tp_members = 72, PyBUF_WRITE = 0x200 };

extern PyObject _Py_NoneStruct, _Py_TrueStruct, _Py_FalseStruct;
#define Py_None (&_Py_NoneStruct)
#define Py_True (&_Py_TrueStruct)
#define Py_False (&_Py_FalseStruct)

extern PyObject PyBaseObject_Type, PyBool_Type, PyBytes_Type, PyDict_Type, PyFloat_Type;
extern PyObject PyList_Type, PyLong_Type, PyTuple_Type, PyUnicode_Type;
extern PyObject *PyExc_AttributeError, *PyExc_IndexError, *PyExc_LookupError;
extern PyObject *PyExc_TypeError, *PyExc_ValueError;

PyObject *Py_NewRef(PyObject *);
void Py_DecRef(PyObject *);

void PyErr_Clear(void);
int PyErr_ExceptionMatches(PyObject *);
PyObject *PyErr_NoMemory(void);
PyObject *PyErr_Occurred(void);
void PyErr_SetString(PyObject *, const char *);
void PyErr_WriteUnraisable(PyObject *);

int PyArg_ParseTuple(PyObject *, const char *, ...);
PyObject *PyModule_Create2(PyModuleDef *, int);
int PyModule_AddFunctions(PyObject *, PyMethodDef *);
int PyModule_AddObjectRef(PyObject *, const char *, PyObject *);
PyObject *PyCapsule_New(void *, const char *, void (*)(PyObject *));
void *PyCapsule_GetPointer(PyObject *, const char *);
PyObject *PyMemoryView_FromMemory(char *, ssize_t, int);
void *PyType_GetSlot(PyObject *, int);

PyObject *PyObject_CallFunctionObjArgs(PyObject *, ...);
PyObject *PyObject_CallObject(PyObject *, PyObject *);
PyObject *PyObject_GenericGetDict(PyObject *, void *);
int PyObject_GenericSetAttr(PyObject *, PyObject *, PyObject *);
PyObject *PyObject_GetAttr(PyObject *, PyObject *);
PyObject *PyObject_GetItem(PyObject *, PyObject *);
int PyObject_IsInstance(PyObject *, PyObject *);
PyObject *PyMapping_GetItemString(PyObject *, const char *);
PyObject *PySequence_Concat(PyObject *, PyObject *);
PyObject *PySequence_Tuple(PyObject *);

PyObject *PyBool_FromLong(long);
double PyFloat_AsDouble(PyObject *);
PyObject *PyFloat_FromDouble(double);
long PyLong_AsLong(PyObject *);
long PyLong_AsLongAndOverflow(PyObject *, int *);
unsigned long PyLong_AsUnsignedLong(PyObject *);
unsigned long PyLong_AsUnsignedLongMask(PyObject *);
PyObject *PyLong_FromLong(long);
PyObject *PyLong_FromUnsignedLong(unsigned long);
PyObject *PyLong_FromVoidPtr(void *);

int PyBytes_AsStringAndSize(PyObject *, char **, ssize_t *);
PyObject *PyBytes_FromStringAndSize(const char *, ssize_t);
PyObject *PyUnicode_AsEncodedString(PyObject *, const char *, const char *);
const char *PyUnicode_AsUTF8AndSize(PyObject *, ssize_t *);
int PyUnicode_CompareWithASCIIString(PyObject *, const char *);
PyObject *PyUnicode_DecodeUTF8(const char *, ssize_t, const char *);

void PyDict_Clear(PyObject *);
PyObject *PyDict_GetItem(PyObject *, PyObject *);
PyObject *PyDict_Keys(PyObject *);
PyObject *PyDict_New(void);
int PyDict_SetItem(PyObject *, PyObject *, PyObject *);
ssize_t PyDict_Size(PyObject *);
PyObject *PyDict_Values(PyObject *);
int PyList_Append(PyObject *, PyObject *);
PyObject *PyList_GetItem(PyObject *, ssize_t);
PyObject *PyList_New(ssize_t);
ssize_t PyList_Size(PyObject *);
PyObject *PyTuple_GetItem(PyObject *, ssize_t);
PyObject *PyTuple_New(ssize_t);
PyObject *PyTuple_Pack(ssize_t, ...);
int PyTuple_SetItem(PyObject *, ssize_t, PyObject *);
ssize_t PyTuple_Size(PyObject *);

#pragma GCC visibility pop
