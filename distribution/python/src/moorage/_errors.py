"""The exceptions of this package."""


class MoorageError(Exception):
    """The base class. Its message has the cause and what to do."""


class UnavailableError(MoorageError):
    """No master could serve a request in time. A change may still have been applied."""


class ApiError(MoorageError):
    """The master rejected a request with the HTTP `status`."""

    def __init__(self, message: str, status: int = 0) -> None:
        super().__init__(message)
        self.status = status


class JobFailedError(MoorageError):
    """A job or one of its tasks did not succeed."""


class ReleaseFailedError(MoorageError):
    """A release of an application failed, was rolled back or was replaced."""


class RemoteError(MoorageError):
    """The traceback of an exception on an agent. It is the `__cause__` of that exception, or replaces it."""
