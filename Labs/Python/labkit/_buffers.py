"""The memory through which the engine calls a node. `lab read languages` has its layout."""

import mmap
from struct import Struct

CAPACITY = 64 << 20
# They are private, so that a forked process cannot leave anything for the next one.
request = mmap.mmap(-1, CAPACITY, flags=mmap.MAP_PRIVATE)
result = mmap.mmap(-1, CAPACITY, flags=mmap.MAP_PRIVATE)

BODY_OFFSET = 72
header = memoryview(request)[:BODY_OFFSET].cast("Q")
UPTIME, WALL, RANDOM, WANTS_SOURCES = range(5, 9)

SEND, SET_TIMER, CANCEL_TIMER, PERSIST, REPLY, OUTPUT, SOURCE = range(1, 8)
# A tag, two numbers, and the lengths of the name and the body that follow.
pack_record = Struct("5q").pack
# 0, eight status fields, the start and end of the log, and its last entry as in `pack_mark`.
pack_claims = Struct("13qQ").pack
# Whether there is an entry, its term, and its digest.
pack_mark = Struct("2qQ").pack
