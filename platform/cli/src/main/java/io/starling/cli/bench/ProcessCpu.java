package io.starling.cli.bench;

import java.time.Duration;
import java.util.Optional;

/**
 * The user and kernel CPU time of all threads of a process. On Linux it comes from {@code
 * /proc/PID/stat}, in steps of 10 ms.
 */
public final class ProcessCpu {
  private final ProcessHandle process;

  private ProcessCpu(ProcessHandle process) {
    this.process = process;
  }

  /**
   * Finds a local process.
   *
   * @return empty if no process has this id, or its CPU time cannot be read
   */
  public static Optional<ProcessCpu> of(long pid) {
    return ProcessHandle.of(pid).map(ProcessCpu::new).filter(cpu -> cpu.used().isPresent());
  }

  static ProcessCpu own() {
    return new ProcessCpu(ProcessHandle.current());
  }

  /** Returns the processor time used so far; empty when the process is gone. */
  public Optional<Duration> used() {
    return process.info().totalCpuDuration();
  }
}
