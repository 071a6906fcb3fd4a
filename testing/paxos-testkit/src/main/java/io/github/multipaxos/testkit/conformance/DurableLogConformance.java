package io.github.multipaxos.testkit.conformance;

/**
 * Checks an implementation of {@link io.github.multipaxos.spi.DurableLog} against the interface.
 * Implement it in a test class:
 *
 * <pre>{@code
 * class MyLogConformanceTest implements DurableLogConformance {
 *   @TempDir Path directory;
 *
 *   @Override
 *   public LogStorage newStorage() throws IOException {
 *     return new MyStorage(Files.createTempDirectory(directory, "log"));
 *   }
 * }
 * }</pre>
 *
 * <p>The suite does not check what is not visible from outside:
 *
 * <ul>
 *   <li>that durable records are really on the disk, unless the storage can simulate {@linkplain
 *       LogStorage#faults() faults};
 *   <li>the texts of error messages;
 *   <li>that a second process cannot open the log; a second log in this process is used instead;
 *   <li>the limit of unwritten bytes;
 *   <li>how the log handles damaged records, which depends on its format.
 * </ul>
 */
public interface DurableLogConformance
    extends LogOpeningConformance,
        LogAppendingConformance,
        LogReadingConformance,
        LogCompactionConformance,
        PeerMemoryConformance,
        LocalFactsConformance,
        LogClosingConformance,
        LogFailureConformance {}
