package io.starling.tasks.run;

import io.starling.settings.Key;

/** The limits for tasks, in bytes. */
public record TaskSettings(
    @Key(
            bytes = true,
            fallback = "1GiB",
            min = "1MiB",
            max = "1024GiB",
            doc =
                "Stored tasks of one realm. New tasks are refused at three quarters of it, where"
                    + " the caller's own tasks count twice. The files can take four times as much.")
        long realmSize,
    @Key(
            bytes = true,
            fallback = "1MiB",
            min = "1KiB",
            max = "4MiB",
            doc =
                "Maximum size of a task's arguments, of its result, and of one item of its output.")
        long payloadSize,
    @Key(
            bytes = true,
            fallback = "8MiB",
            min = "1KiB",
            max = "256MiB",
            doc = "Maximum output of one attempt.")
        long outputSize,
    @Key(
            bytes = true,
            fallback = "256MiB",
            min = "1MiB",
            max = "1024GiB",
            zero = "none",
            doc = "New tasks are refused while the disk has less free space.")
        long spaceLeft) {}
