package io.github.multipaxos.benchmarks.report;

/**
 * What the replica processes of a system have used together. NaN stands for what the operating
 * system does not report.
 *
 * @param cpuSeconds the CPU time of all threads
 * @param compilerSeconds the CPU time of the just-in-time compilers; without {@code /proc}, their
 *     elapsed time
 * @param calls the system calls of the read and write families; Linux counts no others, such as
 *     {@code send}, {@code recv}, syncs and waits
 * @param wakeUps the voluntary context switches
 * @param allocatedBytes the heap memory that the process with the load has allocated
 * @param writtenBytes the bytes written to disk
 */
public record Usage(
    double cpuSeconds,
    double compilerSeconds,
    double calls,
    double wakeUps,
    double allocatedBytes,
    double writtenBytes) {

  /** Nothing used. */
  public static final Usage NONE = new Usage(0, 0, 0, 0, 0, 0);

  /** Returns what was used after an earlier reading. */
  public Usage since(Usage earlier) {
    return new Usage(
        cpuSeconds - earlier.cpuSeconds,
        compilerSeconds - earlier.compilerSeconds,
        calls - earlier.calls,
        wakeUps - earlier.wakeUps,
        allocatedBytes - earlier.allocatedBytes,
        writtenBytes - earlier.writtenBytes);
  }
}
