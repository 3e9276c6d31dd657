"""JSON with exact scores, and ids."""
import json
import os
import re
import time
import uuid
from decimal import Decimal
from typing import Any

_SCORES = ("score", "delta", "lost_score")
# Marks a decimal while it is a text. No text of a user begins with it.
_MARK = f"decimal-{uuid.uuid4().hex}:"
_MARKED_SCORE = re.compile(f'("(?:{"|".join(_SCORES)})":)"{_MARK}([^"]+)"')


class _Fraction(float):
    text: str


def _fraction(text: str) -> float:
    number = _Fraction(text)
    number.text = text
    return number


def _plain(value: Any) -> Any:
    if isinstance(value, list):
        return [_plain(one) for one in value]
    return float(value) if isinstance(value, _Fraction) else value


def _exact_scores(members: dict[str, Any]) -> dict[str, Any]:
    return {name: Decimal(value.text) if name in _SCORES and isinstance(value, _Fraction) else _plain(value)
            for name, value in members.items()}


def _marked(value: object) -> str:
    if not isinstance(value, Decimal):
        raise TypeError(f"JSON has no {type(value).__name__}")
    return f"{_MARK}{value:f}"


def decode(text: str) -> Any:
    """A score with a fraction becomes a Decimal."""
    if not any(f'"{name}":' in text for name in _SCORES):
        return json.loads(text)
    return json.loads(text, parse_float=_fraction, object_hook=_exact_scores)


def encode(value: object) -> str:
    """A Decimal becomes a number as a score, and a text elsewhere, as amounts are."""
    text = json.dumps(value, separators=(",", ":"), allow_nan=False, default=_marked)
    return _MARKED_SCORE.sub(r"\1\2", text).replace(_MARK, "") if _MARK in text else text


def new_id() -> str:
    """A version 7 UUID, which costs the node less memory than a random one."""
    bits = (time.time_ns() // 1_000_000) << 80 | int.from_bytes(os.urandom(10), "big")
    return str(uuid.UUID(int=bits & ~(0xF << 76 | 3 << 62) | 7 << 76 | 2 << 62))
