// labkit's extension module. `labkit/_native.pyi` documents its functions.
#include "support.h"

__attribute__((visibility("default"))) PyObject *PyInit__labkit(void) {
  static PyModuleDef definition = {.base = {.references = 1}, .name = "_labkit", .state_size = -1};
  PyMethodDef *groups[] = {layout_functions, encode_functions, decode_functions, format_functions,
                           engine_functions, hash_functions,   claim_functions};
  OWNED PyObject *module = PyModule_Create2(&definition, PYTHON_ABI_VERSION);
  if (!module) return NULL;
  for (size_t index = 0; index < sizeof groups / sizeof *groups; index++) {
    if (PyModule_AddFunctions(module, groups[index]) < 0) return NULL;
  }
  hooks = PyDict_New();
  if (PyModule_AddObjectRef(module, "hooks", hooks) < 0 || !add_buffers(module)) return NULL;
  return move(&module);
}
