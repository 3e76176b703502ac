"""Applies to all suites."""

import signal

# If a suite is terminated, its fixtures still stop what they have started.
signal.signal(signal.SIGTERM, signal.default_int_handler)
