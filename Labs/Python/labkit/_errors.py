"""Every message that labkit shows to a student. Each template has an entry in lab's catalog."""

import reprlib

from labkit._reflection import field_names


class NodeError(Exception):
    """A node used labkit incorrectly.

    It keeps its template and arguments, so that `lab` can translate it.
    """

    def __init__(self, template: str, *arguments: object) -> None:
        self.template = template
        self.arguments = [str(argument) for argument in arguments]
        super().__init__(template.format(*self.arguments))


class MissingHandlerError(NotImplementedError):
    """A node's class lacks a handler that only a later stage needs."""

    def __init__(self, handler: str, kind: type) -> None:
        super().__init__(handler)
        self.path = kind.__module__.replace(".", "/") + ".py"


def _shown(value: object) -> str:
    shortener = reprlib.Repr()
    shortener.maxother = 200
    return shortener.repr(value)


def wrong_argument(function: str, expected: str, value: object) -> NodeError:
    return NodeError("{0} takes {1}, but got {2}", function, expected, _shown(value))


def wrong_result(function: str, expected: str, value: object) -> NodeError:
    return NodeError("{0} must return {1}, but returned {2}", function, expected, _shown(value))


def not_a_method(name: str) -> NodeError:
    return NodeError("{0} must be an ordinary method, not a property or an attribute", name)


def wrong_field(function: str, path: str, expected: str, value: object) -> NodeError:
    return NodeError("{0}: {1} must be {2}, but is {3}", function, path, expected, _shown(value))


def needs_wrapper(function: str, value: object, wrapper: type) -> NodeError:
    fields = ", ".join(field_names(wrapper))
    return NodeError(
        "{0} cannot take {1} by itself. Put it into {2}",
        function,
        type(value).__name__,
        f"{wrapper.__name__}({fields})",
    )


def missing_entry(index: int) -> NodeError:
    return NodeError(
        "entry({0}) returned None, but status() says that this entry is in the log", index
    )


def unused_effect(function: str) -> NodeError:
    return NodeError("this stage's node must not call {0}", function)


def class_passed(function: str, kind: type) -> NodeError:
    name = kind.__name__
    return NodeError("{0} got the class {1}. Pass an instance: {2}(...)", function, name, name)


def not_constructible(kind: type, alternative: str) -> NodeError:
    return NodeError("cannot create a {0} directly. Use {1}", kind.__name__, alternative)


def unknown_receiver(value: object) -> NodeError:
    return NodeError("cannot send to {0}: use a node id such as 'n2', or several", _shown(value))


def empty_range(low: int, high: int) -> NodeError:
    return NodeError("randint({0}, {1}): the first number is greater than the second", low, high)


def unencodable(kind: type) -> NodeError:
    return NodeError(
        "cannot send or persist a {0}. Use int, float, str, bytes, list, tuple, set, dict, deque, "
        "enums and your own classes",
        kind.__name__,
    )


def unencodable_base(kind: type, base: type) -> NodeError:
    return NodeError(
        "cannot send or persist a {0}, because it inherits from {1}", kind.__name__, base.__name__
    )


def unencodable_factory(kind: type) -> NodeError:
    return NodeError(
        "cannot send or persist this {0}, because its default_factory is not a class. "
        "Use a class, as in defaultdict(int), or copy it with dict(...)",
        kind.__name__,
    )


def library_class(kind: type) -> NodeError:
    return NodeError(
        "this stage's node cannot send or persist a {0}, or any class of the module {1}",
        kind.__name__,
        kind.__module__,
    )


def too_deep(kind: type) -> NodeError:
    return NodeError(
        "cannot send or persist this {0}, because it is nested over 1,000 levels deep. Use a list",
        kind.__name__,
    )


def circular(kind: type) -> NodeError:
    return NodeError("cannot send or persist this {0}, because it contains itself", kind.__name__)


def unknown_class(name: str) -> NodeError:
    return NodeError("cannot decode a {0}: define it at the top level of its module", name)


def unnamed_class(name: str) -> NodeError:
    return NodeError(
        "another process cannot find the class {0}: define it once, at the top level of its module",
        name,
    )


def undecodable(count: int) -> NodeError:
    return NodeError("these {0} bytes were not encoded from your current classes", count)


def invalid_snapshot(count: int, index: int) -> NodeError:
    return NodeError(
        "the snapshot up to index {0} ({1} bytes) is invalid. Output the bytes that compact got",
        index,
        count,
    )


def shared_state(name: str) -> NodeError:
    return NodeError(
        "{0} changed, but it is outside the node and would survive a crash. Create it in __init__",
        name,
    )


def shared_iterator(name: str) -> NodeError:
    return NodeError(
        "the iterator {0} is outside the node and would survive a crash. Create it in __init__",
        name,
    )


def too_many_effects(mebibytes: int) -> NodeError:
    return NodeError("one handler's effects exceed {0} MiB. Is it in an endless loop?", mebibytes)


def reply_is_none() -> NodeError:
    return NodeError("a reply cannot be None, which stands for no reply. Wrap it in a dataclass")


def output_in_project() -> NodeError:
    return NodeError("a project has no outputs. Keep the value in an attribute for your invariants")


def unnamed_check(kind: str) -> NodeError:
    return NodeError("a check needs a name, as in @project.{0}('Agreement')", kind)


def incomparable(kind: type) -> NodeError:
    return NodeError(
        "lab explore cannot compare a {0}. Keep the node's state in plain values", kind.__name__
    )
