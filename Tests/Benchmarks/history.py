"""Prints a legal Jepsen history of eight concurrent clients: history.py MODEL COUNT"""

import itertools
import random
import sys
from collections.abc import Iterator

CLIENTS = 8
KEYS = 20
MAX_LIST_LENGTH = 120

# An operation's function, its value when it is invoked, and its value when it completes.
Operation = tuple[str, str, str]


def register() -> Iterator[Operation]:
    value = "nil"
    for number in itertools.count():
        if random.randrange(2):
            value = str(number)
            yield "write", value, value
        else:
            yield "read", "nil", value


def list_append() -> Iterator[Operation]:
    lists: dict[int, list[str]] = {key: [] for key in range(KEYS)}
    for number in itertools.count(KEYS):
        read, written = random.sample(list(lists), 2)
        append = f"[:append {written} {number}]"
        elements = " ".join(lists[read])
        yield "txn", f"[[:r {read} nil] {append}]", f"[[:r {read} [{elements}]] {append}]"
        lists[written].append(str(number))
        if len(lists[written]) == MAX_LIST_LENGTH:
            del lists[written]
            lists[number] = []


def rw_register() -> Iterator[Operation]:
    values = ["nil"] * KEYS
    numbers = itertools.count()
    while True:
        invoked, completed = [], []
        for key in random.choices(range(KEYS), k=random.randint(1, 4)):
            step = random.choice("rw")
            if step == "w":
                values[key] = str(next(numbers))
            invoked.append(f"[:{step} {key} {values[key] if step == 'w' else 'nil'}]")
            completed.append(f"[:{step} {key} {values[key]}]")
        yield "txn", f"[{' '.join(invoked)}]", f"[{' '.join(completed)}]"


def main(model: str, count: int) -> None:
    random.seed(1)
    models = {"register": register, "list-append": list_append, "rw-register": rw_register}
    # An operation takes effect at its invocation, and completes before its client's next one.
    completions: dict[int, str] = {}
    for function, invoked, completed in itertools.islice(models[model](), count):
        client = random.randrange(CLIENTS)
        if client in completions:
            print(completions[client])
        print(f"{{:process {client} :type :invoke :f :{function} :value {invoked}}}")
        completions[client] = f"{{:process {client} :type :ok :f :{function} :value {completed}}}"
    print(*completions.values(), sep="\n")


if __name__ == "__main__":
    main(sys.argv[1], int(sys.argv[2]))
