"""The node through which `lab` reads a student's experiments."""

from collections.abc import Callable, Sequence
from enum import Enum
from typing import Annotated, NoReturn, TypeAlias

from labkit._context import Context
from labkit._contract import derive
from labkit._node import Disk, Node
from labkit._schema import FRAMED, TERMINATED, Codec
from labkit._values import NodeId, Token
from labkit.chaos.experiments._types import Experiment


class ExperimentRequest(Enum):
    """Which list `lab` asks for. Each is named after the student's function."""

    PRACTICE = 0x40
    EXPERIMENTS = 0x41


ExperimentReply: TypeAlias = Annotated[Sequence[Experiment], TERMINATED, FRAMED]
_Context: TypeAlias = Context[ExperimentReply, NoReturn]
_Plan: TypeAlias = Callable[[], Sequence[Experiment]]


class ExperimentProbe(Node[NoReturn, ExperimentRequest, ExperimentReply, NoReturn]):
    """Replies with the experiments that one of two functions returns."""

    _contract = derive(ExperimentRequest, ExperimentReply)

    def __init__(self, practice: _Plan, experiments: _Plan) -> None:
        self._plans = {
            ExperimentRequest.PRACTICE: practice,
            ExperimentRequest.EXPERIMENTS: experiments,
        }

    def start(self, disk: Disk, context: _Context) -> None:
        pass

    def receive(self, message: NoReturn, sender: NodeId, context: _Context) -> None:
        pass

    def timer_fired(self, timer: str, context: _Context) -> None:
        pass

    def handle(self, request: ExperimentRequest, token: Token, context: _Context) -> None:
        experiments = self._plans[request]()
        # An error then names the student's function. Reading it back also keeps the elements of a
        # generator, which can be consumed only once.
        codec = Codec(ExperimentReply, f"{request.name.lower()}()", is_result=True)
        context.reply(codec.read(codec.write(experiments)), token)
