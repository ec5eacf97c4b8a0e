"""A user's script, which test_cluster.py runs."""

import dataclasses
import sys

import moorage


@dataclasses.dataclass
class Square:
    value: int


class NegativeError(Exception):
    pass


def square(number):
    if number < 0:
        raise NegativeError(number)
    return Square(number * number)


if __name__ == "__main__":
    with moorage.Executor(python=sys.executable, cpus=0.1, mem=64) as pool:
        assert list(pool.map(square, range(1000), chunksize=250)) == [Square(n * n) for n in range(1000)]
        error = pool.submit(square, -1).exception()
    assert isinstance(error, NegativeError) and "raise NegativeError(number)" in str(error.__cause__), error
