"""A client for Moorage's batch jobs and applications. See docs/workloads/local-code.md."""

from ._application import Application, Release
from ._client import Client, Job
from ._errors import ApiError, JobFailedError, MoorageError, ReleaseFailedError, RemoteError, UnavailableError
from ._executor import Executor
from ._models import Applied, JobFields, ReleaseStatus, Result, Status

__all__ = [
    "ApiError",
    "Application",
    "Applied",
    "Client",
    "Executor",
    "Job",
    "JobFailedError",
    "JobFields",
    "MoorageError",
    "Release",
    "ReleaseFailedError",
    "ReleaseStatus",
    "RemoteError",
    "Result",
    "Status",
    "UnavailableError",
]
