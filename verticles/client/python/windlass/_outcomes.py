"""The outcomes of a call, and the rule for repeating it."""
import time
from collections import OrderedDict
from dataclasses import dataclass, field
from typing import Any, Literal

# "read" changes nothing, "idempotent" counts once however often it is sent, and "once" does not.
Safety = Literal["read", "idempotent", "once"]

_DOUBTED_MAX = 100_000
# The latest ids of this process that have ended as Unknown.
_DOUBTED: OrderedDict[str, None] = OrderedDict()


@dataclass(frozen=True)
class Problem:
    """An error response of a node, or what stands for one: a lost answer, or a pending one."""

    code: str
    status: int = 0
    outcome: str = "unknown"
    retry: str = "same-id"
    members: dict[str, Any] = field(default_factory=dict)
    retry_after: float = 0

    @property
    def pointer(self) -> str:
        """The first invalid field."""
        return str((self.members.get("errors") or [{}])[0].get("pointer", ""))

    def __str__(self) -> str:
        errors = "; ".join(f"{one['pointer']} {one['detail']}".strip() for one in self.members.get("errors", []))
        reason = errors or self.members.get("detail")
        return f"{self.code}: {reason}" if reason else self.code


class Refused(Exception):
    """The call has changed nothing. `code` is the reason, such as "insufficient-funds"."""

    def __init__(self, problem: Problem, id: str | None = None) -> None:
        super().__init__(problem, id)
        self.problem, self.code, self.id = problem, problem.code, id

    def __str__(self) -> str:
        return str(self.problem)


class Unknown(Exception):
    """The call may have been executed. Repeat it with this `id` to learn its outcome."""

    def __init__(self, problem: Problem, id: str | None = None) -> None:
        super().__init__(problem, id)
        self.problem, self.id = problem, id

    def __str__(self) -> str:
        return f"the outcome{f' of {self.id}' if self.id else ''} is unknown ({self.problem})"


def back_off(failures: int, jitter: float, problem: Problem | None = None) -> float:
    """Doubles from 25 ms to 2 s. `jitter` lies between 0 and 1."""
    return max(problem.retry_after if problem else 0, min(2, 0.025 * (1 << min(failures, 7)))) * (1 + jitter / 2)


class Attempts:
    """Decides whether one call is sent again, and how it ends if not."""

    def __init__(self, safety: Safety, seconds: float, id: str | None = None, is_own: bool = False) -> None:
        """An id that the caller has given (`is_own`) may be that of an earlier call."""
        self.safety, self.id, self._is_own = safety, id, is_own
        self._deadline = time.monotonic() + seconds
        self._failures = 0
        self._is_in_doubt = is_own and str(id) in _DOUBTED

    @property
    def remaining(self) -> float:
        return self._deadline - time.monotonic()

    def after(self, problem: Problem, jitter: float) -> float:
        """Returns the pause before the next attempt, or raises the error that ends the call."""
        # Only a refusal that is recorded under the id tells what became of earlier attempts.
        if problem.outcome == "rejected" or self.safety == "read":
            self._is_in_doubt = False
        self._is_in_doubt |= problem.outcome == "unknown"
        pause = back_off(self._failures, jitter, problem)
        self._failures += 1
        may_repeat = problem.retry == "same-id" and not (self._is_in_doubt and self.safety == "once")
        if may_repeat and pause < self.remaining:
            return pause
        # A rule such as `sold-out` refuses only a new id. A full or busy node has not looked at the id.
        is_by_rule = problem.retry == "later" and 400 <= problem.status < 500
        is_passing = problem.outcome != "rejected" and problem.retry in ("same-id", "later") and not is_by_rule
        if not self._is_in_doubt and not (self._is_own and is_passing):
            raise Refused(problem, self.id)
        if self.id is not None:
            _DOUBTED[str(self.id)] = None
        if len(_DOUBTED) > _DOUBTED_MAX:
            _DOUBTED.popitem(last=False)
        raise Unknown(problem, self.id)
