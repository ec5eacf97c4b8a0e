"""A client for Moorage's batch jobs. See docs/workloads/local-code.md."""

from ._client import Client, Job
from ._errors import ApiError, JobFailedError, MoorageError, RemoteError, UnavailableError
from ._executor import Executor
from ._models import Applied, JobFields, Result, Status

__all__ = [
    "ApiError",
    "Applied",
    "Client",
    "Executor",
    "Job",
    "JobFailedError",
    "JobFields",
    "MoorageError",
    "RemoteError",
    "Result",
    "Status",
    "UnavailableError",
]
