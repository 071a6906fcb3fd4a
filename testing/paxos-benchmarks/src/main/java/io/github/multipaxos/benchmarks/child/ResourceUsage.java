package io.github.multipaxos.benchmarks.child;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The resources that this process has used since its start.
 *
 * @param cpuNanos the CPU time of all threads, including those of the JVM
 * @param compilerNanos the time spent in just-in-time compilation
 * @param allocatedBytes the heap memory allocated by the threads that are alive
 * @param peakBytes the peak resident memory, or the heap size if the system does not report it
 * @param writtenBytes the bytes written to disk, or -1 if the system does not report them
 * @param calls the system calls of the read and write families, or a negative number if the system
 *     does not report them
 */
public record ResourceUsage(
    long cpuNanos,
    long compilerNanos,
    long allocatedBytes,
    long peakBytes,
    long writtenBytes,
    long calls) {

  private static final Path STATUS = Path.of("/proc/self/status");
  private static final String PEAK = "VmHWM:";
  private static final Path DISK = Path.of("/proc/self/io");
  private static final String WRITTEN = "write_bytes: ";

  public static ResourceUsage now() {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return new ResourceUsage(
        system.getProcessCpuTime(),
        compilerSoFar(),
        allocatedSoFar(),
        peakSoFar(),
        ioSoFar(WRITTEN),
        ioSoFar("syscr: ") + ioSoFar("syscw: "));
  }

  private static long compilerSoFar() {
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    boolean isSupported = compiler != null && compiler.isCompilationTimeMonitoringSupported();
    return isSupported ? TimeUnit.MILLISECONDS.toNanos(compiler.getTotalCompilationTime()) : 0;
  }

  private static long allocatedSoFar() {
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long sum = 0;
    for (long bytes : threads.getThreadAllocatedBytes(threads.getAllThreadIds())) {
      sum += Math.max(0, bytes);
    }
    return sum;
  }

  private static long peakSoFar() {
    try (Stream<String> lines = Files.lines(STATUS)) {
      return lines.filter(line -> line.startsWith(PEAK)).mapToLong(ResourceUsage::bytes).sum();
    } catch (IOException e) {
      return Runtime.getRuntime().totalMemory();
    }
  }

  private static long ioSoFar(String label) {
    try (Stream<String> lines = Files.lines(DISK)) {
      return lines
          .filter(line -> line.startsWith(label))
          .mapToLong(line -> Long.parseLong(line.substring(label.length())))
          .findFirst()
          .orElse(-1);
    } catch (IOException e) {
      return -1;
    }
  }

  /** Parses a line such as {@code VmHWM: 12345 kB}. */
  private static long bytes(String line) {
    return Long.parseLong(line.replaceAll("[^0-9]", "")) << 10;
  }
}
