"""Loads the engine as a program does, for `lab doctor`. It prints the error, if there is one."""

try:
    from labkit._host import engine

    engine.library()
except (ImportError, OSError, AttributeError) as error:
    print(f"{type(error).__name__}: {error}", end="")
