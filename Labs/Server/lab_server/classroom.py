"""The class, as `lab package --server` wrote it to class.json."""

import hashlib
import hmac
import json
import re
import unicodedata
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import urlsplit

from .errors import SetupError


def account_name(participant_id: str) -> str:
    """A Unix account's name for any id, whatever its letter case or script."""
    folded = unicodedata.normalize("NFKC", participant_id).strip().lower()
    readable = re.sub("[^a-z0-9]", "", folded.split("@")[0])[:12]
    digest = hashlib.sha256(folded.encode()).hexdigest()[:8]
    return "-".join(part for part in ("lab", readable, digest) if part)


def _plain_code(code: str) -> bytes:
    """A code without its hyphen, and with the digits that O, I and L are mistaken for."""
    text = re.sub(r"[\s-]", "", unicodedata.normalize("NFKC", code).upper())
    return text.translate(str.maketrans("OIL", "011")).encode()


@dataclass(frozen=True)
class Participant:
    id: str
    code: str = field(repr=False)

    def has_code(self, typed: str) -> bool:
        return hmac.compare_digest(_plain_code(typed), _plain_code(self.code))


@dataclass(frozen=True)
class Classroom:
    join_url: str
    language: str
    # The id of each week's programming language, in the order in which the weeks are started.
    weeks: dict[str, str]
    # By account name.
    participants: dict[str, Participant]

    @property
    def join_address(self) -> tuple[str, int]:
        """The host and port of lab serve."""
        parts = urlsplit(self.join_url)
        return parts.hostname or "", parts.port or (443 if parts.scheme == "https" else 80)

    @staticmethod
    def read(path: Path) -> "Classroom":
        try:
            data = json.loads(path.read_text(encoding="utf-8"))
            people = [Participant(entry["id"], entry["code"]) for entry in data["participants"]]
            participants = {account_name(person.id): person for person in people}
            if len(participants) != len(people):
                raise ValueError("two participants have the same id")
            weeks = {week["name"]: week["programmingLanguage"] for week in data["weeks"]}
            return Classroom(data["joinURL"], data["language"], weeks, participants)
        except (OSError, ValueError, KeyError, TypeError) as error:
            raise SetupError(
                f"cannot read {path}: {error}. Write it again with: lab package --server FOLDER"
            ) from error
