"""Frames to and from `lab`. Its `CheckProtocol.swift` defines the questions and answers."""

import os

from labkit._wire import Reader, pack

_questions = os.fdopen(3, "rb")
_answers = os.fdopen(4, "wb")


def receive() -> tuple[str, Reader]:
    """The next question's name and arguments. The process ends with `lab`."""
    frame = _questions.read(int.from_bytes(_questions.read(4), "little"))
    if not frame:
        os._exit(0)
    reader = Reader(frame)
    return reader.text(), reader


def send(answer: tuple[object, ...]) -> None:
    frame = pack(answer)
    _answers.write(len(frame).to_bytes(4, "little") + frame)
    _answers.flush()
