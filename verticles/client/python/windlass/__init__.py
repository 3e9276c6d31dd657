"""The client of Windlass."""
from ._batches import Done
from ._clients import AsyncWindlass, Windlass
from ._outcomes import Problem, Refused, Unknown
from ._webhooks import BadSignature, verify_webhook
from ._worker import Worker
from .types import GroupPollMessage as Job

__all__ = [
    "AsyncWindlass", "BadSignature", "Done", "Job", "Problem", "Refused", "Unknown", "Windlass", "Worker",
    "verify_webhook",
]
