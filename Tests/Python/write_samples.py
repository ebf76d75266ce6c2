"""Prints, in hexadecimal, how labkit writes each value. A request must also read back unchanged.

Arguments: a week's module, "request", "reply" or "output", and the values as expressions.
"""

import importlib
import sys

module, kind, *expressions = sys.argv[1:]
names = vars(importlib.import_module("labkit." + module))
node = {"cafe": "CafeNode", "raft": "RaftNode", "keyvalue": "KeyValueNode"}[module]
contract = names[node]._contract
for expression in expressions:
    value = eval(expression, names)
    data = getattr(contract, "write_" + kind)(value)
    assert kind != "request" or contract.read_request(data) == value
    print(data.hex())
