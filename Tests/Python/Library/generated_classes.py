"""Random classes and values, of which two processes can make the same ones from a seed."""

import collections
import dataclasses
import enum
import random
import sys
import types
from contextlib import suppress

NAMES = ["a", "b", "_c", "임기"]
# Each base, with a function that gives a new instance its contents.
CONTAINERS = {
    list: list.extend,
    set: set.update,
    collections.deque: lambda value, items: collections.deque.__init__(value, items, 5),
    dict: lambda value, items: dict.update(value, zip(items, items[::-1], strict=True)),
    collections.Counter: lambda value, items: dict.update(value, dict.fromkeys(items, -1)),
    collections.defaultdict: lambda value, items: collections.defaultdict.__init__(
        value, list, dict.fromkeys(items)
    ),
    collections.OrderedDict: lambda value, items: [
        collections.OrderedDict.__setitem__(value, item, 1) for item in items
    ],
    bytearray: lambda value, items: bytearray.extend(value, bytes(len(items))),
}
IMMUTABLES = {
    tuple: tuple,
    frozenset: frozenset,
    str: repr,
    int: len,
    float: lambda items: len(items) / 2,
    bytes: lambda items: bytes(len(items)),
}


def forbidden(*arguments, **keywords):
    raise AssertionError("copying a value ran one of its methods")


class Generator:
    """Defines its classes in a module of its own, once per seed and process."""

    def __init__(self, seed):
        self.choices = random.Random(seed)
        self.module = types.ModuleType(f"generated{seed}")
        sys.modules[self.module.__name__] = self.module
        self.classes = [*CONTAINERS, *IMMUTABLES]
        self.members = list(self.publish(enum.Enum("Color", "RED GREEN")))
        self.classes.append(self.publish(collections.namedtuple("Pair", "left right")))
        while len(self.classes) < 400:
            # Python refuses many combinations, such as slots in a subclass of `int`.
            with suppress(TypeError, ValueError):
                self.classes.append(self.publish(self.new_class()))

    def publish(self, kind):
        name = f"Class{len(vars(self.module))}"
        kind.__module__ = self.module.__name__
        kind.__qualname__ = name if self.choices.random() < 0.8 else "Renamed"
        setattr(self.module, name, kind)
        return kind

    def some(self, options):
        return self.choices.sample(options, self.choices.randrange(len(options)))

    def new_class(self):
        base = self.choices.choice([object, self.choices.choice(self.classes)])
        methods = self.some(["__init__", "__new__", "__setitem__", "__getattr__", "items"])
        members = {"__module__": self.module.__name__, **dict.fromkeys(methods, forbidden)}
        if self.choices.random() < 0.3:
            members["__slots__"] = [name for name in self.some(NAMES) if not hasattr(base, name)]
        if self.choices.random() < 0.4:
            return type("Plain", (base,), members)
        fields = members["__annotations__"] = dict.fromkeys(self.some(NAMES), object)
        for name in fields:
            if not hasattr(base, name) and self.choices.random() < 0.2:
                members[name] = property(forbidden, forbidden)
        options = dict.fromkeys(self.some(["frozen", "slots", "kw_only"]), True)
        decorate = dataclasses.dataclass(init=False, repr=False, eq=False, **options)
        return decorate(type("Record", (base,), members))

    def atom(self):
        return self.choices.choice([None, True, -3, 2**70, 0.5, "한", b"\0", (1, 2), *self.members])

    def value(self, depth=0):
        if depth > 2 or self.choices.random() < 0.2:
            return self.atom()
        if self.choices.random() < 0.2:
            return [self.value(depth + 1) for _ in range(self.choices.randrange(4))]
        value = self.instance(self.choices.choice(self.classes))
        names = self.some(NAMES)
        if dataclasses.is_dataclass(value) and self.choices.random() < 0.5:
            names = [field.name for field in dataclasses.fields(value)]
        for name in names:
            if name in slots_of(type(value)):
                slots_of(type(value))[name].__set__(value, self.value(depth + 1))
            elif type(value).__dictoffset__:
                vars(value)[name] = self.value(depth + 1)
        return value

    def instance(self, kind):
        items = [self.atom() for _ in range(self.choices.randrange(4))]
        if hasattr(kind, "_fields"):
            return tuple.__new__(kind, (self.atom(), items))
        base = base_of(kind)
        if base in IMMUTABLES:
            return base.__new__(kind, IMMUTABLES[base](items))
        value = base.__new__(kind)
        if base in CONTAINERS:
            CONTAINERS[base](value, items)
        return value


def base_of(kind):
    return next(base for base in kind.__mro__ if base in (*CONTAINERS, *IMMUTABLES, object))


def slots_of(kind):
    bases = [base for base in reversed(kind.__mro__) if base.__module__.startswith("generated")]
    members = {name: member for base in bases for name, member in vars(base).items()}
    return {n: m for n, m in members.items() if isinstance(m, types.MemberDescriptorType)}


def state_of(value):
    """All that a value stores, as lists and texts. It shares no code with labkit."""
    kind, base = type(value), base_of(type(value))
    if value is None or isinstance(value, enum.Enum) or kind is bool:
        return repr(value)
    stored = dict(vars(value)) if kind.__dictoffset__ else {}
    for name, slot in slots_of(kind).items():
        with suppress(AttributeError):
            stored[name] = slot.__get__(value)
    names = [name for name, each in vars(sys.modules[kind.__module__]).items() if each is kind]
    attributes = [[name, state_of(stored[name])] for name in sorted(stored)]
    return [names or kind.__name__, contents_of(value, base), attributes]


def contents_of(value, base):
    if base is object:
        return None
    if base in (str, int, float, bytes):
        return base.__repr__(value)
    parts = [state_of(part) for part in base.__iter__(value)]
    if issubclass(base, dict):
        parts += [state_of(dict.__getitem__(value, key)) for key in base.__iter__(value)]
    if base is collections.defaultdict:
        parts.append(repr(value.default_factory))
    if base is collections.deque:
        parts.append(value.maxlen)
    return sorted(parts, key=repr) if base in (set, frozenset) else parts
