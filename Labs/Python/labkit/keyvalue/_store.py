"""The state machine that the service replicates."""

from dataclasses import dataclass, field

from labkit import _errors
from labkit.keyvalue._replies import Done, KeyValueReply, Swapped, Value
from labkit.keyvalue._requests import Append, CompareAndSet, Delete, Get, KeyValueOperation, Put


@dataclass(slots=True)
class KeyValueStore:
    """Each key's value. It does not track sessions."""

    values: dict[str, str] = field(default_factory=dict)

    def apply(self, operation: KeyValueOperation) -> KeyValueReply:
        """Executes an operation, and returns the reply for its client."""
        values = self.values
        match operation:
            case Get():
                return Value(values.get(operation.key))
            case Put():
                values[operation.key] = operation.value
            case Append():
                values[operation.key] = values.get(operation.key, "") + operation.suffix
            case Delete():
                values.pop(operation.key, None)
            case CompareAndSet():
                if values.get(operation.key) != operation.expected:
                    return Swapped(False)
                values[operation.key] = operation.new
                return Swapped(True)
            case _:
                raise _errors.wrong_argument("apply", "KeyValueOperation", operation)
        return Done()
