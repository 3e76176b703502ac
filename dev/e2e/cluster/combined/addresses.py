"""Each node of an episode has a loopback address of its own, so it keeps its ports while thousands of clients come and go."""

import dataclasses
import enum
import os


class Port(enum.IntEnum):
    """They are below the range from which the kernel assigns ports."""

    HTTP = 21080
    ADMIN_HTTP = 21081
    RAW_TCP = 21082
    MQTT = 21083
    NOISY_MQTT = 21084
    CLUSTER = 21086
    THROTTLE = 21087


@dataclasses.dataclass(frozen=True)
class Endpoint:
    name: str
    host: str


def hosts(count: int) -> list[str]:
    """The addresses contain the process id, so that several trials can run at once."""
    high, low = divmod(os.getpid(), 256)
    return [f'127.{high % 254 + 1}.{low}.{number + 1}' for number in range(count)]
