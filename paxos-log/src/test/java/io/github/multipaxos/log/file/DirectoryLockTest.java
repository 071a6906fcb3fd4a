package io.github.multipaxos.log.file;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A refused attempt to lock a directory must leave the lock of its holder in place. */
class DirectoryLockTest {

  private static final String OPEN_HERE = "is already open in this process";

  @TempDir private Path parent;
  private Path data;

  /** The other process, which prints whether it gets the lock. */
  static final class OtherProcess {
    private OtherProcess() {}

    public static void main(String[] arguments) throws IOException {
      try (FileChannel channel = FileChannel.open(Path.of(arguments[0]), WRITE)) {
        System.out.print(channel.tryLock() == null ? "locked" : "free");
      }
    }
  }

  /** Loads a second copy of this package, as an application that is deployed again does. */
  private static final class OtherCopy extends ClassLoader {
    OtherCopy() {
      super(DiskDirectory.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith(DirectoryLock.class.getPackageName())) {
        return super.loadClass(name, resolve);
      }
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      String resource = "/" + name.replace('.', '/') + ".class";
      try (InputStream in = DiskDirectory.class.getResourceAsStream(resource)) {
        byte[] bytes = in.readAllBytes();
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }

    Closeable lock(Path directory) throws ReflectiveOperationException {
      Class<?> type = loadClass(DiskDirectory.class.getName());
      Object copy = type.getConstructor(Path.class).newInstance(directory);
      return (Closeable) type.getMethod("lock", String.class).invoke(copy, "lock");
    }
  }

  @BeforeEach
  void createDirectory() throws IOException {
    data = Files.createDirectory(parent.resolve("data"));
  }

  private static String seenByAnotherProcess(Path directory) throws Exception {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path classes =
        Path.of(OtherProcess.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Process process =
        new ProcessBuilder(
                java.toString(),
                "-cp",
                classes.toString(),
                OtherProcess.class.getName(),
                directory.resolve("lock").toString())
            .start();
    try (var output = process.inputReader(StandardCharsets.UTF_8)) {
      return output.readLine();
    } finally {
      process.waitFor();
    }
  }

  private WeakReference<OtherCopy> refusedCopy() {
    OtherCopy copy = new OtherCopy();
    assertThatThrownBy(() -> copy.lock(data))
        .cause()
        .isInstanceOf(IOException.class)
        .hasMessageContaining(OPEN_HERE);
    return new WeakReference<>(copy);
  }

  @Test
  void outlastsARefusedCopyOfTheLibraryWhichCanBeUnloaded() throws Exception {
    Closeable held = new DiskDirectory(data).lock("lock");
    try (held) {
      WeakReference<OtherCopy> refused = refusedCopy();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                System.gc();
                return refused.get() == null;
              });

      assertThat(seenByAnotherProcess(data)).isEqualTo("locked");
    }
    assertThat(seenByAnotherProcess(data)).isEqualTo("free");
    new OtherCopy().lock(data).close();
  }

  @Test
  void outlastsAnAttemptUnderAnotherPath() throws Exception {
    Closeable held = new DiskDirectory(data).lock("lock");
    try (held) {
      Path moved = Files.move(data, parent.resolve("moved"));

      assertThatThrownBy(() -> new DiskDirectory(moved).lock("lock"))
          .hasMessageContaining(OPEN_HERE);
      assertThat(seenByAnotherProcess(moved)).isEqualTo("locked");
    }
  }

  /** An earlier release in the same JVM locks nothing but the file. */
  @Test
  void ofAnEarlierReleaseOutlastsRefusedAttempts() throws Exception {
    try (FileChannel earlier = FileChannel.open(data.resolve("lock"), CREATE, WRITE)) {
      assertThat(earlier.tryLock()).isNotNull();

      refusedCopy();
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> new DiskDirectory(data).lock("lock"))
            .hasMessageContaining(OPEN_HERE);
      }
      System.gc(); // closes the channels that nothing refers to

      assertThat(seenByAnotherProcess(data)).isEqualTo("locked");
    }
    Closeable held = new DiskDirectory(data).lock("lock");
    try (held) {
      System.gc();
      assertThat(seenByAnotherProcess(data)).isEqualTo("locked");
    }
    assertThat(seenByAnotherProcess(data)).isEqualTo("free");
  }
}
